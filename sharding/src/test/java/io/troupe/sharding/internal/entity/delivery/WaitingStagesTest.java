package io.troupe.sharding.internal.entity.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.rows.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.Test;

/** The bounds of the stages that wait for a next attempt. The simulator has the other rules. */
class WaitingStagesTest {
  private final List<Duration> delays = new ArrayList<>();
  private final CallStages stages =
      new CallStages(
          Runnable::run,
          (delay, task) -> {
            delays.add(delay);
            return Cancellable.alreadyCancelled();
          });

  private CompletableFuture<Object> timeOut(int number, Duration pause) {
    Delivery.Builder call = Delivery.newBuilder();
    call.getIdBuilder().setNumber(number);
    CompletableFuture<Object> stage = new CompletableFuture<>();
    CallStages.Hold hold = stages.newHold(call.build());
    hold.take(stage);
    hold.keepForNextAttempt(pause);
    hold.release();
    return stage;
  }

  /** Pekko's scheduler refuses more than 248 days. */
  @Test
  void a_stage_waits_for_about_a_day_at_most() {
    timeOut(1, Duration.ofDays(365));

    assertThat(delays).containsExactly(Duration.ofDays(1).plusMinutes(1));
  }

  @Test
  void beyond_ten_thousand_stages_the_oldest_is_cancelled() {
    List<CompletableFuture<Object>> waiting =
        IntStream.rangeClosed(1, 10_001).mapToObj(it -> timeOut(it, Duration.ofHours(1))).toList();

    assertThat(waiting).filteredOn(CompletableFuture::isCancelled).containsExactly(waiting.get(0));
  }
}
