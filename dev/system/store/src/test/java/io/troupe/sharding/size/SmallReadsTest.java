package io.troupe.sharding.size;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.EventScript;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.EntityPage;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.ViewPage;
import io.troupe.sharding.ViewQuery;
import io.troupe.sharding.Views;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Measures the CPU of small reads beside large and deleted values, on one node with 31 shards.
 * {@code -Dtests.percent=10} takes a tenth of the data.
 */
@Tag("soak")
@Isolated
class SmallReadsTest {
  private static final int PERCENT = Integer.getInteger("tests.percent", 100);
  private static final String SETTINGS =
      "troupe.sharding { shards = 31, state.write-buffer-size = 64 MiB }";
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final int ROUNDS = 21;
  private static final int JOBS_OF_ENTITY = 50;
  private static final View<String> OPEN_JOBS = View.of("open-jobs", String.class);
  private static final EntityTypeKey<Put> QUEUE = EntityTypeKey.create(Put.class, "Queue");
  private static final EntityTypeKey<Put> LOG = EntityTypeKey.create(Put.class, "Log");

  record Put(Long number, ActorRef<Done> replyTo) {}

  private final Rig node = Rig.of(1).settings(SETTINGS).onStart(SmallReadsTest::init).start();
  private final ActorSystem<?> system = node.system();
  private final DurableStateUpdateStore<Object> states = statesOf(system);

  @AfterEach
  void close() {
    node.close();
  }

  @SuppressWarnings("unchecked")
  private static DurableStateUpdateStore<Object> statesOf(ActorSystem<?> system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(DurableStateUpdateStore.class, "troupe.sharding.durable-state");
  }

  private static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system).init(entity(LOG));
    ReplicatedSharding.get(system)
        .init(
            entity(QUEUE),
            DurableEffects.ofEvents(QUEUE, Long.class, Long.class)
                .view(
                    OPEN_JOBS,
                    (time, rows) ->
                        IntStream.range(0, JOBS_OF_ENTITY)
                            .forEach(job -> rows.put(ViewKey.of(time, job), "open"))));
  }

  private static Entity<Put, ShardingEnvelope<Put>> entity(EntityTypeKey<Put> type) {
    return Entity.of(
        type,
        context ->
            EventScript.<Put, Long, Long>from(0L)
                .onCommand((effect, last, put) ->
                    effect.persist(put.number()).thenReply(put.replyTo(), now -> Done.done()))
                .onEvent((last, number) -> number)
                .storedAs(PersistenceId.of(type.name(), context.getEntityId())));
  }

  private CompletionStage<Done> put(EntityTypeKey<Put> type, int entity, long number) {
    return ReplicatedSharding.get(system)
        .entityRefFor(type, "e" + entity)
        .ask(replyTo -> new Put(number, replyTo), PATIENCE);
  }

  @Test
  void small_events_are_read_as_fast_beside_states_of_a_megabyte() {
    inGroups(2_000, 100, event -> put(LOG, event % 200, event));
    byte[] small = new byte[8 << 10]; // these fill the write buffer, so both reads go to tables
    inGroups(12_000, 200, it -> states.upsertObject("Small|" + it, 1, small, ""));
    ReplicatedReadJournal journal =
        PersistenceQuery.get(system)
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
    Supplier<CompletionStage<? extends List<?>>> query =
        () ->
            journal
                .currentEventsBySlices(LOG.name(), 0, 1023, Offset.noOffset())
                .runWith(Sink.seq(), system);
    Cost before = costOf(2_000, query);

    int count = 60 * PERCENT / 100;
    byte[] large = new byte[1 << 20];
    inGroups(
        3 * count, 2, it -> states.upsertObject("Large|" + it % count, 1 + it / count, large, ""));

    compare("events-beside-large-states", costOf(2_000, query), before);
  }

  @Test
  void the_oldest_page_of_a_queue_is_read_as_fast_as_the_newest() {
    int entities = 50_000 * PERCENT / 100 / JOBS_OF_ENTITY;
    inGroups(12 * entities, 50, time -> put(QUEUE, time % entities, time));

    ViewQuery<String> oldest = OPEN_JOBS.all().limit(20);
    Views views = Views.get(system);
    Cost newest = costOf(20, () -> views.read(oldest.descending()).thenApply(ViewPage::rows));
    compare("oldest-page", costOf(20, () -> views.read(oldest).thenApply(ViewPage::rows)), newest);
  }

  @Test
  void ids_are_listed_as_fast_behind_deleted_states() {
    inGroups(1_000, 200, id -> states.upsertObject("Log|z" + id, 1, "", ""));
    Supplier<CompletionStage<? extends List<?>>> list =
        () -> Views.get(system).entities(LOG, 20, Optional.empty()).thenApply(EntityPage::ids);
    Cost before = costOf(20, list);

    int count = 20_000 * PERCENT / 100;
    inGroups(count, 200, id -> states.upsertObject("Log|a" + id, 1, "", ""));
    inGroups(count, 200, id -> states.deleteObject("Log|a" + id, 2));

    compare("ids-behind-deleted-states", costOf(20, list), before);
  }

  private static void inGroups(int count, int together, IntFunction<CompletionStage<Done>> write) {
    for (int first = 0; first < count; first += together) {
      IntStream.range(first, Math.min(count, first + together))
          .mapToObj(write)
          .toList()
          .forEach(done -> done.toCompletableFuture().join());
    }
  }

  /** The CPU of all Java threads for a read: the first time, and the median of the later times. */
  private record Cost(double firstMillis, double usualMillis) {}

  private static Cost costOf(int size, Supplier<CompletionStage<? extends List<?>>> read) {
    double[] millis = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      long before = cpuNanos();
      assertThat(read.get().toCompletableFuture().join().size()).isEqualTo(size);
      millis[round] = (cpuNanos() - before) / 1e6;
    }
    Arrays.sort(millis, 1, ROUNDS);
    return new Cost(millis[0], millis[ROUNDS / 2]);
  }

  private static long cpuNanos() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    return Arrays.stream(threads.getAllThreadIds()).map(threads::getThreadCpuTime).sum();
  }

  private static void compare(String name, Cost cost, Cost against) {
    double ratio = cost.usualMillis() / against.usualMillis();
    System.out.printf(
        Locale.ROOT,
        "FIGURE %s %.1f ms of CPU against %.1f, ratio %.1f; the first time %.1f ms%n",
        name,
        cost.usualMillis(),
        against.usualMillis(),
        ratio,
        cost.firstMillis());
    assertThat(ratio).isLessThan(3);
  }
}
