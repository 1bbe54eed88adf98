package io.troupe.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class BoundedBodyTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();

  @Test
  void a_body_that_stalls_fails_at_its_deadline_and_is_read_no_further() {
    BoundedBody body = subscribed(Duration.ofMillis(1));

    body.onNext(List.of(ByteBuffer.allocate(1)));

    assertThat(cancelled).succeedsWithin(LONG);
    assertThatThrownBy(() -> body.getBody().toCompletableFuture().join())
        .hasCauseInstanceOf(TimeoutException.class);
  }

  @Test
  void a_body_that_is_too_large_fails_and_is_not_returned_in_part() {
    BoundedBody body = subscribed(LONG);
    byte[] mebibyte = new byte[1 << 20];

    Collections.nCopies(33, mebibyte).forEach(part -> body.onNext(List.of(ByteBuffer.wrap(part))));
    body.onComplete();

    assertThat(cancelled).isDone();
    assertThatThrownBy(() -> body.getBody().toCompletableFuture().join())
        .hasRootCauseMessage("the answer has more than 32 MiB");
  }

  private BoundedBody subscribed(Duration timeout) {
    BoundedBody body = new BoundedBody(System.nanoTime() + timeout.toNanos());
    body.onSubscribe(
        new Flow.Subscription() {
          @Override
          public void request(long count) {}

          @Override
          public void cancel() {
            cancelled.complete(true);
          }
        });
    return body;
  }
}
