package io.troupe.sharding.internal.cluster.ring;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.NodeKind;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.ScratchSpace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts Troupe where the configuration has no {@code troupe.node-id}, for trying out and for
 * tests. Such a node is named after its address. If it may hold shards, it has a directory of that
 * name below {@code troupe.data-dir}. The store of a node without a network, or of a {@link
 * TestNode}, is temporary.
 */
public final class LocalNode {
  private static final Logger LOG = LoggerFactory.getLogger(LocalNode.class);
  private static final NodeId ALONE = new NodeId("local");
  private static final String DEFAULT_DIRECTORY = "troupe-data";

  /** Whether a node takes shards. */
  public enum Role {
    HOLDER,
    /** Becomes a holder only while the store has fewer nodes than a shard has replicas. */
    SPARE,
    GUEST
  }

  /**
   * This node.
   *
   * @param temporaryFounder the only holder, if the store ends with that node's ActorSystem
   */
  public record Joined(NodeId node, Role role, Optional<NodeId> temporaryFounder) {
    private Joined(NodeId node, Role role) {
      this(node, role, Optional.empty());
    }

    /** Returns whether the node can hold shards. */
    public boolean holds() {
      return role != Role.GUEST;
    }
  }

  private LocalNode() {}

  /** Returns this node, after starting it if need be. */
  public static Joined join(ActorSystem<?> system) {
    ReplicaHost host = ReplicaHost.get(system);
    Optional<NodeId> configured = host.self();
    if (configured.isPresent()) {
      return new Joined(configured.get(), Role.HOLDER);
    } else if (!hasNetwork(system)) {
      return runTemporary(system, host, ALONE, "no network");
    }
    NodeId self = nameAfter(system.address());
    boolean hasCluster = system.settings().classicSettings().HasCluster();
    return hasCluster && TestNode.matches(system.settings().config())
        ? runTemporary(system, host, self, "port 0, no seed nodes")
        : runByAddress(system, host, self);
  }

  /**
   * Gives this node once the founding nodes are known: at once, or for a test node when it has
   * joined a Pekko Cluster. Then the oldest member holds the store, and the others are its guests.
   */
  public static CompletionStage<Joined> withFounders(ActorSystem<?> system, Joined self) {
    if (self.temporaryFounder().isEmpty() || !hasNetwork(system)) {
      return CompletableFuture.completedStage(self);
    }
    CompletableFuture<Joined> joined = new CompletableFuture<>();
    TestNode.whenUp(
        system,
        oldest -> {
          NodeId founder = RingSettings.nameOf(oldest);
          Role role = founder.equals(self.node()) ? Role.HOLDER : Role.GUEST;
          LOG.info("Node {} uses the temporary store of node {}", self.node(), founder);
          joined.complete(new Joined(self.node(), role, Optional.of(founder)));
        });
    return joined;
  }

  /**
   * Returns whether other nodes may count on this node's replicas: its directory has a store, the
   * configuration names it as a founder, or it takes shards of a store that is in use. Starts
   * nothing.
   *
   * @param isStoreUsed whether the application is certain to use the store
   */
  public static boolean holdsForOthers(ActorSystem<?> system, boolean isStoreUsed) {
    if (!hasNetwork(system)) {
      return false;
    }
    Config config = system.settings().config();
    try {
      NodeId self = name(config, system.address());
      RingSettings settings = RingSettings.read(config, new Joined(self, Role.GUEST), true);
      boolean hasId = !config.getString("troupe.node-id").isEmpty();
      return (hasId || role(config, settings, self) != Role.GUEST)
          && (isStoreUsed
              || RingSettings.namedFounders(config).contains(self)
              || RingFile.in(directory(config, system.address())).exists());
    } catch (TroupeConfigurationException | IllegalArgumentException noFoundersOrNoName) {
      // A test or a tool. If it uses the store after all, that start says what is missing.
      return false;
    }
  }

  /** Returns whether this node is a founding node that knows no store, and may found one. */
  public static boolean isAboutToFound(ActorSystem<?> system, Joined self) {
    RingSettings settings = RingSettings.read(system.settings().config(), self, hasNetwork(system));
    return self.temporaryFounder().isPresent()
        || (!new RingFile(ReplicaHost.get(system)).exists()
            && !settings.rule().isByCommand()
            && settings.nodes().contains(self.node()));
  }

  /** Returns what a node with a network is called. */
  public static NodeId name(Config config, Address address) {
    String configured = config.getString("troupe.node-id");
    return configured.isEmpty() ? RingSettings.nameOf(address) : new NodeId(configured);
  }

  /** Returns the data directory of a node with a network, if it holds shards. */
  public static Path directory(Config config, Address address) {
    Path configured = Path.of(config.getString("troupe.data-dir"));
    return config.getString("troupe.node-id").isEmpty()
        ? configured.resolve(RingSettings.nameOf(address).value())
        : configured;
  }

  /** Returns whether a node has the name that it gets at an address if it has no node-id. */
  public static boolean isNamedAfter(NodeId node, String address) {
    return address.replace(':', '-').endsWith("@" + node.value());
  }

  private static NodeId nameAfter(Address address) {
    try {
      return RingSettings.nameOf(address);
    } catch (IllegalArgumentException wrong) {
      throw new TroupeConfigurationException(
          "troupe.node-id is not set, and no node can be named after "
              + address
              + ". Set it, for instance to node-1",
          wrong);
    }
  }

  private static Joined runTemporary(
      ActorSystem<?> system, ReplicaHost host, NodeId self, String why) {
    refuseIfMeantToLast(system.settings().config(), why);
    Joined joined = new Joined(self, Role.HOLDER, Optional.of(self));
    // Refuses wrong settings now, and not only when a test node has joined.
    RingSettings.read(system.settings().config(), joined, hasNetwork(system));
    Path temporary = temporaryDirectory(system);
    LOG.warn(
        "This node has {} and no troupe.node-id, as in a test: events are kept in a temporary"
            + " directory, and are LOST when the ActorSystem ends. To keep them, set"
            + " troupe.node-id, troupe.data-dir and {}",
        why,
        RingSettings.KEY);
    host.run(self, temporary);
    return joined;
  }

  /** A test may load the application's configuration, which has the directory for a laptop. */
  private static void refuseIfMeantToLast(Config config, String why) {
    String directory = config.getString("troupe.data-dir");
    NodeKind kind = NodeKind.of(config);
    String loss =
        "this node has %s and no troupe.node-id, so it would keep its events only until it stops"
            .formatted(why);
    boolean isOfTest = TestNode.hasTestKit(config) && !Path.of(directory).isAbsolute();
    if (!directory.equals(DEFAULT_DIRECTORY) && !isOfTest) {
      throw new TroupeConfigurationException(
          "troupe.data-dir = \"%s\" is set, but %s. To keep them, set troupe.node-id. If they need not last, set troupe.data-dir = %s, which is the default"
              .formatted(directory, loss, DEFAULT_DIRECTORY));
    } else if (kind.isServer()) {
      throw new TroupeConfigurationException(
          "%s, but %s. Set troupe.node-id and troupe.data-dir"
              .formatted(kind.whyServer(), loss.replace("this node", "it")));
    }
  }

  private static Joined runByAddress(ActorSystem<?> system, ReplicaHost host, NodeId self) {
    Config config = system.settings().config();
    RingSettings settings = RingSettings.read(config, new Joined(self, Role.GUEST), true);
    Role role = role(config, settings, self);
    if (role == Role.GUEST) {
      logGuest(config, self);
      host.runAsGuest(self, temporaryDirectory(system));
    } else {
      EarlierStore.refuse(host.configuredDirectory(), system.name(), self, settings.nodes());
      LOG.info("troupe.node-id is not set: this node is called {}, after its address", self);
      host.run(self, directory(config, system.address()));
    }
    return new Joined(self, role);
  }

  /** A guest needs no directory. One beside named founders suggests that a node-id went missing. */
  private static void logGuest(Config config, NodeId self) {
    List<NodeId> founders = RingSettings.namedFounders(config);
    String directory = config.getString("troupe.data-dir");
    if (!directory.equals(DEFAULT_DIRECTORY)
        && founders.stream().anyMatch(node -> !node.value().matches(".*-\\d{4,5}"))) {
      LOG.warn(
          "troupe.node-id is not set, so this node stores nothing in troupe.data-dir = {}, and only"
              + " calls other nodes. If it is one of {} or is to take shards, set troupe.node-id,"
              + " and any variable that this refers to. If not, leave troupe.data-dir out",
          directory,
          founders);
    } else {
      LOG.info("Node {} is not a bootstrap node: it can reach all shards, and stores none", self);
    }
  }

  /**
   * Seed nodes are not chosen to hold data, and may be too few. A spare needs a lasting name. A
   * single seed node gets no spare: two replicas stop when either does, and a third may never come.
   */
  private static Role role(Config config, RingSettings settings, NodeId self) {
    if (settings.nodes().contains(self)) {
      return Role.HOLDER;
    }
    // A spare may still hold shards after the number of replicas was lowered.
    Path own = Path.of(config.getString("troupe.data-dir")).resolve(self.value());
    boolean hasTooFewSeeds =
        RingSettings.namedFounders(config).isEmpty()
            && settings.nodes().size() > 1
            && (settings.nodes().size() < settings.replicas() || RingFile.in(own).exists());
    return hasTooFewSeeds && !TestNode.hasRandomPort(config) ? Role.SPARE : Role.GUEST;
  }

  static boolean hasNetwork(ActorSystem<?> system) {
    return system.address().hasGlobalScope();
  }

  /** Deleted when the ActorSystem ends. */
  private static Path temporaryDirectory(ActorSystem<?> system) {
    try {
      Path temporary = ScratchSpace.read(system.settings().config()).newDirectory("troupe-");
      // Called in the reverse order of registration: after the node has closed its files.
      Adapter.toClassic(system).registerOnTermination(() -> deleteAll(temporary));
      return temporary;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void deleteAll(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      List<Path> all = files.sorted(Comparator.reverseOrder()).toList();
      for (Path each : all) {
        Files.deleteIfExists(each);
      }
    } catch (IOException failed) {
      LOG.warn("{} could not be deleted: {}", directory, failed.toString());
    }
  }
}
