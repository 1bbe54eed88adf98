package io.troupe.actors.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyWindowTest {
  private static final long MESSAGE_BYTES = CopyWindow.MIN_BYTES;
  private static final long MAX_BYTES = 256 * MESSAGE_BYTES;
  private static final long SECOND = 1_000_000_000;

  private record Arrival(CopyWindow.Turn turn, long atNanos) {}

  private final CopyWindow window = new CopyWindow(MAX_BYTES, 0);
  private final List<String> granted = new ArrayList<>();

  private CopyWindow.Turn queue(String name, long nowNanos) {
    return window.queue(MESSAGE_BYTES, () -> granted.add(name), nowNanos);
  }

  @Test
  void turns_come_in_order_after_an_arrival_a_resignation_or_a_loss() {
    CopyWindow.Turn first = queue("first", 0);
    CopyWindow.Turn second = queue("second", 0);
    CopyWindow.Turn third = queue("third", 0);
    queue("fourth", 0);
    assertThat(first.tryUse(0)).isTrue();
    assertThat(second.tryUse(CopyWindow.LOST_NANOS - 1)).isFalse();

    assertThat(third.tryUse(CopyWindow.LOST_NANOS)).isFalse();
    first.arrived(CopyWindow.LOST_NANOS); // too late to count
    assertThat(granted).containsExactly("second");
    second.end(CopyWindow.LOST_NANOS);
    assertThat(granted).containsExactly("second", "third");
    third.arrived(CopyWindow.LOST_NANOS + 1);
    assertThat(granted).containsExactly("second", "third", "fourth");
  }

  @ParameterizedTest
  @CsvSource({"10, 1", "40, 1", "40, 150", "1000, 1", "1000, 60", "10000, 1"})
  void a_link_is_filled_and_its_queue_stays_short(long megabits, long tripMillis) {
    long messageNanos = MESSAGE_BYTES * 8_000 / megabits;
    ArrayDeque<Arrival> arrivals = new ArrayDeque<>();
    CopyWindow.Turn next = queue("", 0);
    long freeAt = 0;
    long busyNanos = 0;
    long longestWait = 0;
    for (long now = 0; now < 10 * SECOND; ) {
      for (; next.tryUse(now); next = queue("", now)) {
        longestWait = Math.max(longestWait, freeAt - now);
        freeAt = Math.max(freeAt, now) + messageNanos;
        arrivals.add(new Arrival(next, freeAt + tripMillis * 1_000_000));
      }
      assertThat(arrivals.size() * MESSAGE_BYTES).isLessThanOrEqualTo(MAX_BYTES);
      now = arrivals.element().atNanos();
      arrivals.remove().turn().arrived(now);
      busyNanos += messageNanos;
    }

    assertThat(busyNanos).isGreaterThan(8 * SECOND);
    assertThat(longestWait).isLessThan(2 * CopyWindow.TARGET_DELAY_NANOS + messageNanos);
  }
}
