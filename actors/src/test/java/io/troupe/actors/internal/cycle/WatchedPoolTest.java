package io.troupe.actors.internal.cycle;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WatchedPoolTest {
  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseString("troupe.dispatcher.thread-pool-executor.fixed-pool-size = 1")
              .withFallback(ManualTime.config()));
  private final Semaphore mayEnd = new Semaphore(0);

  @AfterEach
  void end() {
    mayEnd.release();
    kit.shutdownTestKit();
  }

  @Test
  void a_blocked_thread_is_replaced_also_under_manual_time() throws InterruptedException {
    Executor dispatcher =
        kit.system().dispatchers().lookup(DispatcherSelector.fromConfig("troupe.dispatcher"));
    Semaphore done = new Semaphore(0);

    dispatcher.execute(() -> mayEnd.acquireUninterruptibly());
    dispatcher.execute(() -> done.release());

    assertThat(done.tryAcquire(60, SECONDS)).isTrue();
  }
}
