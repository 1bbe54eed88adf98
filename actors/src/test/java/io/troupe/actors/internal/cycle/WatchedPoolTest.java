package io.troupe.actors.internal.cycle;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.concurrent.ExecutionContext;

class WatchedPoolTest {
  private final Semaphore mayEnd = new Semaphore(0);
  private ActorTestKit kit;

  @AfterEach
  void end() {
    mayEnd.release(2);
    kit.shutdownTestKit();
  }

  private void start(Config more) {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseString("troupe.dispatcher.thread-pool-executor.fixed-pool-size = 1")
                .withFallback(more));
  }

  private void assertBlockedThreadIsReplaced() throws InterruptedException {
    Executor dispatcher =
        kit.system().dispatchers().lookup(DispatcherSelector.fromConfig("troupe.dispatcher"));
    Semaphore done = new Semaphore(0);

    dispatcher.execute(() -> mayEnd.acquireUninterruptibly());
    dispatcher.execute(() -> done.release());

    assertThat(done.tryAcquire(60, SECONDS)).isTrue();
  }

  @Test
  void a_blocked_thread_is_replaced_also_under_manual_time() throws InterruptedException {
    start(ManualTime.config());
    assertBlockedThreadIsReplaced();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10ms", "100ms"})
  void a_blocked_thread_is_replaced_whatever_the_tick_of_the_scheduler(String tick)
      throws InterruptedException {
    start(ConfigFactory.parseString("pekko.scheduler.tick-duration = " + tick));
    assertBlockedThreadIsReplaced();
  }

  @Test
  void a_blocked_thread_is_replaced_while_the_scheduler_is_stuck() throws InterruptedException {
    start(ConfigFactory.empty());
    Semaphore isStuck = new Semaphore(0);
    Runnable block =
        () -> {
          isStuck.release();
          mayEnd.acquireUninterruptibly();
        };
    kit.scheduler().scheduleOnce(Duration.ofMillis(1), block, ExecutionContext.parasitic$.MODULE$);
    assertThat(isStuck.tryAcquire(60, SECONDS)).isTrue();

    assertBlockedThreadIsReplaced();
  }
}
