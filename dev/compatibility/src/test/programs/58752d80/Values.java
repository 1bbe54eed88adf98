import io.troupe.protocols.NodeId;
import io.troupe.protocols.quorum.*;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.ring.*;
import io.troupe.testkit.linearizability.*;
import java.nio.file.Path;
import java.time.Duration;
import java.util.*;

/** Uses what needs no ActorSystem: the ring, quorums and the checker. */
public final class Values extends Program {
  @Override
  void run(Path directory) {
    List<NodeId> nodes = List.of(new NodeId("c"), new NodeId("b"), new NodeId("a"));
    List<RingMember> members = nodes.stream().map(RingMember::of).toList();
    HashRing ring = HashRing.of(members);
    for (RingMember member : ring.members()) {
      see("member", member.node(), member.weight());
    }
    for (PlacementRule rule : List.<PlacementRule>of(ring, ModuloPlacement.of(members))) {
      see("placement", rule.preferenceList(-7, 3));
    }
    ShardPlanner planner = new ShardPlanner(KeySpace.of(7), 2);
    ShardTable table = planner.first(members).table();
    see("tables", table.replicas(), planner.next(members.subList(0, 2), table).table().replicas());
    see("spread", Spread.ofReplicas(members, table).maxToShare(), planner.report(members));
    Majority majority = QuorumSystem.majority(nodes);
    see(
        "quorums",
        majority.size(),
        majority.isPhase1Lost(nodes.subList(0, 2)),
        Members.of(nodes).voters());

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
          public boolean isObserver(Integer added, OperationOutcome<Integer> outcome) {
            asked.add(outcome.toString());
            return added == 0;
          }
        };
    Operation<Integer, Integer> first =
        new Operation<>(1, 1, new OperationOutcome.Returned<>(1), 0, 1);
    History<Integer, Integer> history =
        new History<>(List.of(first, Operation.returned(2, 0, 0, 2, 3)));
    var verdict =
        LinearizabilityChecker.check(sum, history, new Bounds(Duration.ofMinutes(1), 1000));
    see(
        "verdict",
        verdict.getClass().getSimpleName(),
        asked.contains("1"),
        first.outcome() instanceof OperationOutcome.Returned);
  }
}
