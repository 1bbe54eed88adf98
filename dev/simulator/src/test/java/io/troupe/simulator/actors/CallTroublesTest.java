package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Payers.CHARGE;
import static io.troupe.simulator.actors.Payers.MAIL;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DeliveryName;
import io.troupe.simulator.actors.Payers.Attempt;
import io.troupe.simulator.actors.Payers.Mood;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls under wrong clocks, outages, erasures and failovers, in virtual time. */
@Tag("full")
class CallTroublesTest extends CallSteps {
  private static final CallPolicy POLICY = CallPolicy.backoff(ofSeconds(1), ofSeconds(4));
  private static final CallPolicy SLOW = CallPolicy.backoff(ofHours(1), ofHours(1));
  private static final List<String> IDS = IntStream.range(0, 12).mapToObj(i -> "p" + i).toList();

  /** Starts the payers, and sets the clock a month ahead. */
  private void startAhead() {
    payers.start(SLOW);
    world.setTimeOfDayError(0, ofDays(30));
  }

  private void setClockRight() {
    world.pass(ofSeconds(1));
    world.setTimeOfDayError(0, ofDays(0));
    world.pass(ofSeconds(6));
  }

  @Test
  void a_call_from_a_clock_that_was_ahead_is_made_or_given_up_at_once() {
    startAhead();
    String large = "x".repeat(1_000);
    world.get(payers.admin().pauseAllCalls());
    payers.charge("anna", "card");
    payers.charge("ben", large);
    payers.order("cleo", out -> out.call("it", CHARGE, "late"));
    setClockRight();

    payers.order("cleo", out -> out.giveUp("it"));
    world.pass(ofSeconds(1));
    assertThat(payers.notesOf("cleo")).singleElement().asString().contains("UNKNOWN");
    world.get(payers.admin().resumeAllCalls());
    world.pass(ofSeconds(1));

    assertThat(payers.notesOf("anna")).containsExactly("card: paid");
    assertThat(payers.notesOf("ben")).containsExactly(large + ": paid");
  }

  @Test
  void a_call_that_has_failed_under_a_clock_that_was_ahead_is_retried_or_given_up_at_once() {
    startAhead();
    payers.provider = CallSteps::down;
    payers.charge("anna", "card");
    payers.order("ben", out -> out.call("it", CHARGE, "late"));
    setClockRight();

    payers.provider = request -> completedFuture("paid");
    payers.order("ben", out -> out.giveUp("it"));
    world.pass(ofSeconds(1));
    assertThat(payers.notesOf("ben")).singleElement().asString().contains("UNKNOWN");
    world.get(payers.admin().retryCalls(payers.namesOfStuck()));
    world.pass(ofSeconds(1));

    assertThat(payers.notesOf("anna")).containsExactly("card: paid");
  }

  @Test
  void an_outcome_that_was_stored_under_a_clock_that_was_ahead_reaches_its_entity() {
    startAhead();
    payers.mood = Mood.THROWS;
    payers.charge("anna", "card");
    world.pass(ofSeconds(3));
    setClockRight();
    payers.mood = Mood.TAKES;
    world.pass(ofSeconds(70));

    assertThat(payers.notesOf("anna")).containsExactly("card: paid");
    assertThat(payers.attempts).hasSize(1);
  }

  @Test
  void an_outage_gets_one_warning_for_each_kind_of_call() {
    List<String> logged =
        Warnings.of(
            "io.troupe.sharding.internal.entity.delivery",
            soFar -> {
              payers.start(POLICY.giveUpAfter(ofHours(1)));
              payers.provider = CallSteps::down;
              for (String id : IDS) {
                payers.charge(id, id);
                payers.order(id, out -> out.call(MAIL, id));
                world.pass(ofMillis(700));
              }
              world.pass(ofSeconds(5));
            });

    assertThat(logged)
        .noneMatch(it -> it.contains("until it succeeds"))
        .satisfiesExactlyInAnyOrder(
            it -> assertThat(it).contains("--call charge", "500"),
            it -> assertThat(it).contains("--call mail", "500"));
  }

  @Test
  void an_entity_that_is_erased_while_its_call_runs_gets_only_the_outcome_of_its_next_call() {
    payers.start(POLICY);
    CompletableFuture<Object> answer = new CompletableFuture<>();
    payers.provider = request -> answer.copy();
    payers.order("anna", out -> out.call("it", CHARGE, "old"));
    world.pass(ofSeconds(1));
    requireDone(payers.admin().erase("Payer", "anna", any -> {}));
    payers.order("anna", out -> out.call("it", CHARGE, "new"));
    world.pass(ofSeconds(1));

    answer.complete("paid");
    world.pass(ofSeconds(5));

    assertThat(payers.notesOf("anna")).containsExactly("new: paid");
    assertThat(payers.waiting()).isZero();
  }

  @Test
  void a_kind_whose_attempts_fill_its_room_and_never_end_delays_no_other_kind() {
    payers.start(POLICY.atOnce(2).giveUpAfter(ofSeconds(40)));
    payers.provider =
        it -> it.equals("never") ? new CompletableFuture<>() : completedFuture("paid");
    IDS.forEach(id -> payers.order(id, out -> out.call(MAIL, "never")));
    IDS.forEach(id -> payers.charge(id, id));
    world.pass(ofMillis(500));
    assertThat(payers.waiting()).isEqualTo(IDS.size());
    assertThat(IDS).allMatch(id -> payers.notesOf(id).equals(List.of(id + ": paid")));

    world.pass(ofSeconds(65));
    assertThat(payers.waiting()).isZero();
  }

  @Test
  @Given(nodes = 3, settings = "troupe.sharding.shards = 3")
  void a_pause_and_a_retry_that_begin_during_a_failover_reach_every_call() {
    startAndSpread(SLOW);
    payers.provider = CallSteps::down;
    IDS.forEach(id -> payers.charge(id, id));
    world.pass(ofSeconds(1));
    payers.provider = request -> completedFuture("paid");

    List<DeliveryName> stuck = payers.namesOfStuck();
    world.kill(0);
    var paused = payers.admin().pauseCalls("mail");
    var retried = payers.admin().retryCalls(stuck);
    requireDone(paused);
    requireDone(retried);
    IDS.forEach(id -> payers.order(id, out -> out.call(MAIL, "letter")));
    world.pass(ofSeconds(5));

    assertThat(IDS).allMatch(id -> payers.notesOf(id).equals(List.of(id + ": paid")));
    assertThat(payers.attemptsOf("letter")).isEmpty();
    assertThat(payers.attempts.stream().map(Attempt::key).distinct()).hasSameSizeAs(IDS);
  }
}
