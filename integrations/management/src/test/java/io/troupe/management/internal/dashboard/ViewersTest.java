package io.troupe.management.internal.dashboard;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class ViewersTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final ActorTestKit KIT = ActorTestKit.create(ConfigFactory.load());
  private static final ByteString FIRST = ByteString.fromString("first");

  private final Viewers viewers = new Viewers();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void a_viewer_that_does_not_read_is_dropped_and_another_gets_every_message() {
    CompletionStage<Done> slow =
        viewers.stream(() -> FIRST)
            .watchTermination(Keep.right())
            .to(Sink.queue())
            .run(KIT.system());
    SinkQueueWithCancel<ByteString> fast = join();
    assertThat(next(fast)).contains(FIRST);

    for (int number = 0; number < 5 * Viewers.MAX_WAITING_MESSAGES; number++) {
      ByteString message = ByteString.fromString("message " + number);
      viewers.publish(message);
      assertThat(next(fast)).contains(message);
    }

    assertThat(slow).failsWithin(TIMEOUT).withThrowableThat().withMessageContaining("too slowly");
  }

  @Test
  void a_viewer_beyond_the_bound_gets_nothing_until_another_has_left() {
    List<SinkQueueWithCancel<ByteString>> all =
        Stream.generate(this::join).limit(Viewers.MAX_VIEWERS).toList();
    assertThat(next(join())).isEmpty();

    all.get(0).cancel();

    untilAsserted(() -> assertThat(viewers.isFull()).isFalse());
    assertThat(next(join())).contains(FIRST);
  }

  @Test
  void a_page_that_connects_again_does_not_hold_up_a_node_that_stops() {
    SinkQueueWithCancel<ByteString> viewer = join();

    viewers.endAll();

    assertThat(next(viewer)).contains(FIRST);
    assertThat(next(viewer)).isEmpty();
    assertThat(next(join())).isEmpty();
  }

  @Test
  void a_stream_that_is_never_run_takes_no_place() {
    viewers.stream(() -> FIRST);

    assertThat(viewers.isEmpty()).isTrue();
  }

  private SinkQueueWithCancel<ByteString> join() {
    return viewers.stream(() -> FIRST).runWith(Sink.queue(), KIT.system());
  }

  private static Optional<ByteString> next(SinkQueueWithCancel<ByteString> viewer) {
    return viewer.pull().toCompletableFuture().join();
  }
}
