package io.troupe.sharding.size;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Group;
import io.troupe.actors.Troupe;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.sharding.ReplicatedSharding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.LoggerFactory;

/**
 * A node of shards; the first one also writes: first until there is as much as asked for, then
 * slowly. The test speaks to it by files.
 */
final class LargeStateNode {
  static final String SYSTEM = "large";
  static final String WRITER = "node-1";
  static final String FILLED = "filled";
  static final String RENEW = "renew";
  static final String RENEWED = "renewed";
  static final String END = "end";
  static final String RESULT = "result";

  private static final int WRITERS = 8;
  private static final long SLOW_BYTES_PER_SECOND = 5 << 20;

  private LargeStateNode() {}

  /**
   * Runs a node until it is killed.
   *
   * @param arguments the node's name, the directory of signs, how many bytes to write, and HOCON
   */
  public static void main(String[] arguments) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler(LargeStateNode::halt);
    Path directory = Path.of(arguments[1]);
    Config config = ConfigFactory.parseString(arguments[3]).withFallback(ConfigFactory.load());
    if (Files.exists(directory.resolve(arguments[0] + "-again"))) {
      config =
          ConfigFactory.parseString("troupe.sharding.bootstrap = command").withFallback(config);
    }
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), SYSTEM, config.resolve());
    ReplicatedSharding.get(system);
    if (!arguments[0].equals(WRITER)) {
      return;
    }
    long filled = Long.parseLong(arguments[2]);
    AtomicLong allowed = new AtomicLong(filled);
    AtomicLong longestNanos = new AtomicLong();
    EventWriter.Budget budget = new EventWriter.Budget(allowed, new AtomicLong(), longestNanos);
    AtomicLong acknowledged = new AtomicLong();
    for (int i = 0; i < WRITERS; i++) {
      EventWriter.start(system, "writer-" + i, budget, acknowledged);
    }
    while (acknowledged.get() * EventWriter.EVENT_BYTES < filled) {
      sleep();
    }
    say(directory, FILLED, "");
    longestNanos.set(0);
    long begun = System.nanoTime();
    while (!Files.exists(directory.resolve(END))) {
      long millis = (System.nanoTime() - begun) / 1_000_000;
      allowed.set(filled + SLOW_BYTES_PER_SECOND * millis / 1_000);
      if (Files.deleteIfExists(directory.resolve(RENEW))) {
        new Thread(() -> renew(system, directory), "renewing").start();
      }
      sleep();
    }
    say(directory, RESULT, String.valueOf(TimeUnit.NANOSECONDS.toMillis(longestNanos.get())));
  }

  /** What fails here is an error of the test, which must not go unnoticed. */
  private static void halt(Thread thread, Throwable failure) {
    LoggerFactory.getLogger(LargeStateNode.class).error("{} failed", thread, failure);
    Runtime.getRuntime().halt(1);
  }

  /** Takes node-3 in again, in all groups one after the other. */
  private static void renew(ActorSystem<?> system, Path directory) {
    for (Group<?, ?, ?> group : Troupe.get(system).groups()) {
      boolean isAsked = false;
      while (!isAsked) {
        try {
          group.renewMember(new NodeId("node-3")).toCompletableFuture().get(30, TimeUnit.SECONDS);
          isAsked = true;
        } catch (Exception again) {
          sleep();
        }
      }
      while (members(group).stage() != Members.Stage.SETTLED) {
        sleep();
      }
    }
    say(directory, RENEWED, "");
  }

  private static Members members(Group<?, ?, ?> group) {
    try {
      return group.status().toCompletableFuture().get(30, TimeUnit.SECONDS).members();
    } catch (Exception failed) {
      throw new IllegalStateException(failed);
    }
  }

  private static void say(Path directory, String sign, String text) {
    try {
      Path written = Files.writeString(directory.resolve(sign + ".part"), text);
      Files.move(written, directory.resolve(sign));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void sleep() {
    LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
  }
}
