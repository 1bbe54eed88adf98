package io.troupe.sharding.spi;

import com.typesafe.config.Config;
import io.troupe.actors.spi.ConfigLists;
import io.troupe.sharding.Migration;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.migration.MigrationStatus;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** Tells whether an application uses the sharded store, and which nodes the store has. */
public final class StorePresence {
  private static final String FOUNDERS = "troupe.sharding.founding-nodes";

  private StorePresence() {}

  /** Returns whether a configuration names bootstrap nodes, or makes the store a default plugin. */
  public static boolean isConfigured(Config config) {
    return !ConfigLists.values(config, FOUNDERS).isEmpty()
        || Stream.of("pekko.persistence.journal.plugin", "pekko.persistence.state.plugin")
            .filter(config::hasPath)
            .anyMatch(key -> config.getString(key).startsWith("troupe.sharding."));
  }

  /** Returns whether a store has this name for its ring group, or for the group of a shard. */
  public static boolean isGroupOfStore(String name) {
    return name.matches("ring|shard-\\d+");
  }

  /** Returns whether the store runs in {@code system}. Waits if it is just being started. */
  public static boolean isStarted(ActorSystem<?> system) {
    return StoreNode.isStarted(system);
  }

  /**
   * Returns all nodes that the placement names, drained ones too, sorted by id; none before the
   * placement is known. Asks no other node. Starts the store on this node if need be.
   */
  public static List<NodeHealth> nodes(ActorSystem<?> system) {
    return StoreNode.get(system).health().nodes();
  }

  /**
   * Returns the state of the migration, without a line in the audit trail; empty before this node
   * knows it. Asks no other node. Starts the store on this node if need be.
   */
  public static Optional<Migration> migration(ActorSystem<?> system) {
    StoreNode store = StoreNode.get(system);
    return store
        .shards()
        .migrationGate()
        .known()
        .map(record -> MigrationStatus.of(record, store.run().currentMillis()));
  }

  /** Returns the codes that health can report, with their severities. */
  public static Map<String, Finding.Severity> findingCodes() {
    return Stream.of(FindingCode.values())
        .filter(code -> !FindingCode.onlyOfDoctor().contains(code))
        .collect(Collectors.toMap(FindingCode::code, FindingCode::severity));
  }
}
