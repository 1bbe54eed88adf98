package io.troupe.simulator.actors;

import static io.troupe.protocols.raft.RoleKind.LEADER;
import static io.troupe.simulator.actors.GroupWorld.voterBut;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Leadership;
import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who leads a group, and who is told so. */
class LeadershipTest extends GroupSteps {

  @Test
  @Given(settings = "preferred-leader = n3")
  void the_preferred_leader_leads_again_when_it_is_back() {
    world.write("n1");
    world.until("n3 as the leader", () -> world.status("n3").role() == LEADER);
    world.kill("n3");
    assertThat(world.awaitLeader()).isNotEqualTo("n3");
    world.write("n1");

    world.restart("n3");

    world.until("n3 as the leader", () -> world.status("n3").role() == LEADER);
    assertThat(world.count("n3")).isEqualTo(2);
  }

  @Test
  void who_leads_is_told_and_only_the_leader_of_the_term_is_confirmed() {
    String first = world.awaitLeader();
    String second = voterBut(first);
    List<Leadership> seen = new ArrayList<>();
    world.group(first).watchLeader(LeadershipTest::fail); // harms nobody
    world.group(first).watchLeader(seen::add);
    Leadership before = seen.get(0);
    assertThat(before.isOf(new NodeId(first))).isTrue();
    assertThat(isConfirmed(first, before.term())).isTrue();
    assertThat(isConfirmed(second, before.term())).isFalse();

    world.group(first).transferLeadership(Optional.of(new NodeId(second)));
    world.until("news of " + second, () -> seen.get(seen.size() - 1).isOf(new NodeId(second)));

    long after = seen.get(seen.size() - 1).term();
    assertThat(after).isGreaterThan(before.term());
    assertThat(isConfirmed(first, before.term())).isFalse();
    assertThat(isConfirmed(second, before.term())).isFalse();
    assertThat(isConfirmed(second, after)).isTrue();
  }

  private static void fail(Leadership news) {
    throw new IllegalStateException("a clumsy watcher of " + news);
  }

  private boolean isConfirmed(String node, long term) {
    return world.get(world.group(node).confirmLeader(term)).leads();
  }

  @Test
  void who_uses_a_leader_may_refuse_an_offer_to_another_but_not_a_transfer() {
    String first = world.awaitLeader();
    String second = voterBut(first);
    world.write(first);
    long term = world.status(first).term();
    List<Boolean> asked = new ArrayList<>();
    world
        .group(first)
        .beforeHandOver(mayRefuse -> {
          asked.add(mayRefuse);
          return mayRefuse
              ? CompletableFuture.failedStage(new IllegalStateException("at work"))
              : CompletableFuture.completedStage(Done.getInstance());
        });

    world.until(
        "an offer that is refused",
        () -> {
          world.group(first).offerLeadership(new NodeId(second));
          return !asked.isEmpty();
        });
    assertThat(asked).containsOnly(true);
    assertThat(world.count(first)).isOne();
    assertThat(world.status(first).term()).isEqualTo(term);

    world.group(first).transferLeadership(Optional.of(new NodeId(second)));
    world.until("the transfer to " + second, () -> world.status(second).role() == LEADER);
    assertThat(asked).contains(false);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Given(nodes = 5, settings = "raft.leases = on")
  void a_removed_leader_does_not_resume_its_users_if_its_target_is_no_member(
      boolean haveUsersFinished) {
    String first = world.awaitLeader();
    CompletableFuture<Done> finished = new CompletableFuture<>();
    if (haveUsersFinished) {
      finished.complete(Done.getInstance());
    }
    List<Leadership> seen = removeDuringTransfer(first, "n5", finished);

    finished.complete(Done.getInstance());
    world.pass(Duration.ofMillis(500));

    assertThat(seen).noneMatch(news -> news.isOf(new NodeId(first)));
    assertThat(seen).anyMatch(news -> news.leader().isPresent());
  }

  @Test
  @Given(nodes = 4, settings = "raft.leases = on")
  void a_removed_leader_does_not_resume_its_users_if_its_target_dies() {
    String first = world.awaitLeader();
    CompletableFuture<Done> finished = new CompletableFuture<>();
    List<Leadership> seen = removeDuringTransfer(first, voterBut(first), finished);

    world.kill(voterBut(first));
    finished.complete(Done.getInstance());
    world.until("another leader", () -> !world.awaitLeader().equals(first));

    assertThat(seen).isNotEmpty().noneMatch(news -> news.isOf(new NodeId(first)));
  }

  /** Replaces the leader by n4. Returns the list that gets all later news for its users. */
  private List<Leadership> removeDuringTransfer(
      String leader, String target, CompletableFuture<Done> finished) {
    world.write(leader);
    List<Leadership> seen = new ArrayList<>();
    world.group(leader).watchLeader(seen::add);
    seen.clear();
    world.group(leader).beforeHandOver(mayRefuse -> finished);
    world.group(leader).transferLeadership(Optional.of(new NodeId(target)));
    world.pass(Duration.ofMillis(10));
    List<NodeId> others =
        Stream.of("n1", "n2", "n3", "n4")
            .filter(it -> !it.equals(leader))
            .map(NodeId::new)
            .toList();
    world.get(world.group(leader).changeMembers(others));
    world.until("the removal", () -> world.status(leader).members().voters().equals(others));
    return seen;
  }

  @Test
  void a_leader_without_a_quorum_is_not_confirmed() {
    String leader = world.awaitLeader();
    long term = world.status(leader).term();
    Stream.of("n1", "n2", "n3").filter(node -> !node.equals(leader)).forEach(world::kill);

    assertThat(isConfirmed(leader, term)).isFalse();
  }
}
