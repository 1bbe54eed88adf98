package io.troupe.sharding.internal.database;

import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.spi.Surroundings;
import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.common.StoreSettings;
import io.troupe.sharding.internal.machine.Durability;
import io.troupe.sharding.internal.machine.ShardKeys;
import io.troupe.sharding.internal.machine.ShardMachine;
import io.troupe.sharding.internal.machine.Transfer;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.ring.RefillTurn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one database that holds all shards of this node. When it fails, the replicas of all shards
 * stop, and the first that starts again opens it again.
 *
 * <ul>
 *   <li>If the disk had failed, it is the same database, and each replica applies from its log what
 *       was not durable.
 *   <li>If it is damaged, it is set aside and an empty one takes its place. Each replica finds that
 *       it lacks its state, and gets its leader's. No step of that needs to be remembered: after a
 *       crash the replicas find the same again.
 * </ul>
 *
 * <p>It is set aside only when it is this node's {@link RefillTurn}. The last node of a shard that
 * still has its database goes on with what it can read, and fills the others.
 *
 * <p>Thread-safe. It has no thread of its own: it blocks those who start a machine.
 */
public final class ShardDatabase implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ShardDatabase.class);

  /** Replicas that start within so long after a failed attempt to open do not try again. */
  private static final long RETRY_NANOS = Duration.ofMillis(250).toNanos();

  /** Code that uses the database. */
  @FunctionalInterface
  interface Use<T, E extends Exception> {
    T get() throws E;
  }

  private final Surroundings surroundings;
  private final Path directory;
  private final StoreSettings settings;
  private final Supplier<RefillTurn> turn;

  /** The newest opening, which may have failed; none if the database was damaged at the start. */
  private volatile @Nullable Opening opening;

  /** Whether other nodes have the shards, too. */
  private volatile boolean hasOtherReplicas;

  /** The damage that was found in the database, until it is set aside. */
  private volatile JournalException.@Nullable Damaged damage;

  /** The reason why the damaged database stays in its place; null if there is none that does. */
  private volatile @Nullable String whyKept;

  private volatile List<Path> copies;

  /** The failure of the last attempt to open, until one succeeds. */
  private @Nullable Exception notOpened;

  private long attemptNanos;
  private boolean isClosed;

  /**
   * Opens the database.
   *
   * @param hasOtherReplicas as far as is known yet
   * @param turn says whether a damaged database may be set aside now; must not block
   * @throws UncheckedIOException if the directory cannot be used
   * @throws JournalException.Damaged if it is damaged, and will not be filled again
   */
  public ShardDatabase(
      Surroundings surroundings,
      Path directory,
      StoreSettings settings,
      boolean hasOtherReplicas,
      Supplier<RefillTurn> turn) {
    this.surroundings = surroundings;
    this.directory = directory;
    this.settings = settings;
    this.turn = turn;
    this.hasOtherReplicas = hasOtherReplicas;
    try {
      this.copies = DamagedCopies.in(directory);
      try {
        this.opening = open();
      } catch (JournalException.Damaged found) {
        Optional<String> objection = whyNotRefilled();
        if (objection.isPresent()) {
          throw new JournalException.Damaged(found.getMessage() + ". " + objection.get(), found);
        }
        note(found);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Opening open() throws IOException {
    try {
      return new Opening(
          surroundings.openStates(directory, settings.useNative(), settings.writeBufferBytes()));
    } catch (JournalException.Damaged found) {
      throw JournalDamage.withoutFix(found);
    }
  }

  /** Takes note whether every shard is on another node, too. */
  public void setReplicated(boolean isReplicated) {
    hasOtherReplicas = isReplicated;
  }

  /** Returns whether there may be no other node that can answer in the place of this one. */
  boolean isOnlyCopy() {
    return !hasOtherReplicas || turn.get() == RefillTurn.AFTER_OTHERS;
  }

  /**
   * Returns a new machine of a shard, which stops when the database fails.
   *
   * @throws JournalException.Unavailable if the database cannot be used now
   * @throws JournalException.Damaged if it is damaged, and will not be filled again
   */
  public DiskStateMachine<Command, Query, Reply> machine(
      int shard, BiFunction<StateDatabase, Durability, ShardMachine> create) {
    Opening now = usable();
    ShardMachine machine = guarded(now, () -> create.apply(now.database(), now.durability(shard)));
    return new GuardedMachine(this, now, shard, machine);
  }

  /** Returns the opening that is in use; empty while there is none. Does not block. */
  public Optional<Opening> inUse() {
    return Optional.ofNullable(opening).filter(now -> now.failure().isEmpty());
  }

  /** Returns whether the database has anything of a shard; false if it cannot be read now. */
  public boolean hasState(int shard) {
    try {
      return inUse()
          .filter(
              now ->
                  guarded(now, () -> new Transfer(new ShardKeys(shard), now.database()).hasState()))
          .isPresent();
    } catch (JournalException unreadable) {
      return false;
    }
  }

  /**
   * Runs code that uses an opening, and ends that opening if the disk fails or there is damage.
   *
   * @throws JournalException.Unavailable if the machine must start again
   * @throws JournalException.Damaged if the code meets damage that will not be mended
   */
  <T, E extends Exception> T guarded(Opening used, Use<T, E> code) throws E {
    used.requireUsable();
    try {
      return code.get();
    } catch (JournalException.Damaged found) {
      throw onDamage(used, JournalDamage.withoutFix(found));
    } catch (JournalException.Unavailable | UncheckedIOException failed) {
      if (used.fail(failed)) {
        LOG.error(
            "The shards' database in {} has failed. Nothing is lost. The replicas on this node"
                + " stop, and go on as soon as the disk works",
            directory,
            failed);
      }
      throw Opening.unavailable(failed);
    }
  }

  /** Damage that is met after the disk has failed is left for the next opening to find. */
  private JournalException onDamage(Opening used, JournalException.Damaged found) {
    Optional<String> objection = whyNotRefilled();
    if (objection.isPresent()) {
      keep(found, objection.get());
      return found;
    }
    synchronized (used) {
      if (used.failure().isEmpty()) {
        note(found);
        if (turn.get() != RefillTurn.AFTER_OTHERS) {
          used.fail(found);
        }
      }
    }
    return Opening.unavailable(found);
  }

  /** Ends the use of a damaged database that was kept for other nodes, if they are filled. */
  public void endIfItsTurn() {
    Optional<Opening> now = inUse(); // first: an opening after this one has no damage
    JournalException.Damaged found = damage;
    if (found != null && turn.get() == RefillTurn.NOW) {
      now.ifPresent(used -> used.fail(found));
    }
  }

  /** Returns why a damaged database must stay in its place, and the fix; empty if it need not. */
  private Optional<String> whyNotRefilled() {
    if (!hasOtherReplicas) {
      return Optional.of(
          "No other node has these shards, so it is kept as it is: restore this node's data"
              + " directory from a backup");
    } else if (!settings.refills()) {
      return Optional.of(
          "It is kept as it is: switch troupe.sharding.state.refill on and restart this node, to"
              + " have it filled from the other replicas");
    } else if (copies.size() >= DamagedCopies.MAX) {
      return Optional.of(
          "It was damaged again and again while it was filled (" + copies + "): replace the disk");
    }
    return Optional.empty();
  }

  private void keep(JournalException.Damaged found, String why) {
    if (whyKept == null) {
      whyKept = found.getMessage() + ". " + why;
      LOG.error("The shards' database is damaged: {}", whyKept);
    }
  }

  private void note(JournalException.Damaged found) {
    if (damage == null) {
      damage = found;
      LOG.error(
          "The shards' database is damaged: {}. This node is filled again from the others. Check"
              + " the disk and the memory of this machine",
          found.getMessage());
    }
  }

  /**
   * Completes when no file has what was deleted from these shards. Fails while the database cannot
   * be used, or a damaged one is kept.
   */
  public CompletionStage<Void> scrub(List<Integer> shards) {
    List<byte[]> prefixes = shards.stream().map(shard -> new ShardKeys(shard).all()).toList();
    return inUse()
        .filter(now -> !isRefilled())
        .map(now -> now.database().scrub(prefixes))
        .orElseGet(
            () -> CompletableFuture.failedStage(new IOException(String.join("; ", problems()))));
  }

  /** Returns whether damage was found, and not all replicas have a state again. */
  public boolean isRefilled() {
    return damage != null || !copies.isEmpty();
  }

  /** Returns what is wrong with the database, for the operator. Does not block. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (whyKept != null) {
      problems.add("the state on this node is damaged: " + whyKept);
    }
    JournalException.Damaged found = damage;
    if (found != null) {
      problems.add(
          "the state on this node is damaged: "
              + found.getMessage()
              + ". It stays in place while the others are away, or are being filled themselves");
    }
    Optional.ofNullable(opening)
        .flatMap(Opening::failure)
        .filter(cause -> !(cause instanceof JournalException.Damaged))
        .ifPresent(
            cause ->
                problems.add(
                    "the disk of this node fails or is full, and its replicas wait for it: "
                        + cause.getMessage()));
    List<Path> kept = copies;
    if (!kept.isEmpty()) {
      problems.add(
          "the damaged state of this node is kept in "
              + kept
              + " until the other replicas have filled this one; they must run for that");
    }
    return problems;
  }

  /** All replicas of this node have a state in this opening: deletes the damaged copies. */
  public void deleteCopies(Opening checked) throws IOException {
    if (copies.isEmpty()) {
      return;
    }
    synchronized (this) {
      if (inUse().equals(Optional.of(checked))) {
        for (Path copy : copies) {
          Directories.deleteAll(copy);
        }
        copies = List.of();
      }
    }
  }

  private synchronized Opening usable() {
    Optional<Opening> now = inUse();
    if (isClosed) {
      throw new JournalException.Unavailable("the node has ended");
    } else if (now.isPresent()) {
      return now.get();
    } else if (notOpened != null && surroundings.nanoTime() - attemptNanos < RETRY_NANOS) {
      throw Opening.unavailable(notOpened);
    }
    try {
      Opening next = reopen();
      opening = next;
      notOpened = null;
      LOG.info("The shards' database in {} is open again", directory);
      return next;
    } catch (IOException | UncheckedIOException | JournalException.Unavailable failed) {
      notOpened = failed;
      attemptNanos = surroundings.nanoTime();
      throw Opening.unavailable(failed);
    }
  }

  private Opening reopen() throws IOException {
    Optional.ofNullable(opening).ifPresent(this::close);
    if (damage == null || turn.get() == RefillTurn.AFTER_OTHERS) {
      try {
        return open();
      } catch (JournalException.Damaged found) {
        Optional<String> objection = whyNotRefilled();
        if (objection.isPresent()) {
          keep(found, objection.get());
          throw found;
        }
        note(found);
      }
    }
    if (turn.get() != RefillTurn.NOW) {
      throw new JournalException.Unavailable("it is damaged, and waits for the other nodes");
    }
    try {
      surroundings.setStatesAside(directory, DamagedCopies.nextName(directory));
    } finally {
      copies = DamagedCopies.in(directory);
    }
    damage = null;
    return open();
  }

  /** Waits for those who still use the opening; their later calls fail. */
  private void close(Opening used) {
    try {
      used.close();
    } catch (RuntimeException failed) {
      LOG.warn("The shards' database in {} was not closed cleanly", directory, failed);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    Optional.ofNullable(opening).ifPresent(this::close);
  }
}
