package io.troupe.persistence.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.Puts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.concurrent.Await;
import scala.concurrent.Future;
import scala.concurrent.duration.Duration;

/** Group commit on a log that can be held up, or fail. */
class GroupCommitTest {
  @TempDir Path directory;

  private final Semaphore disk = new Semaphore(0);
  private final AtomicBoolean broken = new AtomicBoolean();
  private final AtomicInteger writes = new AtomicInteger();
  private final AtomicInteger entries = new AtomicInteger();
  private GroupCommit commits = unopened();

  @SuppressWarnings("NullAway") // set before each test
  private static GroupCommit unopened() {
    return null;
  }

  @BeforeEach
  void start() {
    commits =
        new GroupCommit(
            this::write,
            new JournalSettings(directory, true, true, true, 1_000, 3_000, 1_000, 1 << 20));
    commits.start();
  }

  @AfterEach
  void stop() {
    disk.release(1_000_000);
    commits.close();
  }

  /** Waits for a permit, and fails once the disk is broken. */
  private void write(List<Puts> changes, int size, long bytes) throws IOException {
    disk.acquireUninterruptibly();
    writes.incrementAndGet();
    if (broken.get()) {
      throw new IOException("fsync: Input/output error");
    }
    entries.addAndGet(size);
  }

  private Future<Boolean> append(int number, int bytes) {
    return commits.append(new Puts().put(key(number), new byte[bytes]));
  }

  private static byte[] key(int number) {
    return new byte[] {3, (byte) number};
  }

  private static void await(Future<Boolean> durable) throws Exception {
    Await.result(durable, Duration.create(1, TimeUnit.MINUTES));
  }

  @Test
  void a_small_heap_takes_one_more_write_of_any_legal_size_and_none_after_it() throws Exception {
    commits.close();
    JournalSettings.InHeap small = new JournalSettings.InHeap(500, 1_000, 1_000);
    commits =
        new GroupCommit(
            this::write,
            new JournalSettings(directory, true, true, true, 1_000, 3_000, 1_000, 1 << 20, small));
    commits.start();
    append(1, 10);
    Future<Boolean> large = append(2, 2_500);

    assertThatThrownBy(() -> append(3, 10))
        .isInstanceOf(JournalException.Overloaded.class)
        .hasMessageContaining("-Xmx");

    disk.release(3);
    await(large);
    await(append(3, 10));
  }

  @Test
  void what_arrives_during_a_sync_forms_one_batch() throws Exception {
    Future<Boolean> first = append(1, 10);
    disk.release();
    await(first);
    Future<Boolean> last = append(2, 10);
    for (int number = 3; number <= 20; number++) {
      last = append(number, 10);
    }

    disk.release(2);
    await(last);

    assertThat(writes.get()).isLessThanOrEqualTo(3);
    assertThat(entries.get()).isEqualTo(20);
  }

  @Test
  void a_write_does_not_wait_for_good_for_as_many_as_there_were_before() throws Exception {
    Future<Boolean> busy = append(1, 10);
    for (int number = 2; number <= 20; number++) {
      busy = append(number, 10);
    }
    disk.release(2);
    await(busy);

    Future<Boolean> lone = append(21, 10);
    disk.release();

    await(lone);
  }

  @Test
  void a_full_queue_refuses_and_accepts_again_when_it_has_drained() throws Exception {
    append(1, 900);
    append(2, 900);
    Future<Boolean> third = append(3, 900);

    assertThatExceptionOfType(JournalException.Overloaded.class)
        .isThrownBy(() -> append(4, 900))
        .withMessageContaining("max-queued-bytes");

    disk.release(4);
    await(third);
    await(commits.pending());
    await(append(4, 10));
  }

  @Test
  void a_failed_write_is_final_for_all_queued_and_later_writes() {
    broken.set(true);
    Future<Boolean> failing = append(1, 900);
    Future<Boolean> queued = append(2, 900);

    disk.release();

    assertUnavailable(failing);
    assertUnavailable(queued);
    broken.set(false);
    disk.release(10);
    assertThatExceptionOfType(JournalException.Unavailable.class)
        .isThrownBy(() -> append(3, 10))
        .withMessageContaining("Input/output error")
        .withMessageContaining(directory.toString());
    assertThatExceptionOfType(JournalException.Unavailable.class).isThrownBy(commits::pending);
    assertThat(writes.get()).isEqualTo(1);
  }

  private static void assertUnavailable(Future<Boolean> durable) {
    assertThatExceptionOfType(JournalException.Unavailable.class).isThrownBy(() -> await(durable));
  }

  @Test
  void closing_commits_what_is_queued_and_refuses_what_comes_later() {
    Future<Boolean> queued = append(1, 10);
    disk.release(10);

    commits.close();

    assertThat(queued.isCompleted()).isTrue();
    assertThatExceptionOfType(JournalException.Unavailable.class).isThrownBy(() -> append(2, 10));
  }
}
