package io.troupe.bench.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.Directories;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.internal.data.backup.format.BackupWriter;
import io.troupe.sharding.internal.data.backup.format.Targets;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Serialized;
import io.troupe.sharding.spi.BackupTarget;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import troupe.shaded.protobuf.ByteString;

/**
 * One backup and its restore, of entities with one event of 1 KB each. The store is filled from a
 * generated backup, whose ids are shuffled: so they lie on disk as if they had been written in a
 * random order.
 */
public final class BackupRun {
  /** The first lines of a table of {@link #row}s. */
  public static final String HEADING =
      """
      | entities | MB | backup s | restore s | events/s without | beside it | kept \
      | longest wait without, ms | beside it | increment s | its KB |
      |--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|\
      """;

  private static final int NODES = 3;
  private static final int EVENT_BYTES = 1_024;
  private static final int SAMPLES = 100;

  /** A real backup has the records of so many shards side by side. */
  private static final int SHARDS_AT_ONCE = 4;

  /** The offsets of the generated events are so far apart, as at 10,000 events in a second. */
  private static final long MICROS_BETWEEN_EVENTS = 100;

  /** The writers' work in some time. */
  private record Turn(long events, long longestNanos, long nanos) {
    Turn plus(Turn other) {
      return new Turn(
          events + other.events, Math.max(longestNanos, other.longestNanos), nanos + other.nanos);
    }

    double rate() {
      return events * 1e9 / nanos;
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
  private final Path directory;
  private final int entities;
  private final String maxRate;
  private List<Integer> httpPorts = List.of();
  private long turnNanos;

  /**
   * @param maxRate empty for the default
   */
  public BackupRun(Path directory, int entities, String maxRate) {
    this.directory = directory;
    this.entities = entities;
    this.maxRate = maxRate;
  }

  /** Runs it, and returns its line of the table. Fails if the restored store lacks an entity. */
  public String row(int writers, Duration warmUp, Duration turn) throws IOException {
    Path generated = directory.resolve("generated");
    Path backups = directory.resolve("backups");
    Turn without;
    Turn beside;
    Turn increment;
    long[] fullSize;
    long[] incrementSize;
    try (JvmGroup nodes = nodes("first")) {
      announce("filling the store");
      nodes.startAll();
      generate(generated);
      awaitPlaced(nodes);
      ask(0, "restore", generated);
      Directories.deleteAll(generated);
      IntStream.range(0, NODES).forEach(node -> ask(node, "write", writers));
      announce("warming up");
      pass(warmUp);
      announce("writing");
      Turn before = pass(turn);
      announce("backing up");
      fullSize = ask(0, "backup", backups);
      beside = endTurn();
      announce("writing");
      without = before.plus(pass(turn));
      announce("taking an increment");
      incrementSize = ask(0, "backup", backups);
      increment = endTurn();
    }
    Directories.deleteAll(directory.resolve("first"));
    if (fullSize[0] < entities) {
      throw new IllegalStateException("the backup has only " + fullSize[0] + " records");
    }
    long restoreNanos = restore(backups);
    Directories.deleteAll(directory);
    return String.format(
        Locale.ROOT,
        "| %,d | %,.0f | %.1f | %.1f | %,.0f | %,.0f | %.0f %% | %.0f | %.0f | %.1f | %,.0f |",
        entities,
        fullSize[1] / 1e6,
        beside.nanos() / 1e9,
        restoreNanos / 1e9,
        without.rate(),
        beside.rate(),
        100 * beside.rate() / without.rate(),
        without.longestNanos() / 1e6,
        beside.plus(increment).longestNanos() / 1e6,
        increment.nanos() / 1e9,
        incrementSize[1] / 1e3);
  }

  private long restore(Path backups) throws IOException {
    try (JvmGroup nodes = nodes("second")) {
      nodes.startAll();
      awaitPlaced(nodes);
      announce("restoring");
      long beganNanos = System.nanoTime();
      ask(0, "restore", backups);
      long tookNanos = System.nanoTime() - beganNanos;
      for (long sample = 0; sample < SAMPLES; sample++) {
        String entity = TallyCluster.name((int) (sample * entities / SAMPLES));
        if (ask(1, "count", entity)[0] != 1) {
          throw new IllegalStateException(entity + " is not restored");
        }
      }
      return tookNanos;
    }
  }

  private void generate(Path target) throws IOException {
    SplittableRandom random = new SplittableRandom(entities);
    long now = System.currentTimeMillis();
    try (BackupTarget opened = Targets.open(target.toUri())) {
      BackupWriter writer = BackupWriter.full(opened, now, random);
      byte[] payload = new byte[EVENT_BYTES];
      long passed = 0;
      for (String id : shuffledIds()) {
        passed += MICROS_BETWEEN_EVENTS;
        random.nextBytes(payload);
        Serialized.Builder counted =
            Serialized.newBuilder()
                .setSerializerId(TallySerializer.IDENTIFIER)
                .setManifest(Tally.Counted.class.getSimpleName())
                .setPayload(ByteString.copyFrom(payload));
        EventRecord.Builder event =
            EventRecord.newBuilder()
                .setEvent(Event.newBuilder().setSequenceNr(1).setTimestamp(now).setEvent(counted))
                .setWriter(new UUID(random.nextLong(), random.nextLong()).toString())
                .setOffset(passed);
        History.Builder history =
            History.newBuilder().setPersistenceId(id).setHighest(1).addEvents(event);
        writer.add(BackupRecord.newBuilder().setHistory(history).build());
      }
      writer.complete(
          Moment.newBuilder().setMillis(now).setShards(1).setPassedOffset(passed).build());
    }
  }

  /** Returns all persistence ids, shuffled within each few shards. */
  private List<String> shuffledIds() {
    KeySpace keys = KeySpace.of(ConfigFactory.defaultReference().getInt("troupe.sharding.shards"));
    List<String> ids =
        IntStream.range(0, entities)
            .mapToObj(entity -> Tally.TYPE.name() + "|" + TallyCluster.name(entity))
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(ids, new Random(entities));
    return ids.stream()
        .collect(Collectors.groupingBy(id -> keys.shardOf(id.getBytes(UTF_8)) / SHARDS_AT_ONCE))
        .values()
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  private JvmGroup nodes(String name) throws IOException {
    Path data = Files.createDirectories(directory.resolve(name));
    List<Integer> free = FreePorts.take(2 * NODES);
    List<Integer> ports = free.subList(0, NODES);
    httpPorts = free.subList(NODES, 2 * NODES);
    List<String> options = new ArrayList<>();
    options.addAll(
        List.of(
            "-Xmx512m",
            "-XX:+UseG1GC",
            "-Dpekko.remote.artery.bind.bind-timeout=60s",
            "-XX:MetaspaceSize=128m",
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "-Dtroupe.sharding.await-restore=on"));
    if (!maxRate.isEmpty()) {
      options.add("-Dtroupe.sharding.backup.max-rate=" + maxRate);
    }
    List<JvmSpec> specs = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      List<Object> arguments = new ArrayList<>(List.of(data, httpPorts.get(node), ports.get(node)));
      arguments.addAll(ports);
      specs.add(
          JvmSpec.of("node-" + node, BackupNode.class, data.resolve("node-" + node + ".log"))
              .withArguments(arguments.stream().map(String::valueOf).toArray(String[]::new))
              .withOptions(options.toArray(String[]::new)));
    }
    return JvmGroup.of(specs);
  }

  private void awaitPlaced(JvmGroup nodes) {
    for (int node : IntStream.range(0, NODES).toArray()) {
      Waiting.until(
          "node " + node + " knows the shards", TallyCluster.UP, () -> placed(nodes, node));
    }
  }

  private Optional<long[]> placed(JvmGroup nodes, int node) {
    nodes.members().forEach(JvmProcess::requireAlive);
    try {
      return Optional.of(ask(node, "placed", ""));
    } catch (UncheckedIOException notListeningYet) {
      return Optional.empty();
    }
  }

  private void announce(String step) {
    System.err.printf(Locale.ROOT, "%,d entities: %s%n", entities, step);
  }

  private Turn pass(Duration duration) {
    Waiting.pause(duration.toNanos());
    return endTurn();
  }

  /** Returns what was written since the last call. */
  private Turn endTurn() {
    Turn turn = new Turn(0, 0, System.nanoTime() - turnNanos);
    turnNanos += turn.nanos();
    for (int node = 0; node < NODES; node++) {
      long[] written = ask(node, "written", "");
      turn = turn.plus(new Turn(written[0], written[1], 0));
    }
    return turn;
  }

  /** Returns the numbers that a {@link BackupNode} answers. */
  private long[] ask(int node, String command, Object argument) {
    try {
      URI uri =
          new URI(
              "http", null, "127.0.0.1", httpPorts.get(node), "/" + command, "" + argument, null);
      HttpResponse<String> answer =
          http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IllegalStateException(command + ": " + answer.body());
      }
      return answer.body().replace(' ', '\n').lines().mapToLong(Long::parseLong).toArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
