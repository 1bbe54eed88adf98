package io.troupe.simulator.actors;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.Loss;
import io.troupe.simulator.actors.Payers.Attempt;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls while the leaders of their shards change, on three nodes in virtual time. */
@Tag("ci")
@Steps.Given(nodes = 3, settings = "troupe.sharding.shards = 3")
class CallLeadersTest extends CallSteps {
  private static final CallPolicy POLICY = CallPolicy.backoff(ofSeconds(1), ofSeconds(4));
  private static final List<String> IDS = IntStream.range(0, 12).mapToObj(i -> "p" + i).toList();

  private final CompletableFuture<Object> answer = new CompletableFuture<>();

  /** Runs a test while each entity has a call under way, some of them on the first node. */
  private void whileCallsRun(Runnable test) {
    startAndSpread(POLICY);
    payers.provider = request -> answer;
    IDS.forEach(id -> payers.charge(id, id));
    world.pass(ofSeconds(1));
    assertThat(payers.attempts).hasSameSizeAs(IDS).anyMatch(it -> it.node() == 0);
    test.run();
    assertThat(IDS).allSatisfy(id -> assertThat(payers.notesOf(id)).containsExactly(id + ": paid"));
    assertThat(payers.attempts.stream().map(Attempt::key).distinct()).hasSameSizeAs(IDS);
  }

  private Shard handOver() {
    List<NodeId> nodes = world.nodes();
    Shard shard =
        world.shardsAt(0).stream()
            .filter(it -> it.leader().equals(Optional.of(nodes.get(0))))
            .findFirst()
            .orElseThrow();
    shard.group().transferLeadership(Optional.of(nodes.get(1)));
    return shard;
  }

  @Test
  void a_hand_over_waits_for_running_attempts_so_that_none_is_repeated() {
    whileCallsRun(() -> {
      Shard shard = handOver();
      world.pass(ofMillis(1_500));
      assertThat(shard.leader()).hasValue(world.nodes().get(0));

      answer.complete("paid");
      world.pass(ofMillis(400));
      assertThat(shard.leader()).hasValue(world.nodes().get(1));
      world.pass(ofSeconds(5));
      assertThat(payers.attempts).hasSameSizeAs(IDS);
    });
  }

  @Test
  void an_attempt_that_takes_longer_overlaps_with_the_next_and_the_entity_gets_one_outcome() {
    whileCallsRun(() -> {
      Shard shard = handOver();
      world.pass(ofMillis(2_500));
      assertThat(shard.leader()).hasValue(world.nodes().get(1));
      assertThat(payers.attempts).hasSizeGreaterThan(IDS.size());

      answer.complete("paid");
      world.pass(ofSeconds(10));
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void a_former_leader_cancels_no_stage_as_its_function_may_return_that_again(int timeoutSeconds) {
    startAndSpread(
        CallPolicy.backoff(ofSeconds(60), ofSeconds(60)).timeout(ofSeconds(timeoutSeconds)));
    Map<String, CompletableFuture<Object>> first = new HashMap<>();
    payers.provider =
        request -> {
          CompletableFuture<Object> stage = new CompletableFuture<>();
          first.putIfAbsent(request, stage);
          return stage;
        };
    IDS.forEach(id -> payers.charge(id, id));
    world.pass(ofSeconds(2));
    assertThat(first.values()).hasSameSizeAs(IDS).noneMatch(CompletableFuture::isDone);

    handOver();
    world.pass(ofSeconds(10));

    assertThat(first.values()).noneMatch(CompletableFuture::isCancelled);
  }

  @Test
  void after_a_crash_the_next_leader_makes_the_calls_with_their_keys() {
    whileCallsRun(() -> {
      world.kill(0);
      payers.provider = request -> completedFuture("paid");
      world.pass(ofSeconds(3));
      answer.complete("paid");
      world.pass(ofSeconds(3));
    });
  }

  @Test
  @Given(settings = "troupe.sharding.shards = 2")
  void a_leader_that_applies_its_log_again_makes_no_call_that_has_ended() {
    payers.start(POLICY);
    world.pass(ofSeconds(3));
    for (int round = 0; round < 30; round++) {
      IDS.forEach(id -> payers.charge(id, id));
      world.pass(ofMillis(100));
    }
    world.pass(ofSeconds(2));
    assertThat(payers.waiting()).isZero();
    payers.attempts.clear();

    world.restartAll(Loss.EVERYTHING);
    payers.start(POLICY);
    world.pass(ofSeconds(10));

    assertThat(payers.attempts).isEmpty();
  }

  @Test
  void a_pause_holds_on_a_node_that_was_away_and_after_all_have_lost_power() {
    payers.start(POLICY);
    world.pass(ofSeconds(3));
    payers.provider = CallSteps::down;
    IDS.forEach(id -> payers.charge(id, id));
    world.pass(ofSeconds(2));
    world.kill(0);
    world.pass(ofSeconds(3));

    requireDone(payers.admin().pauseCalls("charge"));
    payers.attempts.clear();
    payers.provider = request -> completedFuture("paid");
    world.node(0).restart();
    payers.start(0, POLICY);
    world.awaitSpreadLeaders(2);
    world.pass(ofSeconds(6));
    world.restartAll(Loss.EVERYTHING);
    payers.start(POLICY);
    payers.order("mailer", out -> out.call(Payers.MAIL, "letter"));
    world.pass(ofSeconds(10));
    assertThat(payers.attempts).extracting(Attempt::request).containsExactly("letter");

    world.get(payers.admin().resumeAllCalls());
    world.pass(ofSeconds(1));
    assertThat(IDS).allSatisfy(id -> assertThat(payers.notesOf(id)).containsExactly(id + ": paid"));
  }

  @Test
  @Given(settings = "troupe.sharding.shards = 2")
  void shards_move_to_the_only_node_that_serves_a_call() {
    IntStream.range(0, 3).forEach(payers::init);
    world.pass(ofSeconds(35));
    payers.serve(2, POLICY);
    IDS.forEach(id -> payers.charge(id, id));
    world.pass(ofSeconds(20));

    assertThat(payers.attempts).hasSameSizeAs(IDS).allMatch(it -> it.node() == 2);
    assertThat(payers.waiting()).isZero();
  }

  @Test
  void an_orderly_stop_waits_for_running_attempts() {
    whileCallsRun(() -> {
      world.shutDown(0);
      world.pass(ofSeconds(8));
      answer.complete("paid");
      world.pass(ofSeconds(3));

      assertThat(world.all().get(0).life()).isNull();
      assertThat(payers.attempts).hasSameSizeAs(IDS);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"on", "off"})
  @OwnWorld
  void a_leader_that_wakes_after_its_term_makes_no_call_and_handles_no_timer_or_send(
      String leases) {
    run(
        3,
        "troupe.sharding.raft.leases = " + leases,
        () -> {
          startAndSpread(POLICY);
          payers.provider = CallSteps::down;
          Payers.Order send =
              out -> out.send(Payers.TYPE, out.entityId(), new Payers.Note("sent", null));
          for (String id : IDS) {
            payers.charge(id, id);
            payers.order(id, out -> out.schedule("timer", ofSeconds(1), send));
          }
          world.pass(ofMillis(500));
          assertThat(payers.attempts).anyMatch(it -> it.node() == 0);
          world.node(0).pause();
          world.isolate(0);
          world.pass(ofSeconds(5));
          world.get(payers.admin().pauseCalls("charge"));
          payers.attempts.clear();
          int handled = payers.handled;

          world.node(0).resume();
          world.pass(ofSeconds(3));
          assertThat(payers.handled).isEqualTo(handled);
          assertThat(payers.attempts).isEmpty();
        });
  }
}
