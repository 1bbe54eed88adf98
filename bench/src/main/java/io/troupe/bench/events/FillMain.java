package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.RunFailed;
import io.troupe.persistence.Directories;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.multijvm.Waiting;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;

/**
 * The node of {@link FillBenchmark}. A request is a number of seconds to write for, or a {@link
 * Task}, which is answered with a sentence.
 */
final class FillMain implements ForkedJvm.Program {
  /** The work on the full store, in its order. */
  enum Task {
    HEAP,
    RESTART,
    RECOVER,
    SCAN,
    ERASE,
    BACKUP,
    COPY
  }

  private static final int SAMPLES = 1_000;
  private static final Duration MAX_COPY_TIME = Duration.ofMinutes(30);

  /** As many as move at once. */
  static final int COPIED_SHARDS = 4;

  /** The number of the entity that is stored only to be erased. */
  private static final int ERASED = -1;

  private final Path directory;
  private final Application nodes;
  private final Accounts running;
  private final FillLoad load;

  private FillMain(Path directory, long bytes, int ids, int shards) throws IOException {
    this.directory = directory;
    this.nodes =
        new Application(
            new Deployment(Store.TROUPE, 1, 0, shards),
            Files.createDirectory(directory.resolve("data")));
    this.running = new Accounts(nodes, Account.TYPE, "usual", FillLoad.RUNNING);
    this.load = new FillLoad(nodes, running, bytes, ids);
    load.start();
  }

  /** Arguments: bytes of all events, number of sleeping entities, number of shards. */
  public static void main(String[] arguments) {
    long bytes = Long.parseLong(arguments[0]);
    int ids = Integer.parseInt(arguments[1]);
    int shards = Integer.parseInt(arguments[2]);
    System.exit(ForkedJvm.serve(directory -> new FillMain(directory, bytes, ids, shards)) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) throws IOException {
    if (Character.isDigit(request.charAt(0))) {
      Waiting.pause((long) (Double.parseDouble(request) * 1e9));
      return load.takeFigures();
    }
    load.stop();
    String sentence =
        switch (Task.valueOf(request)) {
          case HEAP -> heap();
          case RESTART -> restart();
          case RECOVER -> recover();
          case SCAN -> scan();
          case ERASE -> erase();
          case BACKUP -> backup();
          case COPY -> copy();
        };
    return new MeasuredRun(Map.of(), sentence);
  }

  private String heap() {
    System.gc();
    return "With %,d sleeping and %,d running entities, the node has %,d MiB of live heap and %.1f GB of files."
        .formatted(
            load.ids(),
            FillLoad.RUNNING,
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
            gigabytesIn(directory.toFile()));
  }

  private String restart() {
    nodes.stopNodes();
    long began = System.nanoTime();
    nodes.startNodes();
    running.start(SAMPLES);
    return "After a restart, %,d entities had recovered within %.1f s."
        .formatted(SAMPLES, secondsSince(began));
  }

  private String recover() {
    AtomicInteger asked = new AtomicInteger();
    Done done =
        ClosedLoop.run(
            1,
            () -> asked.getAndIncrement() < Math.min(SAMPLES, load.ids()),
            (caller, number) -> wake(ThreadLocalRandom.current().nextInt(load.ids())));
    require(done.failures() == 0, "a sleeping entity has not recovered");
    running.checkCounts();
    if (load.ids() == 0) {
      return "The running entities have all their events.";
    }
    return "A sleeping entity answers in %.1f ms (p50) and %.1f ms (p99). The running entities have all their events."
        .formatted(
            done.latencies().getValueAtPercentile(50) / 1e6,
            done.latencies().getValueAtPercentile(99) / 1e6);
  }

  private CompletionStage<?> wake(int number) {
    return nodes
        .sharding(0)
        .entityRefFor(Account.TYPE, History.entityId(number))
        .ask(Account.Get::new, Duration.ofSeconds(20))
        .thenAccept(reply -> require(reply.count() == 1, "entity " + number + " lacks its event"));
  }

  private String scan() {
    long began = System.nanoTime();
    int found =
        nodes
            .readJournal(CurrentPersistenceIdsQuery.class)
            .currentPersistenceIds()
            .runFold(
                0, (count, id) -> id.contains(History.PREFIX) ? count + 1 : count, nodes.system(0))
            .toCompletableFuture()
            .join();
    require(found == load.ids(), found + " of " + load.ids() + " ids were listed");
    return "All ids were listed in %.0f s.".formatted(secondsSince(began));
  }

  private String erase() {
    new History(nodes.system(0)).add(ERASED, Account.LONG_TEXT_LENGTH).toCompletableFuture().join();
    load.start();
    long began = System.nanoTime();
    await(
        ShardingAdmin.get(nodes.system(0))
            .erase(Account.TYPE.name(), History.entityId(ERASED), progress -> {}));
    return "An erasure took %.0f s. %s".formatted(secondsSince(began), writers());
  }

  private String backup() throws IOException {
    Path target = Files.createDirectory(directory.resolve("backup"));
    long began = System.nanoTime();
    await(ShardingAdmin.get(nodes.system(0)).backup(target.toUri(), true, progress -> {}));
    String sentence =
        "A backup of %.1f GB took %.0f s."
            .formatted(gigabytesIn(target.toFile()), secondsSince(began));
    Directories.deleteAll(target);
    return sentence;
  }

  private String copy() throws IOException {
    load.start();
    try (ForkedJvm second = JoiningMain.fork(nodes, directory)) {
      long began = System.nanoTime();
      double gigabytes = 0;
      while (copiedShards() < COPIED_SHARDS) {
        require(secondsSince(began) < MAX_COPY_TIME.toSeconds(), "the shards were not copied");
        Waiting.pause(Duration.ofSeconds(1).toNanos());
        gigabytes = second.ask("size").get(Figure.GIGABYTES);
      }
      String sentence =
          "A node in another JVM had its first %d shards after %.0f s, and %.1f GB of state. %s"
              .formatted(COPIED_SHARDS, secondsSince(began), gigabytes, writers());
      load.stop();
      return sentence;
    } catch (RunFailed failed) {
      throw new IOException(failed);
    }
  }

  private long copiedShards() {
    return Waiting.get(ShardingAdmin.get(nodes.system(0)).status())
        .placement()
        .table()
        .replicas()
        .stream()
        .filter(holders -> holders.size() > 1)
        .count();
  }

  private String writers() {
    MeasuredRun run = load.takeFigures();
    return "Meanwhile the writers stored %,.0f events/s, with a longest silence of %,.0f ms."
        .formatted(run.get(Figure.RATE), run.get(Figure.SILENCE_MILLIS));
  }

  private static void await(CompletionStage<? extends AdminResult<?>> job) {
    AdminResult<?> result = job.toCompletableFuture().join();
    require(result instanceof AdminResult.Done, result.toString());
  }

  private static void require(boolean isRight, String failure) {
    if (!isRight) {
      throw new IllegalStateException(failure);
    }
  }

  /** A file that is deleted meanwhile counts as empty. */
  static double gigabytesIn(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length() / 1e9
        : Stream.of(children).mapToDouble(FillMain::gigabytesIn).sum();
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  @Override
  public void close() {
    nodes.close();
  }
}
