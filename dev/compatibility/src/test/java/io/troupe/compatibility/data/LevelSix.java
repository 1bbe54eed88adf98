package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.BackedUpEntities.done;
import static io.troupe.compatibility.data.Systems.await;
import static io.troupe.compatibility.data.Systems.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Purse.Add;
import io.troupe.compatibility.data.Purse.Then;
import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.StoredDelivery;
import io.troupe.sharding.spi.StoredViews;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * One node with what compatibility level 6 adds to a shard, beside a backup in format 6 and an
 * export in format 5: a send and a timer with seeds, a call with a group and a named pause, a list
 * of mends, large values, and an id that is too long for a view.
 */
final class LevelSix {
  private static final DurableCall<Long, Long> CHARGE =
      DurableCall.of("charge", Long.class, Long.class).groupedBy(amount -> "tenant");
  private static final View<Integer> LENGTHS = View.of("lengths", Integer.class);
  private static final String WORDS = Words.TYPE.name();
  private static final String LARGE = "large ".repeat(4_000);
  private static final String LONG_ID = "long".repeat(500);

  /** The amounts that the send, the timer and the refused call charge. */
  private static final long SENT = 1;

  private static final long SCHEDULED = 2;
  private static final long REFUSED = 3;

  private final ActorSystem<?> system;
  private final ShardingAdmin admin;

  /** The keys of the calls that have been charged, by their amounts. */
  private final Map<Long, String> keys = new ConcurrentSkipListMap<>();

  private LevelSix(Systems nodes, Path directory, boolean takesDeliveries) {
    system = nodes.start(1);
    admin = ShardingAdmin.get(system);
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.serve(
        CHARGE,
        this::charge,
        CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofSeconds(1)).maxAttempts(2));
    sharding.init(
        Entity.of(Purse.TYPE, it -> new Purse(it.getEntityId(), takesDeliveries)),
        DurableEffects.ofEvents(Purse.TYPE, Add.class, Long.class)
            .on(
                Add.class,
                (sum, added, out) -> {
                  Add again = new Add(added.amount(), Then.NOTHING);
                  switch (added.then()) {
                    case SEND -> out.send(Purse.TYPE, "receiver", again);
                    case SCHEDULE_SOON -> out.schedule("soon", Duration.ZERO, again);
                    default -> out.call(CHARGE, added.amount());
                  }
                }));
    sharding.init(
        Entity.of(Words.TYPE, it -> new Words(it.getEntityId(), false)),
        DurableEffects.ofEvents(Words.TYPE, String.class, String.class)
            .view(LENGTHS, (all, rows) -> rows.put(ViewKey.of(true), all.length())));
    sharding.init(
        Entity.of(Label.TYPE, it -> new Label(it.getEntityId())), DurableEffects.none(Label.TYPE));
    await("the level has risen", () -> Systems.levelOf(directory, 1) >= 6);
  }

  private CompletionStage<Long> charge(long amount, String key) {
    if (amount == REFUSED) {
      throw new DurableCall.RetryAfter(Duration.ofDays(300), "closed");
    }
    keys.put(amount, key);
    return CompletableFuture.completedFuture(amount);
  }

  static void write(Path directory, Engine engine) throws IOException {
    LevelSix node = new LevelSix(Entities.alone(directory, engine, ""), directory, false);
    get(Views.get(node.system).whenReady(LENGTHS, step -> {}));
    node.pay("sender", SENT, Then.SEND);
    node.pay("scheduler", SCHEDULED, Then.SCHEDULE_SOON);
    node.pay("caller", REFUSED, Then.NOTHING);
    await("a failure of the call is stored", () -> node.refusedCall().failures() > 0);
    List.of("a", "b").forEach(word -> node.ask(Words.TYPE, "mended", word));
    node.rewind(1);
    List.of("c", "d").forEach(word -> node.ask(Words.TYPE, "mended", word));
    node.rewind(3);
    node.ask(Words.TYPE, "large", LARGE);
    node.ask(Label.TYPE, "large", LARGE);
    node.ask(Words.TYPE, LONG_ID, "e");
    URI target = Files.createDirectory(directory.resolve("backups")).toUri();
    done(node.admin.backup(target, true, step -> {}));
    done(node.admin.export(directory.resolve("export.jsonl"), step -> {}));

    // Only a store that goes on shows which keys follow from the seeds.
    Path trial = directory.resolveSibling(directory.getFileName() + "-trial");
    try (Systems nodes = Entities.alone(trial, engine, Entities.AWAIT_RESTORE)) {
      LevelSix restored = new LevelSix(nodes, trial, true);
      done(restored.admin.restore(target, step -> {}));
      done(restored.admin.resumeAllCalls());
      Files.write(directory.resolve("keys.txt"), restored.awaitKeys());
    }
  }

  static void check(Path directory, Engine engine) throws IOException {
    List<String> keys = Files.readAllLines(directory.resolve("keys.txt"));
    try (Systems nodes = Entities.alone(directory, engine, "")) {
      LevelSix node = new LevelSix(nodes, directory, true);
      node.checkAll(keys);
      assertThat(node.refusedCall().failures()).isOne();
    }
    Path restored = directory.resolve("restored");
    try (Systems nodes = Entities.alone(restored, engine, Entities.AWAIT_RESTORE)) {
      LevelSix node = new LevelSix(nodes, restored, true);
      done(node.admin.restore(directory.resolve("backups").toUri(), step -> {}));
      done(node.admin.resumeAllCalls());
      node.checkAll(keys);
    }
    Path imported = directory.resolve("imported");
    try (Systems nodes = Entities.alone(imported, engine, "")) {
      LevelSix node = new LevelSix(nodes, imported, true);
      assertThat(
              done(node.admin
                      .allowingCalls()
                      .importFrom(directory.resolve("export.jsonl"), step -> {}))
                  .refused())
          .isEmpty();
      node.checkAll(keys);
    }
  }

  private void checkAll(List<String> keysOfRelease) {
    assertThat(awaitKeys()).as("the keys that follow from the seeds").isEqualTo(keysOfRelease);
    assertThat(refusedCall().call()).hasValue(CHARGE.name());
    assertThat(ask(Words.TYPE, "mended", "")).isEqualTo("ac");
    assertThat(get(EntityReader.of(system, WORDS + "|mended").orElseThrow().mends()))
        .map(mend -> mend.at() + " to " + mend.to().orElseThrow())
        .containsExactly("2 to 1", "4 to 3");
    assertThat(ask(Words.TYPE, "large", "")).isEqualTo(LARGE);
    assertThat(ask(Label.TYPE, "large", "")).isEqualTo(LARGE);
    assertThat(ask(Words.TYPE, LONG_ID, "")).isEqualTo("e");

    get(Views.get(system).whenReady(LENGTHS, step -> {}));
    assertThat(get(Views.get(system).read(LENGTHS.all())).rows())
        .map(row -> row.value())
        .containsExactlyInAnyOrder(2, LARGE.length());
    assertThat(get(StoredViews.ofOpenStore(system).orElseThrow().list()))
        .map(StoredViews.Summary::leftOut)
        .containsExactly(1L);
  }

  private List<String> awaitKeys() {
    await("the send and the timer have caused their calls", () -> keys.size() == 2);
    return List.copyOf(keys.values());
  }

  private StoredDelivery refusedCall() {
    EntityReader caller = EntityReader.of(system, Purse.TYPE.name() + "|caller").orElseThrow();
    return get(caller.deliveries(Optional.empty(), 1)).items().get(0);
  }

  private void rewind(long toEvent) {
    Mend mend = Mend.toEvent(WORDS, toEvent);
    Mend.Plan plan = done(admin.planMend(mend, List.of("mended"), step -> {}));
    assertThat(done(admin.mend(mend, plan.versions(), step -> {})).mended()).hasSize(1);
  }

  private void pay(String id, long amount, Then then) {
    get(
        ReplicatedSharding.get(system)
            .entityRefOnce(Purse.TYPE, id)
            .<Long>ask(replyTo -> new Purse.Pay(amount, then, replyTo), Systems.TIMEOUT));
  }

  /** An ask with a key is repeated if a mend has just stopped the entity, but needs a short id. */
  private String ask(EntityTypeKey<Notebook.Command> type, String id, String word) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    return get(
        id.equals(LONG_ID)
            ? sharding
                .entityRefFor(type, id)
                .<String>ask(replyTo -> new Notebook.Command(word, replyTo), Systems.TIMEOUT)
            : sharding
                .entityRefOnce(type, id)
                .<String>ask(replyTo -> new Notebook.Command(word, replyTo), Systems.TIMEOUT));
  }
}
