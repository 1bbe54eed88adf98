package io.troupe.sharding.internal.placement;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Troupe;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RoleKind;
import io.troupe.sharding.internal.client.Shard;
import io.troupe.sharding.internal.common.StoreSettings;
import io.troupe.sharding.internal.ring.RingClient;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has this node hold the shards that it shall. It starts a replica of a shard that comes, and has
 * the shard's group take it in where the group's leader is. Once the group has done without this
 * node's replica, it deletes that.
 */
public final class PlacementActor extends AbstractBehavior<PlacementActor.Event> {
  private static final Logger LOG = LoggerFactory.getLogger(PlacementActor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The messages to this actor. */
  public sealed interface Event {}

  /** Other nodes hold shards, or shall. */
  public record Changed(Placement placement) implements Event {}

  private record Look() implements Event {}

  private record PartChanged(int shard, Part now) implements Event {}

  private record StatusFound(int shard, Optional<GroupStatus> status) implements Event {}

  /**
   * The part that this node has in a shard.
   *
   * @param called whom it calls if it has no replica
   */
  public record Part(boolean hasReplica, List<NodeId> called) {}

  private final NodeId self;
  private final Troupe troupe;
  private final RingClient ring;
  private final StoreSettings settings;
  private final List<Shard> shards;
  private final Part[] parts;
  private final boolean[] isChanging;
  private final Function<Placement, Health> health;
  private final HealthLog healthLog;
  private Placement placement;

  private PlacementActor(ActorContext<Event> context, TimerScheduler<Event> timers, Setup setup) {
    super(context);
    this.self = setup.self();
    this.troupe = setup.troupe();
    this.ring = setup.ring();
    this.settings = setup.settings();
    this.shards = setup.shards();
    this.placement = setup.placement();
    this.parts = setup.parts().toArray(Part[]::new);
    this.isChanging = new boolean[parts.length];
    this.health = setup.health();
    this.healthLog = new HealthLog(self);
    timers.startTimerWithFixedDelay(new Look(), INTERVAL);
  }

  /**
   * The parts that this actor works with.
   *
   * @param parts what this node does already, by shard
   */
  public record Setup(
      NodeId self,
      Troupe troupe,
      RingClient ring,
      StoreSettings settings,
      List<Shard> shards,
      List<Part> parts,
      Placement placement,
      Function<Placement, Health> health) {}

  public static Behavior<Event> create(Setup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new PlacementActor(context, timers, setup)));
  }

  @Override
  public Receive<Event> createReceive() {
    return newReceiveBuilder()
        .onMessage(Changed.class, this::onChanged)
        .onMessage(Look.class, look -> onLook())
        .onMessage(PartChanged.class, this::onPartChanged)
        .onMessage(StatusFound.class, this::onStatus)
        .build();
  }

  private Behavior<Event> onChanged(Changed changed) {
    placement = changed.placement();
    for (int shard = 0; shard < parts.length; shard++) {
      shards.get(shard).place(placement.nodesOf(shard));
    }
    return look();
  }

  private Behavior<Event> onLook() {
    healthLog.look(health.apply(placement));
    return look();
  }

  private Behavior<Event> look() {
    for (int shard = 0; shard < parts.length; shard++) {
      changePart(shard);
    }
    if (placement.isCurrent()) {
      shards.stream().map(Shard::number).filter(this::leads).forEach(this::askStatus);
    }
    return this;
  }

  /** Returns whether this node leads a shard, and so has its group move: also away from here. */
  private boolean leads(int shard) {
    return shards.get(shard).leader().equals(Optional.of(self));
  }

  private void changePart(int shard) {
    Part part = parts[shard];
    List<NodeId> nodes = placement.nodesOf(shard);
    boolean isNeeded = placement.needs(self, shard);
    if (isChanging[shard] || (isNeeded && part.hasReplica())) {
      return;
    }
    if (isNeeded) {
      change(
          shard,
          new Part(true, List.of()),
          troupe.startReplica(
              shards.get(shard).group().id(), settings.section(RingClient.joining(nodes, self))));
    } else if (!leads(shard) && (part.hasReplica() || !part.called().equals(nodes))) {
      change(
          shard,
          new Part(false, nodes),
          troupe.deleteReplica(
              shards.get(shard).group().id(), settings.section(RingClient.votersOf(nodes))));
    }
  }

  private void change(int shard, Part next, CompletionStage<Done> change) {
    isChanging[shard] = true;
    getContext()
        .pipeToSelf(
            change,
            (done, failure) -> {
              Throwable cause =
                  failure instanceof CompletionException ? failure.getCause() : failure;
              if (cause != null && !(cause instanceof MembersChangeException)) {
                LOG.warn("shard {}: this node's part could not be changed yet", shard, cause);
              }
              if (cause instanceof MembersChangeException) {
                return new PartChanged(shard, parts[shard]);
              }
              // A part that is neither of the two is begun anew at the next look.
              return new PartChanged(shard, cause == null ? next : new Part(false, List.of()));
            });
  }

  private Behavior<Event> onPartChanged(PartChanged changed) {
    isChanging[changed.shard()] = false;
    parts[changed.shard()] = changed.now();
    return this;
  }

  private void askStatus(int shard) {
    if (!isChanging[shard]) {
      getContext()
          .pipeToSelf(
              shards.get(shard).group().status(),
              (status, failure) -> new StatusFound(shard, Optional.ofNullable(status)));
    }
  }

  /** The leader of a shard's group has it move to where it shall be, and says when it is there. */
  private Behavior<Event> onStatus(StatusFound found) {
    Optional<Members> members =
        found.status().filter(status -> status.role() == RoleKind.LEADER).map(GroupStatus::members);
    if (members.isEmpty()) {
      return this;
    }
    int shard = found.shard();
    boolean isMoving = placement.moves().containsKey(shard);
    List<NodeId> target = placement.moves().getOrDefault(shard, placement.nodesOf(shard));
    boolean isOnItsWay = new HashSet<>(members.get().next()).equals(new HashSet<>(target));
    if (!isOnItsWay) {
      shards
          .get(shard)
          .group()
          .changeMembers(target)
          .whenComplete((begun, refusal) -> LOG.debug("shard {} moves: {}", shard, begun, refusal));
    } else if (isMoving && members.get().stage() == Members.Stage.SETTLED) {
      ring.finished(shard, target);
    }
    return this;
  }
}
