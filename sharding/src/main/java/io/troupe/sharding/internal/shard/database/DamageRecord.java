package io.troupe.sharding.internal.shard.database;

import io.troupe.persistence.JournalException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The known damage of the shards' database that is in place. Thread-safe; never blocks. */
final class DamageRecord {
  private static final Logger LOG = LoggerFactory.getLogger(DamageRecord.class);

  /** The first sign of damage; null while there is none. */
  private @Nullable String sign;

  /** The shards that have met damage since the last check began. */
  private final Set<Integer> met = new HashSet<>();

  /** The shards whose machines could not go on. */
  private final Set<Integer> stopped = new HashSet<>();

  private boolean wasReopened;
  private @Nullable Damage checked;
  private Set<Integer> lastCopies = Set.of();

  /** Restarts the replicas that run with a {@link MachineWithoutState}, by shard. */
  private final Map<Integer, Consumer<RuntimeException>> withoutState = new TreeMap<>();

  synchronized void note(JournalException.Damaged found) {
    if (sign == null) {
      sign = String.valueOf(found.getMessage());
      LOG.error(
          "The shards' database is damaged: {}. Check the disk and the memory of this machine",
          sign);
    }
  }

  /**
   * A machine has met damage.
   *
   * @param isStopped whether the machine would meet it again after a restart, without being asked
   */
  synchronized void met(int shard, JournalException.Damaged found, boolean isStopped) {
    note(found);
    met.add(shard);
    if (isStopped) {
      stopped.add(shard);
    }
  }

  synchronized Optional<String> sign() {
    return Optional.ofNullable(sign);
  }

  /** Returns the shards that have met damage since the last call. */
  synchronized Set<Integer> beginCheck() {
    Set<Integer> shards = Set.copyOf(met);
    met.clear();
    return shards;
  }

  synchronized void endCheck(Damage found) {
    checked = found;
  }

  /** Returns the result of the last check, and what has happened since; empty before the first. */
  synchronized Optional<Damage> damage() {
    Set<Integer> hindered = new HashSet<>(met);
    stopped.stream().filter(this::cannotRun).forEach(hindered::add);
    return Optional.ofNullable(checked).map(found -> found.withHindered(hindered));
  }

  /** Returns true once if a machine has stopped: RocksDB repeats an error until it is closed. */
  synchronized boolean takeReopening() {
    boolean isDue = !stopped.isEmpty() && !wasReopened;
    wasReopened |= isDue;
    return isDue;
  }

  /** Takes the damaged shards that no other node has confirmed. */
  synchronized void setLastCopies(Set<Integer> shards) {
    lastCopies = Set.copyOf(shards);
  }

  synchronized List<Integer> lastCopies() {
    return lastCopies.stream().sorted().toList();
  }

  /** Returns whether the files of a shard are known to be too damaged for its machine. */
  synchronized boolean cannotRun(int shard) {
    return stopped.contains(shard) && checked != null && checked.inFiles().contains(shard);
  }

  /** Has a replica without a state restart at the next {@link #clear}, or now if that has come. */
  synchronized void restartLater(int shard, Consumer<RuntimeException> restart) {
    withoutState.put(shard, restart);
    if (!cannotRun(shard)) {
      restartAll();
    }
  }

  /** The database was replaced, or is sound after all. */
  synchronized void clear() {
    sign = null;
    met.clear();
    stopped.clear();
    wasReopened = false;
    checked = null;
    lastCopies = Set.of();
    restartAll();
  }

  private void restartAll() {
    List<Consumer<RuntimeException>> all = new ArrayList<>(withoutState.values());
    withoutState.clear();
    all.forEach(it -> it.accept(new JournalException.Unavailable("its state can be used again")));
  }
}
