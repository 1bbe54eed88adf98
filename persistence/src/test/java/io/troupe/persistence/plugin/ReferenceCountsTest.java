package io.troupe.persistence.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReferenceCountsTest {
  /** A value on a disk that can fail. */
  private final class Value implements ReferenceCounts.Shared {
    private boolean hasFailed;

    @Override
    public boolean hasFailed() {
      return hasFailed;
    }

    @Override
    public void close() {
      closed.add(this);
      if (hasFailed) {
        throw new IllegalStateException("the disk fails this, too");
      }
    }
  }

  private final List<Value> opened = new ArrayList<>();
  private final List<Value> closed = new ArrayList<>();
  private boolean isDiskFull;

  @TempDir Path directory;

  private Value open(String settings) throws IOException {
    if (isDiskFull) {
      throw new IOException("No space left on device");
    }
    opened.add(new Value());
    return opened.get(opened.size() - 1);
  }

  @Test
  void what_has_failed_is_closed_once_and_opened_again_when_the_disk_lets_it() throws IOException {
    ReferenceCounts<String, Value> leases = new ReferenceCounts<>();
    ReferenceCounts.Lease<String, Value> lease = leases.acquire(directory, "", this::open);
    Value first = lease.value();

    first.hasFailed = true;
    Value second = lease.value();
    assertThat(second).isNotSameAs(first);
    assertThat(lease.value()).isSameAs(second);

    second.hasFailed = true;
    isDiskFull = true;
    assertThatExceptionOfType(JournalException.Unavailable.class)
        .isThrownBy(lease::value)
        .withMessageContaining("No space left on device");
    lease.release();
    assertThat(closed).containsExactly(first, second);
  }

  /** Seen when a disk was full for a moment while a node started: it never served again. */
  @Test
  void what_cannot_be_opened_at_first_is_opened_by_a_later_use() throws IOException {
    ReferenceCounts<String, Value> leases = new ReferenceCounts<>();
    isDiskFull = true;
    ReferenceCounts.Lease<String, Value> lease = leases.acquirePatiently(directory, "", this::open);
    assertThatExceptionOfType(JournalException.Unavailable.class)
        .isThrownBy(lease::value)
        .withMessageContaining("No space left on device");
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> leases.acquire(directory, "", this::open));

    isDiskFull = false;
    long deadlineNanos = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    while (opened.isEmpty() && System.nanoTime() - deadlineNanos < 0) {
      try {
        lease.value();
      } catch (JournalException.Unavailable notYet) {
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
    }

    assertThat(lease.value()).isSameAs(opened.get(0));
    lease.release();
    assertThat(closed).containsExactly(opened.get(0));
  }

  @Test
  void what_a_second_user_could_open_is_closed_by_the_last_one() {
    ReferenceCounts<String, Value> leases = new ReferenceCounts<>();
    isDiskFull = true;
    ReferenceCounts.Lease<String, Value> first = leases.acquirePatiently(directory, "", this::open);
    isDiskFull = false;
    ReferenceCounts.Lease<String, Value> second =
        leases.acquirePatiently(directory, "", this::open);

    first.release();
    assertThat(closed).isEmpty();
    second.release();

    assertThat(opened).hasSize(1);
    assertThat(closed).containsExactlyElementsOf(opened);
  }
}
