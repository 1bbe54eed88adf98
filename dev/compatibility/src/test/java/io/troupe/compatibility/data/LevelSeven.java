package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.BackedUpEntities.done;
import static io.troupe.compatibility.data.Systems.await;
import static io.troupe.compatibility.data.Systems.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Purse.Add;
import io.troupe.compatibility.data.Purse.Then;
import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/**
 * One node with what compatibility level 7 adds to a shard, beside a backup in format 7 and an
 * export in format 6: a timer whose calls get their keys in sorted order, an entity that is left
 * out of a view, and an erasure that a full backup lists.
 */
final class LevelSeven {
  private static final DurableCall<Long, Long> CHARGE =
      DurableCall.of("charge", Long.class, Long.class);
  private static final View<Integer> LENGTHS = View.of("lengths", Integer.class);
  private static final List<Long> AMOUNTS = List.of(1L, 2L, 3L);
  private static final String UNREADABLE = "unreadable";

  private final ActorSystem<?> system;
  private final ShardingAdmin admin;
  private final ReplicatedSharding sharding;

  /** The keys of the calls that have been charged, by their amounts. */
  private final Map<Long, String> keys = new ConcurrentSkipListMap<>();

  /**
   * @param amounts those that the timer charges, in the order in which its write lists them. With
   *     none, the timer waits
   */
  private LevelSeven(Systems nodes, List<Long> amounts, boolean hasView) {
    system = nodes.start(1);
    admin = ShardingAdmin.get(system);
    sharding = ReplicatedSharding.get(system);
    sharding.serve(
        CHARGE,
        (amount, key) -> {
          keys.put(amount, key);
          return CompletableFuture.completedFuture(amount);
        },
        CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofSeconds(1)));
    sharding.init(
        Entity.of(Purse.TYPE, it -> new Purse(it.getEntityId(), !amounts.isEmpty())),
        DurableEffects.ofEvents(Purse.TYPE, Add.class, Long.class)
            .on(
                Add.class,
                (sum, added, out) -> {
                  if (added.then() == Then.SCHEDULE_SOON) {
                    out.schedule("soon", Duration.ZERO, new Add(1, Then.NOTHING));
                  } else {
                    amounts.forEach(amount -> out.call(CHARGE, amount));
                  }
                }));
    var effects = DurableEffects.ofEvents(Words.TYPE, String.class, String.class);
    sharding.init(
        Entity.of(Words.TYPE, it -> new Words(it.getEntityId(), false)),
        hasView
            ? effects.view(LENGTHS, (all, rows) -> rows.put(ViewKey.of(true), lengthOf(all)))
            : effects);
  }

  private static int lengthOf(String words) {
    if (words.equals(UNREADABLE)) {
      throw new IllegalArgumentException("the view cannot read these words");
    }
    return words.length();
  }

  static void write(Path directory, Engine engine) throws IOException {
    String atLevel7 = "troupe.compatibility.max-level = 7\n";
    try (Systems nodes = Entities.alone(directory, engine, atLevel7)) {
      LevelSeven before = new LevelSeven(nodes, List.of(), false);
      await("the level has risen", () -> Systems.levelOf(directory, 1) >= 7);
      List.of("kept", "erased", UNREADABLE).forEach(id -> before.ask(id, id));
      done(before.admin.erase(Words.TYPE.name(), "erased", step -> {}));
    }
    LevelSeven node = new LevelSeven(Entities.alone(directory, engine, atLevel7), List.of(), true);
    await(
        "the entity is left out",
        () ->
            get(node.admin.leaveOutOfView("lengths", Words.TYPE.name(), UNREADABLE))
                instanceof AdminResult.Done);
    get(
        node.sharding
            .entityRefOnce(Purse.TYPE, "scheduler")
            .<Long>ask(replyTo -> new Purse.Pay(1, Then.SCHEDULE_SOON, replyTo), Systems.TIMEOUT));
    URI target = Files.createDirectory(directory.resolve("backups")).toUri();
    done(node.admin.backup(target, true, step -> {}));
    done(node.admin.export(directory.resolve("export.jsonl"), step -> {}));

    // Only a store that goes on shows which keys follow from the seed.
    Path trial = directory.resolveSibling(directory.getFileName() + "-trial");
    try (Systems nodes = Entities.alone(trial, engine, Entities.AWAIT_RESTORE)) {
      LevelSeven restored = new LevelSeven(nodes, AMOUNTS, true);
      done(restored.admin.restore(target, step -> {}));
      done(restored.admin.resumeAllCalls());
      Files.write(directory.resolve("keys.txt"), restored.awaitKeys());
    }
  }

  /** The write now lists its calls in the opposite order. */
  static void check(Path directory, Engine engine) throws IOException {
    List<String> keys = Files.readAllLines(directory.resolve("keys.txt"));
    try (Systems nodes = Entities.alone(directory, engine, "")) {
      LevelSeven node = new LevelSeven(nodes, AMOUNTS.reversed(), true);
      node.checkEntities(keys);
      node.checkView();
    }
    Path restored = directory.resolve("restored");
    try (Systems nodes = Entities.alone(restored, engine, Entities.AWAIT_RESTORE)) {
      LevelSeven node = new LevelSeven(nodes, AMOUNTS.reversed(), true);
      done(node.admin.restore(directory.resolve("backups").toUri(), step -> {}));
      done(node.admin.resumeAllCalls());
      node.checkEntities(keys);
      node.checkView();
    }
    try (Systems nodes = Entities.alone(directory.resolve("imported"), engine, "")) {
      LevelSeven node = new LevelSeven(nodes, AMOUNTS.reversed(), false);
      Path export = directory.resolve("export.jsonl");
      assertThat(done(node.admin.allowingCalls().importFrom(export, step -> {})).refused())
          .isEmpty();
      node.checkEntities(keys);
    }
  }

  private void checkEntities(List<String> keysOfRelease) {
    assertThat(awaitKeys()).as("the keys that follow from the seed").isEqualTo(keysOfRelease);
    assertThat(ask("kept", "")).isEqualTo("kept");
    assertThat(ask(UNREADABLE, "")).isEqualTo(UNREADABLE);
    assertThat(ask("erased", "")).isEmpty();
  }

  /** The view would wait for the unreadable entity, were that not left out. */
  private void checkView() {
    get(Views.get(system).whenReady(LENGTHS, step -> {}));
    assertThat(get(Views.get(system).read(LENGTHS.all())).rows())
        .map(row -> row.value())
        .containsExactly("kept".length());
  }

  private List<String> awaitKeys() {
    await("the timer has caused its calls", () -> keys.size() == AMOUNTS.size());
    return List.copyOf(keys.values());
  }

  private String ask(String id, String word) {
    return get(
        sharding
            .entityRefOnce(Words.TYPE, id)
            .<String>ask(replyTo -> new Notebook.Command(word, replyTo), Systems.TIMEOUT));
  }
}
