package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Payers.ASK;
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
import io.troupe.simulator.actors.Payers.Note;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls beside a group that fails, in virtual time. */
@Tag("full")
class CallGroupsTest extends CallSteps {
  private static final DurableCall<String, Void> BY_REQUEST = MAIL.groupedBy(it -> it);
  private static final CallPolicy POLICY =
      CallPolicy.backoff(ofSeconds(1), ofMinutes(10)).timeout(ofSeconds(2));

  private static CompletableFuture<Object> answer(String request) {
    return switch (request) {
      case "hangs" -> new CompletableFuture<>();
      case "fails", "flaky" -> failedFuture(new IOException("500"));
      default -> completedFuture("paid");
    };
  }

  private void assertOthersAreOnTime() {
    for (int i = 0; i < 15; i++) {
      payers.charge("good" + i, "card");
      world.pass(ofMillis(200));
      assertThat(payers.notesOf("good" + i)).containsExactly("card: paid");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"hangs", "fails"})
  void an_entity_whose_calls_fail_delays_neither_the_calls_nor_the_retries_of_others(String bad) {
    payers.startWithAsks(POLICY);
    payers.provider = CallGroupsTest::answer;
    payers.callOften("bad", CHARGE, bad, 1_000);
    world.pass(ofMillis(2_200));

    payers.charge("anna", "flaky");
    world.pass(ofMillis(1_300));
    assertThat(payers.attemptsOf("flaky")).hasSize(2);
    assertOthersAreOnTime();
  }

  @Test
  void a_receiver_that_stashes_the_asks_of_many_delays_no_ask_to_another() {
    payers.startWithAsks(POLICY.timeout(ofSeconds(30)));
    IntStream.range(0, 70).forEach(i -> payers.callOften("p" + i, ASK, "stashes", 1));
    world.pass(ofSeconds(1));
    payers.callOften("p0", ASK, "bank", 20);
    world.pass(ofSeconds(1));
    assertThat(payers.attemptsOf("bank")).hasSize(20);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 150})
  void the_retries_of_asks_that_throw_lose_no_other_message(int pauseSeconds) {
    Duration pause = ofSeconds(pauseSeconds);
    payers.startWithAsks(CallPolicy.backoff(pause, pause));
    payers.callOften("anna", ASK, "throws", 5);
    world.pass(pause.multipliedBy(3).dividedBy(4));
    var retried = payers.admin().retryCalls(payers.namesOfStuck());
    for (int i = 0; i < 300; i++) {
      payers.tell("throws", new Note("plain", null));
      world.pass(ofMillis(1));
    }
    world.pass(ofSeconds(3));
    requireDone(retried);
    assertThat(payers.notesOf("throws").size()).isEqualTo(300);
    assertThat(payers.stuck()).hasSize(5).allMatch(it -> it.failures() > 1);
  }

  @Test
  void a_paused_kind_with_more_groups_than_fit_into_memory_holds_up_no_other_kind() {
    payers.startWithAsks(POLICY.atOnce(2));
    world.get(payers.admin().pauseAllCalls());
    for (String kind : List.of("mail", "charge")) {
      payers.order(
          "anna",
          out -> {
            var each = DurableCall.of(kind, String.class, Object.class).groupedBy(it -> it);
            IntStream.range(0, 300).forEach(i -> out.call(each, kind + i));
          });
    }
    world.get(payers.admin().resumeCalls("charge"));
    world.pass(ofSeconds(5));
    assertThat(payers.notesOf("anna")).hasSize(300);

    world.get(payers.admin().resumeAllCalls());
    world.pass(ofSeconds(5));
    assertThat(payers.attempts).hasSize(600);
    assertThat(payers.waiting()).isZero();
  }

  @Test
  void a_tenant_whose_calls_come_from_many_entities_and_hang_delays_no_other() {
    payers.startWithAsks(POLICY.atOnce(4));
    payers.provider = CallGroupsTest::answer;
    IntStream.range(0, 40)
        .forEach(
            i -> payers.order("p" + i, out -> out.call(CHARGE.groupedBy(any -> "acme"), "hangs")));
    world.pass(ofMillis(2_200));
    assertOthersAreOnTime();
  }

  @Test
  void more_hanging_groups_than_fit_into_memory_delay_neither_many_good_groups_nor_a_retry() {
    payers.startWithAsks(POLICY);
    payers.provider = request -> answer(request.split(" ", 2)[0]);
    for (int write = 0; write < 10; write++) {
      payers.order(
          "anna", out -> IntStream.range(0, 300).forEach(i -> out.call(BY_REQUEST, "hangs " + i)));
    }
    world.pass(ofSeconds(35));

    payers.order(
        "anna", out -> IntStream.range(0, 200).forEach(i -> out.call(BY_REQUEST, "good " + i)));
    payers.order("anna", out -> out.call(BY_REQUEST, "flaky"));
    world.pass(ofSeconds(1));
    assertThat(payers.attempts.stream().filter(it -> it.request().startsWith("good")).count())
        .isEqualTo(200);
    world.pass(ofMillis(500));
    assertThat(payers.attemptsOf("flaky")).hasSize(2);

    payers.provider = request -> answer("good");
    world.pass(ofSeconds(20));
    assertThat(payers.waiting()).isZero();
  }

  @Test
  @Given(nodes = 3, settings = "troupe.sharding.shards = 3")
  void the_nodes_share_a_rate() {
    startAndSpread(POLICY.perSecond(30));
    IntStream.range(0, 30).forEach(i -> payers.callOften("p" + i, MAIL, "letter", 10));
    world.pass(ofSeconds(4));

    assertThat(payers.attempts).hasSizeBetween(105, 120);
    for (int i = 33; i < payers.attempts.size(); i++) {
      assertThat(payers.attempts.get(i).millis() - payers.attempts.get(i - 33).millis())
          .isGreaterThan(1_000);
    }
  }
}
