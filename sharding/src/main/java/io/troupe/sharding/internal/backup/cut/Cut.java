package io.troupe.sharding.internal.backup.cut;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Feature;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.cut.BaseCut;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.backup.FrozenCuts;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * All shards at one moment. Each replica keeps its part until the cut is closed, or was not read
 * for ten minutes. Results complete on internal threads. Thread-safe.
 */
public final class Cut implements AutoCloseable {
  /** Well within the time after which replicas end a cut. */
  private static final Duration KEEP_INTERVAL = FrozenCuts.MAX_IDLE.dividedBy(4);

  /** The size of a page of blocks. At a low rate it is less, as a cut ends only between pages. */
  private static final int MAX_BLOCK_BYTES = 768 << 10;

  private static final int PAGES_IN_SECOND = 16;

  private static final long MAX_UNREAD_NANOS = Duration.ofMinutes(10).toNanos();

  /** No replica of a shard has the cut any more. Take a new one, and begin again. */
  public static final class Lost extends RuntimeException {
    private static final long serialVersionUID = 1;

    Lost(String message) {
      super(message);
    }
  }

  private final long id;
  private final List<Shard> shards;
  private final List<ReplicaChoice> replicas;
  private final Throttle throttle;
  private final int blockBytes;
  private final Steps steps;
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile long millis;
  private volatile long readNanos;

  Cut(long id, List<Shard> shards, CutTransport transport, CutSettings settings, Steps steps) {
    this.id = id;
    this.shards = shards;
    this.replicas = shards.stream().map(it -> new ReplicaChoice(it, transport, steps)).toList();
    this.throttle = new Throttle(settings.bytesPerSecond(), steps);
    long rate = settings.bytesPerSecond();
    this.blockBytes =
        rate == 0 ? MAX_BLOCK_BYTES : (int) Math.min(MAX_BLOCK_BYTES, rate / PAGES_IN_SECOND);
    this.steps = steps;
  }

  /** Returns one shard's part of an earlier cut. */
  public static BaseCut baseOf(CutPosition position, int shard) {
    return BaseCut.newBuilder()
        .setCut(position.getCut())
        .setGeneration(position.getGenerations(shard))
        .build();
  }

  /** Returns the random number that names the cut. */
  public long id() {
    return id;
  }

  /** Returns whether all replicas can give their events in blocks. */
  public boolean hasBlocks() {
    return shards.getFirst().supports(Feature.EVENT_BLOCKS);
  }

  /** Returns the number of shards. */
  public int shards() {
    return shards.size();
  }

  /** Returns the moment by this node's clock, in milliseconds since 1970. */
  public long millis() {
    return millis;
  }

  void setMillis(long now) {
    millis = now;
  }

  /**
   * Returns all records of a shard: first the histories, then snapshots, durable states, remembered
   * entities, receipts, and sends and timers. The histories of one id follow each other, in the
   * order of their events.
   */
  public Pages records(int shard) {
    return new Pages(request(shard, Optional.empty()));
  }

  /** Returns the {@link #records}, and the deleted events that are kept for projections. */
  public Pages recordsWithKeptEvents(int shard) {
    return new Pages(ofBackup(shard, Optional.empty(), /* withBlocks= */ false).build());
  }

  /**
   * Returns what has changed in a shard since a base that its {@link #summary} has confirmed. They
   * are for a backup, and so include the deleted events that are kept for projections.
   *
   * @param withBlocks whether the events come in blocks, and the histories have their addresses
   */
  public Pages changes(int shard, BaseCut base, boolean withBlocks) {
    return new Pages(ofBackup(shard, Optional.of(base), withBlocks).build());
  }

  /**
   * Returns the {@link #changes}, without any deleted event, for a reader that must keep up with
   * callers, and so takes no turns.
   */
  public Pages urgentChanges(int shard, BaseCut base) {
    Pages pages = new Pages(request(shard, Optional.of(base)));
    pages.isPaced = false;
    return pages;
  }

  /**
   * Returns the {@link #records} of a shard from a cursor on, which may be that of an earlier cut.
   * The {@link #changes} since that cut complete them.
   *
   * @param lastOffset later events are left out, as those changes have them
   */
  public Pages recordsFrom(int shard, CutCursor from, long lastOffset, boolean withBlocks) {
    ReadCut.Builder request = ofBackup(shard, Optional.empty(), withBlocks);
    return withBlocks
        ? new Pages(request.setLastOffset(lastOffset).build(), from, UnaryOperator.identity())
        : new Pages(request.build(), from, record -> upTo(lastOffset, record));
  }

  private static BackupRecord upTo(long lastOffset, BackupRecord record) {
    List<EventRecord> events = record.getHistory().getEventsList();
    if (events.isEmpty() || events.getLast().getOffset() <= lastOffset) {
      return record;
    }
    List<EventRecord> early = events.stream().filter(it -> it.getOffset() <= lastOffset).toList();
    return BackupRecord.newBuilder()
        .setHistory(record.getHistory().toBuilder().clearEvents().addAllEvents(early))
        .build();
  }

  /** Returns the {@link #changes} of a shard, and then the entities that are left out of views. */
  public Pages increment(int shard, BaseCut base, boolean withBlocks) {
    return new Pages(ofBackup(shard, Optional.of(base), withBlocks).setWithDecisions(true).build());
  }

  /** Returns the entities of a shard that are left out of views, and its erasures. */
  public Pages decisions(int shard) {
    return new Pages(
        request(shard, Optional.empty()).toBuilder().setWithDecisions(true).build(),
        CutCursor.newBuilder().setSection(CutCursor.Section.LEFT_OUT).build(),
        UnaryOperator.identity());
  }

  /** Describes a shard, and says whether it knows its changes since a base. Fails as pages do. */
  public CompletionStage<ShardSummary> summary(int shard, Optional<BaseCut> base) {
    return read(request(shard, base)).thenApply(CutPage::getSummary);
  }

  /** Returns the receipts that a shard has for some keys, none of a timer. Fails as pages do. */
  public CompletionStage<List<BackupRecord>> receipts(int shard, List<EntityKey> keys) {
    return read(request(shard, Optional.empty()).toBuilder().addAllReceipts(keys).build())
        .thenApply(CutPage::getRecordsList);
  }

  private ReadCut request(int shard, Optional<BaseCut> base) {
    ReadCut.Builder request = ReadCut.newBuilder().setCut(id).setShard(shard);
    base.ifPresent(request::setBase);
    return request.build();
  }

  private ReadCut.Builder ofBackup(int shard, Optional<BaseCut> base, boolean withBlocks) {
    return request(shard, base).toBuilder()
        .setWithKeptEvents(true)
        .setWithBlocks(withBlocks)
        .setBlockBytes(withBlocks ? blockBytes : 0);
  }

  private CompletionStage<CutPage> read(ReadCut request) {
    readNanos = steps.nowNanos();
    return replicas.get(request.getShard()).read(request);
  }

  /** Records of one shard. Ask for a page when the one before has come. */
  public final class Pages {
    private final ReadCut request;
    private final UnaryOperator<BackupRecord> edit;
    private volatile @Nullable CutCursor next;
    private volatile boolean hasBegun;
    private volatile boolean isPaced = true;

    private Pages(ReadCut request) {
      this(request, CutCursor.getDefaultInstance(), UnaryOperator.identity());
    }

    private Pages(ReadCut request, CutCursor from, UnaryOperator<BackupRecord> edit) {
      this.request = request;
      this.next = from;
      this.edit = edit;
    }

    /** Returns whether a page has been read. */
    public boolean hasBegun() {
      return hasBegun;
    }

    /** Returns where the next page begins; empty after the last. */
    public Optional<CutCursor> cursor() {
      return Optional.ofNullable(next);
    }

    /** Returns whether a page is left. There is at least one. */
    public boolean hasNext() {
      return next != null;
    }

    /**
     * Returns the next records, which may be none. They take about 100 KB, blocks up to 1 MB, or
     * more if one is that large. Fails with {@link Lost}.
     */
    public CompletionStage<List<BackupRecord>> next() {
      CutCursor from = Objects.requireNonNull(next, "the last page has been read");
      Supplier<CompletionStage<CutPage>> step =
          () -> read(request.toBuilder().setFrom(from).build());
      return throttle
          .awaitTurn()
          .thenCompose(
              allowed -> isPaced ? steps.pace().run(BackgroundWork.BACKUPS, step) : step.get())
          .thenApply(page -> {
            throttle.add(page.getSerializedSize());
            next = page.hasNext() ? page.getNext() : null;
            hasBegun = true;
            return page.getRecordsList().stream().map(edit).toList();
          });
    }
  }

  /** Tells all replicas from time to time that the cut is still needed, also those not read. */
  void keepOpen() {
    readNanos = steps.nowNanos();
    steps.repeat(() -> steps.pause(KEEP_INTERVAL).thenApply(paused -> keep()));
  }

  private boolean keep() {
    if (steps.nowNanos() - readNanos > MAX_UNREAD_NANOS) {
      close();
    } else if (!isClosed.get()) {
      Cuts.writeToAll(shards, step(CutStep.Kind.KEEP));
    }
    return !isClosed.get();
  }

  CutStep.Builder step(CutStep.Kind kind) {
    return CutStep.newBuilder().setKind(kind).setCut(id);
  }

  /** Has all replicas drop their frozen states. Returns at once. */
  @Override
  public void close() {
    if (!isClosed.getAndSet(true)) {
      Cuts.writeToAll(shards, step(CutStep.Kind.END));
    }
  }
}
