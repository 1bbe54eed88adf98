package io.troupe.sharding.internal.shard.database;

import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.Surroundings;
import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DirectoryAnchor;
import io.troupe.persistence.FilePlace;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.Durability;
import io.troupe.sharding.internal.shard.machine.ShardMachine;
import io.troupe.sharding.internal.shard.machine.Transfer;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardStorage;
import io.troupe.sharding.internal.shard.upgrade.OldEventKeys;
import io.troupe.sharding.ring.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one database that holds all shards of this node.
 *
 * <ul>
 *   <li>When its disk fails, the replicas of all shards stop, and the first that starts again opens
 *       it again. Each replica applies from its log what was not durable.
 *   <li>Damage stops only the replica that meets it, and is left to the {@link Repair}.
 * </ul>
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
  private final Pace pace;
  private final Path directory;
  private final StoreSettings settings;
  private final DamageRecord damage = new DamageRecord();

  /** The newest opening, which may have failed; none while the database was never opened. */
  private volatile @Nullable Opening opening;

  /** Whether other nodes have the shards, too. */
  private volatile boolean hasOtherReplicas;

  private volatile boolean isRebuilding;

  /** Whether the files are an earlier release's, and {@link #convert} has not ended yet. */
  private volatile boolean isConverting;

  private volatile List<Path> copies;

  /** The failure of the last attempt to open, until one succeeds. */
  private volatile @Nullable Exception notOpened;

  /** The reason why the database must not be used at the moment. */
  private volatile @Nullable String hindrance;

  private final DirectoryAnchor anchor;
  private final AtomicInteger reopenings = new AtomicInteger();

  private long attemptNanos;
  private volatile boolean isClosed;

  /**
   * Opens the database, unless it needs a {@link StateConversion}.
   *
   * @param hasOtherReplicas as far as is known yet
   * @throws UncheckedIOException if the directory cannot be used
   * @throws JournalException.Damaged if it is damaged, and nothing of it can be put into service
   */
  public ShardDatabase(
      Surroundings surroundings,
      Pace pace,
      Path directory,
      StoreSettings settings,
      boolean hasOtherReplicas) {
    this.surroundings = surroundings;
    this.pace = pace;
    this.directory = directory;
    this.settings = settings;
    this.hasOtherReplicas = hasOtherReplicas;
    this.attemptNanos = surroundings.nanoTime();
    try {
      this.copies = DamagedCopies.in(directory);
      this.isConverting = StateDirectory.isOutdated(directory);
      try {
        this.opening = isConverting ? null : open();
      } catch (JournalException.Damaged found) {
        Optional<String> objection = whyKept().or(this::whyAllIsLost);
        if (objection.isPresent()) {
          throw new JournalException.Damaged(found.getMessage() + ". " + objection.get(), found);
        }
        damage.note(found);
        this.notOpened = found;
      }
      this.anchor = DirectoryAnchor.of(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A prefix that no shard has can be read unless the list of tables is damaged. */
  private Optional<String> whyAllIsLost() {
    try {
      if (!hasOtherReplicas) {
        surroundings.verifyStates(directory, new ShardKeys(Integer.MAX_VALUE).all());
      }
      return Optional.empty();
    } catch (JournalException.Damaged | IOException unknown) {
      return Optional.of(
          "No other node has these shards, so it is kept as it is: restore this node's data"
              + " directory from a backup");
    }
  }

  private Opening open() throws IOException {
    try {
      StateDatabase opened = surroundings.openStates(directory, settings.stateOptions());
      try {
        Path files = directory.resolve("db");
        return new Opening(
            opened, Files.exists(files) ? Optional.of(FilePlace.of(files)) : Optional.empty());
      } catch (IOException failed) {
        opened.close();
        throw failed;
      }
    } catch (JournalException.Damaged found) {
      throw JournalDamage.withoutFix(found);
    } catch (DataDirectoryException refused) {
      if (damage.sign().isPresent() && StateDirectory.isOutdated(directory)) {
        throw new JournalException.Damaged("the repair has yet to convert " + directory, refused);
      }
      throw refused;
    }
  }

  boolean isConverting() {
    return isConverting;
  }

  /**
   * Converts the files of an earlier release, and opens them. Damaged files are left to the {@link
   * Repair}, which converts the whole shards, if other nodes can fill the rest.
   *
   * @return false if the files are left to the repair
   * @throws JournalException.Damaged if they are damaged, and must stay as they are
   */
  synchronized boolean convert(ProgressListener progress) throws IOException {
    if (isClosed) {
      throw new IOException("the node has ended");
    }
    try {
      StateDirectory.convert(
          directory, settings.stateOptions(), (done, total) -> progress.at(done, 2 * total));
      opening = open();
      OldEventKeys.convertAll(
          opening.database(), (done, total) -> progress.at(total + done, 2 * total));
    } catch (JournalException.Damaged found) {
      JournalException.Damaged plain = JournalDamage.withoutFix(found);
      Optional<String> objection =
          hasOtherReplicas
              ? whyKept()
              : Optional.of("No other node has these shards, so it is kept as it is");
      if (objection.isPresent()) {
        throw new JournalException.Damaged(plain.getMessage() + ". " + objection.get(), found);
      }
      damage.note(plain);
      notOpened = plain;
    }
    isConverting = false;
    return opening != null;
  }

  /** Returns whether the node has ended, or waits in {@link #close} for work on the files. */
  public boolean isClosed() {
    return isClosed;
  }

  /** Takes note whether every shard is on another node, too. */
  public void setReplicated(boolean isReplicated) {
    hasOtherReplicas = isReplicated;
  }

  /** Returns whether there may be no other node that can answer in the place of this one. */
  boolean isOnlyCopy(int shard) {
    return !hasOtherReplicas || damage.lastCopies().contains(shard);
  }

  Path directory() {
    return directory;
  }

  DamageRecord damageRecord() {
    return damage;
  }

  /**
   * Returns a new machine of a shard, which stops when the database fails.
   *
   * @throws JournalException.Unavailable if the database cannot be used now
   * @throws JournalException.Damaged if it is damaged, and will not be repaired
   */
  public DiskStateMachine<Command, Query, Reply> machine(
      int shard, BiFunction<StateDatabase, Durability, ShardMachine> create) {
    if (damage.cannotRun(shard)) {
      return new MachineWithoutState(shard, restart -> damage.restartLater(shard, restart));
    }
    Opening now;
    try {
      now = usable();
    } catch (JournalException.Damaged found) {
      throw onDamage(shard, found, /* isStopped= */ true);
    }
    ShardMachine machine =
        guarded(now, shard, true, () -> create.apply(storageOf(now, shard), now.durability(shard)));
    // A simulation has one thread, which must not wait for a turn.
    return new GuardedMachine(this, now, shard, machine, surroundings.hasRealDisk() ? pace : null);
  }

  private StateDatabase storageOf(Opening used, int shard) {
    return new ShardStorage(used.database(), shard, surroundings::nanoTime);
  }

  /** Returns the opening that is in use; empty while there is none. Does not block. */
  public Optional<Opening> inUse() {
    return Optional.ofNullable(opening).filter(now -> now.failure().isEmpty());
  }

  /**
   * Returns how often the database was opened again, which loses the changes that were not durable.
   */
  public int reopenings() {
    return reopenings.get();
  }

  /** Returns about how many bytes the due compactions have to write. */
  public long compactionDebtBytes() {
    return inUse().map(now -> now.database().compactionDebtBytes()).orElse(0L);
  }

  /** See {@link StateDatabase#missingFile}. Damage that is known is left to the repair. */
  public Optional<Path> missingFile() throws IOException {
    Opening now = inUse().orElse(null);
    return now == null || damage.sign().isPresent()
        ? Optional.empty()
        : now.database().missingFile();
  }

  /** See {@link StateDatabase#isWaitingForRoom}. */
  public boolean isWaitingForRoom() {
    return inUse().filter(now -> now.database().isWaitingForRoom()).isPresent();
  }

  /**
   * Stops the replicas, and keeps the database closed, for as long as there is a reason. It also
   * stops them if the engine's files have left their place.
   *
   * @param blocking closes the database, which ends its merges
   */
  public void hinder(Optional<String> why, Executor blocking) {
    hindrance = why.orElse(null);
    Opening now = inUse().orElse(null);
    String reason = now == null || isClosed ? null : why.or(now::whyLost).orElse(null);
    if (now != null && reason != null && now.fail(new JournalException.Unavailable(reason))) {
      LOG.error("The replicas in {} stop, and wait: {}", directory, reason);
      blocking.execute(() -> {
        synchronized (this) {
          close(now);
        }
      });
    }
  }

  /** Returns whether the database has anything of a shard; false if it cannot be read now. */
  public boolean hasState(int shard) {
    try {
      return inUse()
          .filter(now ->
              guarded(now, () -> new Transfer(new ShardKeys(shard), now.database()).hasState()))
          .isPresent();
    } catch (JournalException unreadable) {
      return false;
    }
  }

  /**
   * Runs code of a shard's machine.
   *
   * @param isNeeded whether the machine cannot go on without this code
   * @throws JournalException.Unavailable if the machine must start again
   * @throws JournalException.Damaged if the code meets damage that will not be repaired
   */
  <T, E extends Exception> T guarded(Opening used, int shard, boolean isNeeded, Use<T, E> code)
      throws E {
    try {
      return guarded(used, code);
    } catch (JournalException.Damaged found) {
      throw onDamage(shard, found, isNeeded);
    }
  }

  /**
   * Runs code that uses an opening. It ends that opening if the disk fails, and takes note of
   * damage. Damage that is met after the opening has ended is left for the next opening to find.
   */
  <T, E extends Exception> T guarded(Opening used, Use<T, E> code) throws E {
    used.requireUsable();
    try {
      return code.get();
    } catch (JournalException.Damaged found) {
      used.requireUsable();
      JournalException.Damaged plain = JournalDamage.withoutFix(found);
      damage.note(plain);
      throw plain;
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

  private JournalException onDamage(int shard, JournalException.Damaged found, boolean isStopped) {
    damage.met(shard, found, isStopped);
    return whyKept().isPresent() ? found : Opening.unavailable(found);
  }

  /** Returns why a damaged database must stay in its place, and the fix; empty if it need not. */
  Optional<String> whyKept() {
    if (!settings.refills()) {
      return Optional.of(
          "It is kept as it is: switch troupe.sharding.state.refill on and restart this node, to"
              + " have it rebuilt from the other replicas");
    } else if (copies.size() >= DamagedCopies.MAX) {
      return Optional.of(
          "It was damaged again and again while it was being rebuilt ("
              + copies
              + "): replace the disk");
    }
    return Optional.empty();
  }

  /** Returns whether the last attempt to open the database has met damage. */
  boolean isUnopenable() {
    return notOpened instanceof JournalException.Damaged;
  }

  /** Closes the database, which restarts all replicas, and returns whether it opens again. */
  synchronized boolean reopen() {
    endOpening();
    notOpened = null;
    try {
      usable();
      return true;
    } catch (JournalException failed) {
      return false;
    }
  }

  /** Sets the database aside, and puts a new one with these shards in its place. */
  synchronized void rebuild(List<Integer> shards) throws IOException {
    if (isClosed) {
      throw new IOException("the node has ended");
    }
    isRebuilding = true;
    try {
      endOpening();
      surroundings.rebuildStates(
          directory, DamagedCopies.nextName(directory), prefixes(shards), settings.stateOptions());
      copies = DamagedCopies.in(directory);
      notOpened = null;
      damage.clear();
    } finally {
      isRebuilding = false;
    }
  }

  private void endOpening() {
    Opening used = opening;
    if (used != null) {
      used.fail(new JournalException.Damaged("it is being repaired"));
      close(used);
    }
  }

  private static List<byte[]> prefixes(List<Integer> shards) {
    return shards.stream().flatMap(shard -> new ShardKeys(shard).prefixes().stream()).toList();
  }

  /** Returns whether this node knows of nothing that is wrong with its state of a shard. */
  public boolean isWhole(int shard) {
    return inUse().isPresent()
        && (damage.sign().isEmpty()
            || damage.damage().filter(found -> !found.shards().contains(shard)).isPresent());
  }

  /**
   * Completes when no file has what was deleted from these shards. Fails while the database cannot
   * be used, or a damaged one is kept.
   */
  public CompletionStage<Void> scrub(List<Integer> shards) {
    return inUse()
        .filter(now -> !isRefilled())
        .map(now -> now.database().scrub(prefixes(shards)))
        .orElseGet(() ->
            CompletableFuture.failedStage(
                new IOException(
                    problems().stream().map(Finding::line).collect(Collectors.joining("; ")))));
  }

  /** Returns whether damage was found, and not all replicas have a state again. */
  public boolean isRefilled() {
    return damage.sign().isPresent() || !copies.isEmpty();
  }

  /** Returns what is wrong with the database, for the operator. Does not block. */
  public List<Finding> problems() {
    List<Finding> problems = new ArrayList<>();
    damage
        .sign()
        .map(sign ->
            (hasOtherReplicas && damage.lastCopies().isEmpty()
                    ? FindingCode.STATE_DAMAGED
                    : FindingCode.LAST_COPY_DAMAGED)
                .of("the state on this node is damaged: " + sign, whatHappens()))
        .ifPresent(problems::add);
    Optional.ofNullable(hindrance)
        .or(() ->
            Optional.ofNullable(opening)
                .flatMap(Opening::failure)
                .filter(cause -> !(cause instanceof JournalException.Damaged))
                .map(cause -> String.valueOf(cause.getMessage())))
        .ifPresent(cause ->
            problems.add(
                FindingCode.DISK_FAILS.of(
                    "the disk of this node fails or is full, and its replicas wait for it: "
                        + cause,
                    "check the volume")));
    List<Path> kept = copies;
    if (!kept.isEmpty()) {
      problems.add(
          FindingCode.STATE_DAMAGED.of(
              "the damaged state of this node is kept in %s until the other replicas have rebuilt this one"
                  .formatted(kept),
              "they must run for that, so stop no other node"));
    }
    return problems;
  }

  private String whatHappens() {
    List<Integer> lastCopies = damage.lastCopies();
    if (whyKept().isPresent() || lastCopies.isEmpty()) {
      return whyKept().orElse("It is being repaired");
    }
    return hasOtherReplicas
        ? "It stays in place until another node has confirmed a whole state of the shards "
            + lastCopies
            + ": bring back the nodes that are away"
        : "No other node has these shards, so it stays in place: "
            + lastCopies
            + ". Restore a backup";
  }

  /** Opens the database that has taken the place of a damaged one, if that is not open yet. */
  public void openIfRebuilt() {
    if (!copies.isEmpty() && damage.sign().isEmpty()) {
      usable();
    }
  }

  /** All replicas of this node have a state in this opening: deletes the damaged copies. */
  public void deleteCopies(Opening checked) throws IOException {
    if (copies.isEmpty()) {
      return;
    }
    synchronized (this) {
      if (inUse().equals(Optional.of(checked)) && damage.sign().isEmpty()) {
        for (Path copy : copies) {
          Directories.deleteAll(copy);
        }
        copies = List.of();
      }
    }
  }

  /** Does not wait for a rebuild, which takes as long as the shards are large. */
  private Opening usable() {
    if (isRebuilding) {
      throw new JournalException.Unavailable("the shards' database is being repaired");
    } else if (isConverting) {
      throw new JournalException.Unavailable("the shards' database is being converted");
    }
    return openIfNeeded();
  }

  private synchronized Opening openIfNeeded() {
    Optional<Opening> now = inUse();
    Exception failed = notOpened;
    if (isClosed) {
      throw new JournalException.Unavailable("the node has ended");
    } else if (now.isPresent()) {
      return now.get();
    } else if (failed == null || surroundings.nanoTime() - attemptNanos >= RETRY_NANOS) {
      try {
        Optional.ofNullable(opening).ifPresent(this::close);
        String why = hindrance;
        if (why != null) {
          throw new JournalException.Unavailable(why);
        }
        Opening next = open();
        reopenings.incrementAndGet();
        opening = next;
        notOpened = null;
        LOG.info("The shards' database in {} is open again", directory);
        return next;
      } catch (IOException
          | UncheckedIOException
          | JournalException.Unavailable
          | JournalException.Damaged e) {
        failed = e;
        notOpened = e;
        attemptNanos = surroundings.nanoTime();
      }
    }
    throw failed instanceof JournalException.Damaged found ? found : Opening.unavailable(failed);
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
  public void close() {
    isClosed = true;
    anchor.close();
    synchronized (this) {
      Optional.ofNullable(opening).ifPresent(this::close);
    }
  }
}
