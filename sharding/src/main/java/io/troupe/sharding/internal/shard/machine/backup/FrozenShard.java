package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.sharding.internal.proto.cut.BaseCut;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutCursor.Section;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.proto.cut.RoundBases;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EventReader;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;

/** The state of one replica at a cut. */
final class FrozenShard {
  private static final int MAX_BATCH_ENTRIES = 256;
  private static final int MAX_BATCH_BYTES = 96 << 10;

  /** A key with its value. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Entry(byte[] key, ByteBuffer value) {}

  /**
   * Entries that follow each other.
   *
   * @param isLast whether no more have their prefix
   */
  record Batch(List<Entry> entries, boolean isLast) {}

  private final ShardKeys keys;
  private final Frozen frozen;
  private final ShardSummary summary;
  private final IntUnaryOperator limits;
  private @Nullable EventReader events;

  /** Kept from one page to the next, while there is more to read of it. */
  private @Nullable StreamGroup streams;

  FrozenShard(ShardKeys keys, Frozen frozen, ShardSummary summary, IntUnaryOperator limits) {
    this.limits = limits;
    this.keys = keys;
    this.frozen = frozen;
    this.summary = summary;
  }

  /** A frozen database has one reader at a time. */
  synchronized CutPage read(ReadCut request) {
    Optional<Long> baseOffset = request.hasBase() ? offsetAt(request.getBase()) : Optional.empty();
    CutPage.Builder page = CutPage.newBuilder();
    if (request.hasFrom()) {
      RecordPage records = new RecordPage(keys, this, page, request);
      BlockPage blocks = new BlockPage(keys, this, page, request);
      Section section = request.getFrom().getSection();
      DecisionPage decisions = new DecisionPage(keys, this, records, request);
      if (DecisionPage.includes(section)) {
        decisions.addAll();
      } else if (section == Section.BLOCKS) {
        blocks.addFrom(request.getFrom().getNumber());
      } else if (!request.hasBase()) {
        records.addAll(request.getFrom());
      } else {
        long generation = request.getBase().getGeneration();
        new ChangePage(keys, this, records, generation, baseOffset.orElseThrow())
            .addAll(request.getFrom());
      }
      if (request.getWithBlocks()
          && !page.hasNext()
          && section != Section.BLOCKS
          && !DecisionPage.includes(section)) {
        blocks.goOnAt(baseOffset.orElse(0L) + 1);
      }
      if (request.getWithDecisions() && !page.hasNext()) {
        decisions.next().ifPresent(page::setNext);
      }
    }
    for (EntityKey wanted : request.getReceiptsList()) {
      byte[] key = new RowKeys(keys).receipt(wanted.getPersistenceId(), wanted.getKey());
      get(key)
          .ifPresent(
              value -> page.addRecords(RowRecords.of(key, Overlay.parse(value, Receipt.parser()))));
    }
    return page.setSummary(summary.toBuilder().setHasBase(baseOffset.isPresent())).build();
  }

  /** Returns the offset that was passed at an earlier cut; empty if this state did not see it. */
  private Optional<Long> offsetAt(BaseCut base) {
    return get(keys.base(base.getGeneration()))
        .filter(stored -> stored.getLong(0) == base.getCut())
        .map(stored -> stored.getLong(Long.BYTES))
        .or(() -> offsetAtRound(base));
  }

  private Optional<Long> offsetAtRound(BaseCut base) {
    return get(keys.roundBases()).stream()
        .flatMap(stored -> Overlay.parse(stored, RoundBases.parser()).getKnownList().stream())
        .filter(it -> it.getCut() == base.getCut() && it.getGeneration() == base.getGeneration())
        .map(RoundBases.Base::getPassedOffset)
        .findAny();
  }

  /** Returns the group of streams in which a cursor stands. */
  StreamGroup streams(CutCursor from) {
    if (streams == null || !streams.beginsAt(from.getKey())) {
      streams = new StreamGroup(keys, frozen, from);
    }
    return streams;
  }

  /** Frees the memory of the last {@link #streams}. */
  void dropStreams() {
    streams = null;
  }

  /** Returns the first few entries from a key on, among those with a prefix. */
  Batch batch(byte[] from, byte[] prefix) {
    List<Entry> entries = new ArrayList<>();
    boolean[] isFull = {false};
    long[] bytes = {0};
    frozen.scan(
        from,
        (key, value) -> {
          if (!ShardKeys.hasPrefix(key, prefix)) {
            return false;
          }
          entries.add(new Entry(key, value));
          bytes[0] += key.length + value.remaining();
          isFull[0] = entries.size() == MAX_BATCH_ENTRIES || bytes[0] >= MAX_BATCH_BYTES;
          return !isFull[0];
        });
    return new Batch(entries, !isFull[0]);
  }

  /** Returns the record of a persistence id; the default instance if there is none. */
  StreamRecord streamOf(String id) {
    return get(keys.stream(id))
        .map(it -> Overlay.parse(it, StreamRecord.parser()))
        .orElse(StreamRecord.getDefaultInstance());
  }

  EventReader events() {
    if (events == null) {
      events = EventReader.of(new BlockKeys(keys), frozen);
    }
    return events;
  }

  /** See {@link Overlay#limit}. */
  int limit(int usual) {
    return limits.applyAsInt(usual);
  }

  boolean hasAny(byte[] prefix) {
    return first(prefix, prefix).isPresent();
  }

  Frozen entries() {
    return frozen;
  }

  /** Returns the first entry from a key on, if it has a prefix. */
  Optional<Entry> first(byte[] from, byte[] prefix) {
    List<Entry> found = new ArrayList<>(1);
    frozen.scan(
        from,
        (key, value) -> {
          if (ShardKeys.hasPrefix(key, prefix)) {
            found.add(new Entry(key, value));
          }
          return false;
        });
    return found.stream().findFirst();
  }

  /**
   * Returns the key of the snapshot that readers get for the id and sequence number of a {@link
   * ShardKeys#snapshot} key. Level 1 keeps several, with different timestamps.
   */
  byte[] latestSnapshot(byte[] key) {
    byte[] sameNumber = Arrays.copyOf(key, key.length - Long.BYTES);
    List<byte[]> latest = new ArrayList<>(List.of(key));
    frozen.scan(key, (next, value) -> ShardKeys.hasPrefix(next, sameNumber) && latest.add(next));
    return latest.get(latest.size() - 1);
  }

  Optional<ByteBuffer> get(byte[] key) {
    return frozen.get(key);
  }

  /** Returns a record to which another one refers. */
  <M extends MessageLite> M require(byte[] key, Parser<M> parser) {
    return Overlay.parse(get(key).orElseThrow(() -> missing("a record")), parser);
  }

  JournalException.Damaged missing(String what) {
    return keys.missing(what);
  }

  void close() {
    frozen.close();
  }
}
