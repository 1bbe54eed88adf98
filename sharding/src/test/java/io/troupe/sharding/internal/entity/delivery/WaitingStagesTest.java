package io.troupe.sharding.internal.entity.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.rows.Delivery;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The bound of the stages that wait for a next attempt. The simulator tests the rule. */
class WaitingStagesTest {
  private final CallStages stages = new CallStages(Runnable::run);

  private CompletableFuture<Object> timeOut(int number) {
    Delivery.Builder call = Delivery.newBuilder();
    call.getIdBuilder().setNumber(number);
    CompletableFuture<Object> stage = new CompletableFuture<>();
    CallStages.Hold hold = stages.newHold(call.build());
    hold.take(stage);
    hold.keepForNextAttempt();
    hold.release();
    return stage;
  }

  @Test
  void beyond_ten_thousand_stages_the_oldest_is_forgotten() {
    List<CompletableFuture<Object>> waiting =
        IntStream.rangeClosed(1, 10_001).mapToObj(this::timeOut).toList();

    assertThat(waiting).noneMatch(CompletableFuture::isCancelled);

    IntStream.rangeClosed(1, 10_001).forEach(stages::callEnded);

    assertThat(waiting).filteredOn(it -> !it.isCancelled()).containsExactly(waiting.getFirst());
  }
}
