package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.HostedGroup;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.sharding.CallPolicy;
import io.troupe.simulator.InvariantViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Brings about what each rule is there for that keeps the entities and calls of a deposed leader
 * from running. {@link PlantedBugsTest} runs these scenarios too, so a broken rule throws an {@link
 * InvariantViolation}.
 */
@Tag("ci")
class EntityRulesTest extends StoreSteps {
  enum Scenario {
    /** A deposed leader, whose clock stands still, gets a message. */
    SUSPENDED_LEADER,
    /** Such a leader gets a message while its replica refuses further questions. */
    OVERLOADED_LEADER,
    /** It gets a message while the answer to an earlier round is on its way. */
    LATE_ROUND,
    /** A leader wakes from a pause, and its entity's timer is due. */
    PAUSED_ENTITY,
    /** A leader hands over while its entity's timer runs, and hears of no election. */
    HAND_OVER,
    /** A leader wakes from a pause, and the next attempt of its call is due. */
    PAUSED_CALL
  }

  private static final String ID = "anna";
  private static final String TICK = "tick";
  private static final String START_TIMER = "start the timer";
  private static final Duration MOMENT = Duration.ofMillis(100);

  /** The messages that the entity's first incarnation has got. */
  private final List<String> handledByFirst = new ArrayList<>();

  private int incarnations;
  private int handledBeforeSecond;
  private int leader;
  private boolean hasElectionBegun;

  @ParameterizedTest
  @EnumSource
  @OwnWorld
  void a_deposed_leader_runs_nothing(Scenario scenario) {
    play(scenario);
  }

  void play(Scenario scenario) {
    run(
        3,
        scenario == Scenario.OVERLOADED_LEADER
            ? "troupe.sharding.raft.leases = off, troupe.raft.max-pending-reads = 8"
            : JAVA_SERIALIZATION,
        () -> {
          world.awaitSpreadLeaders(0);
          leader = world.leaderOf(ID);
          world.tellFrom(leader, ID, "first");
          world.runAll();
          world.pass(Duration.ofSeconds(1));
          assertThat(handledByFirst).containsExactly("first");
          switch (scenario) {
            case SUSPENDED_LEADER -> tellSuspendedLeader(0);
            case OVERLOADED_LEADER -> tellSuspendedLeader(8);
            case LATE_ROUND -> answerLate();
            case PAUSED_ENTITY -> pauseEntity();
            case HAND_OVER -> handOver();
            case PAUSED_CALL -> pauseCall();
          }
        });
  }

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return Behaviors.withTimers(timers -> {
      int incarnation = ++incarnations;
      if (incarnation == 2) {
        handledBeforeSecond = handledByFirst.size();
      }
      return Behaviors.receiveMessage(message -> {
        if (incarnation == 1) {
          handledByFirst.add(message);
        }
        if (message.equals(START_TIMER)) {
          timers.startTimerWithFixedDelay(TICK, Duration.ofMillis(10));
        }
        return Behaviors.same();
      });
    });
  }

  private void tellSuspendedLeader(int earlierQuestions) {
    long term = world.get(groupAtLeader().status()).term();
    suspendAndDepose();
    for (int question = 0; question < earlierQuestions; question++) {
      groupAtLeader().confirmLeader(term);
      world.runAll();
    }
    tellLeader("late");
    requireNothingLate();
  }

  private HostedGroup<?, ?, ?> groupAtLeader() {
    return world.shards(leader).of(StoreWorld.TYPE.name() + "|" + ID).group();
  }

  private void answerLate() {
    List<Parcel> answers = new ArrayList<>();
    world.loseTo(leader, answers::add);
    tellLeader("early");
    world.loseTo(leader, _ -> false);
    suspendAndDepose();
    tellLeader("late");
    answers.forEach(parcel -> parcel.deliverTo(world.system(leader)));
    world.runAll();
    world.pass(MOMENT);
    requireNothingLate();
    assertThat(handledByFirst).contains("early");
  }

  private void suspendAndDepose() {
    world.all().get(leader).clock().freeze();
    world.cutOff(leader);
    awaitSecondIncarnation();
  }

  private void requireNothingLate() {
    require(!handledByFirst.contains("late"), "L1", "a deposed leader delivers a later message");
  }

  private void pauseEntity() {
    tellLeader(START_TIMER);
    world.node(leader).pause();
    world.isolate(leader);
    awaitSecondIncarnation();
    world.node(leader).resume();
    requireFirstSilent();
  }

  private void handOver() {
    tellLeader(START_TIMER);
    world.loseTo(leader, parcel -> hasElectionBegun |= parcel.has(RaftMessage.RequestVote.class));
    groupAtLeader().transferLeadership(Optional.of(world.nodes().get(next())));
    world.runAll();
    world.await("no election begins", () -> hasElectionBegun);
    awaitSecondIncarnation();
    requireFirstSilent();
  }

  private void requireFirstSilent() {
    world.runAll();
    world.pass(MOMENT);
    assertThat(handledByFirst).contains(TICK);
    require(
        handledByFirst.size() == handledBeforeSecond,
        "I30",
        "an entity takes a message after it has started on another node");
  }

  private void pauseCall() {
    Payers payers = new Payers(world);
    payers.start(CallPolicy.backoff(MOMENT, MOMENT));
    payers.provider = CallSteps::down;
    payers.charge(ID, "order");
    world.await("the call is not repeated", () -> payers.attempts.size() > 1);
    world.pass(MOMENT.dividedBy(4));
    int first = payers.attempts.getLast().node();
    world.node(first).pause();
    world.isolate(first);
    world.await("no other node makes the call", () -> payers.attempts.getLast().node() != first);
    payers.attempts.clear();
    world.node(first).resume();
    world.runAll();
    world.pass(Duration.ofSeconds(1));
    require(
        payers.attempts.stream().noneMatch(it -> it.node() == first),
        "I86",
        "a deposed leader begins an attempt of a call");
  }

  private int next() {
    return (leader + 1) % 3;
  }

  private void tellLeader(String message) {
    world.tellFrom(leader, ID, message);
    world.runAll();
    world.pass(MOMENT);
  }

  private void awaitSecondIncarnation() {
    for (int tries = 0; incarnations < 2; tries++) {
      assertThat(tries).as("messages for the next leader").isLessThan(500);
      world.tellFrom(next(), ID, "to the next leader");
      world.runAll();
      world.pass(Duration.ofMillis(20));
    }
  }
}
