package io.troupe.sharding.internal.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AskFailure;
import io.troupe.sharding.AskRefusedException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Promise;

class PekkoAsksTest {
  /** Scala runs the later callback first, which is the asker's. */
  @Test
  void a_passed_on_refusal_is_known_as_such_even_before_troupe_has_seen_the_ask_end() {
    Promise<Object> answer = Promise.apply();
    PekkoAsks.markAtEnd(answer.future());
    List<AskFailure.Effect> seen = new ArrayList<>();
    answer
        .future()
        .onComplete(
            it -> seen.add(AskFailure.of(it.failed().get()).effect()),
            ExecutionContext.parasitic$.MODULE$);
    AskRefusedException refusal = new AskRefusedException("overloaded");
    seen.add(AskFailure.of(refusal).effect());

    answer.failure(refusal);

    assertThat(seen).containsExactly(AskFailure.Effect.NO, AskFailure.Effect.UNKNOWN);
  }
}
