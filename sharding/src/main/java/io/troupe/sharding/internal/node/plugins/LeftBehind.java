package io.troupe.sharding.internal.node.plugins;

import io.troupe.persistence.Printable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;

/** The things that the old cluster has, and that a migration does not copy. Thread-safe. */
public final class LeftBehind implements Extension {
  private static final ExtensionId<LeftBehind> ID =
      new ExtensionId<>() {
        @Override
        public LeftBehind createExtension(ActorSystem<?> system) {
          return new LeftBehind();
        }
      };

  private final Map<String, String> byType = new ConcurrentSkipListMap<>();

  private LeftBehind() {}

  /** Returns a text with the fix for each thing that this node knows of, sorted by entity type. */
  public static List<String> on(ActorSystem<?> system) {
    return List.copyOf(ID.apply(system).byType.values());
  }

  /** Notes a type that the application starts, with the settings that Cluster Sharding had. */
  public static void note(ActorSystem<?> system, String type, ClusterShardingSettings settings) {
    boolean isInJournal =
        settings.rememberEntitiesStore().equals("eventsourced")
            || settings.stateStoreMode().equals("persistence");
    String journal = settings.journalPluginId();
    boolean isCopied =
        isInJournal
            && (journal.isEmpty()
                || DerivedPlugins.isReplicated(system.settings().config(), journal));
    if (settings.rememberEntities() && !isCopied) {
      ID.apply(system)
          .byType
          .put(
              type,
              ("the entities of the type %s do not start by themselves after the cutover, as the"
                   + " old cluster remembers them in %s, which is not copied: before you stop the"
                   + " old cluster, ask each of its nodes for their ids with GetShardRegionState,"
                   + " and after the cutover send each entity a message")
                  .formatted(
                      Printable.of(type),
                      isInJournal ? journal : settings.rememberEntitiesStore()));
    }
  }
}
