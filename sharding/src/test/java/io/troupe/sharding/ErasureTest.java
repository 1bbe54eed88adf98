package io.troupe.sharding;

import static io.troupe.sharding.Nodes.PATIENCE;
import static io.troupe.sharding.Nodes.done;
import static io.troupe.sharding.Nodes.get;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.HostedEntities;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErasureTest {
  private static final EntityTypeKey<Write> TYPE = EntityTypeKey.create(Write.class, "Diary");
  private static final String SETTINGS =
      "troupe.sharding.shards = 3, pekko.cluster.sharding.remember-entities = on";
  private static final Duration SCRUB = Duration.ofMinutes(3);

  /** In the id, the tag and the text of what is erased. */
  private static final String SECRET = "Rumpelstiltskin";

  /** The text at which a diary stops. */
  private static final String STOP = "stop";

  @TempDir private Path directory;

  /** Adds a text, unless it is empty, and is answered with all texts. */
  private record Write(String text, ActorRef<String> replyTo) implements Serializable {}

  /** Has a snapshot at every third event, and deletes older events. */
  private static final class Diary extends EventSourcedBehavior<Write, String, String> {
    private Diary(PersistenceId id) {
      super(id);
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Write, String, String> commandHandler() {
      return (state, write) ->
          switch (write.text) {
            case "" -> Effect().reply(write.replyTo, state);
            case STOP -> Effect().stop().thenReply(write.replyTo, after -> after);
            default -> Effect().persist(write.text).thenReply(write.replyTo, after -> after);
          };
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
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

  private static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(Entity.of(TYPE, it -> new Diary(PersistenceId.of(TYPE.name(), it.getEntityId()))));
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

  private static NodeId idOf(ActorSystem<?> system) {
    return ShardingAdmin.get(system).self();
  }

  private List<Path> filesWithSecret(NodeId node) {
    try (Stream<Path> files = Files.walk(directory.resolve(node.value()))) {
      return files.filter(file -> file.toFile().isFile() && hasSecret(file)).toList();
    } catch (IOException | UncheckedIOException changed) {
      return filesWithSecret(node);
    }
  }

  private static boolean hasSecret(Path file) {
    try {
      return new String(Files.readAllBytes(file), ISO_8859_1).contains(SECRET);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Test
  void no_file_has_an_erased_entity_and_a_node_that_was_away_follows() {
    try (Nodes nodes = new Nodes(directory, 3, SETTINGS)) {
      List<NodeId> ids = Stream.of(0, 1, 2).map(node -> idOf(nodes.system(node))).toList();
      Stream.of(0, 1, 2).map(nodes::system).forEach(ErasureTest::init);
      ActorSystem<?> system = nodes.system(0);
      ShardingAdmin admin = ShardingAdmin.get(system);
      fill(system);
      Waiting.until(
          "the third node has it", PATIENCE, () -> filesWithSecret(ids.get(2)).stream().findAny());
      nodes.stop(2);
      Waiting.until(
          "the third node is away",
          PATIENCE,
          () -> admin.health().filter(now -> !now.away().isEmpty()));
      assertThat(write(system, SECRET, "")).contains(SECRET);

      assertThat(done(admin.erase("Diary", SECRET, progress -> {}))).containsExactly(ids.get(2));

      assertThat(filesWithSecret(ids.get(0))).isEmpty();
      assertThat(filesWithSecret(ids.get(1))).isEmpty();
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

      nodes.restart(2);
      init(nodes.system(2));
      Waiting.until(
          "the third node has erased it",
          SCRUB,
          () -> Optional.of(filesWithSecret(ids.get(2))).filter(List::isEmpty));
      assertThat(write(nodes.system(2), "a", "!")).isEqualTo("a!");
      assertThat(write(system, SECRET, "anew")).isEqualTo("anew");
    }
  }

  @Test
  void an_id_under_which_nothing_is_stored_is_refused_and_so_are_children_without_their_entity() {
    try (Nodes nodes = new Nodes(directory, 1, SETTINGS)) {
      init(nodes.system(0));
      write(nodes.system(0), "a", "a");
      ShardingAdmin admin = ShardingAdmin.get(nodes.system(0));

      assertThat(get(admin.erase("diary", "a", progress -> {})).toString())
          .startsWith("Refused")
          .contains("nothing is stored");
      assertThat(get(admin.erase("Diary", "", progress -> {})))
          .isInstanceOf(AdminResult.Refused.class);
      assertThat(get(admin.erase("Diary", "\ud800", progress -> {})))
          .isInstanceOf(AdminResult.Refused.class);
      EntityTypeKey<Write> letter = EntityTypeKey.create(Write.class, "Letter");
      ReplicatedSharding.get(nodes.system(0))
          .init(
              Entity.of(
                  letter, it -> new Diary(PersistenceId.of("Letter", it.getEntityId(), "-"))));
      write(nodes.system(0), letter, "a", "a");
      assertThat(get(admin.erase("Letter", "a", progress -> {})))
          .as("it is remembered, but its events are under another persistence id")
          .isInstanceOf(AdminResult.Refused.class);

      write(nodes.system(0), "child", "child");
      get(states(nodes.system(0)).upsertObject("Diary|b", 1, "b", ""));
      for (String parent : List.of("a", "b")) {
        assertThat(get(admin.erase("Diary", parent, List.of("Diary|child"), progress -> {})))
            .isInstanceOf(AdminResult.Refused.class)
            .asString()
            .contains("TYPE|ID");
      }
      assertThat(write(nodes.system(0), "a", "")).isEqualTo("a");
      assertThat(write(nodes.system(0), "child", "more")).isEqualTo("childmore");
    }
  }

  @Test
  @Tag("soak")
  void an_entity_that_is_only_remembered_is_erased_when_no_persistence_id_is_named() {
    EntityTypeKey<Write> echo = EntityTypeKey.create(Write.class, "Echo");
    try (Nodes nodes = new Nodes(directory, 1, SETTINGS)) {
      ActorSystem<?> system = nodes.system(0);
      ShardingAdmin admin = ShardingAdmin.get(system);
      init(system);
      ReplicatedSharding.get(system)
          .init(Entity.of(echo, it -> Behaviors.receiveMessage(ErasureTest::echo)));
      write(system, echo, SECRET, "hello");
      write(system, "a", "a");
      Waiting.until(
          "a file has its id", PATIENCE, () -> filesWithSecret(idOf(system)).stream().findAny());

      assertThat(get(admin.erase("Diary", "a", List.of(), progress -> {})))
          .isInstanceOf(AdminResult.Refused.class);
      done(admin.erase("Echo", SECRET, List.of(), progress -> {}));

      assertThat(filesWithSecret(idOf(system))).isEmpty();
      assertThat(StoreNode.get(system).shards().hosted().startingWith("Echo|")).isEmpty();
    }
  }

  private static Behavior<Write> echo(Write message) {
    message.replyTo().tell(message.text());
    return Behaviors.same();
  }

  @Test
  @Tag("soak")
  void a_remembered_entity_that_waits_for_its_restart_is_not_started_again() {
    String backoff = ", pekko.cluster.sharding.entity-restart-backoff = 5s";
    try (Nodes nodes = new Nodes(directory, 1, SETTINGS + backoff)) {
      ActorSystem<?> system = nodes.system(0);
      HostedEntities hosted = StoreNode.get(system).shards().hosted();
      init(system);
      fill(system);
      write(system, SECRET, STOP);
      Waiting.until(
          "it has stopped",
          PATIENCE,
          () -> Optional.of(hosted.startingWith("Diary|" + SECRET)).filter(List::isEmpty));

      done(ShardingAdmin.get(system).erase("Diary", SECRET, progress -> {}));

      write(system, "a", STOP);
      Waiting.until(
          "another one has stopped",
          PATIENCE,
          () -> Optional.of(hosted.startingWith("Diary|a")).filter(List::isEmpty));
      Waiting.until("that one runs again", PATIENCE, () -> hosted.termOf("Diary|a"));
      assertThat(hosted.startingWith("Diary|" + SECRET)).isEmpty();
      assertThat(filesWithSecret(idOf(system))).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("soak")
  void nor_has_a_node_that_held_its_shard_earlier_or_got_it_under_load(boolean useNative) {
    String engine =
        ", troupe.sharding.state.native = %s, troupe.persistence.leveldb.journal.native = %1$s";
    try (Nodes nodes = new Nodes(directory, 3, SETTINGS + engine.formatted(useNative))) {
      Stream.of(0, 1, 2).map(nodes::system).forEach(ErasureTest::init);
      ActorSystem<?> system = nodes.system(0);
      ShardingAdmin admin = ShardingAdmin.get(system);
      fill(system);
      init(nodes.system(nodes.startHolder("node-4")));
      Waiting.until(
          "a fourth member",
          PATIENCE,
          () ->
              Optional.of(get(admin.status()).placement().members())
                  .filter(all -> all.size() == 4));
      done(admin.drain(idOf(nodes.system(2))));

      CompletableFuture<AdminResult<List<NodeId>>> erased =
          admin.erase("Diary", SECRET, progress -> {}).toCompletableFuture();
      StringBuilder expected = new StringBuilder("a");
      while (!erased.isDone()) {
        assertThat(write(system, "a", ".")).isEqualTo(expected.append('.').toString());
      }

      assertThat(done(erased)).isEmpty();
      for (int node = 0; node < 4; node++) {
        assertThat(filesWithSecret(idOf(nodes.system(node)))).isEmpty();
      }
      assertThat(done(admin.erase("Diary", SECRET, progress -> {}))).isEmpty();
    }
  }
}
