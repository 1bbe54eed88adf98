package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.contract.Streams.Live;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Live queries cost what they deliver, on a node with all shards and on one with none. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class LiveQueriesTest {
  private static final String HOLDER = "node-1";
  private static final String GUEST = "guest";
  private static final int SHARDS = 3;
  private static final int QUERIES = 200;
  private static final int BYTE_ARRAY_SERIALIZER = 4;
  private static final long REFRESH_MILLIS = 100;
  private static final String SETTINGS =
      "troupe.sharding { shards = %d, query.refresh-interval = %d }"
          .formatted(SHARDS, REFRESH_MILLIS);

  private Rig cluster;
  private SharedKillSwitch end;
  private String prefix;

  @BeforeAll
  void start(@TempDir Path directory) {
    cluster = Rig.of(1, directory).settings(SETTINGS).start();
    cluster.start(GUEST, NodeSettings.GUEST);
  }

  @BeforeEach
  void prepare() {
    end = KillSwitches.shared("queries");
    prefix = UUID.randomUUID().toString();
  }

  @AfterEach
  void endQueries() {
    end.shutdown();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private ReplicatedReadJournal queries(String node) {
    return PersistenceQuery.get(cluster.system(node))
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  private <T> Live<T> run(String node, Source<T, NotUsed> query) {
    return new Live<>(query.via(end.flow()), Adapter.toClassic(cluster.system(node)));
  }

  private Shards shards(String node) {
    return get(StoreNode.get(cluster.system(node)).shards().open());
  }

  private long reads(String node) {
    return shards(node).all().stream().mapToLong(Shard::readCount).sum();
  }

  private long writes(String node) {
    return shards(node).all().stream().mapToLong(Shard::writeCount).sum();
  }

  private CompletionStage<Reply> write(String id, long sequenceNr, String... tags) {
    Event.Builder event =
        Event.newBuilder()
            .setSequenceNr(sequenceNr)
            .addAllTags(List.of(tags))
            .setEvent(Serialized.newBuilder().setSerializerId(BYTE_ARRAY_SERIALIZER));
    Append.Builder append =
        Append.newBuilder()
            .setPersistenceId(id)
            .setAfter(sequenceNr - 1)
            .setClock(StoreNode.get(cluster.system(HOLDER)).run().currentMicros())
            .addEvents(event);
    return shards(HOLDER).of(id).write(Command.newBuilder().setAppend(append).build());
  }

  /** Returns the sequence numbers of the id {@code NAME|a}, which has the tag NAME. */
  private Source<Long, NotUsed> query(String node, int kind, String name) {
    ReplicatedReadJournal queries = queries(node);
    return switch (kind % 3) {
      case 0 -> queries.eventsByTag(name, Offset.noOffset()).map(it -> it.sequenceNr());
      case 1 -> queries.eventsBySlices(name, 0, 1023, Offset.noOffset()).map(it -> it.sequenceNr());
      default ->
          queries.eventsByPersistenceId(name + "|a", 0, Long.MAX_VALUE).map(it -> it.sequenceNr());
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {HOLDER, GUEST})
  void idle_queries_read_nothing_while_others_write(String node) {
    List<Live<Long>> idle =
        IntStream.range(0, QUERIES).mapToObj(i -> run(node, query(node, i, prefix + i))).toList();
    for (int sequenceNr = 1; sequenceNr <= 2; sequenceNr++) {
      long number = sequenceNr;
      IntStream.range(0, QUERIES)
          .mapToObj(i -> write(prefix + i + "|a", number, prefix + i))
          .toList()
          .forEach(Waiting::get);
      idle.forEach(query -> assertThat(query.take(1)).containsExactly(number));
    }
    long begunNanos = System.nanoTime();
    long readsBefore = reads(node);

    for (int i = 0; i < 100; i++) {
      get(write(prefix + "busy|" + i, 1, "busy"));
    }
    for (int i = 0; i < 3; i++) {
      get(write(prefix + i + "|a", 3, prefix + i));
      assertThat(idle.get(i).take(1)).containsExactly(3L);
    }

    long refreshes = 1 + (System.nanoTime() - begunNanos) / 1_000_000 / REFRESH_MILLIS;
    assertThat(reads(node) - readsBefore).isLessThan(SHARDS * refreshes + QUERIES / 4);
  }

  @Test
  void queries_that_wait_for_the_same_shard_share_one_write() {
    List<Live<Long>> all =
        IntStream.range(0, QUERIES).mapToObj(i -> run(GUEST, query(GUEST, 0, prefix))).toList();
    long before = writes(GUEST);

    get(write(prefix + "|a", 1, prefix));

    all.forEach(query -> assertThat(query.take(1)).containsExactly(1L));
    assertThat(writes(GUEST) - before).isLessThanOrEqualTo(SHARDS);
  }

  @ParameterizedTest
  @ValueSource(strings = {HOLDER, GUEST})
  void a_query_beside_writers_gives_what_a_later_one_finds_in_the_same_order(String node) {
    int ids = 20;
    int rounds = 30;
    Live<EventEnvelope> live = run(node, queries(node).eventsByTag(prefix, Offset.noOffset()));
    List<CompletionStage<?>> writers = new ArrayList<>();
    for (int i = 0; i < ids; i++) {
      String id = prefix + "|" + i;
      CompletionStage<?> writer = CompletableFuture.allOf();
      for (long number : LongStream.rangeClosed(1, rounds).toArray()) {
        writer = writer.thenCompose(done -> write(id, number, number % 3 == 0 ? prefix : "other"));
      }
      writers.add(writer);
    }

    List<Offset> seen = live.take(ids * rounds / 3).stream().map(it -> it.offset()).toList();

    writers.forEach(Waiting::get);
    assertThat(
            run(
                    node,
                    queries(node)
                        .currentEventsByTag(prefix, Offset.noOffset())
                        .map(it -> it.offset()))
                .take(seen.size()))
        .isEqualTo(seen);
  }

  /** A shard remembers some thousand changes, and here there are more between two questions. */
  @Test
  void an_event_among_more_changes_than_a_shard_remembers_is_not_missed() {
    Live<Long> live = run(GUEST, query(GUEST, 0, prefix));
    get(write(prefix + "|a", 1, prefix));
    live.take(1);
    Stream<String> others = IntStream.range(0, 20_000).mapToObj(Integer::toString);

    get(write(prefix + "|a", 2, Stream.concat(Stream.of(prefix), others).toArray(String[]::new)));

    assertThat(live.take(1)).containsExactly(2L);
  }

  @Test
  @Tag("soak")
  void a_node_whose_queries_have_ended_reads_no_more() {
    Live<Long> live = run(GUEST, query(GUEST, 0, prefix));
    get(write(prefix + "|a", 1, prefix));
    live.take(1);

    end.shutdown();

    long[] last = {-1, 0};
    untilPresent(
        "nothing is read for ten refresh intervals",
        () -> {
          if (reads(GUEST) != last[0]) {
            last[0] = reads(GUEST);
            last[1] = System.nanoTime();
          }
          return Optional.of(true)
              .filter(any -> System.nanoTime() - last[1] > 10 * REFRESH_MILLIS * 1_000_000);
        });
  }
}
