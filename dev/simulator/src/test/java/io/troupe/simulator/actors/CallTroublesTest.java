package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Payers.CHARGE;
import static io.troupe.simulator.actors.Payers.MAIL;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DeliveryName;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.simulator.Loss;
import io.troupe.simulator.actors.Payers.Attempt;
import io.troupe.simulator.actors.Payers.Mood;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls under wrong clocks, outages, erasures and failovers, in virtual time. */
@Tag("ci")
class CallTroublesTest {
  private static final CallPolicy POLICY = CallPolicy.backoff(ofSeconds(1), ofSeconds(4));
  private static final CallPolicy SLOW = CallPolicy.backoff(ofHours(1), ofHours(1));
  private static final List<String> IDS = IntStream.range(0, 12).mapToObj(i -> "p" + i).toList();

  private static void run(CallPolicy policy, Consumer<Payers> test) {
    Payers.run(
        1,
        "",
        payers -> {
          payers.start(policy);
          test.accept(payers);
        });
  }

  /** Runs a test whose clock is a month ahead. */
  private static void runAhead(Consumer<Payers> test) {
    run(
        SLOW,
        payers -> {
          payers.world.setTimeOfDayError(0, ofDays(30));
          test.accept(payers);
        });
  }

  private static void setClockRight(Payers payers) {
    payers.world.pass(ofSeconds(1));
    payers.world.setTimeOfDayError(0, ofDays(0));
    payers.world.pass(ofSeconds(6));
  }

  private static CompletableFuture<Object> down(String request) {
    return failedFuture(new IOException("500"));
  }

  private static ShardingAdmin admin(Payers payers) {
    return ShardingAdmin.get(payers.world.life(payers.world.nodes().size() - 1).system());
  }

  private static List<DeliveryName> stuck(Payers payers) {
    return payers.stuck().stream()
        .map(it -> new DeliveryName(it.persistenceId(), it.number()))
        .toList();
  }

  @Test
  void a_call_from_a_clock_that_was_ahead_is_made_or_given_up_at_once() {
    runAhead(
        payers -> {
          String large = "x".repeat(1_000);
          payers.world.get(admin(payers).pauseAllCalls());
          payers.charge("anna", "card");
          payers.charge("ben", large);
          payers.order("cleo", out -> out.call("it", CHARGE, "late"));
          setClockRight(payers);

          payers.order("cleo", out -> out.giveUp("it"));
          payers.world.pass(ofSeconds(1));
          assertThat(payers.notesOf("cleo")).singleElement().asString().contains("UNKNOWN");
          payers.world.get(admin(payers).resumeAllCalls());
          payers.world.pass(ofSeconds(1));

          assertThat(payers.notesOf("anna")).containsExactly("card: paid");
          assertThat(payers.notesOf("ben")).containsExactly(large + ": paid");
        });
  }

  @Test
  void a_call_that_has_failed_under_a_clock_that_was_ahead_is_retried_or_given_up_at_once() {
    runAhead(
        payers -> {
          payers.provider = CallTroublesTest::down;
          payers.charge("anna", "card");
          payers.order("ben", out -> out.call("it", CHARGE, "late"));
          setClockRight(payers);

          payers.provider = request -> completedFuture("paid");
          payers.order("ben", out -> out.giveUp("it"));
          payers.world.pass(ofSeconds(1));
          assertThat(payers.notesOf("ben")).singleElement().asString().contains("UNKNOWN");
          payers.world.get(admin(payers).retryCalls(stuck(payers)));
          payers.world.pass(ofSeconds(1));

          assertThat(payers.notesOf("anna")).containsExactly("card: paid");
        });
  }

  @Test
  void an_outcome_that_was_stored_under_a_clock_that_was_ahead_reaches_its_entity() {
    runAhead(
        payers -> {
          payers.mood = Mood.THROWS;
          payers.charge("anna", "card");
          payers.world.pass(ofSeconds(3));
          setClockRight(payers);
          payers.mood = Mood.TAKES;
          payers.world.pass(ofSeconds(70));

          assertThat(payers.notesOf("anna")).containsExactly("card: paid");
          assertThat(payers.attempts).hasSize(1);
        });
  }

  @Test
  void an_outage_gets_one_warning_for_each_kind_of_call() {
    List<String> logged =
        Warnings.of(
            "io.troupe.sharding.internal.entity.delivery",
            soFar ->
                run(
                    POLICY.giveUpAfter(ofHours(1)),
                    payers -> {
                      payers.provider = CallTroublesTest::down;
                      for (String id : IDS) {
                        payers.charge(id, id);
                        payers.order(id, out -> out.call(MAIL, id));
                        payers.world.pass(ofMillis(700));
                      }
                      payers.world.pass(ofSeconds(5));
                    }));

    assertThat(logged)
        .noneMatch(it -> it.contains("until it succeeds"))
        .satisfiesExactlyInAnyOrder(
            it -> assertThat(it).contains("--call charge", "500"),
            it -> assertThat(it).contains("--call mail", "500"));
  }

  @Test
  void an_entity_that_is_erased_while_its_call_runs_gets_only_the_outcome_of_its_next_call() {
    run(
        POLICY,
        payers -> {
          CompletableFuture<Object> answer = new CompletableFuture<>();
          payers.provider = request -> answer.copy();
          payers.order("anna", out -> out.call("it", CHARGE, "old"));
          payers.world.pass(ofSeconds(1));
          assertThat(payers.world.get(admin(payers).erase("Payer", "anna", any -> {})))
              .isInstanceOf(AdminResult.Done.class);
          payers.order("anna", out -> out.call("it", CHARGE, "new"));
          payers.world.pass(ofSeconds(1));

          answer.complete("paid");
          payers.world.pass(ofSeconds(5));

          assertThat(payers.notesOf("anna")).containsExactly("new: paid");
          assertThat(payers.waiting()).isZero();
        });
  }

  @Test
  void a_kind_whose_attempts_fill_its_room_and_never_end_delays_no_other_kind() {
    run(
        POLICY.atOnce(2).giveUpAfter(ofSeconds(40)),
        payers -> {
          payers.provider =
              it -> it.equals("never") ? new CompletableFuture<>() : completedFuture("paid");
          IDS.forEach(id -> payers.order(id, out -> out.call(MAIL, "never")));
          IDS.forEach(id -> payers.charge(id, id));
          payers.world.pass(ofMillis(500));
          assertThat(payers.waiting()).isEqualTo(IDS.size());
          assertThat(IDS).allMatch(id -> payers.notesOf(id).equals(List.of(id + ": paid")));

          payers.world.pass(ofSeconds(65));
          assertThat(payers.waiting()).isZero();
        });
  }

  @Test
  void a_pause_and_a_retry_that_begin_during_a_failover_reach_every_call() {
    Payers.run(
        3,
        "troupe.sharding.shards = 3",
        payers -> {
          payers.start(SLOW);
          payers.world.pass(ofSeconds(3));
          payers.world.await("leaders are not spread", () -> payers.world.areLeadersSpread(2));
          payers.provider = CallTroublesTest::down;
          IDS.forEach(id -> payers.charge(id, id));
          payers.world.pass(ofSeconds(1));
          payers.provider = request -> completedFuture("paid");

          List<DeliveryName> stuck = stuck(payers);
          payers.world.all().get(0).crash(Loss.NOTHING);
          var paused = admin(payers).pauseCalls("mail");
          var retried = admin(payers).retryCalls(stuck);
          assertThat(payers.world.get(paused)).isInstanceOf(AdminResult.Done.class);
          assertThat(payers.world.get(retried)).isInstanceOf(AdminResult.Done.class);
          IDS.forEach(id -> payers.order(id, out -> out.call(MAIL, "letter")));
          payers.world.pass(ofSeconds(5));

          assertThat(IDS).allMatch(id -> payers.notesOf(id).equals(List.of(id + ": paid")));
          assertThat(payers.attemptsOf("letter")).isEmpty();
          assertThat(payers.attempts.stream().map(Attempt::key).distinct()).hasSameSizeAs(IDS);
        });
  }
}
