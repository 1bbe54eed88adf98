package io.troupe.sharding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.Rack;
import io.troupe.protocols.ring.RingMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.ShardCoordinator;
import org.apache.pekko.dispatch.Futures;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Places the shards of Pekko's own Cluster Sharding by Troupe's table. Every node gets its weighted
 * share, and when nodes come or go, as few shards move as possible. Types of entities with the same
 * number of shards have equal shards on the same nodes, as long as all nodes have all types.
 *
 * <pre>{@code
 * Entity.of(KEY, Account::create).withAllocationStrategy(TableAllocationStrategy.of(system))
 * }</pre>
 *
 * <p>With a prime number of shards a share is rounded up or down. Otherwise it can also be off by
 * the distance to the next prime: 9 for 1,000.
 *
 * <p>A node declares its weight by a role of the Pekko Cluster, from {@code weight-1}, which is the
 * default, to {@code weight-100}.
 */
public final class TableAllocationStrategy implements ShardCoordinator.ShardAllocationStrategy {
  private static final String WEIGHT = "weight-";

  /** The shards are divided by this number to give the most that move at a time. */
  private static final int PARTS = 10;

  private final int shards;
  private final Cluster cluster;

  /**
   * The members for which the table was planned last. What is allocated by it does not change it.
   */
  private Set<RingMember> plannedFor = Set.of();

  private @Nullable WishedPlaces planned;

  private TableAllocationStrategy(int shards, Cluster cluster) {
    this.shards = shards;
    this.cluster = cluster;
  }

  /**
   * Returns a strategy for types with as many shards as {@code
   * pekko.cluster.sharding.number-of-shards} says.
   *
   * @throws IllegalArgumentException if a role of this node starts with {@code weight-} but is not
   *     a valid weight
   */
  public static TableAllocationStrategy of(ActorSystem<?> system) {
    requireNonNull(system, "system");
    return of(system, system.settings().config().getInt("pekko.cluster.sharding.number-of-shards"));
  }

  /**
   * Returns a strategy for a type whose message extractor has another number of shards.
   *
   * @throws IllegalArgumentException as {@link #of(ActorSystem)}
   */
  public static TableAllocationStrategy of(ActorSystem<?> system, int shards) {
    requireNonNull(system, "system");
    if (shards < 1) {
      throw new IllegalArgumentException("the number of shards must be at least 1, not " + shards);
    }
    Cluster cluster = Cluster.get(Adapter.toClassic(system));
    weightOf(cluster.selfMember());
    return new TableAllocationStrategy(shards, cluster);
  }

  /** Called by Pekko's coordinator to place a shard that is not allocated. */
  @Override
  public Future<ActorRef> allocateShard(
      ActorRef requester,
      String shardId,
      scala.collection.immutable.Map<ActorRef, IndexedSeq<String>> current) {
    Regions regions = new Regions(CollectionConverters.asJava(current));
    return Futures.successful(
        regions.byNode.isEmpty()
            ? requester
            : regions.byNode.getOrDefault(plannedFor(regions).of(shardId), requester));
  }

  /**
   * Called by Pekko's coordinator periodically. Returns the shards to hand off, so that they move.
   */
  @Override
  public Future<scala.collection.immutable.Set<String>> rebalance(
      scala.collection.immutable.Map<ActorRef, IndexedSeq<String>> current,
      scala.collection.immutable.Set<String> inProgress) {
    Set<String> moves =
        inProgress.isEmpty()
            ? movesIn(new Regions(CollectionConverters.asJava(current)))
            : Set.of();
    return Futures.successful(CollectionConverters.asScala(moves).toSet());
  }

  private Set<String> movesIn(Regions regions) {
    if (regions.byNode.isEmpty() || !isQuiet()) {
      return Set.of();
    }
    WishedPlaces wished = plan(regions);
    return regions.held.entrySet().stream()
        .flatMap(
            entry -> entry.getValue().stream().filter(id -> !wished.of(id).equals(entry.getKey())))
        .sorted()
        .limit(Math.max(1, shards / PARTS))
        .collect(Collectors.toSet());
  }

  /** Many shards are allocated one after the other when a cluster starts. */
  private WishedPlaces plannedFor(Regions regions) {
    boolean isSame = plannedFor.equals(Set.copyOf(regions.members.values()));
    return planned != null && isSame ? planned : plan(regions);
  }

  private WishedPlaces plan(Regions regions) {
    WishedPlaces wished = WishedPlaces.of(shards, regions.members.values(), regions.held);
    plannedFor = Set.copyOf(regions.members.values());
    planned = wished;
    return wished;
  }

  /** Returns whether nobody is joining, unreachable, or on another version of the application. */
  private boolean isQuiet() {
    ClusterEvent.CurrentClusterState state = cluster.state();
    List<Member> members = stream(state.getMembers()).toList();
    return state.getUnreachable().isEmpty()
        && members.stream().allMatch(member -> member.status().equals(MemberStatus.up()))
        && members.stream().map(Member::appVersion).distinct().count() <= 1;
  }

  private static Stream<Member> stream(Iterable<Member> members) {
    return StreamSupport.stream(members.spliterator(), false);
  }

  private static int weightOf(Member member) {
    for (String role : member.getRoles()) {
      if (role.startsWith(WEIGHT)) {
        try {
          int weight = Integer.parseInt(role.substring(WEIGHT.length()));
          return RingMember.of(nodeAt(member.address())).weighing(weight).weight();
        } catch (NumberFormatException wrong) {
          throw new IllegalArgumentException(
              "pekko.cluster.roles: \""
                  + role
                  + "\" is not a valid weight; write weight-1 to weight-100",
              wrong);
        }
      }
    }
    return 1;
  }

  /** Returns a name for a process: nodes of stock Cluster Sharding have nothing that lasts. */
  static NodeId nodeAt(Address address) {
    return new NodeId(UUID.nameUUIDFromBytes(address.hostPort().getBytes(UTF_8)).toString());
  }

  /** The regions that may hold shards, and what they hold. */
  private final class Regions {
    private final Map<NodeId, ActorRef> byNode = new HashMap<>();
    private final Map<NodeId, List<String>> held = new HashMap<>();
    private final Map<NodeId, RingMember> members = new HashMap<>();

    private Regions(Map<ActorRef, IndexedSeq<String>> current) {
      Map<Address, Member> up =
          stream(cluster.state().getMembers())
              .filter(member -> member.status().equals(MemberStatus.up()))
              .collect(Collectors.toMap(Member::address, member -> member));
      current.forEach((region, ids) -> {
        Address own = region.path().address();
        Member member = up.get(own.hasGlobalScope() ? own : cluster.selfAddress());
        if (member != null) {
          NodeId node = nodeAt(member.address());
          byNode.put(node, region);
          held.put(node, List.copyOf(CollectionConverters.asJava(ids)));
          members.put(node, new RingMember(node, weightOf(member), Rack.UNNAMED));
        }
      });
    }
  }
}
