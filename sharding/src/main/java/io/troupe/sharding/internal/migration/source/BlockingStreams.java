package io.troupe.sharding.internal.migration.source;

import io.troupe.sharding.internal.node.job.Blocking;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;

/** Reads a stream on the caller's thread. */
public final class BlockingStreams {
  private static final int ELEMENTS_AT_ONCE = 256;

  private BlockingStreams() {}

  /** Fails if the stream is silent for {@link OtherPlugins#TIMEOUT}. */
  public static <T> void forEach(ActorSystem system, Source<T, ?> source, Consumer<T> each) {
    forEach(system, source, OtherPlugins.TIMEOUT, each);
  }

  static <T> void forEach(
      ActorSystem system, Source<T, ?> source, Duration maxSilence, Consumer<T> each) {
    SinkQueueWithCancel<List<T>> queue =
        source.groupedWithin(ELEMENTS_AT_ONCE, Duration.ofSeconds(1)).runWith(Sink.queue(), system);
    try {
      Optional<List<T>> next;
      do {
        next = Blocking.await(queue.pull(), maxSilence, "a query of the source is silent");
        next.ifPresent(some -> some.forEach(each));
      } while (next.isPresent());
    } finally {
      queue.cancel();
    }
  }
}
