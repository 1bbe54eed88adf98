package io.troupe.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.bench.driver.ClosedLoop.Done;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The open loop in virtual time. */
class OpenLoopTest {
  private static final long SECOND = 1_000_000_000;
  private static final CompletionStage<?> AT_ONCE = CompletableFuture.completedFuture("done");

  private final List<CompletableFuture<String>> unanswered = new ArrayList<>();
  private long nowNanos;
  private int sent;
  private final OpenLoop loop = new OpenLoop(() -> nowNanos, this::pass, /* seed= */ 1000);

  private void pass(long nanos) {
    nowNanos += nanos;
    if (nowNanos > 60 * SECOND) {
      unanswered.forEach(reply -> reply.complete("late"));
    }
  }

  private CompletionStage<?> answerAfterAMinute() {
    CompletableFuture<String> reply = new CompletableFuture<>();
    unanswered.add(reply);
    return reply;
  }

  @Test
  void a_pause_of_the_sender_counts_for_all_requests_that_were_due_in_it() {
    Done done =
        loop.offer(
            1000,
            10,
            () -> {
              pass(++sent == 5000 ? SECOND : 0);
              return AT_ONCE;
            });

    assertThat(done.operations()).isEqualTo(10_000);
    assertThat(done.nanos() / 1e9).isBetween(9.5, 10.5);
    assertThat(done.latencies().getValueAtPercentile(50)).isZero();
    assertThat(done.latencies().getValueAtPercentile(95) / 1e9).isBetween(0.4, 0.6);
  }

  @Test
  void a_quick_refusal_counts_as_the_slowest_answer() {
    Done done =
        loop.offer(
            1000,
            1,
            () ->
                ++sent % 50 == 0
                    ? CompletableFuture.failedFuture(new IllegalStateException())
                    : AT_ONCE);

    assertThat(done.failures()).isEqualTo(20);
    assertThat(done.latencies().getValueAtPercentile(99))
        .isGreaterThanOrEqualTo(OpenLoop.FAILED.toNanos());
  }

  @Test
  void requests_go_on_without_answers_until_the_backlog_is_full_and_the_rest_fail() {
    Done done = loop.offer(10_000, 5, this::answerAfterAMinute);

    assertThat(done.operations()).isEqualTo(OpenLoop.MAX_UNDER_WAY);
    assertThat(done.failures()).isEqualTo(50_000 - OpenLoop.MAX_UNDER_WAY);
    assertThat(done.latencies().getTotalCount()).isEqualTo(50_000);
  }
}
