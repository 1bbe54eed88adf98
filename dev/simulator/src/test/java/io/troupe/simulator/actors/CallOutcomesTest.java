package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Payers.CHARGE;
import static io.troupe.simulator.actors.Payers.MAIL;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.DeliveryFilter;
import io.troupe.sharding.spi.StoredDelivery;
import io.troupe.simulator.actors.Payers.Attempt;
import io.troupe.simulator.actors.Payers.Mood;
import io.troupe.simulator.actors.Payers.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The ways in which a call ends, on one node in virtual time. */
@Tag("ci")
class CallOutcomesTest extends CallSteps {
  private static final CallPolicy POLICY =
      CallPolicy.backoff(ofSeconds(1), ofSeconds(4)).timeout(ofSeconds(3));

  @Test
  void each_call_runs_once_with_a_key_of_its_own_and_a_restart_repeats_none() {
    payers.start(POLICY);
    String large = "x".repeat(60_000);
    payers.charge("anna", "card");
    payers.charge("anna", "card");
    payers.charge("ben", large);
    payers.order("cleo", out -> out.call(MAIL, "hello"));
    world.pass(ofSeconds(1));
    assertThat(payers.waiting()).isZero();

    world.restart(0);
    payers.start(POLICY);
    world.pass(ofSeconds(10));

    assertThat(payers.attempts).hasSize(4).map(Attempt::key).doesNotHaveDuplicates();
    assertThat(payers.notesOf("anna")).containsExactly("card: paid", "card: paid");
    assertThat(payers.notesOf("ben")).containsExactly(large + ": paid");
    assertThat(payers.notesOf("cleo")).isEmpty();
  }

  @Test
  @OwnWorld
  void a_seed_repeats_the_keys() {
    List<Attempt> attempts = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      run(
          1,
          "",
          () -> {
            payers.start(POLICY);
            payers.charge("anna", "card");
            world.await("there is no attempt", () -> !payers.attempts.isEmpty());
            attempts.addAll(payers.attempts);
          });
    }

    assertThat(attempts).hasSize(2).containsOnly(attempts.get(0));
  }

  @Test
  void a_call_that_fails_is_listed_and_tried_with_its_key_after_growing_pauses() {
    payers.start(POLICY);
    payers.provider = CallSteps::down;
    payers.charge("anna", "card");
    world.await("it is not tried", () -> payers.attempts.size() == 5);
    world.pass(ofMillis(500));

    StoredDelivery stuck = world.stuck(ofKind(DeliveryFilter.Kind.CALL)).get(0);
    assertThat(stuck.call()).hasValue("charge");
    assertThat(stuck.failures()).isEqualTo(5);
    assertThat(stuck.lastFailure()).hasValue("java.io.IOException: 500");
    assertThat(world.stuck(ofKind(DeliveryFilter.Kind.TIMER))).isEmpty();
    for (int i = 0; i < 4; i++) {
      long pause = Math.min(1_000 << i, 4_000);
      assertThat(payers.attempts.get(i + 1).millis() - payers.attempts.get(i).millis())
          .isBetween(pause * 4 / 5, pause + 100);
    }
    world.restart(0);
    payers.provider = request -> completedFuture("paid");
    payers.start(POLICY);
    world.pass(ofSeconds(10));

    assertThat(payers.attempts).hasSize(6).map(Attempt::key).containsOnly(stuck.timer().get());
    assertThat(payers.notesOf("anna")).containsExactly("card: paid");
  }

  private static DeliveryFilter ofKind(DeliveryFilter.Kind kind) {
    Optional<String> any = Optional.empty();
    return new DeliveryFilter(any, any, any, Optional.of(kind), any);
  }

  @Test
  void a_function_that_throws_returns_null_or_never_completes_is_listed_until_it_is_dropped() {
    payers.start(POLICY);
    payers.provider =
        request ->
            switch (request) {
              case "throws" -> throw new StackOverflowError("deep");
              case "null" -> null;
              case "never" -> new CompletableFuture<>();
              default -> completedFuture("paid");
            };
    List.of("throws", "null", "never", "good").forEach(it -> payers.charge("anna", it));
    world.pass(ofMillis(100));
    assertThat(payers.notesOf("anna")).containsExactly("good: paid");
    world.pass(ofSeconds(4));

    assertThat(payers.stuck())
        .map(it -> it.lastFailure().orElseThrow())
        .satisfiesExactly(
            why -> assertThat(why).isEqualTo("java.lang.StackOverflowError: deep"),
            why -> assertThat(why).contains("has returned null"),
            why -> assertThat(why).isEqualTo("the attempt has not ended within 3000 ms"));
    payers.stuck().forEach(call -> drop(call));
    payers.attempts.clear();
    world.pass(ofSeconds(10));

    assertThat(payers.attempts).isEmpty();
    assertThat(payers.notesOf("anna")).hasSize(1);
  }

  private void drop(StoredDelivery call) {
    ShardingAdmin admin = world.admin(0);
    world.get(admin.dropDelivery("Payer", "anna", call.number()));
  }

  @Test
  void a_final_failure_ends_a_call_and_a_named_pause_follows_the_time_of_day() {
    payers.start(POLICY);
    payers.provider =
        request ->
            request.equals("busy")
                ? failedFuture(new DurableCall.RetryAfter(ofHours(1), "429"))
                : completedFuture(1)
                    .thenApply(any -> {
                      throw new DurableCall.FinalFailure("declined");
                    });
    payers.charge("anna", "stolen");
    payers.charge("anna", "busy");
    payers.order("anna", out -> out.call(MAIL, "nobody"));
    world.pass(ofSeconds(1));
    world.setTimeOfDayError(0, ofMinutes(59));
    world.pass(ofSeconds(10));

    assertThat(payers.attempts).hasSize(3);
    assertThat(payers.notesOf("anna")).containsExactly("stolen: NO declined");
    assertThat(payers.waiting()).isOne();
    world.setTimeOfDayError(0, ofMinutes(73));
    world.pass(ofSeconds(6));
    assertThat(payers.attemptsOf("busy")).hasSize(2);
  }

  @Test
  void a_pause_that_a_wrong_clock_has_set_ends_in_time() {
    payers.start(POLICY);
    payers.provider = CallSteps::down;
    payers.charge("anna", "card");
    world.pass(ofMillis(100));
    world.setTimeOfDayError(0, ofDays(30));
    world.await("it is not tried", () -> payers.attempts.size() == 2);
    world.pass(ofMillis(100));

    payers.provider = request -> completedFuture("paid");
    world.setTimeOfDayError(0, ofDays(0));
    world.pass(ofSeconds(10));

    assertThat(payers.notesOf("anna")).containsExactly("card: paid");
  }

  @Test
  void a_call_whose_time_is_over_gets_no_further_attempt_and_an_unknown_outcome() {
    payers.start(POLICY.giveUpAfter(ofSeconds(10)));
    payers.provider =
        request ->
            request.equals("slow")
                ? new CompletableFuture<>()
                : failedFuture(new DurableCall.RetryAfter(ofDays(9_999), "429"));
    payers.charge("anna", "slow");
    payers.charge("ben", "busy");
    payers.order("cleo", out -> out.call(MAIL, "slow"));
    world.pass(ofMillis(9_900));
    assertThat(payers.waiting()).isEqualTo(3);
    int attempts = payers.attempts.size();
    world.pass(ofSeconds(4));

    assertThat(payers.attempts).hasSize(attempts);
    assertThat(payers.waiting()).isZero();
    assertThat(payers.notesOf("anna"))
        .singleElement()
        .asString()
        .startsWith("slow: UNKNOWN")
        .contains("its time is over", "has not ended within");
    assertThat(payers.notesOf("ben")).singleElement().asString().endsWith("429");
  }

  @Test
  void a_failure_has_the_key_of_its_call() {
    payers.serve(0, POLICY.giveUpAfter(ofSeconds(2)));
    payers.init(
        0,
        Payers.effects()
            .onResult(
                CHARGE,
                Payers.Outcome::new,
                (request, failure) -> new Payers.Outcome(request, failure.key())));
    payers.provider =
        it -> it.equals("down") ? down(it) : failedFuture(new DurableCall.FinalFailure("no"));
    List<String> ids = List.of("down", "declined");
    ids.forEach(id -> payers.charge(id, id));
    world.pass(ofSeconds(3));

    for (String id : ids) {
      assertThat(payers.notesOf(id))
          .containsExactly(id + ": " + payers.attemptsOf(id).get(0).key());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STASHES", "THROWS"})
  void an_outcome_that_the_entity_cannot_take_is_stored_and_the_call_is_not_repeated(Mood mood) {
    payers.start(POLICY);
    payers.mood = mood;
    payers.charge("anna", "card");
    world.pass(ofSeconds(5));
    assertThat(payers.stuck()).singleElement().matches(it -> it.call().isPresent());

    world.restart(0);
    payers.mood = Mood.TAKES;
    payers.start(POLICY);
    world.pass(ofSeconds(15));

    assertThat(payers.attempts).hasSize(1);
    assertThat(payers.notesOf("anna")).containsExactly("card: paid");
    assertThat(payers.waiting()).isZero();
  }

  @Test
  void a_result_that_cannot_be_stored_is_listed_and_asked_for_again_only_after_a_restart() {
    payers.start(POLICY);
    payers.provider =
        request ->
            completedFuture(
                switch (request) {
                  case "large" -> new byte[70_000];
                  case "odd" -> new Object();
                  default -> null;
                });
    List.of("large", "odd", "null").forEach(it -> payers.charge("anna", it));
    world.pass(ofSeconds(5));

    assertThat(payers.attempts).hasSize(3);
    assertThat(payers.stuck())
        .map(it -> it.lastFailure().orElseThrow())
        .allMatch(why -> why.startsWith("its result has come"))
        .satisfiesExactly(
            why -> assertThat(why).contains("at most 65536 are stored"),
            why -> assertThat(why).contains("cannot be serialized"),
            why -> assertThat(why).contains("the result is null"));
    world.restart(0);
    payers.provider = request -> completedFuture("paid");
    payers.start(POLICY);
    world.pass(ofSeconds(15));

    assertThat(payers.notesOf("anna")).hasSize(3).allMatch(it -> it.endsWith("paid"));
  }

  @Test
  void a_release_that_cannot_read_the_request_or_lacks_onResult_makes_no_attempt() {
    payers.init(0);
    payers.charge("anna", "card");
    payers.order("anna", out -> out.call(MAIL, "hello"));
    world.pass(ofSeconds(1));
    assertThat(payers.stuck())
        .hasSize(2)
        .allMatch(it -> it.lastFailure().orElseThrow().contains("is not served on node n1"));

    world.restart(0);
    world.sharding(0).serve(CHARGE, (request, key) -> completedFuture("paid"), POLICY);
    DurableCall<Long, Long> changed = DurableCall.of("mail", Long.class, Long.class);
    world.sharding(0).serve(changed, (request, key) -> completedFuture(request), POLICY);
    payers.init(0, Payers.effects());
    world.pass(ofSeconds(10));

    assertThat(payers.stuck())
        .map(it -> it.lastFailure().orElseThrow())
        .satisfiesExactly(
            why -> assertThat(why).contains("with an onResult for the call charge"),
            why -> assertThat(why).contains("Cannot cast java.lang.String"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> payers.serve(0, POLICY))
        .withMessageContaining("is served on this node already");
  }

  @Test
  void a_call_that_is_cancelled_or_replaced_gives_no_outcome_and_is_not_tried_again() {
    payers.start(POLICY);
    CompletableFuture<Object> answer = new CompletableFuture<>();
    payers.provider = request -> request.equals("pausing") ? down(request) : answer.copy();
    for (String name : List.of("running", "pausing", "replaced")) {
      payers.order("anna", out -> out.call(name, CHARGE, name));
    }
    world.pass(ofMillis(300));

    payers.order("anna", out -> List.of("running", "pausing").forEach(out::cancel));
    payers.order("anna", out -> out.call("replaced", CHARGE, "new"));
    world.pass(ofMillis(100));
    answer.complete("paid");
    world.pass(ofSeconds(10));

    assertThat(payers.attempts).hasSize(4).map(Attempt::key).doesNotHaveDuplicates();
    assertThat(payers.notesOf("anna")).containsExactly("new: paid");
  }

  @Test
  void an_entity_that_gives_a_call_up_learns_how_it_has_ended() {
    payers.start(CallPolicy.backoff(ofHours(1), ofHours(1)));
    CompletableFuture<Object> answer = new CompletableFuture<>();
    payers.provider =
        request ->
            switch (request) {
              case "succeeds" -> answer;
              case "fails" -> answer.thenCompose(any -> down(request));
              default -> down(request);
            };
    List<String> names = List.of("succeeds", "fails", "pausing");
    names.forEach(name -> payers.order(name, out -> out.call("it", CHARGE, name)));
    world.pass(ofMillis(300));

    names.forEach(name -> payers.order(name, out -> out.giveUp("it")));
    world.pass(ofSeconds(1));
    assertThat(payers.waiting()).isEqualTo(2);
    answer.complete("paid");
    world.pass(ofSeconds(1));

    assertThat(payers.attempts).hasSize(3);
    assertThat(payers.notesOf("succeeds")).containsExactly("succeeds: paid");
    assertThat(List.of("fails", "pausing"))
        .allSatisfy(name ->
            assertThat(payers.notesOf(name))
                .singleElement()
                .asString()
                .contains("UNKNOWN", "its entity has ended its retries"));
  }

  @Test
  void a_backlog_is_retried_slowly_and_makes_no_other_call_send_or_timer_late() {
    payers.start(POLICY.atOnce(8));
    payers.provider = it -> it.equals("down") ? down(it) : completedFuture("paid");
    for (int entity = 0; entity < 3; entity++) {
      payers.order(
          "many" + entity,
          out -> {
            for (int i = 0; i < 1_000; i++) {
              out.call(MAIL, "down");
            }
          });
    }
    world.pass(ofSeconds(5));
    payers.attempts.clear();

    payers.charge("many0", "card");
    payers.order("many0", out -> out.schedule("t", ofMillis(100), new Note("timer", null)));
    payers.order("many1", out -> out.send(Payers.TYPE, "many0", new Note("send", null)));
    world.pass(ofMillis(500));
    assertThat(payers.notesOf("many0")).containsOnly("card: paid", "timer", "send");
    world.pass(ofMillis(3_500));
    assertThat(payers.attemptsOf("down")).hasSizeBetween(150, 250);
    payers.order("many0", out -> out.call(MAIL, "good"));
    world.pass(ofMillis(100));
    assertThat(payers.attemptsOf("good")).hasSize(1);

    payers.provider = request -> completedFuture("sent");
    world.pass(ofSeconds(10));
    assertThat(payers.waiting()).isZero();
  }

  @Test
  void an_ask_to_an_entity_counts_once_and_needs_a_policy_that_its_key_outlives() {
    Consumer<CallPolicy> serve =
        policy ->
            world.sharding(0).serveAsk(CHARGE, Payers.TYPE, request -> "bank", Note::new, policy);
    for (CallPolicy tooLong : List.of(POLICY, POLICY.giveUpAfter(ofDays(1)))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> serve.accept(tooLong))
          .withMessageContaining("key-retention");
    }
    CallPolicy policy = POLICY.giveUpAfter(ofHours(23));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> serve.accept(policy.timeout(ofMinutes(6))))
        .withMessageContaining("at most PT5M");
    serve.accept(policy);
    payers.init(
        0, // the first outcome is lost, so the ask is repeated
        Payers.effects().onResult(CHARGE, (any, reply) -> null, (any, failure) -> null));
    payers.charge("anna", "debit");
    world.pass(ofSeconds(1));
    assertThat(payers.notesOf("bank")).containsExactly("debit");

    world.restart(0);
    serve.accept(policy);
    payers.init(0);
    world.pass(ofSeconds(10));

    assertThat(payers.notesOf("bank")).containsExactly("debit");
    assertThat(payers.notesOf("anna")).containsExactly("debit: debit");
  }
}
