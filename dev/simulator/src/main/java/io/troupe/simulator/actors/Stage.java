package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.spi.SurroundingsSetup;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.NodeClock;
import io.troupe.simulator.VirtualTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Some nodes in one thread, under virtual time. Time goes on only when nothing is left to do, and
 * then to the next moment at which something is due: so waiting costs nothing, and the same seed
 * gives the same play.
 *
 * <p>Not thread-safe: whoever makes a stage is its thread. Journals are kept in memory.
 */
public final class Stage implements AutoCloseable {
  static final String NAME = "stage";

  /** The group that every node votes in. */
  public static final String GROUP = NAME;

  /** The decision that every node accepts for. */
  public static final String SYNOD = NAME;

  private static final int PORT = 1;

  private static final Duration ACQUAINTANCE = Duration.ofSeconds(1);

  /** The longest real time of a play: one that does not end is a mistake of ours. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final RunQueue turns = new RunQueue();
  private final VirtualTime time = new VirtualTime();

  /** The clock of all nodes. */
  private final NodeClock clock = new NodeClock(time, 0, () -> {});

  private final Map<NodeId, SimulatedSystem> systems = new TreeMap<>();
  private final Set<NodeId> crashed = new HashSet<>();
  private final Audience audience;
  private final Network network;
  private final SplittableRandom chance;
  private final Path directory;
  private final long givenUpNanos = System.nanoTime() + TIMEOUT.toNanos();
  private long startedNanos;

  /**
   * Starts nodes, and lets them meet. Nothing is lost, and nothing shown, until then.
   *
   * @param lossPercent of all messages between nodes, 0 to 100
   */
  public Stage(List<NodeId> nodes, long seed, int lossPercent, Audience audience) {
    this.audience = audience;
    this.chance = new SplittableRandom(seed);
    this.network = new Network(this, time, audience, chance.split(), lossPercent);
    try {
      this.directory = Files.createTempDirectory("troupe-stage-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (NodeId node : nodes) {
      SplittableRandom own = chance.split();
      systems.put(
          node,
          new SimulatedSystem(
              NAME,
              config(node, nodes),
              turns,
              clock,
              new SurroundingsSetup(system -> new StageMachine(this, node, system, own))));
    }
    systems.values().forEach(each -> Troupe.get(each.system()));
    playUntil(() -> false, ACQUAINTANCE);
    startedNanos = time.nowNanos();
    network.beginToLose();
  }

  /** Returns the time since the nodes have met. */
  public long nowNanos() {
    return time.nowNanos() - startedNanos;
  }

  /** The system of a node, to start something in. */
  public ActorSystem<?> system(NodeId node) {
    return systemOf(node).system();
  }

  /** Lets something happen after a while. */
  public void after(Duration delay, Runnable act) {
    time.after(delay.toNanos(), act);
  }

  /** A node is gone, for good; what it has sent is still on its way. */
  public void crash(NodeId node) {
    crashed.add(node);
    systemOf(node).pause();
  }

  public boolean isCrashed(NodeId node) {
    return crashed.contains(node);
  }

  /** Splits the network into sides that do not hear each other. */
  public void split(List<Set<NodeId>> sides) {
    network.split(sides);
  }

  public void heal() {
    network.heal();
  }

  /**
   * Plays until {@code done}, which is asked whenever nothing is left to do at a moment.
   *
   * @param longest virtual time after which it ends in any case
   * @return whether it was done
   */
  public boolean playUntil(BooleanSupplier done, Duration longest) {
    long end = time.nowNanos() + longest.toNanos();
    turns.runAll();
    while (!done.getAsBoolean()) {
      if (System.nanoTime() - givenUpNanos > 0) {
        throw new IllegalStateException("no end within " + TIMEOUT.toSeconds() + " s");
      } else if (!time.runNext(end)) {
        return false;
      }
      turns.runAll();
    }
    return true;
  }

  /** Stops all nodes, and deletes their directories. */
  @Override
  public void close() {
    network.split(List.of(Set.of()));
    systems.values().forEach(SimulatedSystem::end);
    RunDirectories.delete(directory);
  }

  /** Returns what the clock of all nodes shows. */
  long clockNanos() {
    return clock.nowNanos();
  }

  void post(NodeId from, NodeId to, Object message) {
    network.post(from, to, message);
  }

  Audience audience() {
    return audience;
  }

  /**
   * The node that is reached there.
   *
   * @throws IllegalArgumentException if there is none
   */
  NodeId nodeAt(String address) {
    return systems.keySet().stream()
        .filter(node -> addressOf(node).toString().equals(address))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(address));
  }

  private SimulatedSystem systemOf(NodeId node) {
    SimulatedSystem system = systems.get(node);
    if (system == null) {
      throw new IllegalArgumentException("there is no node " + node);
    }
    return system;
  }

  static Address addressOf(NodeId node) {
    return new Address("pekko", NAME, node.value(), PORT);
  }

  private Config config(NodeId node, List<NodeId> nodes) {
    String contacts =
        nodes.stream().map(peer -> "\"" + addressOf(peer) + "\"").collect(Collectors.joining(", "));
    String all = nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    return ConfigFactory.parseString(
            """
            troupe.node-id = %s
            simulated-host = %1$s
            troupe.data-dir = "%s"
            troupe.gateway.contact-points = [%s]
            troupe.groups.%s.voters = [%s]
            troupe.synods.%s.members = [%s]
            """
                .formatted(node, directory.resolve(node.value()), contacts, GROUP, all, SYNOD, all))
        .withFallback(RunDirectories.asTemporary(directory))
        .withFallback(ConfigFactory.parseResources(Stage.class, "stage.conf"))
        .withFallback(ConfigFactory.load());
  }

  /** Hands over a message through the wire format, as between machines. */
  void deliver(NodeId from, NodeId to, Object message) {
    new Parcel(system(from), Parcel.GATEWAY, message, 0).deliverTo(system(to));
  }
}
