package io.troupe.bench.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigFactory;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Table;
import io.troupe.persistence.Directories;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.spi.BackupTarget;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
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
 * One backup and its restore, of entities with events of 1 KB. The store is filled from a generated
 * backup, whose ids are shuffled: so they lie on disk as if they had been written in a random
 * order.
 */
final class BackupRun {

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

  private final Path directory;
  private final int entities;
  private final int events;
  private final String maxRate;

  private long turnNanos;

  /**
   * @param maxRate empty for the default
   */
  BackupRun(Path directory, int entities, int events, String maxRate) {
    this.directory = directory;
    this.entities = entities;
    this.events = events;
    this.maxRate = maxRate;
  }

  /** Returns a table for the rows of {@link #run}. */
  static Table table() {
    return new Table()
        .column("entities", "%,d")
        .column("MB", "%,.0f")
        .column("backup s", "%.1f")
        .column("restore s", "%.1f")
        .column("events/s without", "%,.0f")
        .column("beside it", "%,.0f")
        .column("kept", "%.0f %%")
        .column("longest wait without, ms", "%.0f")
        .column("beside it", "%.0f")
        .column("increment s", "%.1f")
        .column("its KB", "%,.0f");
  }

  /** Runs it, and prints its row of the table. Fails if the restored store lacks an entity. */
  void run(int writers, Duration warmUp, Duration turn, Table table) throws IOException {
    Path generated = directory.resolve("generated");
    Path backups = directory.resolve("backups");
    Turn without;
    Turn beside;
    Turn increment;
    long[] fullSize;
    long[] incrementSize;
    announce("filling the store");
    try (TallyJvms nodes = start("first")) {
      generate(generated);
      awaitPlaced(nodes);
      nodes.ask(0, "restore", generated);
      Directories.deleteAll(generated);
      IntStream.range(0, ClusterSpec.NODES).forEach(node -> nodes.ask(node, "write", writers));
      announce("warming up");
      pass(nodes, warmUp);
      announce("writing");
      Turn before = pass(nodes, turn);
      announce("backing up");
      fullSize = nodes.ask(0, "backup", backups);
      beside = endTurn(nodes);
      announce("writing");
      without = before.plus(pass(nodes, turn));
      announce("taking an increment");
      incrementSize = nodes.ask(0, "backup", backups);
      increment = endTurn(nodes);
    }
    Directories.deleteAll(directory.resolve("first"));
    if (fullSize[0] < entities) {
      throw new IllegalStateException("the backup has only " + fullSize[0] + " records");
    }
    long restoreNanos = restore(backups);
    Directories.deleteAll(directory);
    table.print(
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

  /** Returns a table for the rows of {@link #drill}. */
  static Table drillTable() {
    return new Table()
        .column("entities", "%,d")
        .column("MB", "%,.0f")
        .column("start s", "%.1f")
        .column("restore s", "%.1f")
        .column("view s", "%.1f")
        .column("in all", "%.1f");
  }

  /** Restores a generated backup into new nodes. Fails unless their view has all entities. */
  void drill(Table table) throws IOException {
    Path backups = directory.resolve("generated");
    announce("generating a backup");
    generate(backups);
    long beganNanos = System.nanoTime();
    try (TallyJvms nodes = start("drill", "-D" + ShardingContestant.HAS_VIEW + "=true")) {
      awaitPlaced(nodes);
      long startedNanos = System.nanoTime();
      announce("restoring");
      long bytes = nodes.ask(0, "restore", backups)[1];
      long restoredNanos = System.nanoTime();
      announce("building the view");
      long rows = nodes.ask(1, "rows", "")[0];
      long endedNanos = System.nanoTime();
      if (rows != entities) {
        throw new IllegalStateException("the view has " + rows + " rows");
      }
      requireSamples(nodes);
      table.print(
          entities,
          bytes / 1e6,
          (startedNanos - beganNanos) / 1e9,
          (restoredNanos - startedNanos) / 1e9,
          (endedNanos - restoredNanos) / 1e9,
          (endedNanos - beganNanos) / 1e9);
    }
    Directories.deleteAll(directory);
  }

  private long restore(Path backups) throws IOException {
    try (TallyJvms nodes = start("second")) {
      awaitPlaced(nodes);
      announce("restoring");
      long beganNanos = System.nanoTime();
      nodes.ask(0, "restore", backups);
      long tookNanos = System.nanoTime() - beganNanos;
      requireSamples(nodes);
      return tookNanos;
    }
  }

  private void requireSamples(TallyJvms nodes) {
    for (long sample = 0; sample < SAMPLES; sample++) {
      String entity = Tally.name((int) (sample * entities / SAMPLES));
      if (nodes.ask(1, "count", entity)[0] != events) {
        throw new IllegalStateException(entity + " is not restored");
      }
    }
  }

  private void generate(Path target) throws IOException {
    SplittableRandom random = new SplittableRandom(entities);
    long now = System.currentTimeMillis();
    try (BackupTarget opened = Targets.open(target.toUri())) {
      BackupWriter writer = BackupWriter.full(opened, now, random);

      long passed = 0;
      for (String id : shuffledIds()) {
        History.Builder history = History.newBuilder().setPersistenceId(id).setHighest(events);
        String writerId = new UUID(random.nextLong(), random.nextLong()).toString();
        for (int number = 1; number <= events; number++) {
          passed += MICROS_BETWEEN_EVENTS;
          history
              .addEventsBuilder()
              .setEvent(event(number, now, random))
              .setPrevious(number - 1)
              .setWriter(writerId)
              .setOffset(passed);
        }
        writer.add(BackupRecord.newBuilder().setHistory(history).build());
      }
      writer.complete(
          Moment.newBuilder().setMillis(now).setShards(1).setPassedOffset(passed).build());
    }
  }

  private static Event.Builder event(int number, long now, SplittableRandom random) {
    byte[] payload = new byte[EVENT_BYTES];
    random.nextBytes(payload);
    Serialized.Builder counted =
        Serialized.newBuilder()
            .setSerializerId(TallySerializer.IDENTIFIER)
            .setManifest(Tally.Counted.class.getSimpleName())
            .setPayload(ByteString.copyFrom(payload));
    return Event.newBuilder().setSequenceNr(number).setTimestamp(now).setEvent(counted);
  }

  /** Returns all persistence ids, shuffled within each few shards. */
  private List<String> shuffledIds() {
    KeySpace keys = KeySpace.of(ConfigFactory.defaultReference().getInt("troupe.sharding.shards"));
    List<String> ids =
        IntStream.range(0, entities)
            .mapToObj(entity -> Tally.TYPE.name() + "|" + Tally.name(entity))
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(ids, new Random(entities));
    return ids.stream()
        .collect(Collectors.groupingBy(id -> keys.shardOf(id.getBytes(UTF_8)) / SHARDS_AT_ONCE))
        .values()
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  private TallyJvms start(String name, String... more) throws IOException {
    List<String> options =
        new ArrayList<>(
            List.of(
                "-Xmx512m",
                "-XX:+UseG1GC",
                "-Dpekko.remote.artery.bind.bind-timeout=60s",
                "-XX:MetaspaceSize=128m",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "-Dtroupe.sharding.bootstrap=command"));
    options.addAll(List.of(more));
    if (!maxRate.isEmpty()) {
      options.add("-Dtroupe.sharding.backup.max-rate=" + maxRate);
    }
    Path data = Files.createDirectories(directory.resolve(name));
    return new TallyJvms(ShardingContestant.TROUPE, ClusterSpec.onFreePorts(data), options);
  }

  private void awaitPlaced(TallyJvms nodes) {
    for (int node : IntStream.range(0, ClusterSpec.NODES).toArray()) {
      Waiting.until(
          "node " + node + " knows the shards", TallyCluster.UP, () -> placed(nodes, node));
    }
  }

  private Optional<long[]> placed(TallyJvms nodes, int node) {
    nodes.jvms().members().forEach(JvmProcess::requireAlive);
    try {
      return Optional.of(nodes.ask(node, "placed", ""));
    } catch (UncheckedIOException notListeningYet) {
      return Optional.empty();
    }
  }

  private void announce(String step) {
    System.err.printf(Locale.ROOT, "%,d entities: %s%n", entities, step);
  }

  private Turn pass(TallyJvms nodes, Duration duration) {
    Waiting.pause(duration.toNanos());
    return endTurn(nodes);
  }

  /** Returns what was written since the last call. */
  private Turn endTurn(TallyJvms nodes) {
    Turn turn = new Turn(0, 0, System.nanoTime() - turnNanos);
    turnNanos += turn.nanos();
    for (int node = 0; node < ClusterSpec.NODES; node++) {
      long[] written = nodes.ask(node, "written", "");
      turn = turn.plus(new Turn(written[0], written[1], 0));
    }
    return turn;
  }
}
