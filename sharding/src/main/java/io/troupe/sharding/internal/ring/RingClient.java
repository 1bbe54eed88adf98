package io.troupe.sharding.internal.ring;

import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.GroupOptions;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.internal.common.ProtobufCodec;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.proto.ring.Move;
import io.troupe.sharding.internal.proto.ring.Refill;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingQuery;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.replica.LocalReplica;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** This node's way to the ring group. Thread-safe. */
public final class RingClient {
  private static final String NAME = "ring";

  private final ActorSystem<?> system;
  private final ReplicaHost host;
  private final LocalNode.Joined self;
  private final RingSettings settings;
  private final RingFile file;
  private final LocalReplica<RingCommand, RingQuery, RingState> replica;

  /** The state machine may report a state before the coordinator, which needs the group, exists. */
  private final DeferredConsumer<RingCoordinatorActor.Event> coordinator = new DeferredConsumer<>();

  /**
   * Starts this node's replica of the ring group, or calls the group. Call {@link #watch} next.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   */
  public RingClient(ActorSystem<?> system, LocalNode.Joined self) {
    this.system = system;
    this.host = ReplicaHost.get(system);
    this.self = self;
    this.settings =
        RingSettings.read(system.settings().config(), self.node(), LocalNode.hasNetwork(system));
    if (self.holds()) {
      host.openJournal(); // no shard must be moved to a node that cannot store it
    }
    this.file = new RingFile(host);
    RingState known = file.read();
    if (known.hasFounding()) {
      onState(known);
    }
    List<NodeId> founders =
        known.hasFounding() ? Ring.nodes(known.getFounding()) : settings.nodes();
    this.replica =
        LocalReplica.open(
            host,
            description(this::onState),
            GroupOptions.DEFAULT,
            known.hasTable() ? Ring.voters(known) : founders,
            /* areFirstMembers= */ !known.hasTable(),
            /* hasState= */ false);
  }

  private void onState(RingState state) {
    coordinator.accept(new RingCoordinatorActor.StateChanged(state));
  }

  /**
   * Starts the coordinator. Call it once.
   *
   * @param onPlacement takes the first placement and each later one, in order, on internal threads
   */
  public void watch(Consumer<Placement> onPlacement) {
    BiConsumer<RingState, Boolean> onState =
        (state, isCurrent) -> {
          file.write(state);
          onPlacement.accept(Ring.placement(state, isCurrent));
        };
    ActorRef<RingCoordinatorActor.Event> actor =
        system.systemActorOf(
            RingCoordinatorActor.create(
                new RingCoordinatorActor.Setup(
                    self, replica.exists(), replica.group(), host, settings, onState)),
            "troupe-ring",
            ShardingDispatcher.SELECTOR);
    coordinator.to(actor::tell);
    replica.group().watchLeader(now -> actor.tell(new RingCoordinatorActor.LeaderChanged(now)));
  }

  /** Returns this node's replica of the ring group. */
  public LocalReplica<?, ?, ?> replica() {
    return replica;
  }

  /** Reports that the group of a shard has these members now. Harmless to repeat. */
  public void finished(int shard, List<NodeId> nodes) {
    Move move = Move.newBuilder().setShard(shard).setRow(Ring.row(nodes)).build();
    coordinator.accept(
        new RingCoordinatorActor.Write(RingCommand.newBuilder().setFinish(move).build()));
  }

  /** Tells all nodes whether this one is being refilled. Harmless to repeat. */
  public void reportRefill(boolean isUnderWay) {
    Refill refill =
        Refill.newBuilder().setNode(self.node().value()).setIsUnderWay(isUnderWay).build();
    coordinator.accept(
        new RingCoordinatorActor.Write(RingCommand.newBuilder().setRefill(refill).build()));
  }

  /**
   * Has a node give up its shards to the others. It takes none again until it is {@linkplain #admit
   * admitted}.
   *
   * @return completes when that is decided, not when it is done; fails with {@link
   *     MembersChangeException.Refused} if nothing is changed, and with {@link
   *     MembersChangeException.Unknown} if this node cannot tell
   */
  public CompletionStage<Placement> drain(NodeId node) {
    return replica
        .group()
        .read(RingQuery.getDefaultInstance())
        .thenApply(RingClient::stateRead)
        .thenAccept(state -> requireRoom(node, state))
        .thenCompose(hasRoom -> write(RingCommand.newBuilder().setDrain(node.value()).build()))
        .thenApply(
            state -> {
              if (state.getDrainedList().contains(node.value())) {
                return Ring.placement(state, true);
              }
              throw new MembersChangeException.Refused(
                  whyNotDrained(node, Ring.placement(state, true)));
            });
  }

  /** Nodes that are away are no room for the shards of one that is there. */
  private void requireRoom(NodeId node, RingState state) {
    List<NodeId> members = Ring.nodes(state.getMembersList());
    List<NodeId> away = members.stream().filter(member -> !host.isReachable(member)).toList();
    int replicas = state.getFounding().getReplicas();
    boolean isThere = members.contains(node) && !away.contains(node);
    if (isThere && Ring.canSpareOne(state) && members.size() - away.size() <= replicas) {
      throw new MembersChangeException.Refused(
          ("node %s cannot be drained: a shard needs %d nodes, and %s are away. Start them, or add"
                  + " another one first")
              .formatted(node, replicas, away));
    }
  }

  private static String whyNotDrained(NodeId node, Placement placement) {
    List<NodeId> members = placement.members().stream().map(RingMember::node).toList();
    return members.contains(node)
        ? "node %s cannot be drained: all %d nodes are needed for the replicas of a shard. Add"
                .formatted(node, members.size())
            + " another one first"
        : "there is no node " + node + " that takes shards, only " + members;
  }

  /**
   * Lets a node take its share of the shards again. It does so when it runs.
   *
   * @return completes when that is decided; fails as {@link #drain} does
   */
  public CompletionStage<Placement> admit(NodeId node) {
    return write(RingCommand.newBuilder().setAdmit(node.value()).build())
        .thenApply(state -> Ring.placement(state, true));
  }

  private CompletionStage<RingState> write(RingCommand command) {
    return replica.group().write(command).thenApply(RingClient::stateIn);
  }

  /** A read changes nothing, whatever its outcome. */
  private static RingState stateRead(Outcome<RingState> outcome) {
    return stateIn(
        outcome instanceof Outcome.Unknown<RingState> unknown
            ? new Outcome.Rejected<>(Outcome.Reason.NO_LEADER, unknown.message())
            : outcome);
  }

  private static RingState stateIn(Outcome<RingState> outcome) {
    return outcome.match(
        committed -> committed.reply(),
        rejected -> {
          throw new MembersChangeException.Refused("nothing is changed: " + rejected.message());
        },
        unknown -> {
          throw new MembersChangeException.Unknown(
              "it is not known whether this was done: " + unknown.message());
        });
  }

  private static ReplicatedGroup<RingCommand, RingQuery, RingState> description(
      Consumer<RingState> onChange) {
    return ReplicatedGroup.of(
        NAME,
        () -> new RingMachine(onChange),
        new ProtobufCodec<>(RingCommand.parser()),
        new ProtobufCodec<>(RingQuery.parser()),
        new ProtobufCodec<>(RingState.parser()));
  }
}
