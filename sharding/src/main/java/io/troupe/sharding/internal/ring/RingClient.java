package io.troupe.sharding.internal.ring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.actors.Group;
import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.DurableFile;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.internal.common.ProtobufCodec;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Move;
import io.troupe.sharding.internal.proto.ring.Refill;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingQuery;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part in the ring group. The newest state is also kept in a file, so that a node that
 * starts again knows its shards at once, and whom to ask, whatever its configuration says by now.
 * Thread-safe.
 */
public final class RingClient {
  private static final Logger LOG = LoggerFactory.getLogger(RingClient.class);

  private static final String NAME = "ring";

  private final ActorRef<RingCoordinatorActor.Event> coordinator;
  private final Group<RingCommand, RingQuery, RingState> ring;
  private final Predicate<NodeId> isReachable;

  private RingClient(
      ActorRef<RingCoordinatorActor.Event> coordinator,
      Group<RingCommand, RingQuery, RingState> ring,
      Predicate<NodeId> isReachable) {
    this.coordinator = coordinator;
    this.ring = ring;
    this.isReachable = isReachable;
  }

  /**
   * Starts it.
   *
   * @param onPlacement told which nodes hold which shard, and then of each change, one after the
   *     other, on internal threads
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   */
  public static void start(
      ActorSystem<?> system, LocalNode.Joined self, BiConsumer<RingClient, Placement> onPlacement) {
    Troupe troupe = Troupe.get(system);
    boolean hasNetwork = LocalNode.hasNetwork(system);
    RingSettings settings = RingSettings.read(system.settings().config(), self.node(), hasNetwork);
    Founding wanted = Ring.founding(settings.members(), settings.keys(), settings.replicas());
    if (self.holds()) {
      troupe.openJournal(); // no shard must be moved to a node that cannot store it
    }
    Path file = troupe.directory("ring");
    RingState known = read(file);
    List<NodeId> keepers =
        known.hasTable()
            ? Ring.keepers(known)
            : Ring.nodes(known.hasFounding() ? known.getFounding() : wanted);
    boolean isKeeper = keepers.contains(self.node()) || troupe.hasReplica(new GroupId(NAME));
    // The group's machine may speak before its handle is there; the actor needs the handle.
    Early<RingState> changes = new Early<>();
    ReplicatedGroup<RingCommand, RingQuery, RingState> description = description(changes::accept);
    Group<RingCommand, RingQuery, RingState> ring =
        isKeeper
            ? troupe.start(
                description, known.hasTable() ? joining(keepers, self.node()) : votersOf(keepers))
            : troupe.call(description, votersOf(keepers));
    ActorRef<RingCoordinatorActor.Event> coordinator =
        system.systemActorOf(
            RingCoordinatorActor.create(
                new RingCoordinatorActor.Setup(
                    self.node(),
                    wanted,
                    self.holds()
                        ? Optional.of(Ring.record(settings.self(self.node())))
                        : Optional.empty(),
                    isKeeper,
                    ring,
                    troupe,
                    settings,
                    (itself, state, isCurrent) -> {
                      write(file, state);
                      onPlacement.accept(
                          new RingClient(itself, ring, troupe::isReachable),
                          Ring.placement(state, isCurrent));
                    })),
            "troupe-ring",
            ShardingDispatcher.SELECTOR);
    if (known.hasFounding()) {
      coordinator.tell(new RingCoordinatorActor.StateChanged(known));
    }
    changes.to(state -> coordinator.tell(new RingCoordinatorActor.StateChanged(state)));
    ring.watchLeader(
        leadership -> coordinator.tell(new RingCoordinatorActor.LeaderChanged(leadership)));
  }

  /** The group of a shard has these members now. May be said again. */
  public void finished(int shard, List<NodeId> nodes) {
    Move move = Move.newBuilder().setShard(shard).setRow(Ring.row(nodes)).build();
    coordinator.tell(
        new RingCoordinatorActor.Write(RingCommand.newBuilder().setFinish(move).build()));
  }

  /** Has all nodes learn whether this one is being filled again. May be said again. */
  public void sayRefilled(NodeId self, boolean isUnderWay) {
    Refill refill = Refill.newBuilder().setNode(self.value()).setIsUnderWay(isUnderWay).build();
    coordinator.tell(
        new RingCoordinatorActor.Write(RingCommand.newBuilder().setRefill(refill).build()));
  }

  /** Returns whether other nodes have the shards of this one, as far as its directory says. */
  public static boolean knowsOtherReplicas(Troupe troupe) {
    RingState known = read(troupe.directory("ring"));
    return known.hasTable() && Ring.placement(known, false).isReplicated();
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
    return ring.read(RingQuery.getDefaultInstance())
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
    List<NodeId> away = members.stream().filter(isReachable.negate()).toList();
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
    return ring.write(command).thenApply(RingClient::stateIn);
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

  /** Returns a group's settings with these voters. */
  public static Config votersOf(List<NodeId> voters) {
    return ConfigFactory.empty()
        .withValue(
            "voters", ConfigValueFactory.fromIterable(voters.stream().map(NodeId::value).toList()));
  }

  /**
   * Returns the settings of a node that comes to a group which others have begun. It may be named
   * among them, but only the group can tell it that it is a member.
   */
  public static Config joining(List<NodeId> nodes, NodeId self) {
    List<NodeId> others = nodes.stream().filter(node -> !node.equals(self)).toList();
    return votersOf(others.isEmpty() ? nodes : others)
        .withValue("raft.begin-groups", ConfigValueFactory.fromAnyRef(false));
  }

  private static RingState read(Path file) {
    try {
      return Files.exists(file)
          ? RingState.parseFrom(DurableFile.readAll(file))
          : RingState.getDefaultInstance();
    } catch (IOException unreadable) {
      throw new TroupeConfigurationException(
          file
              + " cannot be read ("
              + unreadable
              + "); delete it, the other nodes have its content",
          unreadable);
    }
  }

  private static void write(Path file, RingState state) {
    try {
      DurableFile.write(file, state::writeTo);
    } catch (IOException failed) {
      LOG.warn("{} could not be written; the next change is written to it again", file, failed);
    }
  }
}
