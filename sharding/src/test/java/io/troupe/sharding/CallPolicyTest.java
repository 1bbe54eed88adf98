package io.troupe.sharding;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class CallPolicyTest {
  private static void assertRefused(ThrowingCallable making, String message) {
    assertThatIllegalArgumentException().isThrownBy(making).withMessageContaining(message);
  }

  @Test
  void a_policy_that_cannot_be_kept_is_refused_at_once() {
    CallPolicy policy = CallPolicy.backoff(ofSeconds(1), ofSeconds(1));

    assertRefused(() -> CallPolicy.backoff(ZERO, ofSeconds(1)), "the first pause of a policy");
    assertRefused(() -> CallPolicy.backoff(ofSeconds(2), ofSeconds(1)), "is PT1S: give PT2S to");
    assertRefused(() -> policy.giveUpAfter(ofSeconds(-1)), "the time to give up");
    assertRefused(() -> policy.giveUpAfter(ofSeconds(Long.MAX_VALUE)), "the time to give up");
    assertRefused(() -> policy.timeout(ZERO), "the timeout");
    assertRefused(() -> policy.timeout(ofDays(1)), "to PT1H");
    for (double rate : new double[] {0, -1, 2e6, Double.NaN, Double.POSITIVE_INFINITY}) {
      assertRefused(() -> policy.perSecond(rate), "per second: give 0.001 to 1000000");
    }
    assertRefused(() -> policy.maxAttempts(0), "give 1 or more");
    assertRefused(() -> policy.atOnce(0), "give 1 to 4096");
    assertRefused(() -> policy.atOnce(4_097), "give 1 to 4096");
  }

  @Test
  void a_call_needs_a_plain_name_and_has_one_onResult_in_a_type() {
    for (String name : List.of("", "a b", "a|b", "x".repeat(65))) {
      assertRefused(() -> DurableCall.of(name, String.class, Void.class), "1 to 64");
    }
    DurableCall<Long, Void> call = DurableCall.of("mail", long.class, void.class);
    var effects =
        DurableEffects.none(EntityTypeKey.create(String.class, "Type"))
            .onResult(call, (to, none) -> "sent to " + to, (to, failure) -> "failed");

    assertThat(effects.commandOfResult(call, 7L, null)).hasValue("sent to 7");
    assertRefused(() -> effects.onResult(call, (a, b) -> "", (a, b) -> ""), "onResult twice");
  }
}
