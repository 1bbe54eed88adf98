package io.troupe.sharding.size;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ViewPage;
import io.troupe.sharding.ViewRow;
import io.troupe.sharding.Views;
import io.troupe.sharding.size.Tally.Counts;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.LoggerFactory;

/**
 * A node of {@link SmallNodesTest}, with one caller that gives its own entities a command each, in
 * turns. The test asks by a file with the node's name and a question, and the node answers in a
 * file whose name also ends with {@link #ANSWER}.
 */
final class SmallNode {
  static final String SYSTEM = "small";
  static final int ENTITIES = 300;

  static final String ANSWER = ".answer";

  /** Asks for the bytes of the heap that are live. */
  static final String HEAP = ".heap";

  /** Asks for a full backup in {@link #BACKUPS}. The answer is "done", or else the result. */
  static final String BACKUP = ".backup";

  /** Asks for the view, with one line for each row. */
  static final String VIEW = ".view";

  /** Ends the caller, which answers with the number of its commands. */
  static final String END = ".end";

  /** Has a number of commands that were answered. A restarted caller repeats the later ones. */
  static final String PROGRESS = ".progress";

  static final String BACKUPS = "backups";

  private static final int COMMANDS_BETWEEN_READS = 50;
  private static final int MAX_ATTEMPTS = 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

  private final String name;
  private final Path directory;
  private final ActorSystem<?> system;

  private SmallNode(String name, Path directory, ActorSystem<?> system) {
    this.name = name;
    this.directory = directory;
    this.system = system;
  }

  /**
   * Runs a node until it is killed.
   *
   * @param arguments its name, the directory of all nodes, nanoseconds between commands, and HOCON
   */
  public static void main(String[] arguments) {
    Thread.setDefaultUncaughtExceptionHandler(SmallNode::halt);
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(), SYSTEM, ConfigFactory.load(ConfigFactory.parseString(arguments[3])));
    Tally.init(system);
    SmallNode node = new SmallNode(arguments[0], Path.of(arguments[1]), system);
    new Thread(() -> node.call(Long.parseLong(arguments[2])), "caller").start();
    while (true) {
      node.answer(HEAP, SmallNode::liveHeapBytes);
      node.answer(BACKUP, node::backUp);
      node.answer(VIEW, node::view);
      Waiting.pause(BETWEEN_LOOKS.toNanos());
    }
  }

  static String entity(String node, int number) {
    return node + "-" + number;
  }

  static String row(String entity, Counts counts) {
    return entity + " " + counts;
  }

  private void call(long pauseNanos) {
    Views.get(system).whenReady(Tally.COUNTS, progress -> {}).toCompletableFuture().join();
    int next = progress(directory, name);
    int repeatedUntil = next + COMMANDS_BETWEEN_READS;
    while (next < repeatedUntil || !Files.exists(directory.resolve(name + END))) {
      long beganNanos = System.nanoTime();
      Counts counts = add(next);
      if (counts.added() != next / ENTITIES + 1) {
        throw new IllegalStateException("command " + next + " was answered with " + counts);
      }
      next++;
      if (next % COMMANDS_BETWEEN_READS == 0) {
        write(name + PROGRESS, next);
        requireInView(counts);
      }
      Waiting.pause(pauseNanos - (System.nanoTime() - beganNanos));
    }
    write(name + END + ANSWER, next);
  }

  private Counts add(int number) {
    for (int attempt = 1; ; attempt++) {
      try {
        return ReplicatedSharding.get(system)
            .entityRefOnce(Tally.TYPE, entity(name, number % ENTITIES), "command-" + number)
            .<Counts>ask(Tally.Add::new, TIMEOUT)
            .toCompletableFuture()
            .join();
      } catch (CompletionException failed) {
        if (attempt == MAX_ATTEMPTS) {
          throw failed;
        }
        LoggerFactory.getLogger(SmallNode.class).warn("Asking again after {}", failed.toString());
      }
    }
  }

  private void requireInView(Counts counts) {
    ViewPage<Counts> highest =
        Views.get(system)
            .read(Tally.COUNTS.all().descending().limit(1))
            .toCompletableFuture()
            .join();
    if (highest.rows().get(0).value().added() < counts.added()) {
      throw new IllegalStateException("the view lacks " + counts + ": " + highest);
    }
  }

  private String view() {
    List<ViewRow<Counts>> rows =
        Views.get(system).read(Tally.COUNTS.all().limit(1_000)).toCompletableFuture().join().rows();
    return rows.stream()
        .map(row -> row(row.entityId(), row.value()))
        .collect(Collectors.joining("\n"));
  }

  private String backUp() {
    AdminResult<?> result =
        ShardingAdmin.get(system)
            .backup(directory.resolve(BACKUPS).toUri(), /* full= */ true, progress -> {})
            .toCompletableFuture()
            .join();
    return result instanceof AdminResult.Done ? "done" : result.toString();
  }

  private static long liveHeapBytes() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .map(MemoryPoolMXBean::getCollectionUsage)
        .mapToLong(usage -> usage.getUsed())
        .sum();
  }

  private void answer(String question, Supplier<Object> answer) {
    if (directory.resolve(name + question).toFile().delete()) {
      write(name + question + ANSWER, answer.get());
    }
  }

  /** Returns about how many commands of a node's caller were answered. */
  static int progress(Path directory, String node) {
    Path file = directory.resolve(node + PROGRESS);
    try {
      return Files.exists(file) ? Integer.parseInt(Files.readString(file)) : 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(String file, Object value) {
    try {
      Path part = Files.writeString(directory.resolve(file + ".part"), value.toString());
      Files.move(part, directory.resolve(file), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void halt(Thread thread, Throwable failure) {
    LoggerFactory.getLogger(SmallNode.class).error("{} failed", thread, failure);
    Runtime.getRuntime().halt(1);
  }
}
