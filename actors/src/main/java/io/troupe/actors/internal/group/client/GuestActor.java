package io.troupe.actors.internal.group.client;

import io.troupe.actors.Codec;
import io.troupe.actors.Leadership;
import io.troupe.actors.internal.group.Deadlines;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
 * Stands in for the replica on a node that has none and calls the group: forwards requests to the
 * voter that seems to lead. It hears no heartbeats, so it guesses: first the first voter, then whom
 * the last one asked takes for the leader, or else the next voter. If none of the voters can be
 * reached, the group may have moved to others: then any node may know them.
 */
public final class GuestActor extends AbstractBehavior<ReplicaCommand> {
  /** Which group is called, by whom. */
  public record Setup(
      GroupId group,
      NodeId self,
      List<NodeId> voters,
      ReplicaSettings settings,
      Codec<Object> queries,
      Surroundings surroundings,
      Deadlines deadlines,
      Consumer<Leadership> onLeadership,
      ActorRef<GatewayCommand> gateway) {}

  private final Setup setup;
  private final Deadlines.Alarm alarm;
  private final Forwarding forwarding;
  private boolean isAlarmSet;
  private NodeId guess;
  private @Nullable NodeId leader;

  /** Others may still take one of these for the leader. */
  private final Set<NodeId> silent = new HashSet<>();

  private final Set<NodeId> reachable = new LinkedHashSet<>();

  private GuestActor(ActorContext<ReplicaCommand> context, Setup setup) {
    super(context);
    this.setup = setup;
    ActorRef<ReplicaCommand> self = context.getSelf();
    this.alarm = setup.deadlines().newAlarm(() -> self.tell(new ReplicaCommand.Tick()));
    this.guess = setup.voters().get(0);
    this.forwarding =
        new Forwarding(
            setup.group(),
            setup.queries(),
            setup.gateway(),
            setup.settings().maxCommandBytes(),
            setup.settings().requestTimeoutNanos(),
            setup.settings().raft().electionTimeoutNanos(),
            setup.surroundings().newRandom().nextLong());
    setup
        .gateway()
        .tell(
            new GatewayCommand.Register(
                Addressee.group(setup.group()), new GroupRecipient(self, setup.gateway())));
  }

  public static Behavior<ReplicaCommand> create(Setup setup) {
    return Behaviors.setup(context -> new GuestActor(context, setup));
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
    if (command instanceof Request request) {
      forwarding.forward(request, guess);
    } else if (command instanceof ReplicaCommand.ForwardedReply reply) {
      onReply(reply);
    } else if (command instanceof ReplicaCommand.Tick) {
      onTick();
    } else if (command instanceof ReplicaCommand.Happened happened) {
      if (happened.input() instanceof RaftInput.PeerUnreachable lost) {
        silent.add(lost.node());
        reachable.remove(lost.node());
        onLost(lost.node());
      } else if (happened.input() instanceof RaftInput.PeerReachable found) {
        silent.remove(found.node());
        reachable.add(found.node());
      }
    } else if (command instanceof ReplicaCommand.Retire retire) {
      retire.done().complete(Done.getInstance());
    } else if (command instanceof ReplicaCommand.HandOver handOver) {
      handOver.done().complete(Done.getInstance());
    } else if (command instanceof ReplicaCommand.Forwarded lost) {
      lost.from().refuse(noReplica(), Optional.ofNullable(leader));
    } else {
      command.giveUp(noReplica());
    }
    setAlarm();
    return this;
  }

  private String noReplica() {
    return "node " + setup.self() + " has no replica of group " + setup.group();
  }

  /**
   * A hint is followed at once. Where there is none, what was refused waits for the next tick:
   * while nobody leads, it would go round among the voters without a pause.
   */
  private void onReply(ReplicaCommand.ForwardedReply reply) {
    NodeId asked = reply.from();
    boolean refused = forwarding.onReply(reply.requestId(), reply.outcome());
    if (refused && reply.outcome() instanceof CarriedOutcome.Rejected refusal) {
      Optional<NodeId> hint =
          refusal.leader().filter(node -> !node.equals(asked) && !silent.contains(node));
      if (asked.equals(guess)) {
        guess(hint.orElseGet(() -> after(asked)));
      }
      if (hint.isPresent()) {
        forwarding.forwardHeld(guess);
      }
    } else if (reply.outcome() instanceof CarriedOutcome.Committed && asked.equals(guess)) {
      tellLeader(asked);
    }
  }

  private void onLost(NodeId node) {
    forwarding.onLost(node);
    if (node.equals(guess)) {
      guess(after(node));
      forwarding.forwardHeld(guess);
    }
  }

  private void onTick() {
    isAlarmSet = false;
    if (forwarding.expire(setup.surroundings().nanoTime())) {
      guess(after(guess));
    }
    forwarding.forwardHeld(guess);
  }

  /** Returns the next voter that may answer, or another node if no voter can be reached. */
  private NodeId after(NodeId asked) {
    List<NodeId> others = new ArrayList<>(setup.voters());
    if (Collections.disjoint(others, reachable)) {
      others.addAll(reachable);
    }
    Collections.rotate(others, -1 - others.indexOf(asked));
    return others.stream().filter(node -> !silent.contains(node)).findFirst().orElse(others.get(0));
  }

  private void guess(NodeId next) {
    guess = next;
    tellLeader(next.equals(leader) ? next : null);
  }

  private void tellLeader(@Nullable NodeId now) {
    if (!Objects.equals(now, leader)) {
      leader = now;
      setup.onLeadership().accept(new Leadership(0, Optional.ofNullable(now)));
    }
  }

  private void setAlarm() {
    if (forwarding.isBusy() && !isAlarmSet) {
      isAlarmSet = true;
      alarm.set(setup.surroundings().nanoTime() + setup.settings().raft().heartbeatIntervalNanos());
    }
  }
}
