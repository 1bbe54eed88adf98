package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Payers.CHARGE;
import static io.troupe.simulator.actors.Payers.MAIL;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.simulator.actors.Payers.Attempt;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls while their node stops in order, on three nodes in virtual time. */
@Tag("ci")
@Steps.Given(nodes = 3, settings = "troupe.sharding.shards = 3")
class StoppingCallsTest extends CallSteps {
  private static final CallPolicy POLICY =
      CallPolicy.backoff(ofSeconds(1), ofSeconds(4)).timeout(ofMinutes(10));
  private static final List<String> IDS = IntStream.range(0, 12).mapToObj(i -> "p" + i).toList();

  private final CompletableFuture<Object> slowAnswer = new CompletableFuture<>();

  /** Has each entity begin a long call, and then shuts the first node down. */
  private void stopBesideLongCalls(DurableCall<String, ?> kind) {
    startAndSpread(POLICY);
    payers.provider = request -> request.startsWith("long") ? slowAnswer : completedFuture("paid");
    IDS.forEach(id -> payers.callOften(id, kind, "long", 1));
    world.pass(ofSeconds(1));
    assertThat(payers.attempts).anyMatch(it -> it.node() == 0);
    world.shutDown(0);
  }

  private void assertThatQuickCallsEnd(String request) {
    IDS.forEach(id -> payers.charge(id, request));
    world.pass(ofMillis(500));
    assertThat(IDS).allSatisfy(id -> assertThat(payers.notesOf(id)).contains(request + ": paid"));
  }

  private boolean hasStopped() {
    return world.all().get(0).life() == null;
  }

  private void assertThatNoAttemptWasRepeated() {
    assertThat(payers.attempts).extracting(Attempt::key).doesNotHaveDuplicates();
    assertThat(payers.waiting()).isZero();
  }

  @Test
  void calls_of_other_kinds_go_on_while_the_node_waits_for_a_long_call() {
    stopBesideLongCalls(MAIL);
    IntStream.range(0, 10).forEach(round -> assertThatQuickCallsEnd("quick " + round));
    assertThat(hasStopped()).isFalse();

    slowAnswer.complete("sent");
    world.pass(ofSeconds(3));
    assertThat(hasStopped()).isTrue();
    assertThatNoAttemptWasRepeated();
  }

  @Test
  void calls_of_the_same_kind_go_on_after_three_seconds() {
    stopBesideLongCalls(CHARGE);
    world.pass(ofSeconds(3));
    IntStream.range(0, 4).forEach(round -> assertThatQuickCallsEnd("quick " + round));
    assertThat(hasStopped()).isFalse();

    slowAnswer.complete("paid");
    world.pass(ofSeconds(3));
    assertThat(hasStopped()).isTrue();
    assertThatNoAttemptWasRepeated();
  }

  @Test
  void a_long_call_that_begins_during_the_wait_is_left_to_the_next_leader() {
    stopBesideLongCalls(MAIL);
    world.pass(ofSeconds(1));
    payers.provider = request -> new CompletableFuture<>();
    IDS.forEach(id -> payers.charge(id, "later"));
    world.pass(ofSeconds(1));
    assertThat(payers.attemptsOf("later")).anyMatch(it -> it.node() == 0);

    payers.provider = request -> completedFuture("paid");
    slowAnswer.complete("sent");
    world.pass(ofSeconds(12));
    assertThat(hasStopped()).isTrue();
    assertThat(payers.attemptsOf("later")).hasSizeGreaterThan(IDS.size());
  }

  @Test
  void a_steady_stream_of_slow_calls_ends_without_a_repeat() {
    record Work(int dueSecond, CompletableFuture<Object> answer) {}
    Deque<Work> work = new ArrayDeque<>();
    int[] second = {0};
    startAndSpread(POLICY);
    payers.provider =
        request -> {
          work.add(new Work(second[0] + 10, new CompletableFuture<>()));
          return work.getLast().answer();
        };
    for (; second[0] < 50; second[0]++) {
      if (second[0] < 35) {
        payers.charge(IDS.get(second[0] % IDS.size()), "slow");
      }
      if (second[0] == 15) {
        world.shutDown(0);
      }
      while (!work.isEmpty() && work.getFirst().dueSecond() <= second[0]) {
        work.remove().answer().complete("paid");
      }
      world.pass(ofSeconds(1));
      assertThat(hasStopped() || second[0] < 28).isTrue();
    }
    assertThatNoAttemptWasRepeated();
  }
}
