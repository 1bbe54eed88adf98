package io.troupe.sharding.internal.migration.export;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.base.pekko.JournalClient;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.stream.javadsl.Sink;

/** One node with three shards, and ways to write and read any of its plugins. */
final class TestStore implements AutoCloseable {
  static final String JOURNAL = "troupe.sharding.journal";
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ActorTestKit kit;

  TestStore(Path directory, String more) {
    this.kit =
        ActorTestKit.create(
            ConfigFactory.parseString(
                    """
                    pekko.actor.provider = local
                    troupe { node-id = node-1, data-dir = "%s", sharding.shards = 3 }
                    """
                            .formatted(directory.resolve("node-1"))
                        + more)
                .withFallback(ConfigFactory.load()));
  }

  static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  static Copied done(CompletionStage<AdminResult<Copied>> stage) {
    assertThat(await(stage)).isInstanceOf(AdminResult.Done.class);
    return ((AdminResult.Done<Copied>) await(stage)).value();
  }

  static String refusal(CompletionStage<AdminResult<Copied>> stage) {
    assertThat(await(stage)).isInstanceOf(AdminResult.Refused.class);
    return ((AdminResult.Refused<Copied>) await(stage)).message();
  }

  ActorTestKit kit() {
    return kit;
  }

  ActorSystem system() {
    return kit.system().classicSystem();
  }

  ShardingAdmin admin() {
    return ShardingAdmin.get(kit.system());
  }

  JournalClient journal(String pluginId) {
    return new JournalClient(system(), pluginId, TIMEOUT);
  }

  /** Writes as an actor does that has recovered. */
  void write(String pluginId, String id, long number, Object event, String... tags) {
    highest(pluginId, id);
    Object payload = tags.length == 0 ? event : new Tagged(event, Set.of(tags));
    PersistentRepr repr =
        PersistentRepr.apply(
            payload, number, id, "", false, ActorRef.noSender(), "writer-" + number);
    assertThat(await(journal(pluginId).write(List.of(repr)))).isEmpty();
  }

  /** Moves the offsets of an id's shard ten seconds ahead, as a new leader may. */
  void moveOffsetsAhead(String id) {
    Shard shard = await(StoreNode.get(kit.system()).shards().open()).of(id);
    await(shard.pass(await(shard.passedOffset()) + 3 * TimeUnit.SECONDS.toMicros(10)));
  }

  long highest(String pluginId, String id) {
    return await(journal(pluginId).replay(id, 1, 0, Optional.empty(), event -> {}));
  }

  /** Returns each event as its number, a colon and its payload. */
  List<String> replay(String pluginId, String id) {
    List<String> events = new ArrayList<>();
    await(
        journal(pluginId)
            .replay(
                id,
                1,
                Long.MAX_VALUE,
                Optional.empty(),
                event -> events.add(event.sequenceNr() + ":" + event.payload())));
    return events;
  }

  /** Returns each event as its persistence id, a colon and its number. */
  List<String> tagged(String queryPluginId, String tag) {
    return await(
        PersistenceQuery.get(system())
            .getReadJournalFor(CurrentEventsByTagQuery.class, queryPluginId)
            .currentEventsByTag(tag, Offset.noOffset())
            .map(event -> event.persistenceId() + ":" + event.sequenceNr())
            .runWith(Sink.seq(), system()));
  }

  @SuppressWarnings("unchecked") // a store takes any object
  DurableStateUpdateStore<Object> states(String pluginId) {
    return DurableStateStoreRegistry.get(system())
        .getDurableStateStoreFor(DurableStateUpdateStore.class, pluginId);
  }

  @Override
  public void close() {
    ActorTestKit.shutdown(kit.system(), TIMEOUT);
  }
}
