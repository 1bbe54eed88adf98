package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Payers.CHARGE;
import static io.troupe.simulator.actors.Payers.MAIL;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.spi.StoreListener;
import io.troupe.simulator.actors.Payers.Note;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ends of attempts and calls, and what an operator learns of them, in virtual time. */
@Tag("full")
class CallEndsTest extends CallSteps {
  private static final CallPolicy POLICY =
      CallPolicy.backoff(ofSeconds(1), ofMinutes(10)).timeout(ofSeconds(2));

  @Test
  void a_timeout_and_a_cancellation_free_the_room_of_an_attempt() {
    payers.startWithAsks(POLICY.atOnce(1));
    List<CompletableFuture<Object>> stages = new ArrayList<>();
    payers.provider =
        request -> {
          stages.add(0, new CompletableFuture<>());
          return stages.get(0);
        };
    payers.order("anna", out -> out.call("it", CHARGE, "cancelled"));
    world.pass(ofMillis(200));
    payers.charge("ben", "slow");
    payers.order("anna", out -> out.cancel("it"));
    world.pass(ofMillis(200));
    assertThat(stages).map(CompletableFuture::isCancelled).containsExactly(false, true);
    world.pass(ofMillis(3_500));
    assertThat(stages).map(CompletableFuture::isCancelled).containsExactly(false, true, true);
  }

  @Test
  void a_named_pause_is_no_shorter_than_that_of_the_policy_and_does_not_lengthen_it() {
    payers.startWithAsks(POLICY);
    payers.provider =
        request ->
            failedFuture(
                payers.attempts.size() <= 12
                    ? new DurableCall.RetryAfter(Duration.ZERO, "429")
                    : new IOException("500"));
    payers.charge("anna", "card");
    world.pass(ofSeconds(17));
    assertThat(payers.attempts).hasSizeGreaterThan(13);
    for (int i = 0; i < 13; i++) {
      assertThat(payers.attempts.get(i + 1).millis() - payers.attempts.get(i).millis())
          .isBetween(800L, 1_300L);
    }
  }

  @Test
  void each_failure_that_no_entity_awaits_is_logged_with_its_entity_and_key() {
    List<String> logged =
        Warnings.of(
            "io.troupe.sharding.internal.entity.delivery",
            soFar -> {
              payers.startWithAsks(POLICY.giveUpAfter(ofSeconds(3)));
              List<String> counted = new ArrayList<>();
              world
                  .store(0)
                  .run()
                  .measurements()
                  .addListener(
                      new StoreListener() {
                        @Override
                        public void callFailed(String kind) {
                          counted.add("failed");
                        }

                        @Override
                        public void callGivenUp(String kind) {
                          counted.add("given up");
                        }
                      });
              payers.provider = request -> failedFuture(new DurableCall.FinalFailure("gone"));
              payers.callOften("unheard", MAIL, "letter", 5);
              world.pass(ofSeconds(1));
              world.get(payers.admin().pauseAllCalls());
              payers.callOften("paused", MAIL, "letter", 3);
              world.pass(ofSeconds(4));
              world.get(payers.admin().resumeAllCalls());
              world.pass(ofSeconds(1));
              assertThat(counted).hasSize(8).filteredOn("failed"::equals).hasSize(5);
            });

    assertThat(payers.attempts)
        .hasSize(5)
        .allSatisfy(call ->
            assertThat(logged)
                .anyMatch(it -> it.contains("Payer|unheard") && it.contains(call.key())));
    assertThat(logged).filteredOn(it -> it.contains("Payer|paused")).hasSize(3);
  }

  @Test
  void paused_calls_are_listed_at_once_so_that_they_can_be_dropped() {
    payers.startWithAsks(POLICY);
    payers.provider = request -> new CompletableFuture<>();
    world.get(payers.admin().pauseCalls("mail"));
    payers.callOften("anna", MAIL, "wrong", 20);
    payers.charge("anna", "under way");
    world.pass(ofMillis(200));
    assertThat(payers.stuck()).hasSize(20);

    world.get(payers.admin().dropDeliveries(payers.namesOfStuck()));
    world.get(payers.admin().resumeAllCalls());
    world.pass(ofSeconds(1));
    assertThat(payers.attemptsOf("wrong")).isEmpty();
  }

  @Test
  void a_call_whose_entity_could_get_no_failure_is_not_failed() {
    DurableCall<Long, Long> changed = DurableCall.of("charge", Long.class, Long.class);
    world.sharding(0).serve(changed, (request, key) -> completedFuture(request), POLICY);
    payers.init(
        0,
        Payers.effects()
            .onResult(
                changed,
                (request, result) -> new Note("paid", null),
                (request, failure) -> new Note("failed", null)));
    payers.charge("anna", "of the former class");
    world.pass(ofSeconds(1));

    requireRefused(
        payers.admin().failCalls(payers.namesOfStuck()),
        "Payer|anna",
        "Cannot cast java.lang.String",
        "deliveries drop");
  }

  @Test
  void a_listed_call_has_its_key_and_the_cause_of_its_failure() {
    payers.startWithAsks(POLICY);
    payers.provider =
        request ->
            failedFuture(new IllegalStateException("x".repeat(900), new IOException("no route")));
    payers.order("anna", out -> out.call("named", CHARGE, "card"));
    world.pass(ofMillis(500));
    assertThat(payers.stuck())
        .singleElement()
        .asString()
        .contains("IOException: no route", payers.attempts.get(0).key());
  }

  @Test
  void a_final_failure_keeps_its_effect_however_long_its_message_is() {
    payers.startWithAsks(POLICY);
    payers.provider = request -> failedFuture(new DurableCall.FinalFailure("x".repeat(70_000)));
    payers.charge("anna", "card");
    world.pass(ofMillis(500));
    assertThat(payers.notesOf("anna")).singleElement().asString().startsWith("card: NO xxx");
  }

  @Test
  void a_sole_node_stops_when_its_attempts_have_ended_and_begins_no_further_one() {
    payers.startWithAsks(POLICY.atOnce(1));
    CompletableFuture<Object> answer = new CompletableFuture<>();
    payers.provider = request -> answer;
    payers.callOften("anna", CHARGE, "card", 2);
    world.pass(ofMillis(100));
    world.shutDown(0);
    world.pass(ofMillis(1_500));
    answer.complete("paid");
    world.pass(ofSeconds(1));

    assertThat(world.all().get(0).life()).isNull();
    assertThat(payers.notesOf("anna")).containsExactly("card: paid");
    assertThat(payers.attempts).hasSize(1);
  }

  @Test
  void a_call_is_given_up_after_its_last_attempt_and_only_attempts_count() {
    payers.init(0);
    payers.provider = CallSteps::down;
    payers.charge("anna", "card");
    world.pass(ofSeconds(2)); // it fails, as no node serves it
    payers.serve(0, POLICY.maxAttempts(3));
    world.get(payers.admin().retryCalls(payers.namesOfStuck()));
    world.pass(ofMillis(3_500));

    assertThat(payers.attempts).hasSize(3);
    assertThat(payers.notesOf("anna"))
        .singleElement()
        .asString()
        .contains("UNKNOWN", "all its attempts", "500");
  }
}
