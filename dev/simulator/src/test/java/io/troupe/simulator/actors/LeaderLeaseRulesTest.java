package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Outcome;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Brings about what each rule of a leader's lease is there for (I17). Node n1 leads, and claims its
 * lease all the time, while another node takes over. Support lasts much longer than an election, so
 * only the rules keep the two leaders apart. {@link PlantedBugsTest} runs these scenarios too, so a
 * broken rule throws an {@link InvariantViolation}.
 */
@Tag("ci")
class LeaderLeaseRulesTest extends GroupSteps {
  enum Scenario {
    /** The lease stands on the voter alone, whose node goes on supporting the old leader. */
    SUPPORTING_VOTER,
    /** It stands on the candidate alone. */
    SUPPORTING_CANDIDATE,
    /** It stands on a node that takes no part in the election, so the old leader is the voter. */
    VOTING_LEADER,
    /** The answers to the old leader's beats take long. */
    LATE_BEATS,
    /** The old leader's clock is a tenth slow, and the others are a tenth fast. */
    DRIFTING_CLOCKS,
    /** The followers restart, with a shorter lease. */
    RESTARTED_VOTERS,
    /** The followers have had a shorter lease from the start. */
    SHORTER_LEASE,
    /** The old leader hands over, and hears of no election. */
    HAND_OVER,
    /** It is no voter any more, and the user of its lease does not finish. */
    REMOVED_LEADER
  }

  private static final Duration LONG = Duration.ofSeconds(3);
  private static final Duration DEFAULT = Duration.ofMillis(600);
  private static final Duration STEP = Duration.ofMillis(10);
  private static final int TENTH_PPM = 100_000;

  private long term;

  /** By the clock of n1. */
  private long claimedUntilNanos = Long.MIN_VALUE;

  private boolean hasElectionBegun;

  @ParameterizedTest
  @EnumSource
  @OwnWorld
  void a_lease_ends_before_the_next_leader_commits(Scenario scenario) {
    play(scenario);
  }

  void play(Scenario scenario) {
    run(
        3,
        "preferred-leader = n1, raft.leases = on",
        () -> {
          restart(0, LONG);
          restartFollowers(scenario == Scenario.SHORTER_LEASE ? DEFAULT : LONG);
          world.pass(LONG.multipliedBy(2));
          world.await("n1 does not lead", () -> world.leader().orElse(-1) == 0);
          world.write("n1");
          world.pass(Duration.ofSeconds(1));
          term = world.status("n1").term();
          assertThat(claim()).as("the lease of n1").isTrue();
          switch (scenario) {
            case SUPPORTING_VOTER -> electWithout(1);
            case SUPPORTING_CANDIDATE -> electWithout(2);
            case VOTING_LEADER -> electWithOldLeader();
            case LATE_BEATS -> {
              List.of(1, 2)
                  .forEach(node -> world.network().slow(id(node), id(0), LONG.toNanos() / 2));
              electBehindLeader();
            }
            case DRIFTING_CLOCKS -> {
              List.of(0, 1, 2)
                  .forEach(
                      node -> world.node(node).clock().drift(node == 0 ? -TENTH_PPM : TENTH_PPM));
              electBehindLeader();
            }
            case RESTARTED_VOTERS -> {
              world.cutLinksOf(List.of(id(0)));
              restartFollowers(DEFAULT);
            }
            case SHORTER_LEASE -> world.cutLinksOf(List.of(id(0)));
            case HAND_OVER -> {
              hideElection();
              world.groupAt(0).transferLeadership(Optional.of(id(1)));
              claimedUntilNanos = Long.MIN_VALUE; // a user has finished before a transfer begins
            }
            case REMOVED_LEADER -> {
              hideElection();
              world.groupAt(0).beforeHandOver(_ -> new CompletableFuture<>());
              world.groupAt(0).changeMembers(List.of(id(1), id(2)));
            }
          }
          requireOneLeader();
        });
  }

  /** Ends the support between n1 and one follower. Then n2 is elected by n3. */
  private void electWithout(int follower) {
    Runnable mend = world.cutLinksOf(List.of(id(follower)));
    world.pass(LONG.multipliedBy(2));
    mend.run();
    world.filter((from, to, parcel) -> {
      if (from == 0 || to == 0) {
        return Optional.of(world.withoutItems(from, parcel)).filter(_ -> from + to != follower);
      }
      return Optional.of(parcel)
          .filter(_ -> from == 1 || !parcel.has(RaftMessage.RequestPreVote.class));
    });
    makeFollowersSuspect();
  }

  /** Node n3 gives only its support. Without answers, n1 steps down, and votes for n2. */
  private void electWithOldLeader() {
    Runnable mend = world.cutLinksOf(List.of(id(1)));
    world.pass(LONG.multipliedBy(2));
    mend.run();
    world.filter((from, to, parcel) -> {
      if (from == 2 || to == 2) {
        return Optional.of(world.withoutItems(from, parcel));
      }
      boolean isOfOldLeader =
          parcel.has(RaftMessage.AppendEntries.class)
              || parcel.has(RaftMessage.RequestPreVote.class);
      return Optional.of(
          world.withoutBeat(
              from, from == 0 && isOfOldLeader ? world.withoutItems(from, parcel) : parcel));
    });
  }

  /** The followers support n1 until their election begins, and n1 learns nothing of it. */
  private void electBehindLeader() {
    world.pass(LONG);
    world.filter((from, to, parcel) -> {
      hasElectionBegun |= parcel.has(RaftMessage.RequestVote.class);
      return from == 0 || to == 0
          ? Optional.of(world.withoutItems(from, parcel)).filter(_ -> !hasElectionBegun)
          : Optional.of(parcel);
    });
    makeFollowersSuspect();
  }

  private void hideElection() {
    world.filter((_, to, parcel) -> {
      hasElectionBegun |= parcel.has(RaftMessage.RequestVote.class);
      return Optional.of(parcel).filter(_ -> to != 0 || !hasElectionBegun);
    });
  }

  /** A follower at rest suspects a leader that does not answer a request. */
  private void makeFollowersSuspect() {
    List.of(1, 2).forEach(node -> world.groupAt(node).read("all"));
  }

  private void requireOneLeader() {
    long endNanos = world.time().nowNanos() + Duration.ofSeconds(30).toNanos();
    CompletableFuture<Outcome<String>> write = null;
    while (write == null || !(write.getNow(null) instanceof Outcome.Committed)) {
      assertThat(world.time().nowNanos()).as("the wait for the next leader").isLessThan(endNanos);
      claim();
      if (world.leader().orElse(0) != 0 && (write == null || write.isDone())) {
        write =
            world
                .groupAt(world.leader().orElseThrow())
                .write(world.nextCommand())
                .toCompletableFuture();
      }
      world.pass(STEP);
    }
    require(!claim(), "I17", "n1 has a lease although the next leader has committed a write");
  }

  /** Claims the lease of n1. Returns whether this or an earlier claim lasts. */
  private boolean claim() {
    world
        .groupAt(0)
        .claimLease(term)
        .thenAccept(it -> claimedUntilNanos = Math.max(claimedUntilNanos, it.aloneUntilNanos()));
    world.runAll();
    return world.all().getFirst().clock().nowNanos() < claimedUntilNanos;
  }

  private void restartFollowers(Duration lease) {
    List.of(1, 2).forEach(node -> restart(node, lease));
  }

  private void restart(int node, Duration lease) {
    world
        .all()
        .get(node)
        .configure(
            ConfigFactory.parseString(
                "troupe.gateway { lease = %dms, beat-interval = 150ms }"
                    .formatted(lease.toMillis())));
    world.node(node).crash(Loss.NOTHING);
    world.node(node).restart();
    world.runAll();
  }

  private NodeId id(int node) {
    return world.nodes().get(node);
  }
}
