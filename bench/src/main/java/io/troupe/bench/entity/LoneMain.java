package io.troupe.bench.entity;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.Table;
import io.troupe.sharding.ReplicatedSharding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

/**
 * The program of {@link LoneBenchmark}: three nodes that store one event at a time. A request is
 * "STEP EVENTS RATE". The text of an answer is a table, with tabs for the ends of its lines.
 */
final class LoneMain implements ForkedJvm.Program {
  /** What is counted. Each has a run of its own, as counting messages takes CPU time. */
  enum Step {
    THREADS,
    MESSAGES,
    SOCKETS
  }

  private static final int ENTITIES = 200;
  private static final int EVENT_BYTES = 100;

  /** A table leaves out what happens less often for each event. */
  private static final double RARE = 0.05;

  /** The journal's two answers to an entity bypass a mailbox whose class Troupe does not know. */
  private static final double UNSEEN = 2;

  private final Path directory;
  private final Nodes nodes;
  private final SplittableRandom random = new SplittableRandom(1);

  private LoneMain(Path directory) {
    this.directory = directory;
    ClusterSpec spec = ClusterSpec.onFreePorts(directory);
    this.nodes =
        new Nodes(
            ClusterSpec.NODES,
            node -> ShardingContestant.TROUPE.start(spec, node, CountingMailbox.SETTINGS));
    IntStream.range(0, ENTITIES).mapToObj(this::ask).toList().forEach(CompletableFuture::join);
  }

  public static void main(String[] arguments) {
    ForkedJvm.shareTheCommonPool();
    System.exit(ForkedJvm.serve(LoneMain::new) ? 0 : 1);
  }

  private CompletableFuture<Tally.Answer> ask(int entity) {
    return Tally.ask(
            ReplicatedSharding.get(nodes.system(random.nextInt(ClusterSpec.NODES))),
            Tally.name(entity),
            /* isMore= */ true,
            EVENT_BYTES,
            Duration.ofMinutes(1))
        .toCompletableFuture();
  }

  /** An event waits for the answer to the one before, so that they share no work. */
  private void store(int events, int rate) {
    CompletableFuture<?> last = CompletableFuture.completedFuture(0);
    for (int event = 0; event < events; event++) {
      last.join();
      long nextNanos = System.nanoTime() + Duration.ofSeconds(1).toNanos() / rate;
      last = ask(random.nextInt(ENTITIES));
      while (nextNanos - System.nanoTime() > 0) {
        LockSupport.parkNanos(nextNanos - System.nanoTime());
      }
    }
    last.join();
  }

  @Override
  public MeasuredRun answer(String request) throws IOException {
    String[] words = request.split(" ", -1);
    int events = Integer.parseInt(words[1]);
    Runnable load = () -> store(events, Integer.parseInt(words[2]));
    return switch (Step.valueOf(words[0])) {
      case THREADS -> threads(load, events);
      case MESSAGES -> messages(load, events);
      case SOCKETS -> sockets(load, events);
    };
  }

  private static MeasuredRun threads(Runnable load, double events) throws IOException {
    long beganNanos = System.nanoTime();
    Map<String, ThreadUse> byName = ThreadUse.during(load);
    Table table =
        new Table()
            .text("threads")
            .column("waits", "%.1f")
            .column("preemptions", "%.1f")
            .column("us CPU", "%.0f");
    byName.forEach(
        (name, use) -> {
          if (use.waits() / events >= RARE) {
            table.row(
                name,
                use.waits() / events,
                use.preemptions() / events,
                use.cpuNanos() / 1e3 / events);
          }
        });
    ThreadUse all = byName.values().stream().reduce(ThreadUse.NONE, ThreadUse::plus);
    Map<Figure, Double> figures = new HashMap<>();
    figures.put(Figure.RATE, events * 1e9 / (System.nanoTime() - beganNanos));
    figures.put(Figure.WAITS, all.waits() / events);
    figures.put(Figure.SWITCHES, (all.waits() + all.preemptions()) / events);
    figures.put(Figure.CPU_MICROS, all.cpuNanos() / 1e3 / events);
    return new MeasuredRun(figures, table.toString().replace('\n', '\t'));
  }

  private static MeasuredRun messages(Runnable load, double events) {
    Map<CountingMailbox.Kind, Integer> counts = CountingMailbox.during(load);
    Table table = new Table().text("actor").text("message").column("for each event", "%.2f");
    counts.entrySet().stream()
        .filter(count -> count.getValue() / events >= RARE)
        .sorted(Comparator.comparing(count -> count.getKey().toString()))
        .forEach(
            count ->
                table.row(
                    count.getKey().receiver(),
                    count.getKey().message().getSimpleName(),
                    count.getValue() / events));
    table.row("tally-N", "the journal's answers", UNSEEN);
    double all = UNSEEN + counts.values().stream().mapToInt(Integer::intValue).sum() / events;
    return new MeasuredRun(Map.of(Figure.MESSAGES, all), table.toString().replace('\n', '\t'));
  }

  private MeasuredRun sockets(Runnable load, double events) throws IOException {
    Path file = directory.resolve("sockets.jfr");
    String write = "jdk.SocketWrite";
    try (Recording recording = new Recording()) {
      recording.enable(write).withoutThreshold().withoutStackTrace();
      recording.start();
      load.run();
      recording.stop();
      recording.dump(file);
    }
    long writes =
        RecordingFile.readAllEvents(file).stream()
            .filter(event -> event.getEventType().getName().equals(write))
            .count();
    return new MeasuredRun(Map.of(Figure.SOCKET_WRITES, writes / events), "");
  }

  @Override
  public void close() {
    nodes.close();
  }
}
