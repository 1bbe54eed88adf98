package io.troupe.sharding.internal.cluster.ring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.StoreSettings;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.InvalidActorNameException;
import org.apache.pekko.actor.Props;

/**
 * Holds the {@link Strangers} of an ActorSystem, which must know the node's store before the node
 * meets a peer or joins a Pekko Cluster. The first use reads the {@link RingFile}. Thread-safe.
 */
public final class Restores implements Extension {
  /** The name of an actor that only the nodes of a restored store have. */
  private static final String MARK = "troupe-restored";

  private static final AbstractExtensionId<Restores> ID =
      new AbstractExtensionId<>() {
        @Override
        public Restores createExtension(ExtendedActorSystem system) {
          return new Restores(system);
        }
      };

  private final Strangers strangers;

  private Restores(ExtendedActorSystem system) {
    Config config = system.settings().config();
    Address address = system.provider().getDefaultAddress();
    boolean awaits = isAwaited(config);
    this.strangers =
        new Strangers(awaits, founders(config, address), ofNewcomer(system), () -> mark(system));
    if (awaits) {
      mark(system);
    }
    try {
      if (address.hasGlobalScope()) {
        strangers.onState(RingFile.in(LocalNode.directory(config, address)).read());
      }
    } catch (TroupeConfigurationException | IllegalArgumentException | ConfigException wrong) {
      // The start of the store reports it.
    }
  }

  private static Newcomer.Settings ofNewcomer(ExtendedActorSystem system) {
    try {
      return Newcomer.Settings.read(
          system.settings().config(),
          system.provider().getDefaultAddress(),
          system.settings().HasCluster());
    } catch (TroupeConfigurationException
        | IllegalArgumentException
        | ConfigException reportedByTheStart) {
      return Newcomer.Settings.OPEN;
    }
  }

  public static Strangers strangers(ActorSystem system) {
    return ID.get(system).strangers;
  }

  /** Has the node turn strangers away. Call it before the node runs. */
  public static void attach(ActorSystem system, ReplicaHost host) {
    Strangers strangers = strangers(system);
    strangers.connect(
        host::isReachable, host.surroundings()::nanoTime, host.surroundings()::currentTimeMillis);
    host.filterPeers(strangers);
  }

  /**
   * Returns the path of an actor that every member has which may be a stranger to this node; empty
   * if no member can be one.
   *
   * @param startsLate whether the application decides when this node's gateway starts. Only a
   *     restore then makes the join wait for the gateway
   */
  public static Optional<String> markOfStrangers(ActorSystem system, boolean startsLate) {
    Strangers strangers = strangers(system);
    String mark = startsLate && !strangers.isRestored() ? MARK : OtherStores.MARK;
    return strangers.isRestored() || strangers.hasStore()
        ? Optional.of("/system/" + mark)
        : Optional.empty();
  }

  /** Returns the founding nodes if a node may found a store for a restore, and otherwise none. */
  public static List<NodeId> founders(Config config, Address address) {
    try {
      return isAwaited(config) && LocalNode.mayFound(config, Instant.now())
          ? fellowFounders(config, address)
          : List.of();
    } catch (TroupeConfigurationException | ConfigException reportedByTheStart) {
      return List.of();
    }
  }

  /** Returns the founding nodes if a node is one of them, and otherwise none. */
  static List<NodeId> fellowFounders(Config config, Address address) {
    try {
      if (!address.hasGlobalScope()) {
        return List.of();
      }
      NodeId self = LocalNode.name(config, address);
      LocalNode.Joined holder = new LocalNode.Joined(self, LocalNode.Role.HOLDER, Optional.empty());
      List<NodeId> founders = RingSettings.read(config, holder, true).nodes();
      return founders.contains(self) ? founders : List.of();
    } catch (TroupeConfigurationException
        | IllegalArgumentException
        | ConfigException reportedByTheStart) {
      return List.of();
    }
  }

  private static boolean isAwaited(Config config) {
    try {
      return StoreSettings.section(config).flag("await-restore");
    } catch (TroupeConfigurationException | ConfigException reportedByTheStart) {
      return false;
    }
  }

  private static void mark(ExtendedActorSystem system) {
    try {
      system.systemActorOf(Props.empty().withDispatcher("pekko.actor.internal-dispatcher"), MARK);
    } catch (InvalidActorNameException | IllegalStateException markedBeforeOrEnding) {
      // One mark is enough, and a node that ends is not joined.
    }
  }
}
