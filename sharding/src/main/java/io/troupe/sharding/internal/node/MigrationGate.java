package io.troupe.sharding.internal.node;

import com.typesafe.config.Config;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.ring.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * Keeps a new store from an application whose plugins Troupe replaces, until the store has their
 * data (I90). It follows the record of the migration. A store without a record is open once a shard
 * has data, as after a restore. Thread-safe.
 */
public final class MigrationGate {
  /** The key that has the ids of the real plugins with data, by their kind. */
  public static final String SOURCES = "troupe-replaced-sources";

  private static final Logger LOG = LoggerFactory.getLogger(MigrationGate.class);
  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final Set<Phase> OPEN =
      Set.of(Phase.CUT_OVER, Phase.ROLLING_BACK, Phase.COMPLETE, Phase.NONE);
  private static final Set<Phase> LAST = Set.of(Phase.ROLLED_BACK, Phase.COMPLETE, Phase.NONE);

  /**
   * The record as a shard has it.
   *
   * @param revision 0 if there is no record
   */
  public record Stored(long revision, MigrationRecord record) {}

  private final boolean isEnabled;
  private final List<String> replaced;

  /** Notes that the store is open for good, so that a start depends on no single shard. */
  private final Path file;

  private final LongSupplier store;
  private final Executor io;
  private final CompletableFuture<Boolean> opened = new CompletableFuture<>();
  private final List<Consumer<MigrationRecord>> watchers = new CopyOnWriteArrayList<>();
  private volatile @Nullable Stored known;
  private volatile boolean hasData;

  /**
   * @param store gives the time at which the store was founded, once its shards are placed
   */
  MigrationGate(Config config, Path file, LongSupplier store, Executor io) {
    this.isEnabled = SwitchSettings.read(config).replacesPlugins();
    this.replaced =
        Stream.of("JOURNAL", "SNAPSHOT_STORE", "STATE_STORE")
            .map(kind -> SOURCES + "." + kind)
            .filter(config::hasPath)
            .flatMap(key -> config.getStringList(key).stream())
            .map(id -> id.substring(id.indexOf('.') + 1))
            .toList();
    this.file = file;
    this.store = store;
    this.io = io;
    this.known = isEnabled ? null : new Stored(0, in(Phase.NONE));
  }

  public boolean isEnabled() {
    return isEnabled;
  }

  /** Returns the time at which the store was founded. Call it once the shards are placed. */
  public long store() {
    return store.getAsLong();
  }

  /** Returns the newest record that this node has read. */
  public Optional<MigrationRecord> known() {
    return Optional.ofNullable(known).map(Stored::record);
  }

  /** Returns the record as it is now. Asks a shard only if the record can still change. */
  public CompletionStage<MigrationRecord> newest(Shards shards) {
    return known()
        .filter(record -> LAST.contains(record.getPhase()))
        .map(CompletableFuture::completedStage)
        .orElseGet(() -> read(shards).thenApply(_ -> known().orElseThrow()));
  }

  /** Returns whether this node knows the migration to be in a phase. */
  public boolean isIn(Phase phase) {
    return known().filter(record -> record.getPhase() == phase).isPresent();
  }

  /** Returns whether this node keeps the application from the store, or may do so yet. */
  public boolean isClosed() {
    return known().filter(this::isOpen).isEmpty();
  }

  /** Gives a watcher the record several times a second, on any thread. It must not block. */
  public void watch(Consumer<MigrationRecord> watcher) {
    watchers.add(watcher);
  }

  /** Returns why the application cannot use the store, and what to do; empty if it can. */
  public List<Finding> problems() {
    return known().filter(record -> !isOpen(record)).map(this::problemOf).stream().toList();
  }

  /** Returns why this node should get no requests. */
  List<String> whyClosed() {
    return known().isEmpty()
        ? List.of("this node does not know yet whether the store is open")
        : problems().stream().map(Finding::line).toList();
  }

  /** Returns the ids of the plugins with data that this node replaces. */
  public List<String> replaced() {
    return replaced;
  }

  /** A plugin that a node replaces only since the cutover was not copied. */
  private boolean isOpen(MigrationRecord record) {
    return OPEN.contains(record.getPhase())
        && (record.getReplacedCount() == 0 || record.getReplacedList().containsAll(replaced));
  }

  private Finding problemOf(MigrationRecord record) {
    return switch (record.getPhase()) {
      case CUT_OVER, ROLLING_BACK, COMPLETE ->
          FindingCode.STORE_CLOSED.of(
              "this node replaces %s, but the migration has copied only %s"
                  .formatted(replaced, record.getReplacedList()),
              "in troupe.sharding.switch.replaces, put a minus before each other plugin. `troupe"
                  + " copy` can then bring its data");
      case WAITING ->
          FindingCode.STORE_CLOSED.of(
              "the store is closed, as it lacks the data of the plugins in"
                  + " troupe.sharding.switch.replaces",
              "run `troupe migrate start`, or `troupe init` to bootstrap the cluster without data");
      case ROLLED_BACK ->
          FindingCode.STORE_CLOSED.of(
              "the store is closed for good, as its migration is rolled back",
              "stop this node: `troupe migrate status` has the next steps");
      default ->
          FindingCode.STORE_CLOSED.of(
              "the store is closed until the cutover of its migration",
              "`troupe migrate status` names the next step");
    };
  }

  /**
   * Begins to follow the record. Completes when the application may use the shards. Call it once.
   */
  CompletionStage<?> await(Shards shards) {
    if (!isEnabled) {
      return CompletableFuture.completedStage(true);
    }
    io.execute(() ->
        inFile()
            .ifPresentOrElse(
                record -> note(new Stored(Long.MAX_VALUE, record)),
                () -> {
                  shards.all().forEach(this::askForData);
                  poll(shards, 0);
                }));
    return opened;
  }

  private void poll(Shards shards, int turn) {
    if (known().filter(record -> LAST.contains(record.getPhase())).isPresent()) {
      io.execute(this::writeFile);
      return;
    } else if (!hasData) {
      askForData(shards.all().get(turn));
    }
    read(shards)
        .whenComplete((stored, failure) -> {
          try {
            shards
                .all()
                .get(0)
                .schedule(INTERVAL, () -> poll(shards, (turn + 1) % shards.all().size()));
          } catch (IllegalStateException e) {
            // The ActorSystem has ended.
          }
        });
  }

  private void askForData(Shard shard) {
    shard
        .loadStatus()
        .thenAccept(status -> {
          if (status.getStage() == LoadStatus.Stage.IN_USE
              || status.getStage() == LoadStatus.Stage.RESTORED) {
            hasData = true;
          }
        });
  }

  /** Reads the newest record. Without one, the phase is {@code WAITING} or {@code NONE}. */
  public CompletionStage<Stored> read(Shards shards) {
    // A migration writes its record before any data, so data that was seen before this read, and
    // has no record, is not its own.
    Phase withoutRecord = hasData ? Phase.NONE : Phase.WAITING;
    ReadState.Builder state = ReadState.newBuilder().setPersistenceId(OwnStates.MIGRATION);
    return shards
        .of(OwnStates.MIGRATION)
        .read(Query.newBuilder().setState(state).build())
        .thenApply(page ->
            page.getItemsCount() == 0 ? new Stored(0, in(withoutRecord)) : parse(page.getItems(0)))
        .thenApply(this::note);
  }

  /**
   * A restored store must not go on with the migration, and so write to the database, of its
   * origin.
   */
  private Stored parse(Item item) {
    try {
      StateRecord state = StateRecord.parseFrom(item.getBytes());
      MigrationRecord record = MigrationRecord.parseFrom(state.getState().getPayload());
      return new Stored(
          state.getRevision(), record.getStore() == store() ? record : afterRestore(record));
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("the state of the migration is not readable", e);
    }
  }

  private static MigrationRecord afterRestore(MigrationRecord ofOrigin) {
    return ofOrigin.getPhase() == Phase.CUT_OVER && ofOrigin.getDatabaseFollows()
        ? in(Phase.NONE).toBuilder()
            .addWarnings(
                "this store was restored from a backup that was taken during a migration: the"
                    + " database does not follow it, and may have later writes. There is no"
                    + " rollback; `troupe copy` can fill other tables")
            .build()
        : in(Phase.NONE);
  }

  private static MigrationRecord in(Phase phase) {
    return MigrationRecord.newBuilder().setPhase(phase).build();
  }

  /** Takes a record that was read or written, and returns it. */
  public Stored note(Stored stored) {
    boolean wasClosed = known != null && isClosed();
    MigrationRecord newest = keepNewer(stored).record();
    if (isOpen(newest) && opened.complete(true) && wasClosed) {
      LOG.info("The store is open");
    }
    watchers.forEach(watcher -> watcher.accept(newest));
    return stored;
  }

  private synchronized Stored keepNewer(Stored stored) {
    Stored before = known;
    Stored newer =
        before == null
                || (stored.revision() >= before.revision()
                    && !LAST.contains(before.record().getPhase()))
            ? stored
            : before;
    known = newer;
    return newer;
  }

  private Optional<MigrationRecord> inFile() {
    try {
      return Optional.of(MigrationRecord.parseFrom(DurableFile.readAll(file)))
          .filter(record -> record.getStore() == store());
    } catch (IOException missingOrDamaged) {
      return Optional.empty(); // the shards know
    }
  }

  private void writeFile() {
    MigrationRecord last = known().orElseThrow();
    try {
      if (OPEN.contains(last.getPhase())) {
        last.getWarningsList().forEach(warning -> LOG.warn("The migration has ended: {}", warning));
        DurableFile.write(file, last.toBuilder().setStore(store()).build()::writeTo);
      }
    } catch (IOException failed) {
      LOG.warn("{} could not be written; the next start asks the shards again", file, failed);
    }
  }
}
