package io.troupe.simulator.actors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.CallPolicy;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The log says where the application's code has thrown in a call. */
class ThrowingCallsTest extends CallSteps {

  private static final CallPolicy POLICY = CallPolicy.backoff(ofSeconds(1), ofSeconds(1));

  private static CompletableFuture<Object> findCard(String request) {
    throw new NoSuchElementException();
  }

  private static CompletableFuture<Object> findLimit(String request) {
    return CompletableFuture.failedFuture(new NoSuchElementException());
  }

  private static Payers.Command readReceipt(String request, Object result) {
    throw new IllegalStateException();
  }

  @Test
  void each_place_that_throws_has_its_stack_trace_in_the_log_once() {
    List<String> log =
        Warnings.of(
            "io.troupe.sharding.internal.entity.delivery",
            lines -> {
              payers.serve(0, POLICY);
              payers.init(
                  0,
                  Payers.effects()
                      .onResult(
                          Payers.CHARGE, ThrowingCallsTest::readReceipt, Payers.Outcome::new));
              payers.provider = ThrowingCallsTest::findCard;
              payers.callOften("anna", Payers.CHARGE, "card", 3);
              world.pass(ofSeconds(70));
              payers.provider = ThrowingCallsTest::findLimit;
              world.pass(ofSeconds(5));
              payers.provider = CompletableFuture::completedFuture;
              world.pass(ofSeconds(5));
            });

    for (String place : List.of("findCard", "findLimit", "readReceipt")) {
      assertThat(log)
          .filteredOn(line -> line.contains("ThrowingCallsTest." + place))
          .singleElement()
          .asString()
          .contains("charge");
    }
  }
}
