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
          return stages.get(stages.size() - 1);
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
  void no_more_stages_wait_for_their_next_attempt_than_may_be_under_way() {
    startWithStagesOfTheirOwn(
        CallPolicy.backoff(ofMinutes(1), ofMinutes(1)).timeout(ofSeconds(1)).atOnce(2));
    payers.callOften("anna", CHARGE, "card", 5);
    world.pass(ofSeconds(7));

    assertThat(cancelled()).containsExactly(true, true, true, false, false);
  }

  @Test
  void a_stage_is_cancelled_if_the_next_attempt_does_not_come_on_this_node() {
    startWithStagesOfTheirOwn(POLICY);
    payers.charge("anna", "card");
    world.pass(ofMillis(500));
    world.get(payers.admin().pauseAllCalls());
    world.pass(ofSeconds(65));

    assertThat(cancelled()).containsExactly(true);
  }
}
