package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.BackedUpEntities.done;
import static io.troupe.compatibility.data.Systems.await;
import static io.troupe.compatibility.data.Systems.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.StoredDelivery;
import io.troupe.sharding.spi.StoredViews;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/**
 * One node with calls that have ended, have failed, are paused or wait for long, and with a mend
 * that has rewound the event of a call, beside a backup and an export of them. Needs compatibility
 * level 5.
 */
final class Calls {
  private static final DurableCall<String, String> CHARGE =
      DurableCall.of("charge", String.class, String.class);
  private static final DurableCall<String, String> MAIL =
      DurableCall.of("mail", String.class, String.class);
  private static final String WORDS = Words.TYPE.name();

  /** The entities are named after their calls. The request of a call is its entity's id. */
  private static final String ENDED = "ended";

  private static final String FAILING = "failing";
  private static final String LATE = "late";
  private static final String PAUSED = "paused";
  private static final String MENDED = "mended";

  private final ActorSystem<?> system;
  private final ShardingAdmin admin;
  private final boolean isProviderDown;

  /** The keys that the provider has seen, by request. */
  private final Map<String, String> keys = new ConcurrentHashMap<>();

  private Calls(Systems nodes, Path directory, boolean isProviderDown) {
    this.system = nodes.start(1);
    this.admin = ShardingAdmin.get(system);
    this.isProviderDown = isProviderDown;
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    var effects =
        DurableEffects.ofEvents(Words.TYPE, String.class, String.class)
            .on(
                String.class,
                (state, word, out) -> {
                  switch (word) {
                    case "charge" -> out.call("payment", CHARGE, out.entityId());
                    case "mail" -> out.call(MAIL, out.entityId());
                    case " enough" -> out.giveUp("payment");
                    default -> {}
                  }
                });
    for (DurableCall<String, String> kind : List.of(CHARGE, MAIL)) {
      sharding.serve(
          kind, this::attempt, CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofSeconds(1)));
      effects =
          effects.onResult(
              kind,
              (request, result) -> new Notebook.Command(" " + result, system.ignoreRef()),
              (request, failure) -> new Notebook.Command(" " + failure.key(), system.ignoreRef()));
    }
    sharding.init(Entity.of(Words.TYPE, it -> new Words(it.getEntityId(), false)), effects);
    await("the level has risen", () -> Systems.levelOf(directory, 1) >= 5);
  }

  private CompletionStage<String> attempt(String request, String key) {
    keys.put(request, key);
    if (request.equals(LATE)) {
      throw new DurableCall.RetryAfter(Duration.ofDays(300), "closed");
    } else if (isProviderDown && !request.equals(ENDED)) {
      throw new IllegalStateException("down");
    }
    return CompletableFuture.completedFuture("done");
  }

  static void write(Path directory, Engine engine) throws IOException {
    Calls node = new Calls(Entities.alone(directory, engine, ""), directory, true);
    node.ask(MENDED, "good");
    done(node.admin.pauseCalls(MAIL.name()));
    node.ask(PAUSED, "mail");
    node.ask(ENDED, "charge");
    node.awaitState(ENDED, "charge done");
    for (String id : List.of(FAILING, LATE, MENDED)) {
      node.ask(id, "charge");
      await("a failure of " + id + " is stored", () -> node.waiting(id).get(0).failures() > 0);
      Files.writeString(directory.resolve(id + ".txt"), node.keys.get(id));
    }
    Mend mend = Mend.toEvent(WORDS, 1);
    Mend.Plan plan = done(node.admin.planMend(mend, List.of(MENDED), step -> {}));
    assertThat(done(node.admin.mend(mend, plan.versions(), step -> {})).mended())
        .containsExactly(MENDED);
    done(
        node.admin.backup(
            Files.createDirectory(directory.resolve("backups")).toUri(), true, step -> {}));
    done(node.admin.export(directory.resolve("export.jsonl"), step -> {}));
  }

  static void check(Path directory, Engine engine) throws IOException {
    checkNode(directory, engine, "");
    Path restored = directory.resolve("restored");
    try (Systems nodes = Entities.alone(restored, engine, Entities.AWAIT_RESTORE)) {
      Calls node = new Calls(nodes, restored, false);
      done(node.admin.restore(directory.resolve("backups").toUri(), step -> {}));
      done(node.admin.resumeAllCalls());
      node.checkAll(directory);
    }
    Path imported = directory.resolve("imported");
    try (Systems nodes = Entities.alone(imported, engine, "")) {
      Calls node = new Calls(nodes, imported, false);
      assertThat(
              done(node.admin
                      .allowingCalls()
                      .importFrom(directory.resolve("export.jsonl"), step -> {}))
                  .refused())
          .isEmpty();
      node.checkAll(directory);
    }
  }

  /** Checks the node's own directory, which alone has the pause. */
  static void checkNode(Path directory, Engine engine, String settings) throws IOException {
    try (Systems nodes = Entities.alone(directory, engine, settings)) {
      Calls node = new Calls(nodes, directory, false);
      node.awaitState(FAILING, "charge done");
      assertThat(node.ask(PAUSED, "")).isEqualTo("mail");
      assertThat(node.keys).doesNotContainKey(PAUSED);
      assertThat(node.waiting(LATE).get(0).lastFailure().orElseThrow()).contains("closed");
      done(node.admin.resumeCalls(MAIL.name()));
      node.checkAll(directory);
    }
  }

  private void checkAll(Path directory) throws IOException {
    awaitState(FAILING, "charge done");
    awaitState(PAUSED, "mail done");
    awaitState(MENDED, "good done");
    awaitState(ENDED, "charge done");
    ask(LATE, " enough");
    awaitState(LATE, "charge enough " + Files.readString(directory.resolve(LATE + ".txt")));
    assertThat(keys).doesNotContainKey(ENDED);
    for (String id : List.of(FAILING, MENDED)) {
      assertThat(directory.resolve(id + ".txt")).hasContent(keys.get(id));
    }
    assertThat(
            get(StoredViews.ofOpenStore(system).orElseThrow().mended(WORDS, 9, Optional.empty()))
                .ids())
        .containsExactly(MENDED);
  }

  private void awaitState(String id, String state) {
    await(
        id + " has the outcome of its call",
        () -> ask(id, "").startsWith(state) && waiting(id).isEmpty());
    assertThat(ask(id, "")).isEqualTo(state);
  }

  private List<StoredDelivery> waiting(String id) {
    return get(EntityReader.of(system, WORDS + "|" + id)
            .orElseThrow()
            .deliveries(Optional.empty(), 9))
        .items();
  }

  private String ask(String id, String word) {
    return get(
        ReplicatedSharding.get(system)
            .entityRefOnce(Words.TYPE, id)
            .<String>ask(replyTo -> new Notebook.Command(word, replyTo), Systems.TIMEOUT));
  }
}
