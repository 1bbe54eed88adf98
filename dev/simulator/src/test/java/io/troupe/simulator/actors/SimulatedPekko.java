package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A model of Pekko's remoting and of Pekko Cluster, beneath the real bootstrap of each node. It has
 * Pekko's own way to join seed nodes, and a discovery for nodes with {@value #DISCOVERY}.
 *
 * <p>I89: no node forms a Pekko Cluster while it has long been able to reach a member of another.
 */
final class SimulatedPekko {
  /** Gives the nodes of a {@link StoreWorld} a Pekko Cluster. */
  static final String ON = "simulated-pekko.cluster = on\n";

  static final String DISCOVERY = "simulated-pekko.discovery";

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** Pekko's {@code seed-node-timeout}, and more than a node needs to hear of a member. */
  private static final int SEED_SECONDS = 5;

  private final ActorWorld<?> world;
  private final RandomGenerator random;
  private final Map<NodeId, Process> processes = new TreeMap<>();
  private int formed;

  SimulatedPekko(ActorWorld<?> world, RandomGenerator random) {
    this.world = world;
    this.random = random;
  }

  /** Returns the setup of a node's next life. */
  Setup setupOf(NodeId node, int life) {
    return new PekkoAccess.Replacement(listener -> {
      processes.put(node, new Process(node, life, listener));
      return processes.get(node);
    });
  }

  /** Starts Pekko Cluster on a node, as the start of its ActorSystem would. */
  void start(NodeId node, ActorSystem<?> system) {
    LocalBootstrap bootstrap = LocalBootstrap.get(system.classicSystem());
    Process process = processes.get(node);
    Config config = system.settings().config();
    List<String> seeds = config.getStringList("pekko.cluster.seed-nodes");
    if (LocalBootstrap.takesOverJoin(config, process.address())) {
      bootstrap.holdSeedNodes();
    } else {
      process.join(seeds);
    }
    if (config.hasPath(DISCOVERY)) {
      process.eachSecond(() -> discover(process, bootstrap));
    }
    process.eachSecond(process::tick);
    process.listener.onClusterStarted();
  }

  /** The discovery lists all nodes, also those that are down. */
  private void discover(Process at, LocalBootstrap bootstrap) {
    List<Address> others = alive().filter(at::reaches).map(Process::address).toList();
    bootstrap.setContactPoints(others, others.size() == world.nodes().size() - 1);
  }

  /** Returns the cluster of each node that runs; 0 for one that is outside. */
  Map<NodeId, Integer> clusters() {
    Map<NodeId, Integer> clusters = new TreeMap<>();
    alive().forEach(it -> clusters.put(it.node, it.cluster));
    return clusters;
  }

  /** Returns whether all nodes that run are members of one cluster. */
  boolean isOneCluster() {
    Set<Integer> clusters = Set.copyOf(clusters().values());
    return clusters.size() == 1 && !clusters.contains(0);
  }

  private Stream<Process> alive() {
    return processes.values().stream().filter(Process::isAlive);
  }

  private final class Process implements PekkoAccess {
    private final NodeId node;
    private final int life;
    private final Listener listener;
    private final Set<Mark> marks = EnumSet.noneOf(Mark.class);
    private List<String> seeds = List.of();
    private int secondsJoining;
    private int secondsBesideMember;
    private int cluster;
    private boolean isCandidate;

    Process(NodeId node, int life, Listener listener) {
      this.node = node;
      this.life = life;
      this.listener = listener;
    }

    boolean isAlive() {
      return !world.isOver(node, life);
    }

    boolean reaches(Process other) {
      return other != this && other.isAlive() && world.network().connects(node, other.node);
    }

    void eachSecond(Runnable step) {
      world.after(
          SECOND,
          () -> {
            if (isAlive()) {
              step.run();
              eachSecond(step);
            }
          });
    }

    /** Pekko asks its seed nodes again and again, and the first of them gives up after a time. */
    void tick() {
      boolean isBesideMember = alive().anyMatch(it -> reaches(it) && it.cluster != 0);
      secondsBesideMember = isBesideMember ? secondsBesideMember + 1 : 0;
      if (cluster == 0
          && seeds.indexOf(address().toString()) == 0
          && ++secondsJoining >= SEED_SECONDS) {
        cluster = ++formed;
      }
      askSeeds();
    }

    private void askSeeds() {
      for (String seed : cluster == 0 ? seeds : List.<String>of()) {
        ask(seed, it -> it.cluster, found -> cluster = cluster == 0 ? found : cluster);
      }
    }

    /** A question and its answer each take up to 200 ms, and may be lost. */
    private <T> void ask(String address, Function<Process, T> answer, Consumer<T> then) {
      send(
          address,
          other -> {
            T found = answer.apply(other);
            other.send(
                address().toString(),
                back -> {
                  if (back == this) {
                    then.accept(found);
                  }
                });
          });
    }

    private void send(String address, Consumer<Process> arrival) {
      boolean isLost = random.nextInt(50) == 0;
      world.after(
          random.nextLong(random.nextInt(10) == 0 ? SECOND / 5 : SECOND / 100),
          () -> {
            Process other = processes.get(world.nodeAt(address));
            if (!isLost && other != null && reaches(other)) {
              arrival.accept(other);
            }
          });
    }

    @Override
    public Address address() {
      return ActorWorld.addressOf(node);
    }

    @Override
    public boolean hasCluster() {
      return true;
    }

    @Override
    public boolean isOutside() {
      return cluster == 0;
    }

    @Override
    public List<String> members() {
      return alive()
          .filter(it -> cluster != 0 && it.cluster == cluster)
          .map(it -> it.address().toString())
          .toList();
    }

    @Override
    public void join(List<String> addresses) {
      seeds = addresses;
      secondsJoining = 0;
      if (addresses.equals(List.of(address().toString()))) {
        cluster = ++formed;
      }
      askSeeds();
    }

    @Override
    public void form() {
      if (!isAlive() || cluster != 0) {
        return;
      }
      boolean hasRival =
          alive()
              .anyMatch(it ->
                  reaches(it) && it.cluster != 0 && (it.isCandidate || secondsBesideMember > 2));
      if (hasRival) {
        world.fail("I89", node + " forms a Pekko Cluster beside " + clusters());
      }
      cluster = ++formed;
      world.trace().record(node.value(), "forms", "Pekko Cluster " + cluster);
    }

    @Override
    public void show(Mark mark) {
      marks.add(mark);
    }

    @Override
    public void showCandidate(boolean isCandidate) {
      this.isCandidate = isCandidate;
    }

    private Membership membership() {
      if (cluster != 0) {
        return Membership.MEMBER;
      }
      return isCandidate ? Membership.CANDIDATE : Membership.OUTSIDE;
    }

    @Override
    public void askForMembership(String address, long round) {
      ask(address, Process::membership, found -> listener.onMembership(address, round, found));
    }

    @Override
    public void askForMark(String address, Mark mark, long tick) {
      ask(
          address,
          it -> it.marks.contains(mark),
          found -> listener.onMark(address, mark, tick, found));
    }

    @Override
    public void introduce(String address, List<String> others) {
      send(address, other -> others.forEach(other.listener::onIntroduction));
    }
  }
}
