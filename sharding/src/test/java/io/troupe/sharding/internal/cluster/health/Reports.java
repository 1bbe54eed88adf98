package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.protocols.ring.RingMember;
import io.troupe.protocols.ring.ShardTable;
import io.troupe.protocols.ring.TokenHash;
import io.troupe.sharding.internal.cluster.health.NodeReport.Disk;
import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;
import io.troupe.sharding.internal.cluster.health.NodeReport.Stop;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The reports of a store with two shards, which a test changes. At first all is well, and each
 * group is on a, b and c, of which a leads. Nodes are single letters.
 */
public final class Reports {
  static final long INDEX = 100;

  /** The facts of one node, which are the same for all its groups. */
  public static final class Node {
    long run = 1;
    public Phase phase = Phase.READY;
    List<Integer> wholeShards = List.of();
    public boolean isDamaged;
    public Disk disk = new Disk(50L << 30, 100L << 30);
    public String unreachable = "";
    List<String> types = List.of("Account");
    public List<Stop> reserved = List.of();
    public List<Finding> problems = List.of();
    public boolean hasReplicas = true;
    boolean hasShards = true;
    boolean lacksRing;
    OptionalInt leaderQuota = OptionalInt.empty();
    boolean hasEmptyRing;
    public Condition condition = Condition.COUNTS;
    long term = 2;
    String leader = "a";
    public long index = INDEX;
    public boolean keepsUp = true;

    /** The voters in this node's logs, if they are not those of the other nodes. */
    List<String> majorities = List.of();

    /** The condition of its replica of the application's group, if that differs from the rest. */
    Optional<Condition> ofOwnGroup = Optional.empty();

    boolean runsOwnGroup = true;
  }

  public final Map<NodeId, Node> nodes = new TreeMap<>();
  public String members;
  String holders;
  List<String> majorities;
  String next;
  Map<Integer, List<NodeId>> moves = Map.of();

  /** The voters of a group of the application, if there is one. */
  String ownGroup = "";

  /** The nodes that the application's group fills, and that do not vote yet. */
  String ownLearners = "";

  public Reports() {
    this("abc");
  }

  Reports(String voters) {
    members = voters;
    holders = voters;
    next = voters;
    majorities = List.of(voters);
    ids(voters).forEach(node -> nodes.put(node, new Node()));
  }

  /** Returns the health that follows from a placement alone. */
  public static Health healthWithoutAny(Placement placement, Predicate<NodeId> isReachable) {
    Survey none = Survey.none(placement);
    return new HealthCheck(id("a"), none, none, isReachable).health(false, List.of());
  }

  /** Returns whether health calls all groups served, if these reports have lasted. */
  public boolean isServed() {
    HealthCheck health = new HealthCheck(id("a"), survey(), survey(), nodes::containsKey);
    return health.now().groups().stream().allMatch(health::isServed);
  }

  public boolean canStop(String node) {
    return new StopCheck(id(node), survey(), survey()).obstacles().isEmpty();
  }

  public static NodeId id(String name) {
    return new NodeId(name);
  }

  public static List<NodeId> ids(String letters) {
    return letters.chars().mapToObj(letter -> id(Character.toString(letter))).toList();
  }

  Node node(String name) {
    return nodes.computeIfAbsent(id(name), added -> new Node());
  }

  public Reports with(String name, Consumer<Node> change) {
    change.accept(node(name));
    return this;
  }

  public Reports without(String name) {
    nodes.remove(id(name));
    return this;
  }

  public Survey survey() {
    Placement placement =
        new Placement(
            new ShardTable(
                1, new KeySpace(TokenHash.values()[0], 2), List.of(ids(holders), ids(holders))),
            moves,
            ids(members).stream().map(RingMember::of).toList(),
            ids(holders),
            List.of(),
            Set.of(),
            true,
            List.of(),
            moves.values().stream().mapToInt(List::size).reduce(ids(holders).size(), Math::max));
    return new Survey(
        placement, nodes.keySet().stream().map(node -> report(node.value())).toList());
  }

  NodeReport report(String name) {
    Node node = node(name);
    SortedMap<GroupId, ReplicaReport> replicas = new TreeMap<>();
    if (node.hasReplicas) {
      Stream.of(Survey.RING, Survey.shard(0), Survey.shard(1))
          .filter(group -> node.hasShards || group.equals(Survey.RING))
          .forEach(group -> replicas.put(group, replica(node, majorities, next)));
    }
    if (node.hasEmptyRing) {
      Node empty = new Node();
      empty.condition = Condition.EMPTY;
      replicas.put(Survey.RING, replica(empty, majorities, next));
    }
    if ((ownGroup + ownLearners).contains(name) && node.runsOwnGroup) {
      Condition condition = node.ofOwnGroup.orElse(node.condition);
      replicas.put(
          new GroupId("kv"), replica(node, condition, List.of(ownGroup), ownGroup + ownLearners));
    }
    return new NodeReport(
        id(name),
        node.run,
        node.phase,
        node.isDamaged,
        node.wholeShards,
        node.disk,
        ids(node.unreachable),
        node.types,
        node.reserved,
        node.problems,
        List.of(),
        node.lacksRing,
        node.leaderQuota,
        replicas);
  }

  private static ReplicaReport replica(Node node, List<String> majorities, String next) {
    return replica(node, node.condition, majorities, next);
  }

  private static ReplicaReport replica(
      Node node, Condition condition, List<String> majorities, String next) {
    return new ReplicaReport(
        condition,
        node.term,
        ids(node.leader).stream().findFirst(),
        node.index,
        node.keepsUp,
        (node.majorities.isEmpty() ? majorities : node.majorities)
            .stream().map(Reports::ids).toList(),
        ids(next));
  }
}
