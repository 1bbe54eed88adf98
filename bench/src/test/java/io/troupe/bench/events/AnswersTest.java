package io.troupe.bench.events;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.bench.driver.Figure;
import io.troupe.sharding.AskRefusedException;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.pattern.AskTimeoutException;
import org.junit.jupiter.api.Test;

class AnswersTest {

  private final Answers answers = new Answers();

  @Test
  void only_a_right_answer_succeeds_and_counts_its_events() {
    assertThat(check(completedFuture("right"))).isCompletedWithValue("right");

    assertCounts(0, 0, 10);
  }

  @Test
  void wrong_and_missing_answers_are_counted_apart() {
    assertThat(check(completedFuture("other"))).isCompletedExceptionally();
    for (int i = 0; i < 2; i++) {
      assertThat(check(failedFuture(new AskTimeoutException("late")))).isCompletedExceptionally();
    }

    assertCounts(1, 2, 0);
    assertThat(answers.counts().settings()).contains("wrong: other", "missing", "late");
  }

  @Test
  void a_refusal_is_neither_wrong_nor_missing() {
    CompletionStage<String> refused = failedFuture(new AskRefusedException("overload"));

    assertThat(check(refused.thenApply(answer -> answer))).isCompletedExceptionally();

    assertCounts(0, 0, 0);
  }

  private CompletionStage<String> check(CompletionStage<String> request) {
    return answers.check(request, 10, "right"::equals);
  }

  private void assertCounts(double wrong, double missing, double events) {
    assertThat(answers.counts().figures())
        .isEqualTo(Map.of(Figure.WRONG, wrong, Figure.MISSING, missing, Figure.STORED, events));
  }
}
