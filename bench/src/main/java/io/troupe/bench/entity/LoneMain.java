package io.troupe.bench.entity;

import static java.util.stream.Collectors.joining;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkedNodes;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Nodes;
import io.troupe.sharding.ReplicatedSharding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.pekko.actor.typed.ActorSystem;

/** The program of one node of {@link LoneBenchmark}. A request begins with a {@link Step}. */
final class LoneMain implements ForkedJvm.Program {
  /** The requests, with the words that follow them. */
  enum Step {
    /** Is answered when all entities have answered this node. */
    READY,
    /** COUNTED: begins to count. */
    BEGIN,
    /** SECONDS RATE: stores one event at a time, and is answered with their rate and time. */
    STORE,
    /** Is answered with the counts since the beginning, as "NAME=COUNT" between tabs. */
    END
  }

  /** The things to count. Each has a run of its own, as counting messages takes CPU time. */
  enum Counted {
    /** The names are those of the threads, with one of the three endings below. */
    THREADS,
    /** The names are "ACTOR MESSAGE". */
    MESSAGES,
    SOCKETS
  }

  static final String WAITS = " waits";
  static final String PREEMPTIONS = " preemptions";
  static final String CPU_NANOS = " nanos";

  private static final int ENTITIES = 200;
  private static final int EVENT_BYTES = 100;
  private static final String SOCKET_WRITE = "jdk.SocketWrite";

  /** A count that is under way. */
  private interface Count {
    Map<String, Long> end() throws IOException;
  }

  private final Path directory;
  private final ActorSystem<Void> system;
  private final SplittableRandom random = new SplittableRandom(1);
  private Count count = Map::of;

  private LoneMain(Nodes.Place place, Path directory) {
    this.directory = directory;
    String settings = "troupe.data-dir = \"%s\"\n".formatted(directory) + ForkedNodes.SETTINGS;
    this.system =
        ShardingContestant.TROUPE.start(
            place.spec(), place.node(), settings + CountingMailbox.SETTINGS);
  }

  /** The arguments are those of a {@link Nodes.Place}. */
  public static void main(String[] arguments) {
    Nodes.Place place = Nodes.Place.of(arguments);
    System.exit(ForkedJvm.serve(directory -> new LoneMain(place, directory)) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) throws IOException {
    String[] words = request.split(" ", -1);
    return switch (Step.valueOf(words[0])) {
      case READY -> {
        IntStream.range(0, ENTITIES).mapToObj(this::ask).toList().forEach(CompletableFuture::join);
        yield new MeasuredRun(Map.of(), "");
      }
      case BEGIN -> {
        count = begin(Counted.valueOf(words[1]));
        yield new MeasuredRun(Map.of(), "");
      }
      case STORE -> store(Double.parseDouble(words[1]), Integer.parseInt(words[2]));
      case END ->
          new MeasuredRun(
              Map.of(),
              count.end().entrySet().stream().map(String::valueOf).collect(joining("\t")));
    };
  }

  private CompletableFuture<Tally.Answer> ask(int entity) {
    return Tally.ask(
            ReplicatedSharding.get(system),
            Tally.name(entity),
            /* isMore= */ true,
            EVENT_BYTES,
            Duration.ofMinutes(2))
        .toCompletableFuture();
  }

  /** An event waits for the answer to the one before, so that they share no work. */
  private MeasuredRun store(double seconds, int rate) {
    long beganNanos = System.nanoTime();
    long events = 0;
    CompletableFuture<?> last = CompletableFuture.completedFuture(0);
    do {
      last.join();
      long nextNanos = System.nanoTime() + Duration.ofSeconds(1).toNanos() / rate;
      last = ask(random.nextInt(ENTITIES));
      events++;
      while (nextNanos - System.nanoTime() > 0) {
        LockSupport.parkNanos(nextNanos - System.nanoTime());
      }
    } while ((System.nanoTime() - beganNanos) / 1e9 < seconds);
    last.join();
    double took = (System.nanoTime() - beganNanos) / 1e9;
    return new MeasuredRun(Map.of(Figure.RATE, events / took, Figure.SECONDS, took), "");
  }

  private Count begin(Counted counted) throws IOException {
    return switch (counted) {
      case THREADS -> threads();
      case MESSAGES -> messages();
      case SOCKETS -> sockets();
    };
  }

  private static Count threads() throws IOException {
    Map<Path, ThreadUse.Named> before = ThreadUse.read();
    return () -> {
      Map<String, Long> counts = new HashMap<>();
      ThreadUse.since(before)
          .forEach((name, use) -> {
            counts.put(name + WAITS, use.waits());
            counts.put(name + PREEMPTIONS, use.preemptions());
            counts.put(name + CPU_NANOS, use.cpuNanos());
          });
      return counts;
    };
  }

  private static Count messages() {
    CountingMailbox.begin();
    return () -> {
      Map<String, Long> counts = new HashMap<>();
      CountingMailbox.end()
          .forEach((kind, sent) ->
              counts.merge(
                  kind.receiver() + " " + kind.message().getSimpleName(),
                  sent.longValue(),
                  Long::sum));
      return counts;
    };
  }

  private Count sockets() {
    Path file = directory.resolve("sockets.jfr");
    Recording recording = new Recording();
    recording.enable(SOCKET_WRITE).withoutThreshold().withoutStackTrace();
    recording.start();
    return () -> {
      try (recording) {
        recording.stop();
        recording.dump(file);
      }
      return Map.of(
          SOCKET_WRITE,
          RecordingFile.readAllEvents(file).stream()
              .filter(event -> event.getEventType().getName().equals(SOCKET_WRITE))
              .count());
    };
  }
}
