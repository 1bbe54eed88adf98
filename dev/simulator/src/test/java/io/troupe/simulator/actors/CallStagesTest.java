package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Payers.CHARGE;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.CallPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When the stages that a call's function returns are cancelled, in virtual time. */
@Tag("ci")
class CallStagesTest extends CallSteps {
  private static final CallPolicy POLICY =
      CallPolicy.backoff(ofSeconds(1), ofSeconds(1)).timeout(ofSeconds(1));

  private final List<CompletableFuture<Object>> stages = new ArrayList<>();

  private void startWithStagesOfTheirOwn(CallPolicy policy) {
    payers.start(policy);
    payers.provider =
        request -> {
          stages.add(new CompletableFuture<>());
          return stages.getLast();
        };
  }

  private List<Boolean> cancelled() {
    return stages.stream().map(CompletableFuture::isCancelled).toList();
  }

  @Test
  void attempts_that_share_a_stage_get_its_result_after_their_timeouts() {
    Map<String, CompletableFuture<Object>> running = new HashMap<>();
    payers.start(POLICY);
    payers.provider = request -> running.computeIfAbsent(request, any -> new CompletableFuture<>());
    payers.charge("anna", "report");
    world.pass(ofMillis(3_300));
    running.get("report").complete("made");
    world.pass(ofSeconds(2));

    assertThat(payers.notesOf("anna")).containsExactly("report: made");
  }

  @Test
  void a_stage_that_calls_share_is_cancelled_only_with_the_last_of_them() {
    CompletableFuture<Object> batch = new CompletableFuture<>();
    payers.start(POLICY.timeout(ofSeconds(30)));
    payers.provider = request -> batch;
    List.of("anna", "ben").forEach(id -> payers.order(id, out -> out.call("it", CHARGE, id)));
    world.pass(ofMillis(200));
    payers.order("anna", out -> out.cancel("it"));
    world.pass(ofMillis(200));
    assertThat(batch).isNotDone();

    payers.order("ben", out -> out.cancel("it"));
    world.pass(ofMillis(200));
    assertThat(batch).isCancelled();
  }

  @Test
  void more_calls_than_have_room_get_the_result_of_a_shared_stage() {
    CompletableFuture<Object> batch = new CompletableFuture<>();
    payers.start(POLICY.atOnce(2));
    payers.provider = request -> batch;
    payers.callOften("anna", CHARGE, "card", 6);
    world.pass(ofSeconds(8));
    batch.complete("paid");
    world.pass(ofSeconds(3));

    assertThat(payers.notesOf("anna")).hasSize(6).containsOnly("card: paid");
  }

  @Test
  void a_stage_is_cancelled_when_the_next_attempt_returns_another_or_throws() {
    startWithStagesOfTheirOwn(POLICY);
    payers.charge("anna", "card");
    world.pass(ofMillis(2_500));
    assertThat(cancelled()).containsExactly(true, false);

    payers.provider =
        request -> {
          throw new IllegalStateException("no free connection");
        };
    world.pass(ofSeconds(2));
    assertThat(cancelled()).containsExactly(true, true);
  }

  @Test
  void a_stage_is_cancelled_when_its_call_is_cancelled_or_given_up_during_the_pause() {
    startWithStagesOfTheirOwn(CallPolicy.backoff(ofMinutes(1), ofMinutes(1)).timeout(ofSeconds(1)));
    for (String id : List.of("anna", "ben")) {
      payers.order(id, out -> out.call("it", CHARGE, id));
      world.pass(ofSeconds(2));
    }
    payers.order("anna", out -> out.cancel("it"));
    payers.order("ben", out -> out.giveUp("it"));
    world.pass(ofMillis(500));

    assertThat(cancelled()).containsExactly(true, true);
  }

  @Test
  void more_calls_than_have_room_each_get_the_result_of_the_stage_that_their_attempts_share() {
    Map<String, CompletableFuture<Object>> running = new HashMap<>();
    payers.start(CallPolicy.backoff(ofSeconds(5), ofSeconds(5)).timeout(ofSeconds(1)).atOnce(2));
    payers.provider = request -> running.computeIfAbsent(request, any -> new CompletableFuture<>());
    IntStream.range(0, 8).forEach(number -> payers.charge("anna", "report " + number));
    world.pass(ofSeconds(30));
    running.values().forEach(stage -> stage.complete("made"));
    world.pass(ofSeconds(30));

    assertThat(payers.notesOf("anna")).hasSize(8).allMatch(note -> note.endsWith(": made"));
  }

  @Test
  void a_call_in_its_pause_keeps_the_shared_stage_when_the_other_calls_are_cancelled() {
    CompletableFuture<Object> batch = new CompletableFuture<>();
    payers.start(CallPolicy.backoff(ofMinutes(1), ofMinutes(1)).timeout(ofSeconds(1)).atOnce(2));
    payers.provider = request -> batch;
    for (String id : List.of("anna", "ben", "cleo")) {
      payers.order(id, out -> out.call("it", CHARGE, id));
      world.pass(ofSeconds(2));
    }
    List.of("ben", "cleo").forEach(id -> payers.order(id, out -> out.cancel("it")));
    world.pass(ofSeconds(1));

    assertThat(batch).isNotDone();
  }

  @Test
  void a_timeout_cancels_no_stage_also_if_each_attempt_has_a_stage_of_its_own() {
    startWithStagesOfTheirOwn(
        CallPolicy.backoff(ofSeconds(20), ofSeconds(20)).timeout(ofSeconds(1)));
    payers.charge("anna", "card");
    world.pass(ofSeconds(9));
    payers.charge("ben", "card");

    world.await("the first call has no second attempt", () -> stages.size() == 3);
    world.pass(ofSeconds(2));

    assertThat(cancelled()).containsExactly(true, false, false);
  }

  @Test
  void a_paused_call_keeps_its_stage_until_its_next_attempt() {
    startWithStagesOfTheirOwn(POLICY);
    payers.charge("anna", "card");
    world.pass(ofMillis(500));
    world.get(payers.admin().pauseAllCalls());
    world.pass(ofSeconds(65));
    assertThat(cancelled()).containsExactly(false);

    world.get(payers.admin().resumeAllCalls());
    world.pass(ofMillis(500));

    assertThat(cancelled()).containsExactly(true, false);
  }
}
