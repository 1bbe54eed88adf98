package io.troupe.sharding.internal.switching;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.FailedStart;
import io.troupe.actors.spi.NodeModule;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.internal.pekko.PekkoFeature;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.base.pekko.ExtensionMaps;
import io.troupe.sharding.internal.base.pekko.HeldPermits;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.base.pekko.SystemConfig;
import io.troupe.sharding.internal.entity.PekkoCounterparts;
import io.troupe.sharding.internal.entity.ShardingForScala;
import io.troupe.sharding.internal.entity.daemon.DaemonsForScala;
import io.troupe.sharding.internal.migration.ReplacedPlugins;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.DerivedPlugins;
import io.troupe.sharding.internal.node.plugins.journal.PluginIds;
import io.troupe.sharding.internal.node.plugins.journal.StandIns;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.ExtensionIdProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding$;
import org.apache.pekko.cluster.sharding.typed.scaladsl.ShardedDaemonProcess$;
import org.apache.pekko.cluster.typed.ClusterSingleton$;
import org.apache.pekko.persistence.Persistence$;
import org.slf4j.LoggerFactory;

/**
 * Enters Troupe's extensions under Pekko's ids, if the configuration asks for it. That starts no
 * store. {@code reference.conf} names this class as an early library extension, and as a module,
 * which still switches an application that has replaced the list of library extensions.
 */
public final class Switch implements ExtensionIdProvider, NodeModule {
  private static final String JOURNAL = "pekko.persistence.journal.plugin";

  private static final AbstractExtensionId<Extension> ONCE =
      new AbstractExtensionId<>() {
        @Override
        public Extension createExtension(ExtendedActorSystem system) {
          return FailedStart.guard(system, () -> carryOut(system));
        }
      };

  private static Extension carryOut(ExtendedActorSystem system) {
    SwitchSettings settings = SwitchSettings.read(system.settings().config());
    if (settings.isEnabled()) {
      StoreContract.SWITCH.require(system);
      try {
        replacePlugins(system, settings);
        enterAll(system, settings);
        holdRecoveries(system, settings);
      } catch (IllegalAccessException denied) {
        throw new TroupeConfigurationException(
            "Troupe refuses troupe.sharding.switch.replaces, because Java lets it set no"
                + " final field of Pekko: "
                + PekkoFeature.ALLOW_FINAL_FIELDS,
            denied);
      }
    }
    return new Extension() {};
  }

  @Override
  public AbstractExtensionId<Extension> lookup() {
    return ONCE;
  }

  @Override
  public List<String> check(Config config) {
    PluginIds.checkSections(config);
    if (!SwitchSettings.read(config).isEnabled()) {
      return List.of();
    }
    Set<String> replaced = ReplacedPlugins.namedIn(config);
    String journal = config.getString(JOURNAL);
    ReplacedPlugins.requireNoneLeftBehind(config, Switch.class.getClassLoader());
    return ReplacedPlugins.hasJournalForTests(config)
            || replaced.contains(journal)
            || DerivedPlugins.isReplicated(config, journal)
        ? List.of()
        : List.of(
            ("Troupe runs the entities, but does not store their events, as %s = \"%s\" (%s). To"
                 + " store them in Troupe, add include required(classpath(\"troupe-switch.conf\"))"
                 + " after that line")
                .formatted(JOURNAL, journal, config.getValue(JOURNAL).origin().description()));
  }

  @Override
  public void attach(ActorSystem<?> system, ReplicaHost host) {
    ONCE.get(system);
  }

  private static void replacePlugins(ExtendedActorSystem system, SwitchSettings settings)
      throws IllegalAccessException {
    Config config = system.settings().config();
    ClassLoader loader = system.dynamicAccess().classLoader();
    ReplacedPlugins.requireNoneLeftBehind(config, loader);
    if (settings.replacesPlugins()) {
      StoreContract.REPLACED_PLUGINS.require(system);
      if (!SystemConfig.replace(system, ReplacedPlugins.applyTo(config, loader))) {
        throw startedBefore(Persistence$.MODULE$);
      }
      LoggerFactory.getLogger(Switch.class)
          .info("The plugin ids {} mean Troupe", ReplacedPlugins.namedIn(config));
    }
  }

  /** In a closed store, a recovery would time out, and its actor would stop for good. */
  private static void holdRecoveries(ExtendedActorSystem system, SwitchSettings settings)
      throws IllegalAccessException {
    if (settings.replacesPlugins()
        && !ReplacedPlugins.hasJournalForTests(system.settings().config())) {
      HeldPermits.until(
          system,
          system.settings().config().getStringList(StandIns.IDS),
          () -> StoreNode.get(Adapter.toTyped(system)).shards().open());
    }
  }

  private static void enterAll(ExtendedActorSystem system, SwitchSettings settings) {
    ActorSystem<?> typed = Adapter.toTyped(system);
    SwitchedTypes types = new SwitchedTypes(settings);
    enter(
        system, ClusterSharding$.MODULE$, new ShardingForScala(new SwitchedSharding(typed, types)));
    enter(
        system,
        ShardedDaemonProcess$.MODULE$,
        new DaemonsForScala(typed, new SwitchedDaemons(typed, types)));
    if (settings.switchesSingletons()) {
      enter(system, ClusterSingleton$.MODULE$, new SwitchedSingletons(typed));
    } else if (settings.replacesPlugins()) {
      enter(system, ClusterSingleton$.MODULE$, new WaitingSingletons(typed));
    }
    // Pekko's classic class cannot be made without a cluster, and says so to its caller.
    if (system.settings().HasCluster()) {
      var classic = org.apache.pekko.cluster.sharding.ClusterSharding$.MODULE$;
      if (!ExtensionMaps.enter(system, classic, new SwitchedClassicSharding(system, types))) {
        throw startedBefore(classic);
      }
      explainRefusedJoin(system);
    }
    LoggerFactory.getLogger(Switch.class)
        .info(
            "Troupe stands in for Pekko's sharding{}{}",
            settings.switchesSingletons()
                ? ", daemon processes and typed singletons"
                : " and daemon processes",
            settings.onPekko().isEmpty() ? "" : ", except for " + settings.onPekko());
  }

  /**
   * Members with another downing provider refuse this node, and Pekko advises to force the join.
   */
  private static void explainRefusedJoin(ExtendedActorSystem system) {
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    AtomicBoolean hasExplained = new AtomicBoolean();
    Runnable explain =
        () -> {
          if (shutdown
                  .getShutdownReason()
                  .filter(CoordinatedShutdown.incompatibleConfigurationDetectedReason()::equals)
                  .isPresent()
              && !hasExplained.getAndSet(true)) {
            LoggerFactory.getLogger(Switch.class)
                .error(
                    "The cluster has refused the configuration of this node, which is switched to"
                        + " Troupe. If its members are not switched, do not force the join. {}",
                    PekkoCounterparts.FIX);
          }
        };
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "troupe-switch",
        () -> {
          explain.run();
          return CompletableFuture.completedStage(Done.getInstance());
        });
    explain.run(); // Pekko Cluster starts first, so that phase may be over
  }

  /** A test's stub, such as that of a {@code ClusterShardingSetup}, stays in force. */
  private static <T extends org.apache.pekko.actor.typed.Extension> void enter(
      ExtendedActorSystem system, ExtensionId<T> id, T extension) {
    if (!ExtensionMaps.hasSetup(system, id) && !ExtensionMaps.enter(system, id, extension)) {
      throw startedBefore(id);
    }
  }

  private static TroupeConfigurationException startedBefore(Object id) {
    return new TroupeConfigurationException(
        ("%s cannot be switched to Troupe, as it was started before the switch. Move the extension"
                + " that starts it from pekko.library-extensions to pekko.extensions, or put %s"
                + " first in pekko.library-extensions. A serializer must not ask for it in its"
                + " constructor")
            .formatted(id.getClass().getName().replace("$", ""), Switch.class.getName()));
  }
}
