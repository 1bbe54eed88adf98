package io.troupe.actors.internal.group.client;

import io.troupe.actors.Codec;
import io.troupe.actors.Leadership;
import io.troupe.actors.internal.group.Deadlines;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.transport.Gateway;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LeaderSearch;
import io.troupe.protocols.raft.RaftInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of the replica on a node that only calls the group, and forwards each request to
 * the node that seems to lead. If none of the voters can be reached, the group may have moved to
 * other nodes: then any node may know them.
 */
public final class GuestActor extends AbstractBehavior<ReplicaCommand> {
  /**
   * The group that is called, and what the actor needs of its node.
   *
   * @param voters the nodes that are asked first, at least one
   */
  public record Setup(
      GroupContext context,
      List<NodeId> voters,
      Codec<Object> queries,
      Deadlines deadlines,
      Consumer<Leadership> onLeadership,
      Gateway gateway) {}

  private final Setup setup;
  private final GroupContext context;
  private final Deadlines.Alarm alarm;
  private final Forwarding forwarding;
  private final GuestRecipient recipient;
  private final LeaderSearch search;
  private @Nullable NodeId announced;
  private boolean isAlarmSet;

  private GuestActor(ActorContext<ReplicaCommand> actor, Setup setup) {
    super(actor);
    this.setup = setup;
    this.context = setup.context();
    ActorRef<ReplicaCommand> self = actor.getSelf();
    this.alarm = setup.deadlines().newAlarm(() -> self.tell(new ReplicaCommand.Tick()));
    long firstId = context.surroundings().newRandom().nextLong();
    this.forwarding = new Forwarding(context, setup.queries(), setup.gateway(), firstId);
    NodeId first = setup.voters().getFirst();
    this.recipient = new GuestRecipient(new GroupRecipient(self, setup.gateway()), first);
    this.search = new LeaderSearch(this::candidates, recipient::watchIsDown);
    search.follow(Optional.of(first));
    setup.gateway().tell(new GatewayCommand.Register(Addressee.group(context.group()), recipient));
  }

  public static Behavior<ReplicaCommand> create(Setup setup) {
    return Behaviors.setup(actor -> new GuestActor(actor, setup));
  }

  @Override
  public Receive<ReplicaCommand> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(this::onCommand)
        .onSignal(
            PostStop.class,
            signal -> {
              forwarding.stop();
              alarm.cancel();
              return this;
            })
        .build();
  }

  private Behavior<ReplicaCommand> onCommand(ReplicaCommand command) {
    switch (command) {
      case Request request -> forwarding.forward(request, target());
      case PeerMessage.Reply reply -> onReply(reply);
      case ReplicaCommand.Tick _ -> onTick();
      case ReplicaCommand.Happened happened -> onInput(happened.input());
      case ClientCommand.Retire retire -> retire.done().complete(Done.getInstance());
      case ClientCommand.AskForLeaderAt ask ->
          search.follow(Optional.of(search.confirmed().orElse(ask.node())));
      case PeerMessage.Forwarded misdirected ->
          misdirected.from().refuse(noReplica(), search.confirmed());
      default -> command.giveUp(noReplica());
    }
    announceLeader();
    setAlarm();
    return this;
  }

  private String noReplica() {
    return "node " + context.self() + " has no replica of group " + context.group();
  }

  /**
   * A hint is followed at once. Where there is none, what was refused waits for the next tick:
   * while nobody leads, it would go round among the voters without a pause.
   */
  private void onReply(PeerMessage.Reply reply) {
    NodeId asked = reply.from();
    boolean isCurrent = asked.equals(target());
    boolean refused = forwarding.onReply(reply.requestId(), reply.outcome());
    if (refused && reply.outcome() instanceof CarriedOutcome.Rejected refusal) {
      if (isCurrent) {
        search.refused(asked, refusal.leader());
      }
      if (refusal.leader().filter(hint -> search.isUsable(asked, hint)).isPresent()) {
        forwarding.forwardHeld(target());
      }
    } else if (reply.outcome() instanceof CarriedOutcome.Committed && isCurrent) {
      search.answered(asked);
    }
  }

  private void onInput(RaftInput input) {
    if (input instanceof RaftInput.PeerUnreachable lost) {

      forwarding.onLost(lost.node());
      if (search.lost(lost.node())) {
        forwarding.forwardHeld(target());
      }
    }
  }

  private void onTick() {
    isAlarmSet = false;
    if (forwarding.expire(context.now())) {
      search.lost(target());
    }
    forwarding.forwardHeld(target());
  }

  private NodeId target() {
    return search.target().orElseThrow();
  }

  /** Returns the voters, and all other nodes if no voter can be reached. */
  private List<NodeId> candidates() {
    List<NodeId> nodes = new ArrayList<>(setup.voters());
    if (nodes.stream().noneMatch(recipient.peers()::isReachable)) {
      nodes.addAll(recipient.peers().reachable());
    }
    return nodes;
  }

  private void announceLeader() {
    Optional<NodeId> leader = search.confirmed();
    if (!leader.equals(Optional.ofNullable(announced))) {
      announced = leader.orElse(null);
      setup.onLeadership().accept(new Leadership(0, leader));
    }
  }

  private void setAlarm() {
    if (forwarding.isBusy() && !isAlarmSet) {
      isAlarmSet = true;
      alarm.set(context.now() + context.heartbeatIntervalNanos());
    }
  }
}
