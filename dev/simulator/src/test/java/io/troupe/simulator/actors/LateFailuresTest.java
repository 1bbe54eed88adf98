package io.troupe.simulator.actors;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.EndAttempts;
import io.troupe.sharding.internal.proto.rows.FailedAttempt;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** G9: an earlier leader's record of a failure commits late, and the next retry keeps its pause. */
@Tag("ci")
class LateFailuresTest extends CallSteps {
  private static final Duration PAUSE = ofSeconds(20);

  private final CompletableFuture<Object> answer = new CompletableFuture<>();
  private long earlierMillis;
  private long failedMillis;
  private Shard shard;
  private FailedAttempt.Builder late;

  @Override
  void prepare() {
    super.prepare();
    payers.start(CallPolicy.backoff(ofSeconds(1), ofSeconds(4)).maxAttempts(3));
    payers.provider = request -> answer;
    earlierMillis = nowMillis();
    payers.charge("anna", "a");
    world.await("the call is not made", () -> !payers.attempts.isEmpty());
    world.pass(ofMillis(100));
    payers.provider = request -> completedFuture("paid");

    shard = world.shards(0).of("Payer|anna");
    ReadDue.Builder due = ReadDue.newBuilder().setNow(nowMillis()).setLimit(1);
    due.getRangeBuilder().setIndex(DueOrder.UNTRIED);
    var rows = world.get(shard.readRowsHere(Query.newBuilder().setDue(due))).getDue();
    late = FailedAttempt.newBuilder().setId(rows.getDeliveries(0).getId()).setWhy("earlier");
    late.getPauseBuilder().setSince(earlierMillis);
  }

  @Test
  void the_record_commits_during_an_attempt() {
    world.get(writeLateFailure(nowMillis() + 500));
    world.pass(ofMillis(100));
    failAttempt();

    requireRetryAfterPause();
  }

  @Test
  void the_record_commits_while_the_failure_of_the_next_attempt_is_being_written() {
    writeLateFailure(earlierMillis + 1);
    world.runAll();
    failAttempt();

    requireRetryAfterPause();
  }

  @Test
  void the_record_commits_after_the_failure_of_the_next_attempt() {
    failAttempt();
    world.pass(ofSeconds(1));
    world.get(writeLateFailure(earlierMillis + 1));

    requireRetryAfterPause();
  }

  private CompletionStage<?> writeLateFailure(long nextAttemptMillis) {
    EndAttempts.Builder ended =
        EndAttempts.newBuilder().addFailed(late.setNextAttempt(nextAttemptMillis));
    return shard.write(Command.newBuilder().setEndAttempts(ended).build());
  }

  private void failAttempt() {
    failedMillis = nowMillis();
    answer.completeExceptionally(new DurableCall.RetryAfter(PAUSE, "429"));
    world.runAll();
  }

  private void requireRetryAfterPause() {
    world.pass(PAUSE.plusSeconds(6));
    assertThat(payers.attempts).hasSize(2);
    assertThat(ofMillis(payers.attempts.get(1).millis() - failedMillis))
        .isGreaterThanOrEqualTo(PAUSE);
    assertThat(payers.notesOf("anna")).containsExactly("a: paid");
  }

  private long nowMillis() {
    return world.timeOfDayMillis(world.nodes().get(0));
  }
}
