package io.troupe.actors.internal.cycle;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CyclePoolTest {
  private static final long FOR_EVER = Duration.ofDays(1).toNanos();

  private final List<CyclePool> pools = new ArrayList<>();
  private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
  private final AtomicInteger threads = new AtomicInteger();
  private final Semaphore begun = new Semaphore(0);
  private final Semaphore mayEnd = new Semaphore(0);

  private CyclePool pool(int size, long maxWaitNanos, long blockedAfterNanos) {
    CyclePool pool =
        new CyclePool(
            new CyclePool.Settings(size, maxWaitNanos, blockedAfterNanos),
            work -> {
              Thread thread = new Thread(work, "cycle-" + threads.incrementAndGet());
              thread.setUncaughtExceptionHandler((where, thrown) -> uncaught.add(thrown));
              return thread;
            });
    pools.add(pool);
    return pool;
  }

  private void block() {
    begun.release();
    mayEnd.acquireUninterruptibly();
  }

  private void awaitBegun(int count) throws InterruptedException {
    assertThat(begun.tryAcquire(count, 60, SECONDS)).isTrue();
  }

  @AfterEach
  void endPools() throws InterruptedException {
    mayEnd.release(Short.MAX_VALUE);
    pools.forEach(CyclePool::shutdown);
    for (CyclePool pool : pools) {
      assertThat(pool.awaitTermination(60, SECONDS)).isTrue();
    }
  }

  @Test
  void tasks_that_have_not_waited_long_share_one_thread() throws InterruptedException {
    CyclePool pool = pool(8, FOR_EVER, FOR_EVER);
    pool.execute(this::block);
    awaitBegun(1);

    for (int i = 0; i < 100; i++) {
      pool.execute(begun::release);
    }
    mayEnd.release();

    awaitBegun(100);
    assertThat(threads).hasValue(1);
  }

  @Test
  void tasks_that_have_waited_get_further_threads_up_to_the_limit() throws InterruptedException {
    CyclePool pool = pool(3, 0, FOR_EVER);

    for (int i = 0; i < 10; i++) {
      pool.execute(this::block);
    }

    awaitBegun(3);
    pool.replaceBlocked();
    assertThat(threads).hasValue(3);
  }

  @Test
  void another_dispatcher_is_woken_at_the_end_of_the_cycle() throws InterruptedException {
    CyclePool pool = pool(1, FOR_EVER, FOR_EVER);
    CyclePool other = pool(1, FOR_EVER, FOR_EVER);

    pool.execute(() -> {
      other.execute(begun::release);
      pool.execute(this::block);
    });

    awaitBegun(1);
    assertThat(threads).hasValue(1);
    mayEnd.release();
    awaitBegun(1);
  }

  @Test
  void what_a_blocked_thread_had_put_off_is_done_by_the_one_that_replaces_it()
      throws InterruptedException {
    CyclePool pool = pool(1, FOR_EVER, 0);
    CyclePool other = pool(1, FOR_EVER, FOR_EVER);
    pool.execute(() -> {
      CyclePool.at(Step.SEND, begun::release);
      other.execute(begun::release);
      pool.execute(begun::release);
      block();
    });
    awaitBegun(1);

    pool.replaceBlocked();

    awaitBegun(3);
  }

  @Test
  void only_so_many_blocked_threads_are_replaced() throws InterruptedException {
    CyclePool pool = pool(1, FOR_EVER, 0);
    for (int i = 0; i <= CyclePool.MAX_EXTRA_THREADS; i++) {
      pool.execute(this::block);
      awaitBegun(1);
      pool.replaceBlocked();
    }

    pool.execute(begun::release);
    pool.replaceBlocked();

    assertThat(threads).hasValue(1 + CyclePool.MAX_EXTRA_THREADS);
    mayEnd.release();
    awaitBegun(1);
  }

  @Test
  void a_thread_without_a_cycle_puts_nothing_off() {
    CyclePool.at(Step.SEND, begun::release);

    assertThat(begun.availablePermits()).isEqualTo(1);
  }

  @Test
  void a_task_that_throws_or_interrupts_does_not_disturb_the_next() throws Exception {
    CyclePool pool = pool(1, FOR_EVER, FOR_EVER);
    Error thrown = new StackOverflowError();

    pool.execute(() -> {
      Thread.currentThread().interrupt();
      throw thrown;
    });

    assertThat(pool.submit(Thread::interrupted).get(60, SECONDS)).isFalse();
    assertThat(uncaught).containsExactly(thrown);
  }

  @Test
  void a_pool_that_ends_runs_what_it_has_and_takes_no_more() throws InterruptedException {
    CyclePool pool = pool(1, FOR_EVER, FOR_EVER);
    pool.execute(this::block);
    pool.execute(begun::release);

    pool.shutdown();
    mayEnd.release();

    awaitBegun(2);
    assertThatThrownBy(() -> pool.execute(begun::release))
        .isInstanceOf(RejectedExecutionException.class);
  }

  /** Nobody calls {@code replaceBlocked}, which would hide a thread that was not woken. */
  @ParameterizedTest
  @CsvSource({"1, 1000000", "3, 10000", "3, 0"})
  void no_task_is_lost_between_pools(int size, long maxWaitNanos) throws InterruptedException {
    List<CyclePool> three =
        List.of(
            pool(size, maxWaitNanos, FOR_EVER),
            pool(size, maxWaitNanos, FOR_EVER),
            pool(size, maxWaitNanos, FOR_EVER));
    CountDownLatch ended = new CountDownLatch(5);

    for (int chain = 1; chain <= 5; chain++) {
      pass(three, 4_000 + chain, ended);
    }

    assertThat(ended.await(60, SECONDS)).isTrue();
  }

  private static void pass(List<CyclePool> among, int left, CountDownLatch ended) {
    Runnable next = () -> pass(among, left - 1, ended);
    if (left == 0) {
      ended.countDown();
    } else if (left % 5 == 0) {
      CyclePool.at(Step.values()[left % 3], next);
    } else {
      among.get(left / 2 % 3).execute(next);
    }
  }
}
