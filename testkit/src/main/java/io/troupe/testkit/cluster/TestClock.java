package io.troupe.testkit.cluster;

import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.lang.reflect.InvocationTargetException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The time of day of a {@link TestCluster}, in whole milliseconds. It stands still until {@link
 * #pass} moves it. The store is called by name, as in {@link StoreReadiness}. Thread-safe.
 */
final class TestClock extends Clock {
  private static final String STORE = "io.troupe.sharding.internal.entity.testclock.PassingTime";

  /** The store takes the time 0 for none, and a timer after the year 9999 for never. */
  private static final Instant FIRST = Instant.parse("1971-01-01T00:00:00Z");

  private static final Instant LAST = Instant.parse("9999-01-01T00:00:00Z");

  private final AtomicLong millis;
  private final ZoneId zone;

  TestClock(Instant start) {
    this(new AtomicLong(start.toEpochMilli()), ZoneOffset.UTC);
  }

  private TestClock(AtomicLong millis, ZoneId zone) {
    this.millis = millis;
    this.zone = zone;
  }

  static Instant requireStart(Instant start) {
    if (start.isBefore(FIRST) || start.isAfter(LAST)) {
      throw new IllegalArgumentException(
          "a clock that starts at %s: use %s to %s".formatted(start, FIRST, LAST));
    }
    return start;
  }

  /** See {@link TestCluster#timePasses}. */
  synchronized void pass(Duration time, List<ActorSystem<?>> running) {
    if (time.isNegative() || time.compareTo(Duration.between(instant(), LAST)) > 0) {
      throw new IllegalArgumentException(
          "%s cannot pass at %s: the clock only goes forward, up to %s"
              .formatted(time, instant(), LAST));
    }
    long end = millis() + time.plusNanos(999_999).toMillis();
    if (running.stream().noneMatch(it -> it.settings().config().hasPath("troupe.sharding"))) {
      millis.set(end);
      return;
    }
    Optional<?> restless = passInStore(end, running);
    if (restless.isPresent()) {
      throw new TrialFailure(
          "the store does not become idle at %s: %s".formatted(instant(), restless.get()));
    }
  }

  private Optional<?> passInStore(long end, List<ActorSystem<?>> running) {
    LongConsumer setClock = millis::set;
    try {
      return (Optional<?>)
          Class.forName(STORE)
              .getMethod("until", long.class, List.class, LongConsumer.class, Duration.class)
              .invoke(null, end, running, setClock, Waiting.PATIENCE);
    } catch (InvocationTargetException e) {
      throw new TrialFailure("time cannot pass at " + instant(), e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "the store cannot be asked: use troupe-testkit and troupe-sharding of one version", e);
    }
  }

  @Override
  public long millis() {
    return millis.get();
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochMilli(millis());
  }

  @Override
  public ZoneId getZone() {
    return zone;
  }

  @Override
  public Clock withZone(ZoneId other) {
    return new TestClock(millis, other);
  }
}
