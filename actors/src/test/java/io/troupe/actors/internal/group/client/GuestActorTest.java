package io.troupe.actors.internal.group.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Codec;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.SystemClock;
import io.troupe.actors.internal.group.Deadlines;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.LogRetention;
import io.troupe.actors.internal.group.ManualScheduler;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.transport.PeerStates;
import io.troupe.actors.internal.transport.Recipient;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GuestActorTest {
  private static final GroupId GROUP = new GroupId("ledger");
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");
  private static final NodeId C = new NodeId("c");

  private final SystemClock clock = new SystemClock();
  private final TestInbox<GatewayCommand> gateway = TestInbox.create();
  private final BehaviorTestKit<ReplicaCommand> guest =
      BehaviorTestKit.create(
          GuestActor.create(
              new GuestActor.Setup(
                  new GroupContext(GROUP, new NodeId("web"), settings(), clock),
                  List.of(A, B, C),
                  queries(),
                  new Deadlines(new ManualScheduler(), clock::nanoTime),
                  leadership -> {},
                  gateway.getRef()::tell)));

  private final PeerStates peers = new PeerStates();
  private final Recipient recipient =
      ((GatewayCommand.Register) gateway.receiveMessage()).recipient();

  @BeforeEach
  void register() {
    recipient.registered(peers);
  }

  @SuppressWarnings("unchecked") // nobody queries here
  private static Codec<Object> queries() {
    return (Codec<Object>) (Codec<?>) Codec.utf8();
  }

  /** Its caller does not care what becomes of the request. */
  private record Nobody() implements ReplyTo {
    @Override
    public void committed(Object reply, long index) {}

    @Override
    public void committedEncoded(Bytes reply, long index) {}

    @Override
    public void rejected(Reason reason, String message, Optional<NodeId> leader) {}

    @Override
    public void unknown(String message) {}
  }

  private static ReplicaSettings settings() {
    return new ReplicaSettings(
        RaftSettings.defaults(),
        new LogRetention(false, false),
        new Callers.Bounds(10, 10_000, 1_000, "a key", Duration.ofMinutes(1).toNanos()),
        1_000,
        2,
        1_000,
        /* mayBegin= */ true,
        /* announceLeaders= */ true,
        Optional.empty(),
        /* leases= */ false,
        Set.of());
  }

  /** Returns the request that left last, and whom it went to. */
  private GatewayCommand.Send sent() {
    List<GatewayCommand> all = gateway.getAllReceived();
    return (GatewayCommand.Send) all.get(all.size() - 1);
  }

  private static CarriedOutcome notLeader(NodeId leader) {
    return new CarriedOutcome.Rejected(
        CarriedOutcome.Reason.NOT_LEADER, "it follows", Optional.of(leader));
  }

  private void answer(GatewayCommand.Send request, CarriedOutcome outcome) {
    long id = ((ClientRequest) request.item()).requestId();
    guest.run(new PeerMessage.Reply(request.to(), id, outcome));
  }

  @Test
  void a_leader_that_is_silent_is_not_asked_again_because_others_still_name_it() {
    guest.run(new Request.ReadIndex(new Nobody(), clock.nanoTime(), false));
    answer(sent(), notLeader(C));
    assertThat(sent().to()).isEqualTo(C);

    peers.set(C, false);
    recipient.unreachable(C);
    guest.runOne();
    GatewayCommand.Send next = sent();
    assertThat(next.to()).isEqualTo(A);
    answer(next, notLeader(C));
    guest.run(new ReplicaCommand.Tick());
    assertThat(sent().to()).isEqualTo(B);
  }

  @Test
  void nodes_that_it_never_asks_come_and_go_without_waking_it() {
    NodeId other = new NodeId("other");
    recipient.reachable(other);
    recipient.unreachable(other);
    assertThat(guest.selfInbox().hasMessages()).isFalse();

    recipient.unreachable(A);
    assertThat(guest.selfInbox().hasMessages()).isTrue();
  }

  /** All first voters may have left since the list was written. */
  @Test
  void a_group_that_has_moved_is_found_through_any_other_node() {
    NodeId other = new NodeId("other");
    peers.set(other, true);
    guest.run(new Request.ReadIndex(new Nobody(), clock.nanoTime(), false));

    for (NodeId voter : List.of(A, B, C)) {
      GatewayCommand.Send asked = sent();
      assertThat(asked.to()).isEqualTo(voter);
      answer(asked, cannotBeReached());
      guest.run(new ReplicaCommand.Tick());
    }

    GatewayCommand.Send asked = sent();
    assertThat(asked.to()).isEqualTo(other);
    NodeId leader = new NodeId("leader");
    answer(asked, notLeader(leader));
    assertThat(sent().to()).isEqualTo(leader);
  }

  private static CarriedOutcome cannotBeReached() {
    return new CarriedOutcome.Rejected(
        CarriedOutcome.Reason.NOT_LEADER, "it cannot be reached", Optional.empty());
  }
}
