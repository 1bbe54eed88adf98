package io.troupe.sharding.internal.shard.database;

import io.troupe.actors.spi.Surroundings;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a damaged {@link ShardDatabase}: finds out which shards the damage touches, and copies
 * the others into a new database when {@link Damage} allows it. No step needs to be remembered:
 * after a crash the node finds the same again. For one thread at a time; blocks on files.
 */
public final class Repair {
  private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

  /** The least pause between two checks of a database that stays damaged. */
  private static final long CHECK_PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

  /** The pause after a check or a failed copy is so many times as long as that took. */
  private static final int PAUSE_FACTOR = 10;

  private final ShardDatabase database;
  private final DamageRecord record;
  private final Surroundings surroundings;
  private final int shards;

  /** Whether the last check has read entries that RocksDB cannot find any more. */
  private boolean needsCopy;

  private long nextCheckNanos;
  private long nextCopyNanos;

  public Repair(ShardDatabase database, Surroundings surroundings, int shards) {
    this.shards = shards;
    this.database = database;
    this.record = database.damageRecord();
    this.surroundings = surroundings;
    this.nextCheckNanos = surroundings.nanoTime();
    this.nextCopyNanos = nextCheckNanos;
  }

  /** Returns whether there is a sign of damage. */
  public boolean isNeeded() {
    return record.sign().isPresent();
  }

  /**
   * Returns the damage, after reading all files if that is due; empty if there is no sign of any.
   */
  public Optional<Damage> check() {
    long begin = surroundings.nanoTime();
    if (isNeeded() && (record.damage().isEmpty() || begin - nextCheckNanos >= 0)) {
      Set<Integer> hindered = record.beginCheck();
      needsCopy = false;
      Set<Integer> altered = new HashSet<>();
      Set<Integer> unreadable = new HashSet<>();
      IntStream.range(0, shards).forEach(shard -> verify(shard, altered, unreadable));
      Damage found = new Damage(altered, unreadable, hindered);
      boolean wasInFiles = record.damage().filter(it -> !it.inFiles().isEmpty()).isPresent();
      record.endCheck(found);
      nextCheckNanos = afterPause(begin);
      if (found.inFiles().isEmpty() && !needsCopy) {
        onSoundShards(wasInFiles || hindered.isEmpty());
      }
    }
    return record.damage();
  }

  private void verify(int shard, Set<Integer> altered, Set<Integer> unreadable) {
    try {
      for (byte[] prefix : new ShardKeys(shard).prefixes()) {
        needsCopy |= !surroundings.verifyStates(database.directory(), prefix);
      }
    } catch (JournalException.Damaged found) {
      altered.add(shard);
    } catch (IOException | UncheckedIOException failed) {
      LOG.debug("The state of shard {} could not be read", shard, failed);
      unreadable.add(shard);
    }
  }

  /** The damage has passed, or is in no shard's files. */
  private void onSoundShards(boolean hasPassed) {
    boolean mustReopen = record.takeReopening() || database.isUnopenable();
    if ((!mustReopen || database.reopen()) && hasPassed) {
      LOG.warn("All shards in {} were read again, and are whole", database.directory());
      record.clear();
    }
  }

  /**
   * Replaces the database if the evidence allows it.
   *
   * @param replaceable the damaged shards whose state can be had again, as was just confirmed
   */
  public void proceed(Set<Integer> replaceable) {
    Damage damage = record.damage().orElse(null);
    long begin = surroundings.nanoTime();
    if (damage == null) {
      return;
    }
    Set<Integer> lastCopies = new TreeSet<>(damage.shards());
    lastCopies.removeAll(replaceable);
    record.setLastCopies(lastCopies);
    Optional<Set<Integer>> leftOut =
        damage.inFiles().isEmpty() && (needsCopy || database.isUnopenable())
            ? Optional.of(Set.of())
            : damage.toLeaveOut(replaceable);
    if (leftOut.isPresent() && database.whyKept().isEmpty() && begin - nextCopyNanos >= 0) {
      try {
        database.rebuild(
            IntStream.range(0, shards).filter(it -> !leftOut.get().contains(it)).boxed().toList());
        logRebuilt(leftOut.get(), lastCopies);
      } catch (IOException | UncheckedIOException | JournalException failed) {
        LOG.warn(
            "The whole shards in {} could not be copied yet; that needs as much free disk space as"
                + " they take: {}",
            database.directory(),
            failed.toString());
        nextCopyNanos = afterPause(begin);
        nextCheckNanos = begin;
      }
    }
  }

  private void logRebuilt(Set<Integer> leftOut, Set<Integer> lastCopies) {
    LOG.warn(
        "The damaged database in {} was set aside, and its whole shards were copied into a new"
            + " one. The shards {} are rebuilt from their logs, or from other nodes",
        database.directory(),
        leftOut);
    List<Integer> waiting = lastCopies.stream().filter(leftOut::contains).toList();
    if (!waiting.isEmpty()) {
      LOG.error(
          "No reachable node has a whole state of the shards {}. Bring back the nodes that are"
              + " away. The damaged files are kept meanwhile",
          waiting);
    }
  }

  private long afterPause(long beginNanos) {
    long now = surroundings.nanoTime();
    return now + Math.max(CHECK_PAUSE_NANOS, PAUSE_FACTOR * (now - beginNanos));
  }
}
