package io.troupe.sharding.internal.cluster.placement;

import io.troupe.actors.GroupStatus;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.Majority;
import io.troupe.sharding.internal.cluster.health.ReplicaCountCheck;
import io.troupe.sharding.internal.cluster.health.Survey;
import io.troupe.sharding.internal.cluster.health.Surveyor;
import io.troupe.sharding.internal.cluster.replica.LocalReplica;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Makes this node's replicas follow the placement, for each shard and for the ring group. It starts
 * the replicas that the node shall have and deletes the others. Where this node leads a group, it
 * changes the group's members, and tells the ring group when a shard has begun or arrived.
 */
public final class PlacementActor extends AbstractBehavior<PlacementActor.Event> {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The pause after which a leader looks again whether a moving shard has arrived. */
  private static final Duration WHILE_MOVING = Duration.ofMillis(100);

  /** The messages to this actor. */
  public sealed interface Event {}

  /** The ring group has a new placement. */
  public record Changed(Placement placement) implements Event {}

  private record Tick() implements Event {}

  private record CheckMove(int shard) implements Event {}

  private record ShardStatus(int shard, Optional<GroupStatus> status) implements Event {}

  /** The evidence for giving a shard fewer voters. */
  private record Surveyed(int shard, GroupStatus status, Optional<Survey> survey)
      implements Event {}

  private record RingStatus(Optional<GroupStatus> status) implements Event {}

  /**
   * The dependencies of this actor.
   *
   * @param replicas by shard
   * @param placement the one by which the replicas were opened
   */
  public record Setup(
      NodeId self,
      Predicate<NodeId> isReachable,
      BooleanSupplier mayEndAtAnyMoment,
      RingClient ring,
      BegunShards begun,
      List<Shard> shards,
      List<LocalReplica<?, ?, ?>> replicas,
      Placement placement,
      Function<Placement, Health> health,
      Surveyor surveyor,
      TypeWatch types) {}

  private final Setup setup;
  private final TimerScheduler<Event> timers;
  private final HealthLog healthLog;

  /** The shards for which a survey is under way. */
  private final Set<Integer> surveyed = new HashSet<>();

  private Placement placement;
  private volatile List<Finding> problems = List.of();

  private PlacementActor(ActorContext<Event> context, TimerScheduler<Event> timers, Setup setup) {
    super(context);
    this.setup = setup;
    this.timers = timers;
    this.placement = setup.placement();
    this.healthLog = new HealthLog(setup.self());
    setup.types().problems().add("the moves", () -> problems);
    timers.startTimerWithFixedDelay(new Tick(), INTERVAL);
  }

  public static Behavior<Event> create(Setup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new PlacementActor(context, timers, setup)));
  }

  @Override
  public Receive<Event> createReceive() {
    return newReceiveBuilder()
        .onMessage(Changed.class, this::onChanged)
        .onMessage(Tick.class, tick -> onTick())
        .onMessage(CheckMove.class, check -> onCheckMove(check.shard()))
        .onMessage(ShardStatus.class, this::onShardStatus)
        .onMessage(Surveyed.class, this::onSurveyed)
        .onMessage(RingStatus.class, this::onRingStatus)
        .build();
  }

  private Behavior<Event> onChanged(Changed changed) {
    placement = changed.placement();
    setup.shards().forEach(shard -> shard.place(placement.nodesOf(shard.number())));
    placeShards();
    placeRing();
    return this;
  }

  private Behavior<Event> onTick() {
    problems = waitingMoves();
    healthLog.check(setup.health().apply(placement));
    placeShards();
    placeRing();
    return this;
  }

  private void placeShards() {
    for (int number = 0; number < setup.replicas().size(); number++) {
      int shard = number;
      LocalReplica<?, ?, ?> replica = setup.replicas().get(shard);
      replica.callOthersIfStopped(placement.nodesOf(shard));
      setup.shards().get(shard).setReplicaStopped(replica.isStopped());
      update(replica, placement.needs(setup.self(), shard), placement.nodesOf(shard));
      if (replica.leads() && (!isAtRest(shard) || setup.begun().lacks(shard))) {
        askStatusIfLeader(replica, status -> new ShardStatus(shard, status));
      }
    }
  }

  private boolean isAtRest(int shard) {
    return !placement.moves().containsKey(shard)
        && setup.replicas().get(shard).restsOn(placement.nodesOf(shard));
  }

  private void placeRing() {
    LocalReplica<?, ?, ?> replica = setup.ring().replica();
    update(replica, placement.ringVoters().contains(setup.self()), placement.ringVoters());
    askStatusIfLeader(replica, RingStatus::new);
  }

  /**
   * A node that may end at any moment starts no replica. Its shutdown has not checked whether that
   * group can do without the node, and without a replica the node does not become a voter.
   */
  private void update(LocalReplica<?, ?, ?> replica, boolean isNeeded, List<NodeId> members) {
    boolean wouldStart = isNeeded && replica.isAbsent();
    if (!wouldStart || !setup.mayEndAtAnyMoment().getAsBoolean()) {
      replica.update(isNeeded, members);
    }
  }

  /** A placement that the ring group has not confirmed may be old, and must move no group. */
  private void askStatusIfLeader(
      LocalReplica<?, ?, ?> replica, Function<Optional<GroupStatus>, Event> adapt) {
    if (placement.isCurrent() && replica.leads()) {
      getContext()
          .pipeToSelf(
              replica.group().status(),
              (status, failure) -> adapt.apply(Optional.ofNullable(status)));
    }
  }

  private Behavior<Event> onShardStatus(ShardStatus found) {
    int shard = found.shard();
    if (setup.begun().lacks(shard)
        && found.status().filter(it -> it.commitIndex() > 0).isPresent()) {
      setup.begun().add(shard); // if it fails, the next tick asks again
    }
    List<NodeId> target = targetOf(shard);
    GroupStatus status = found.status().filter(it -> mayMove(shard, target)).orElse(null);
    if (status != null && target.size() < status.members().voters().size()) {
      return shrink(shard, target, status);
    }
    boolean hasArrived = status != null && setup.replicas().get(shard).moveTo(target, status);
    if (hasArrived && placement.moves().containsKey(shard)) {
      setup.ring().finished(shard, target);
    } else if (placement.moves().containsKey(shard)) {
      timers.startSingleTimer(new CheckMove(shard), WHILE_MOVING);
    }
    return this;
  }

  private List<NodeId> targetOf(int shard) {
    return placement.moves().getOrDefault(shard, placement.nodesOf(shard));
  }

  /**
   * A shard gives up replicas only after a survey. If a node that it keeps goes away while a new
   * member still learns, the change is taken back.
   */
  private Behavior<Event> shrink(int shard, List<NodeId> target, GroupStatus status) {
    Members members = status.members();
    boolean areAllThere = target.stream().allMatch(setup.isReachable());
    if (Set.copyOf(members.next()).equals(Set.copyOf(target))) {
      if (members.stage() == Members.Stage.LEARNING && !areAllThere) {
        setup.replicas().get(shard).moveTo(members.voters(), status);
      }
      timers.startSingleTimer(new CheckMove(shard), WHILE_MOVING);
    } else if (areAllThere && surveyed.add(shard)) {
      getContext()
          .pipeToSelf(
              setup.surveyor().survey(placement, Surveyor.TIMEOUT),
              (survey, failure) -> new Surveyed(shard, status, Optional.ofNullable(survey)));
    }
    return this;
  }

  /** Without the evidence, the next tick asks again. */
  private Behavior<Event> onSurveyed(Surveyed found) {
    int shard = found.shard();
    List<NodeId> target = targetOf(shard);
    surveyed.remove(shard);
    if (found.survey().filter(now -> ReplicaCountCheck.mayShrink(now, shard, target)).isPresent()
        && target.stream().allMatch(setup.isReachable())
        && mayMove(shard, target)) {
      setup.replicas().get(shard).moveTo(target, found.status());
      timers.startSingleTimer(new CheckMove(shard), WHILE_MOVING);
    }
    return this;
  }

  private boolean mayMove(int shard, List<NodeId> target) {
    if (target.contains(setup.self())) {
      return true;
    }
    LeaderChoice choice = setup.types().choice();
    return choice.mayMove(shard, target) && !waitsForAskedType(shard, choice);
  }

  /**
   * A move that only spreads the shards can wait for a type without a limit. While a node must be
   * replaced, no move does so, as it would take the turn of a move that is needed.
   */
  private boolean waitsForAskedType(int shard, LeaderChoice choice) {
    List<NodeId> target = placement.moves().get(shard);
    return target != null
        && choice.allLackAnAskedType(shard, target)
        && placement.nodes().size() == placement.members().size();
  }

  private List<Finding> waitingMoves() {
    return placement.moves().entrySet().stream()
        .filter(move -> setup.replicas().get(move.getKey()).leads())
        .filter(move -> waitsForAskedType(move.getKey(), setup.types().choice()))
        .map(move ->
            FindingCode.TYPES_MISSING.of(
                move.getValue(),
                "a shard does not move, because the nodes %s lack entity types that get messages"
                    .formatted(move.getValue()),
                "start the types there, or drain or stop node " + setup.self()))
        .distinct()
        .sorted(Comparator.comparing(Finding::summary))
        .toList();
  }

  private Behavior<Event> onCheckMove(int shard) {
    askStatusIfLeader(setup.replicas().get(shard), status -> new ShardStatus(shard, status));
    return this;
  }

  private Behavior<Event> onRingStatus(RingStatus found) {
    List<NodeId> target = placement.ringVoters();
    if (found.status().isPresent() && Majority.of(target, setup.isReachable())) {
      setup.ring().replica().moveTo(target, found.status().get());
    }
    return this;
  }
}
