package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.Outcome;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.InvariantViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Brings about what each rule of a read and of a leader's confirmation is there for (I18). Node n1
 * leads at first. {@link PlantedBugsTest} runs these scenarios too, so a broken rule throws an
 * {@link InvariantViolation}.
 */
@Tag("ci")
class ConfirmationRulesTest extends GroupSteps {
  enum Scenario {
    /** A deposed leader, whose clock stands still, gets support under a new number. */
    WITHDRAWN_SUPPORT(true),
    /** Such a leader gets the answer to a shared round that it began before it was deposed. */
    LATE_SHARED_ROUND(true),
    /** It gets the answer to such a round of its own. */
    LATE_ROUND(false),
    /** A new leader has not heard of the last commit, and cannot commit its first entry. */
    NEW_LEADER(false),
    /** Such a leader has the support of a majority. */
    NEW_LEADER_WITH_LEASE(true),
    /** A follower gets heartbeats, but no entries. */
    LAGGING_FOLLOWER(false);

    private final boolean hasLeases;

    Scenario(boolean hasLeases) {
      this.hasLeases = hasLeases;
    }
  }

  /** Long enough for an answer, and shorter than any timeout. */
  private static final Duration MOMENT = Duration.ofMillis(100);

  private long term;
  private int written;

  @ParameterizedTest
  @EnumSource
  @OwnWorld
  void an_answer_is_current(Scenario scenario) {
    play(scenario);
  }

  void play(Scenario scenario) {
    run(
        3,
        "preferred-leader = n1, raft.leases = " + scenario.hasLeases,
        () -> {
          world.await("n1 does not lead", () -> world.leader().orElse(-1) == 0);
          write("n1");
          world.pass(Duration.ofSeconds(1));
          term = world.status("n1").term();
          assertThat(world.get(confirm(Map.of())).leads()).isTrue();
          switch (scenario) {
            case WITHDRAWN_SUPPORT -> supportDeposedLeader();
            case LATE_SHARED_ROUND, LATE_ROUND -> answerLate(scenario.hasLeases);
            case NEW_LEADER, NEW_LEADER_WITH_LEASE -> readAtNewLeader();
            case LAGGING_FOLLOWER -> readAtLaggingFollower();
          }
        });
  }

  private void supportDeposedLeader() {
    NodeId n2 = new NodeId("n2");
    NodeId n3 = new NodeId("n3");
    long before = supportFrom("n2");
    List<Runnable> beats = new ArrayList<>();
    world.filter((from, to, parcel) -> {
      if (from != 0) {
        return Optional.of(parcel);
      }
      beats.add(() -> parcel.deliverTo(world.system(world.nodes().get(to).value())));
      return Optional.empty();
    });
    world.pass(MOMENT.multipliedBy(2));
    suspendAndDepose();
    beats.forEach(Runnable::run);
    world.runAll();
    assertThat(supportFrom("n2")).isPositive();

    world.filter((from, to, parcel) ->
        Optional.of(
            from == 0 || to == 0
                ? world.withoutBeat(from, world.withoutItems(from, parcel))
                : parcel));
    requireDenied(confirm(Map.of(n2, supportFrom("n2"))), "the support that a message brings");
    requireDenied(
        confirm(Map.of(n2, before, n3, supportFrom("n3"))),
        "the support that another message brings");
    requireDenied(confirm(Map.of()), "a shared round");
  }

  private long supportFrom(String node) {
    return ReplicaHost.get(world.system(node)).supportFor(new NodeId("n1"));
  }

  /** With leases, a read relies on the clock. A confirmation never does. */
  private void answerLate(boolean hasLeases) {
    List<Parcel> answers = new ArrayList<>();
    world.filter((from, to, parcel) -> {
      if (to != 0) {
        return Optional.of(parcel);
      }
      answers.add(world.withoutBeat(from, parcel));
      return Optional.empty();
    });
    CompletableFuture<LeaderConfirmation> early = confirm(Map.of());
    world.pass(MOMENT);
    suspendAndDepose();

    CompletableFuture<LeaderConfirmation> late = confirm(Map.of());
    world.pass(MOMENT);
    answers.forEach(parcel -> parcel.deliverTo(world.system("n1")));
    requireDenied(late, "an earlier round");
    assertThat(early).isCompletedWithValueMatching(LeaderConfirmation::leads);
    if (!hasLeases) {
      requireCurrent(world.group("n1").read("all"));
    }
  }

  /** The machine of n1 stands still with its clock, while another leader commits a write. */
  private void suspendAndDepose() {
    world.node("n1").clock().freeze();
    world.filter((from, to, parcel) -> Optional.of(parcel).filter(_ -> from != 0 && to != 0));
    write(awaitNextLeader());
  }

  private void readAtNewLeader() {
    write("n1");
    world.cutLinksOf(List.of(new NodeId("n1")));
    String leader = awaitNextLeader();
    world.node(GroupWorld.voterBut("n1", leader)).disk().slowDown(Duration.ofSeconds(3).toNanos());
    for (int read = 0; read < 15; read++) {
      requireCurrent(world.group(leader).read("all"));
    }
    assertThat(world.get(world.group(leader).readLocal("all")))
        .as("the new leader's state")
        .isInstanceOfSatisfying(
            Outcome.Committed.class, read -> assertThat(read.reply()).isEqualTo("1"));
  }

  private void readAtLaggingFollower() {
    world.filter((from, to, parcel) ->
        Optional.of(from == 0 && to == 2 ? parcel.withoutFrames(world.system("n1")) : parcel));
    write("n1");
    CompletionStage<Outcome<String>> read = world.group("n3").read("all");
    world.committed(read);
    requireCurrent(read);
  }

  private String awaitNextLeader() {
    world.await("no other node leads", () -> world.leader().orElse(0) != 0);
    return world.awaitLeader();
  }

  private void write(String node) {
    world.write(node);
    written++;
  }

  private CompletableFuture<LeaderConfirmation> confirm(Map<NodeId, Long> brought) {
    return world.group("n1").confirmLeader(term, brought).toCompletableFuture();
  }

  private void requireDenied(CompletableFuture<LeaderConfirmation> answer, String by) {
    world.runAll();
    world.pass(MOMENT);
    require(
        !answer.getNow(LeaderConfirmation.NO).leads(),
        "I18",
        "a deposed leader is confirmed by " + by);
  }

  private void requireCurrent(CompletionStage<Outcome<String>> read) {
    world.runAll();
    world.pass(MOMENT);
    if (read.toCompletableFuture().getNow(null) instanceof Outcome.Committed<String> count) {
      require(
          count.reply().equals(String.valueOf(written)),
          "I18",
          "a read sees %s of %d acknowledged writes".formatted(count.reply(), written));
    }
  }
}
