package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import io.troupe.rig.Shared;
import io.troupe.rig.samples.Notebook;
import io.troupe.rig.samples.Notebook.Write;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.shard.client.HostedEntities;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.RowCommands;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ErasureTest {
  private static final EntityTypeKey<Write> TYPE = EntityTypeKey.create(Write.class, "Diary");
  private static final String SETTINGS = "pekko.cluster.sharding.remember-entities = on";
  private static final Duration SCRUB = Duration.ofMinutes(3);

  /** In the id, the tag and the text of what is erased. */
  private static final String SECRET = "Rumpelstiltskin";

  /** The text at which a diary stops. */
  private static final String STOP = "stop";

  @TempDir private Path directory;

  /** Has a snapshot at every third event, and deletes older events. */
  private static final class Diary extends Notebook {
    private Diary(PersistenceId id) {
      super(id.id());
    }

    @Override
    public CommandHandler<Write, String, String> commandHandler() {
      return (state, write) ->
          write.lines().contains(STOP)
              ? Effect().stop().thenReply(write.replyTo(), after -> after)
              : super.commandHandler().apply(state, write);
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of("all", persistenceId().id());
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(3, 1).withDeleteEventsOnSnapshot();
    }
  }

  private static Entity<Write, ?> diaries() {
    return Entity.of(TYPE, it -> new Diary(PersistenceId.of(TYPE.name(), it.getEntityId())));
  }

  private static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system).init(diaries());
  }

  private static String write(ActorSystem<?> system, String id, String text) {
    return write(system, TYPE, id, text);
  }

  private static String write(
      ActorSystem<?> system, EntityTypeKey<Write> type, String id, String text) {
    return get(
        ReplicatedSharding.get(system)
            .entityRefFor(type, id)
            .<String>ask(replyTo -> new Write(text, replyTo), PATIENCE));
  }

  private static ReplicatedStateStore states(ActorSystem<?> system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(ReplicatedStateStore.class, "troupe.sharding.durable-state");
  }

  private static void fill(ActorSystem<?> system) {
    for (int i = 0; i < 8; i++) {
      write(system, SECRET, "is " + SECRET);
    }
    get(states(system).upsertObject("Diary|" + SECRET, 1, SECRET, SECRET));
    List.of("a", "b", "c", "d").forEach(id -> write(system, id, id));
  }

  private List<Path> filesWithSecret(String node) {
    return FileSearch.filesWith(SECRET, directory.resolve(node));
  }

  @Test
  void no_file_and_no_query_has_an_erased_entity() {
    try (Rig cluster = Rig.of(1, directory).settings(SETTINGS).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);
      init(system);
      fill(system);
      untilPresent("a file has it", () -> filesWithSecret("node-1").stream().findAny());
      Shard shard = get(StoreNode.get(system).shards().open()).of("Diary|" + SECRET);
      setTimers(shard, 2_500);
      get(shard.write(shard.erasureOf("Diary|" + SECRET).build()));
      assertThat(get(shard.newest("Diary|" + SECRET, 0)).getDone().getNewest())
          .as("its events stay as long as it has timers")
          .isPositive();

      assertThat(done(admin.erase("Diary", SECRET, progress -> {}))).isEmpty();

      assertThat(shard.link().deliveries().timers()).isZero();
      assertThat(filesWithSecret("node-1")).isEmpty();
      assertQueriesFindOnlyOthers(system);
      assertThat(write(system, SECRET, "anew")).isEqualTo("anew");
    }
  }

  /** A snapshot of this size goes in pieces, and its id shows only when all have come. */
  @Test
  void a_write_that_comes_after_the_erasure_leaves_nothing_in_the_files() {
    try (Rig cluster = Rig.of(1, directory).settings(SETTINGS).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      init(system);
      fill(system);
      String id = "Diary|" + SECRET;
      Shard shard = get(StoreNode.get(system).shards().open()).of(id);
      done(ShardingAdmin.get(system).erase("Diary", SECRET, progress -> {}));

      assertThat(
              get(shard.write(Commands.saveSnapshot(id, 9, 1, SECRET.repeat(50_000)))).hasRefused())
          .isTrue();

      awaitNoSecretAt("node-1");
    }
  }

  /** The erasure does not stop an actor that is no entity, so its write is as late as can be. */
  @Test
  void the_first_write_of_an_actor_from_before_the_erasure_is_refused() {
    try (Rig cluster = Rig.of(1, directory).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      String id = "Diary|" + SECRET;
      Duration backoff = Duration.ofMillis(20);
      ActorRef<Write> actor =
          system.systemActorOf(
              new Notebook(id, SupervisorStrategy.restartWithBackoff(backoff, backoff, 0)),
              "late",
              Props.empty());
      Supplier<String> state =
          () ->
              get(
                  AskPattern.<Write, String>ask(
                      actor, replyTo -> new Write("", replyTo), PATIENCE, system.scheduler()));
      assertThat(state.get()).isEmpty();
      done(ShardingAdmin.get(system).erase("Diary", SECRET, progress -> {}));

      actor.tell(new Write("late", system.ignoreRef()));

      assertThat(state.get()).isEmpty();
      actor.tell(new Write("anew", system.ignoreRef()));
      assertThat(state.get()).isEqualTo("anew");
    }
  }

  /** So it is for a new replica that gets the old log of a node that was away. */
  @Test
  void a_replica_that_gets_an_erasure_in_its_log_when_no_round_is_due_removes_it_from_its_files() {
    try (Rig cluster = Rig.of(1, directory).settings(SETTINGS).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      String id = "Diary|" + SECRET;
      get(states(system).upsertObject(id, 1, SECRET, SECRET));
      untilPresent("a file has it", () -> filesWithSecret("node-1").stream().findAny());

      get(get(StoreNode.get(system).shards().open()).of(id).write(Commands.erase(id)));

      awaitNoSecretAt("node-1");
    }
  }

  private void awaitNoSecretAt(String node) {
    Waiting.until(
        node + " has erased it",
        SCRUB,
        () -> Optional.of(filesWithSecret(node)).filter(List::isEmpty));
  }

  /** Persists on a timer, and restarts soon after a write that fails. */
  private static Behavior<Write> restless(String id) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          Write tick = new Write("tick", context.getSystem().ignoreRef());
          timers.startTimerWithFixedDelay(tick, Duration.ofMillis(20));
          Duration backoff = Duration.ofMillis(20);
          return new Notebook(
              TYPE.name() + "|" + id, SupervisorStrategy.restartWithBackoff(backoff, backoff, 0));
        }));
  }

  @Test
  void an_entity_that_writes_and_restarts_by_itself_is_stopped_before_it_is_erased() {
    try (Rig cluster = Rig.of(1, directory).settings(SETTINGS).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ReplicatedSharding.get(system).init(Entity.of(TYPE, it -> restless(it.getEntityId())));
      write(system, SECRET, "start");
      List<String> ids =
          IntStream.range(0, 300).mapToObj(n -> n == 0 ? "Diary|" + SECRET : "child" + n).toList();

      done(ShardingAdmin.get(system).erase("Diary", SECRET, ids, progress -> {}));

      assertThat(filesWithSecret("node-1")).isEmpty();
      assertThat(StoreNode.get(system).shards().hosted().startingWith("Diary|")).isEmpty();
    }
  }

  /** Each write also stores a receipt. */
  private static void setTimers(Shard shard, int count) {
    for (int from = 0; from < count; from += 500) {
      Rows.Builder rows = RowCommands.keyed(RowCommands.given(SECRET + from), Long.MAX_VALUE);
      IntStream.range(from, from + 500)
          .forEach(n -> rows.addTimers(RowCommands.timer(SECRET + n, Long.MAX_VALUE)));
      assertThat(get(shard.write(RowCommands.writeRows("Diary|" + SECRET, 0, 0, rows))).hasDone())
          .isTrue();
    }
  }

  private static void assertQueriesFindOnlyOthers(ActorSystem<?> system) {
    ReplicatedReadJournal queries =
        PersistenceQuery.get(system)
            .getReadJournalFor(ReplicatedReadJournal.class, "troupe.sharding.query");
    assertThat(get(queries.currentPersistenceIds().runWith(Sink.seq(), system)))
        .containsExactlyInAnyOrder("Diary|a", "Diary|b", "Diary|c", "Diary|d");
    assertThat(
            get(
                queries
                    .currentEventsByTag("all", Offset.noOffset())
                    .map(EventEnvelope::event)
                    .runWith(Sink.seq(), system)))
        .containsExactlyInAnyOrder("a", "b", "c", "d");
    assertThat(get(states(system).getObject("Diary|" + SECRET)).value()).isEmpty();
  }

  @Test
  void no_file_has_an_erased_entity_and_a_node_that_was_away_follows() {
    try (Rig cluster = Rig.of(3, directory).settings(SETTINGS).start()) {
      cluster.systems().forEach(ErasureTest::init);
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);
      fill(system);
      untilPresent("the third node has it", () -> filesWithSecret("node-3").stream().findAny());
      cluster.stop("node-3");
      untilPresent(
          "the third node is away", () -> admin.health().filter(now -> !now.away().isEmpty()));
      assertThat(write(system, SECRET, "")).contains(SECRET);

      assertThat(done(admin.erase("Diary", SECRET, progress -> {})))
          .containsExactly(new NodeId("node-3"));

      assertThat(filesWithSecret("node-1")).isEmpty();
      assertThat(filesWithSecret("node-2")).isEmpty();
      assertQueriesFindOnlyOthers(system);

      init(cluster.startUnready("node-3"));
      awaitNoSecretAt("node-3");
      assertThat(write(cluster.system("node-3"), "a", "!")).isEqualTo("a!");
      assertThat(write(system, SECRET, "anew")).isEqualTo("anew");
    }
  }

  @Test
  void a_volume_that_was_not_mounted_during_an_erasure_follows() throws IOException {
    try (Rig cluster = Rig.of(3, directory).settings(SETTINGS).start()) {
      cluster.systems().forEach(ErasureTest::init);
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);
      fill(system);
      untilPresent("the third node has it", () -> filesWithSecret("node-3").stream().findAny());
      cluster.stop("node-3");
      Path volume = Files.move(directory.resolve("node-3"), directory.resolve("volume"));
      init(cluster.startUnready("node-3"));
      untilPresent(
          "the empty node is met", () -> admin.health().filter(now -> now.away().isEmpty()));

      assertThat(done(admin.erase("Diary", SECRET, progress -> {}))).isEmpty();
      cluster.stop("node-3");
      Files.move(directory.resolve("node-3"), directory.resolve("empty"));
      Files.move(volume, directory.resolve("node-3"));
      assertThat(filesWithSecret("node-3")).isNotEmpty();
      init(cluster.startUnready("node-3"));

      awaitNoSecretAt("node-3");
    }
  }

  @Test
  void an_id_under_which_nothing_is_stored_is_refused_and_so_are_children_without_their_entity(
      @Shared Rig cluster) {
    ActorSystem<?> system = cluster.system();
    ClusterShardingSettings remembered =
        ClusterShardingSettings.create(system).withRememberEntities(true);
    ReplicatedSharding.get(system).init(diaries().withSettings(remembered));
    write(system, "a", "a");
    ShardingAdmin admin = ShardingAdmin.get(system);

    assertThat(get(admin.erase("diary", "a", progress -> {})).toString())
        .startsWith("Refused")
        .contains("nothing is stored");
    assertThat(get(admin.erase("Diary", "", progress -> {})))
        .isInstanceOf(AdminResult.Refused.class);
    assertThat(get(admin.erase("Diary", "\ud800", progress -> {})))
        .isInstanceOf(AdminResult.Refused.class);
    EntityTypeKey<Write> letter = EntityTypeKey.create(Write.class, "Letter");
    ReplicatedSharding.get(system)
        .init(
            Entity.of(letter, it -> new Diary(PersistenceId.of("Letter", it.getEntityId(), "-")))
                .withSettings(remembered));
    write(system, letter, "a", "a");
    assertThat(get(admin.erase("Letter", "a", progress -> {})))
        .as("it is remembered, but its events are under another persistence id")
        .isInstanceOf(AdminResult.Refused.class);

    write(system, "child", "child");
    get(states(system).upsertObject("Diary|b", 1, "b", ""));
    for (String parent : List.of("a", "b")) {
      assertThat(get(admin.erase("Diary", parent, List.of("Diary|child"), progress -> {})))
          .isInstanceOf(AdminResult.Refused.class)
          .asString()
          .contains("TYPE|ID");
    }
    assertThat(write(system, "a", "")).isEqualTo("a");
    assertThat(write(system, "child", "more")).isEqualTo("childmore");
  }

  @Test
  @Tag("soak")
  void an_entity_that_is_only_remembered_is_erased_when_no_persistence_id_is_named() {
    EntityTypeKey<Write> echo = EntityTypeKey.create(Write.class, "Echo");
    try (Rig cluster = Rig.of(1, directory).settings(SETTINGS).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);
      init(system);
      ReplicatedSharding.get(system)
          .init(Entity.of(echo, it -> Behaviors.receiveMessage(ErasureTest::echo)));
      write(system, echo, SECRET, "hello");
      write(system, "a", "a");
      untilPresent("a file has its id", () -> filesWithSecret("node-1").stream().findAny());

      assertThat(get(admin.erase("Diary", "a", List.of(), progress -> {})))
          .isInstanceOf(AdminResult.Refused.class);
      done(admin.erase("Echo", SECRET, List.of(), progress -> {}));

      assertThat(filesWithSecret("node-1")).isEmpty();
      assertThat(StoreNode.get(system).shards().hosted().startingWith("Echo|")).isEmpty();
    }
  }

  private static Behavior<Write> echo(Write message) {
    message.replyTo().tell(message.lines().get(0));
    return Behaviors.same();
  }

  @Test
  @Tag("soak")
  void a_remembered_entity_that_waits_for_its_restart_is_not_started_again() {
    String backoff = ", pekko.cluster.sharding.entity-restart-backoff = 5s";
    try (Rig cluster = Rig.of(1, directory).settings(SETTINGS + backoff).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      HostedEntities hosted = StoreNode.get(system).shards().hosted();
      init(system);
      fill(system);
      write(system, SECRET, STOP);
      until("it has stopped", () -> hosted.startingWith("Diary|" + SECRET), List::isEmpty);

      done(ShardingAdmin.get(system).erase("Diary", SECRET, progress -> {}));

      write(system, "a", STOP);
      until("another one has stopped", () -> hosted.startingWith("Diary|a"), List::isEmpty);
      untilPresent("that one runs again", () -> hosted.termOf("Diary|a"));
      assertThat(hosted.startingWith("Diary|" + SECRET)).isEmpty();
      assertThat(filesWithSecret("node-1")).isEmpty();
    }
  }

  @Test
  @Tag("soak")
  void nor_has_a_node_that_held_its_shard_earlier_or_got_it_under_load() {
    try (Rig cluster = Rig.of(3, directory).settings(SETTINGS).start()) {
      cluster.systems().forEach(ErasureTest::init);
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);
      fill(system);
      init(cluster.startUnready("node-4"));
      cluster.awaitReady();
      until(
          "four members that the first one reaches",
          () -> get(admin.status()).placement().members(),
          all ->
              all.size() == 4
                  && all.stream().allMatch(it -> ReplicaHost.get(system).isReachable(it.node())));
      done(admin.drain(new NodeId("node-3")));

      CompletableFuture<AdminResult<List<NodeId>>> erased =
          admin.erase("Diary", SECRET, progress -> {}).toCompletableFuture();
      StringBuilder expected = new StringBuilder("a");
      while (!erased.isDone()) {
        assertThat(write(system, "a", ".")).isEqualTo(expected.append('.').toString());
      }

      assertThat(done(erased)).isEmpty();
      for (String node : cluster.nodes()) {
        assertThat(filesWithSecret(node)).isEmpty();
      }
      assertThat(done(admin.erase("Diary", SECRET, progress -> {}))).isEmpty();
    }
  }
}
