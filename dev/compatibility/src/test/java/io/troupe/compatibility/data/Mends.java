package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.BackedUpEntities.done;
import static io.troupe.compatibility.data.Systems.await;
import static io.troupe.compatibility.data.Systems.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.Backups;
import io.troupe.sharding.CommandComparison;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * One node with a mend of each kind, and with a receipt that has a fingerprint, beside a chain of
 * backups and an export of them, in format 3. Needs compatibility level 4.
 */
final class Mends {
  private static final String WORDS = Words.TYPE.name();
  private static final String LABEL = Label.TYPE.name();

  /** The entities are named after their mends. */
  private static final String DROPPED = "dropped";

  private static final String REWOUND = "rewound";
  private static final String RESTORED = "restored";
  private static final String UNDONE = "undone";

  private final ActorSystem<?> system;
  private final ShardingAdmin admin;

  private Mends(Systems nodes, boolean hasBug) {
    system = nodes.start(1);
    admin = ShardingAdmin.get(system);
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(
            Words.TYPE,
            it -> new Words(it.getEntityId(), hasBug && it.getEntityId().equals(DROPPED))),
        DurableEffects.none(Words.TYPE));
    sharding.init(
        Entity.of(Label.TYPE, it -> new Label(it.getEntityId())), DurableEffects.none(Label.TYPE));
  }

  static void write(Path directory, Engine engine) throws IOException {
    URI target = Files.createDirectories(directory.resolve("backups")).toUri();
    String good;
    try (Systems nodes = Entities.alone(directory, engine, "")) {
      Mends faulty = new Mends(nodes, true);
      await("the level has risen", () -> Systems.levelOf(directory, 1) >= 4);
      faulty.tellAll("good");
      good = done(faulty.admin.backup(target, true, step -> {})).id();
      faulty.tellAll("bad");
      assertThat(faulty.states())
          .containsExactly("GOODBAD", "goodbad", "goodbad", "goodbad", "bad");
    }
    Mends node = new Mends(Entities.alone(directory, engine, ""), false);
    node.mend(Mend.dropSnapshots(WORDS, Instant.EPOCH), DROPPED);
    node.mend(Mend.toEvent(WORDS, 1), REWOUND);
    node.mend(Mend.fromBackup(WORDS, target, good), RESTORED);
    node.mend(Mend.fromBackup(LABEL, target, good), RESTORED);
    node.mend(Mend.toEvent(WORDS, 0), UNDONE);
    node.mend(Mend.undo(WORDS), UNDONE);
    assertThat(node.addOnce("fingerprint", "first")).isEqualTo("first");
    node.checkAll();
    done(node.admin.backup(target, false, step -> {}));
    done(node.admin.export(directory.resolve("export.jsonl"), step -> {}));
  }

  static void check(Path directory, Engine engine) throws IOException {
    URI target = directory.resolve("backups").toUri();
    assertThat(Backups.verify(target, step -> {})).isEmpty();
    try (Systems nodes = Entities.alone(directory, engine, "")) {
      Mends node = new Mends(nodes, false);
      node.checkAll();
      assertThat(node.plan(Mend.toEvent(WORDS, 1), REWOUND).unchanged()).containsOnlyKeys(REWOUND);
      List.of(DROPPED, REWOUND, RESTORED).forEach(id -> node.mend(Mend.undo(WORDS), id));
      node.mend(Mend.undo(LABEL), RESTORED);
      assertThat(node.states()).containsExactly("GOODBAD", "goodbad", "goodbad", "goodbad", "bad");
    }
    try (Systems nodes =
        Entities.alone(directory.resolve("restored"), engine, Entities.AWAIT_RESTORE)) {
      Mends node = new Mends(nodes, false);
      done(node.admin.restore(target, step -> {}));
      node.checkAll();
      node.mend(Mend.toEvent(WORDS, 2), REWOUND); // its second event stays taken back
      node.checkAll();
    }
    try (Systems nodes = Entities.alone(directory.resolve("imported"), engine, "")) {
      Mends node = new Mends(nodes, false);
      await("the level has risen", () -> Systems.levelOf(directory.resolve("imported"), 1) >= 4);
      assertThat(
              done(node.admin
                      .allowingCalls()
                      .importFrom(directory.resolve("export.jsonl"), step -> {}))
                  .refused())
          .isEmpty();
      node.checkAll();
    }
  }

  private void checkAll() {
    assertThat(states()).containsExactly("goodbad", "good", "good", "goodbad", "good");
    assertThat(addOnce("fingerprint", "second")).isEqualTo("first");
    assertThatThrownBy(() -> addOnce("another", "first"))
        .hasRootCauseInstanceOf(KeyReusedException.class);
  }

  /** Returns the states of the dropped, rewound, restored and undone words, and of the label. */
  private List<String> states() {
    return tellAll("");
  }

  private List<String> tellAll(String word) {
    return List.of(
        ask(Words.TYPE, DROPPED, word),
        ask(Words.TYPE, REWOUND, word),
        ask(Words.TYPE, RESTORED, word),
        ask(Words.TYPE, UNDONE, word),
        ask(Label.TYPE, RESTORED, word));
  }

  /** Has a key, so that it is repeated if a mend has just stopped the entity. */
  private String ask(EntityTypeKey<Notebook.Command> type, String id, String word) {
    return get(
        ReplicatedSharding.get(system)
            .entityRefOnce(type, id)
            .<String>ask(replyTo -> new Notebook.Command(word, replyTo), Systems.TIMEOUT));
  }

  private String addOnce(String fingerprint, String word) {
    return get(
        ReplicatedSharding.get(system)
            .entityRefOnce(Words.TYPE, "keyed", "key", CommandComparison.byFingerprint(fingerprint))
            .<String>ask(replyTo -> new Notebook.Command(word, replyTo), Systems.TIMEOUT));
  }

  private Mend.Plan plan(Mend mend, String id) {
    return done(admin.planMend(mend, List.of(id), step -> {}));
  }

  private void mend(Mend mend, String id) {
    Mend.Plan plan = plan(mend, id);
    assertThat(plan.changes()).as("%s: %s", mend, plan).hasSize(1);
    assertThat(done(admin.mend(mend, plan.versions(), step -> {})).mended()).containsExactly(id);
  }
}
