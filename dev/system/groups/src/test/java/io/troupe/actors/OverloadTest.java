package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Outcome.Committed;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.Outcome.Rejected;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class OverloadTest {
  private static final int CLIENTS = 40_000;

  @TempDir Path directory;
  private TestNode node;
  private Group<String, String, String> group;
  private final BlockingQueue<Outcome<String>> outcomes = new LinkedBlockingQueue<>();
  private final CountDownLatch released = new CountDownLatch(1);

  private void start(String settings) {
    node = new TestNode(directory, "troupe.client.request-timeout = 1s\n" + settings);
    group =
        Troupe.get(node.kit.system())
            .start(
                ReplicatedGroup.of("slow", Slow::new, Codec.utf8(), Codec.utf8(), Codec.utf8()),
                ConfigFactory.parseString("voters = [node-1]"));
    until("a first commit", () -> get(group.write("")) instanceof Committed);
  }

  @AfterEach
  void stop() {
    released.countDown();
    node.close();
  }

  /** Clients who never stop asking have four times as much waiting as can be done in time. */
  @Test
  @Timeout(60)
  void in_an_overload_what_can_be_done_in_time_is_done_and_the_rest_refused() throws Exception {
    start("");
    for (int i = 0; i < CLIENTS; i++) {
      ask("");
    }
    skip(2 * CLIENTS);

    awaitOne(Committed.class::isInstance);
    awaitOne(refused()::equals);
  }

  @Test
  void a_machine_that_hangs_leaves_nobody_without_an_outcome() throws Exception {
    start("");
    ask("hang");
    for (int i = 0; i < 10; i++) {
      ask("");
    }

    for (int i = 0; i < 11; i++) {
      assertThat(outcomes.take()).isNotInstanceOf(Committed.class);
    }
  }

  /** The group comes to rest while the first caller waits in vain. */
  @Test
  void a_leader_at_rest_refuses_what_waits_too_long_for_its_machine() {
    start("troupe.dispatcher.fork-join-executor.parallelism-min = 2");
    until("hanging", () -> get(group.write("hang")), outcome -> !(outcome instanceof Rejected));

    // After a pause of the node, the caller may be told that its time is over before it is refused.
    assertThat(
            until(
                "certain outcome",
                () -> get(group.write("")),
                outcome -> !(outcome instanceof Outcome.Unknown)))
        .isEqualTo(refused());
  }

  private static Outcome<String> refused() {
    return new Rejected<>(
        Reason.OVERLOADED,
        "the request waited at the leader for over half of troupe.client.request-timeout");
  }

  private void ask(String command) {
    group.write(command).thenAccept(outcomes::add);
  }

  private void awaitOne(Predicate<Outcome<String>> wanted) throws InterruptedException {
    while (!wanted.test(next())) {
      // another will come
    }
  }

  private void skip(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      next();
    }
  }

  /** Returns the next outcome; whoever got it asks again. */
  private Outcome<String> next() throws InterruptedException {
    Outcome<String> next = outcomes.take();
    ask("");
    return next;
  }

  /** Takes a tenth of a millisecond for each command, and for "hang" until the test ends. */
  private final class Slow implements StateMachine<String, String, String> {
    @Override
    public String apply(String command, long index) {
      long untilNanos = System.nanoTime() + Duration.ofNanos(100_000).toNanos();
      while (System.nanoTime() - untilNanos < 0) {
        Thread.onSpinWait();
      }
      if (command.equals("hang")) {
        try {
          released.await();
        } catch (InterruptedException e) {
          throw new IllegalStateException(e);
        }
      }
      return "";
    }

    @Override
    public String query(String query) {
      return "";
    }

    @Override
    public SnapshotWriter snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream snapshot) {}
  }
}
