package io.troupe.simulator.actors;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Retention;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.spi.BackupTarget;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.actors.evidence.Findings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/** Takes and reads the backups of a run, which may be encrypted. */
final class BackupFiles {
  static final String KEYS = "keys";

  private final StoreSimulation world;

  BackupFiles(StoreSimulation world) {
    this.world = world;
    keyFile()
        .ifPresent(file -> {
          unchecked(() -> Backups.createKeyFile(file));
          world.configureAll("troupe.sharding.backup.key-file = \"" + file + "\"");
        });
  }

  private Optional<Path> keyFile() {
    return Optional.of(world.path(KEYS)).filter(it -> world.has(Ingredient.ENCRYPTION));
  }

  void rotateKey() {
    keyFile().ifPresent(file -> unchecked(() -> Backups.rotateKey(file)));
  }

  BackupTarget open(URI target) throws IOException {
    return Targets.open(target, keyFile());
  }

  /** L2: a backup succeeds. It is compared with the model at once. */
  Backup take(URI target, boolean isFull) {

    long dueNanos = world.time().nowNanos() + Duration.ofSeconds(90).toNanos();
    while (true) {
      long asked = world.model().facts().now();
      AdminResult<Backup> result =
          world.answerOf(world.random(), at -> at.admin().backup(target, isFull, progress -> {}));
      if (result instanceof AdminResult.Done<Backup> done) {
        check(done.value().id(), contentOf(target, done.value()), asked);
        return done.value();
      } else if (world.time().nowNanos() > dueNanos) {
        throw new InvariantViolation("L2", "no backup is done, after " + result);
      }
      world.pass(Duration.ofMillis(600));
    }
  }

  /**
   * Compares a backup with the model, and with the store at its cut.
   *
   * @param asked the moment at which it was asked for
   */
  void check(String name, BackupContent content, long asked) {
    world.model().checkBackup(name, content, asked);
    requireState("backup " + name, content, world.evidence().store().at(content.cut()));
  }

  /**
   * G10: a backup has exactly the records of a state, and besides only receipts that have expired.
   *
   * @param state empty if the shards have never had one together
   */
  void requireState(String what, BackupContent backup, Optional<List<BackupRecord>> state) {
    Findings findings = world.evidence().findings();
    findings.require(state.isPresent(), "G10", "%s is no moment of all shards", what);
    if (state.isPresent()) {
      BackupContent store = BackupContent.of(state.get());
      Set<String> different = backup.differences(store);
      different.addAll(
          backup.rows().differences(store.rows(), world.evidence().store()::hasExpired));
      findings.require(
          different.isEmpty(), "G10", "%s differs from the store in %s", what, different);
    }
  }

  BackupContent contentOf(URI target, Backup backup) {
    return contentOf(target, keyFile(), backup);
  }

  static BackupContent contentOf(URI target, Optional<Path> keys, Backup backup) {
    return unchecked(() -> {
      try (BackupTarget opened = Targets.open(target, keys)) {
        return BackupContent.of(new Catalog(opened), backup.id());
      }
    });
  }

  /** Returns the problems of a target. */
  List<String> verify(URI target) throws IOException {
    return keyFile().isPresent()
        ? Backups.verify(target, keyFile().get(), it -> {})
        : Backups.verify(target, it -> {});
  }

  /**
   * I36: damage to a new chain is reported, and no older chain is deleted for it. No increment
   * builds on a lost file. An intact chain lets all others go.
   */
  void damageAndDelete(URI target) {
    world.noteFault();
    rotateKey();
    try (BackupTarget opened = open(target)) {
      List<BackupTarget.Entry> before = opened.list("");
      long store = take(target, true).store().toEpochMilli();
      Path file =
          opened.list("").stream()
              .filter(it -> !before.contains(it) && it.name().endsWith(".piece"))
              .map(it -> Path.of(target).resolve(it.name()))
              .sorted()
              .findFirst()
              .orElseThrow();
      byte[] bytes = Files.readAllBytes(file);
      bytes[(int) (world.random().nextDouble() * bytes.length)] ^= 1;
      Files.write(file, bytes);
      world.expect("I36", "the verification of damage", verify(target).isEmpty(), false);
      long later = world.latestTimeOfDayMillis() + Duration.ofDays(9).toMillis();
      world.expect(
          "I36",
          "the retention",
          Retention.apply(opened, store, Duration.ofDays(1), later),
          List.of());
      Files.delete(file);
      for (BackupTarget.Entry old : before) { // an old file is no leftover of a failed backup
        Files.setLastModifiedTime(Path.of(target).resolve(old.name()), FileTime.fromMillis(0));
      }
      Backup last = take(target, false);
      int files = opened.list("").size();
      Retention.apply(opened, store, Duration.ofDays(30), later);
      world.expect("I36", "the count of files after a retention", opened.list("").size(), files);
      Retention.apply(opened, store, Duration.ofDays(1), later);
      world.expect("I36", "the target", new Catalog(opened).list(why -> {}), List.of(last));
      world.expect("I36", "the verification", verify(target), List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <T> T unchecked(Callable<T> step) {
    try {
      return step.call();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
