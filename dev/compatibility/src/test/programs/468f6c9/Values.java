import io.troupe.actors.*;
import io.troupe.protocols.*;
import io.troupe.protocols.paxos.*;
import io.troupe.protocols.paxos.Outbox;
import io.troupe.protocols.paxos.Synod;
import io.troupe.protocols.paxos.register.RegisterOutcome;
import io.troupe.protocols.raft.RoleKind;
import io.troupe.protocols.ring.*;
import io.troupe.testkit.linearizability.*;
import io.troupe.testkit.linearizability.Outcome;
import io.troupe.testkit.linearizability.models.Register;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Uses what needs no ActorSystem: the ring, quorums, parts of Paxos, the checker, and a fake. */
public final class Values extends Program {
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");
  private static final NodeId C = new NodeId("c");
  private static final NodeId D = new NodeId("d");
  private static final Membership FOUR = Membership.of(List.of(D, C, B, A));

  @Override
  void run(Path directory) throws Exception {
    ring();
    quorums();
    paxos();
    checker();
    GroupStatus status = get(new Fake().status());
    see("fake group", status.voters(), status.term(), get(new Fake().write("x")));
    var endpoint = new ProxiedNetwork.Endpoint("a", 1, 2, InetAddress.getLoopbackAddress());
    see("endpoint", endpoint.node(), endpoint.publishedPort(), endpoint.boundPort());
  }

  private void ring() {
    List<Member> members =
        List.of(Member.of(C).weighing(2), Member.of(B).in(new Rack("r")), Member.of(A));
    List<Placement> rules =
        List.of(
            HashRing.of(members),
            HashRing.of(TokenHash.MURMUR3_X64_128, members, 3),
            ModuloPlacement.of(members));
    for (Placement rule : rules) {
      see("placement", rule.ownerOf(Long.MAX_VALUE / 3), rule.preferenceList(-7, 3));
    }
    ShardPlanner planner = new ShardPlanner(KeySpace.of(7), 2);
    ShardTable table = planner.first(members).table();
    see("tables", table.replicas(), planner.next(members.subList(0, 2), table).table().replicas());
    for (Balance balance :
        List.of(
            Balance.ofReplicas(members, table),
            Balance.ofLeaders(members, table),
            Balance.of(members, List.of(A, A, C)))) {
      see("balance", new TreeMap<>(balance.counts()), balance.countOf(D), balance.maxToShare());
    }
    seeRefusal("weight", () -> Member.of(A).weighing(Member.WEIGHT_MAX + 1));
  }

  private void quorums() {
    see(
        "membership",
        FOUR,
        FOUR.quorumSize(),
        FOUR.peersOf(B),
        FOUR.contains(A),
        FOUR.isQuorum(Set.of(A, B)),
        FOUR.reachedByQuorum(node -> node.value().charAt(0)));
    List<QuorumSystem> systems =
        List.of(
            new Majority(FOUR),
            new Flexible(FOUR, 3, 2),
            new Grid(List.of(List.of(A, B), List.of(C, D))),
            new Listed(FOUR, List.of(Set.of(A)), List.of(Set.of(A, C))),
            new Weighted(Map.of(A, 2, B, 0, C, 1, D, 1)));
    for (QuorumSystem system : systems) {
      for (List<NodeId> nodes : List.of(List.of(A, B), List.of(A, C), List.of(B, C, D))) {
        see(
            system.getClass().getSimpleName(),
            system.acceptors(),
            nodes,
            system.isPhase1Quorum(nodes),
            system.isPhase2Quorum(nodes));
      }
    }
    seeRefusal("twice a voter", () -> Membership.of(List.of(A, A)));
    seeRefusal("flexible", () -> new Flexible(FOUR, 2, 2));
    seeRefusal("grid", () -> new Grid(List.of(List.of(A, B), List.of(C))));
    seeRefusal("listed", () -> new Listed(FOUR, List.of(Set.of(A)), List.of(Set.of(B))));
  }

  private void paxos() {
    Synod synod = Synod.of(List.of(C, A, B));
    see("synod", synod.acceptors(), synod.learners());
    Rounds rounds =
        new Rounds(A, ReservedRounds.NONE, 1, 10, (life, upTo) -> see("reserved", life, upTo));
    Ballot ballot = rounds.next(Ballot.NONE).orElseThrow();
    see("rounds", ballot, rounds.next(ballot, 20), rounds);
    Promises<String> promises = new Promises<>();
    for (NodeId node : List.of(A, B)) {
      promises.add(node, node == B ? new Proposal<>(ballot, "x") : LastAccepted.nothing());
      see(
          "promises",
          promises.count(),
          promises.isFrom(B),
          promises.isQuorumOf(synod.quorums()),
          promises.highest().ballot());
    }
    Outbox<String, String, String> outbox =
        new Outbox<>(
            (write, events) -> "write " + write + events, (to, message) -> message + " to " + to);
    outbox.persist("promised");
    outbox.send(B, "promise");
    outbox.emit("note");
    see("outbox", outbox.drain(), outbox.isDurable());
    outbox.persisted(1);
    see("outbox", outbox.drain(), outbox.isDurable());
    see("register", new RegisterOutcome.Rejected(RegisterOutcome.Reason.FULL, "no room"));
    PaxosEvent.Handler handler =
        new PaxosEvent.Handler() {
          @Override
          public void onPromised(PaxosEvent.Promised event) {
            see("handled", event.ballot());
          }

          @Override
          public void onAccepted(PaxosEvent.Accepted event) {}

          @Override
          public void onRoundsReserved(PaxosEvent.RoundsReserved event) {}
        };
    new PaxosEvent.Promised(ballot).accept(handler);
  }

  private void checker() {
    Set<String> asked = new TreeSet<>();
    Model<Integer, Integer, Integer> sum =
        new Model<>() {
          @Override
          public Integer initial() {
            return 0;
          }

          @Override
          public Step<Integer, Integer> apply(Integer state, Integer added) {
            return new Step<>(state + added, state + added);
          }

          @Override
          public boolean isObserver(Integer added, Outcome<Integer> outcome) {
            asked.add(
                outcome instanceof Outcome.Returned<Integer> known ? "=" + known.value() : "?");
            return added == 0;
          }
        };
    for (int read : List.of(3, 2)) {
      History<Integer, Integer> history =
          new History<>(
              List.of(
                  new Operation<>(1, 1, new Outcome.Returned<>(1), 0, 1),
                  new Operation<>(2, 2, new Outcome.Unknown<Integer>(), 2, Operation.NEVER),
                  Operation.returned(1, 0, read, 3, 4)));
      var verdict =
          LinearizabilityChecker.check(sum, history, new Bounds(Duration.ofMinutes(1), 1000));
      see("verdict", verdict.getClass().getSimpleName());
    }
    see("own model was asked", asked.containsAll(Set.of("=1", "=3", "?")));
    Register<String> register = new Register<>();
    for (boolean swapped : List.of(false, true)) {
      Outcome<Register.Output<String>> outcome =
          new Outcome.Returned<>(new Register.Swapped<>(swapped));
      see("observer", register.isObserver(new Register.Cas<>("a", "b"), outcome));
    }
  }

  /** A group as a user's test fakes it. */
  private static final class Fake implements Group<String, String, String> {
    @Override
    public GroupId id() {
      return new GroupId("fake");
    }

    @Override
    public CompletionStage<io.troupe.actors.Outcome<String>> write(String command) {
      return CompletableFuture.completedFuture(
          new io.troupe.actors.Outcome.Committed<>(command, 1));
    }

    @Override
    public <T> void write(
        String command,
        ActorRef<T> replyTo,
        Function<? super io.troupe.actors.Outcome<String>, ? extends T> adapt) {
      write(command).thenApply(adapt).thenAccept(replyTo::tell);
    }

    @Override
    public CompletionStage<io.troupe.actors.Outcome<String>> read(String query) {
      return write(query);
    }

    @Override
    public <T> void read(
        String query,
        ActorRef<T> replyTo,
        Function<? super io.troupe.actors.Outcome<String>, ? extends T> adapt) {
      write(query, replyTo, adapt);
    }

    @Override
    public CompletionStage<io.troupe.actors.Outcome<String>> readLocal(String query) {
      return read(query);
    }

    @Override
    public CompletionStage<GroupStatus> status() {
      return CompletableFuture.completedFuture(
          new GroupStatus(id(), A, RoleKind.LEADER, 2, Optional.of(A), 1, 1, 0, List.of(A, B)));
    }

    @Override
    public void transferLeadership(Optional<NodeId> target) {}

    @Override
    public CompletionStage<Void> failure() {
      return new CompletableFuture<>();
    }
  }
}
