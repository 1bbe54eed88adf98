package io.troupe.bench.entity;

import com.typesafe.config.ConfigFactory;
import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.Table;
import io.troupe.persistence.Directories;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the restore of a long chain, and what encryption costs a backup. */
@Command(
    name = "backup-chain",
    description = {
      "Restores the same entities of 1 KB into two single nodes: from one clear backup, and from",
      "a long encrypted chain. Both nodes then take full backups in turns, one with encryption."
    })
public final class BackupChainBenchmark extends Benchmark {
  @Option(names = "--increments", description = "Of the encrypted chain.")
  private int increments = 8_640;

  @Option(names = "--events", description = "In each backup of that chain.")
  private int events = 10;

  @Option(names = "--turns", description = "Full backups of each node, after as many to warm up.")
  private int turns = 9;

  @Override
  protected boolean run() throws Exception {
    requireAtLeast(0, "--increments", List.of(increments));
    requireAtLeast(1, "--events", List.of(events));
    requireAtLeast(1, "--turns", List.of(turns));
    Path scratch = scratch();
    Path keys = scratch.resolve("keys.json");
    Backups.createKeyFile(keys);
    try (Store clear = new Store(scratch.resolve("clear"), Optional.empty());
        Store encrypted = new Store(scratch.resolve("encrypted"), Optional.of(keys))) {
      double ofChain = encrypted.restore(increments);
      double ofOne = clear.restore(0);
      for (int turn = 0; turn < 2 * turns; turn++) {
        clear.backUp();
        encrypted.backUp();
      }
      Table table =
          new Table()
              .text("backups")
              .column("entities", "%,d")
              .column("increments", "%,d")
              .column("restore s", "%.1f")
              .column("full backup, median MB/s", "%.0f")
              .column("of the clear rate", "%.0f %%");
      table.print("clear", entities(), 0, ofOne, clear.rate(), 100.0);
      table.print(
          "encrypted",
          entities(),
          increments,
          ofChain,
          encrypted.rate(),
          100 * encrypted.rate() / clear.rate());
    }
    return true;
  }

  private int entities() {
    return (increments + 1) * events;
  }

  private static Backup done(CompletionStage<AdminResult<Backup>> asked) {
    AdminResult<Backup> result = asked.toCompletableFuture().join();
    if (result instanceof AdminResult.Done<Backup> done) {
      return done.value();
    }
    throw new IllegalStateException(result.toString());
  }

  /** A cluster of one node, whose backups have no limit of their rate. */
  private final class Store implements AutoCloseable {
    private final Path directory;
    private final Optional<Path> keys;
    private final ActorSystem<Void> system;
    private final List<Double> rates = new ArrayList<>();

    private Store(Path directory, Optional<Path> keys) {
      this.directory = directory;
      this.keys = keys;
      this.system =
          ActorSystem.create(
              Behaviors.empty(),
              "bench",
              ConfigFactory.parseMap(
                  Map.of(
                      "pekko.actor.provider", "local",
                      "troupe.node-id", "node-1",
                      "troupe.data-dir", directory.resolve("data").toString(),
                      "troupe.management.server", "off",
                      "troupe.sharding.await-restore", "on",
                      "troupe.sharding.backup.max-rate", "0",
                      "troupe.sharding.backup.key-file", keys.map(Path::toString).orElse(""))));
    }

    /** Spreads the entities over a chain, and returns the seconds that its restore takes. */
    private double restore(int increments) throws IOException {
      ShardingAdmin admin = ShardingAdmin.get(system);
      URI source = directory.resolve("generated").toUri();
      SplittableRandom random = new SplittableRandom(1);
      long now = System.currentTimeMillis();
      try (BackupTarget target = Targets.open(source, keys)) {
        BackupWriter writer = BackupWriter.full(target, now, random);
        for (int entity = 1; entity <= entities(); entity++) {
          writer.add(
              BackupRun.history(Tally.TYPE.name() + "|" + Tally.name(entity), entity, now, random));
          if (entity % (entities() / (increments + 1)) == 0) {
            Manifest last =
                writer.complete(
                    Moment.newBuilder()
                        .setMillis(now)
                        .setShards(1)
                        .setPassedOffset(entity)
                        .build());
            writer = BackupWriter.increment(target, last, random);
          }
        }
      }
      long beganNanos = System.nanoTime();
      done(admin.restore(source, progress -> {}));
      return (System.nanoTime() - beganNanos) / 1e9;
    }

    private void backUp() throws IOException {
      Path target = directory.resolve("backups");
      long beganNanos = System.nanoTime();
      Backup full = done(ShardingAdmin.get(system).backup(target.toUri(), true, progress -> {}));
      rates.add(full.bytes() * 1e3 / (System.nanoTime() - beganNanos));
      if (full.records() != entities()) {
        throw new IllegalStateException("the restored store has " + full.records() + " records");
      }
      Directories.deleteAll(target);
    }

    private double rate() {
      return rates.stream().skip(turns).sorted().toList().get(turns / 2);
    }

    @Override
    public void close() {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
