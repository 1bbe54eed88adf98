package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.SavedBlock;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.proto.store.EventBlock;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Fills one page with the blocks of a frozen shard. A block is unpacked only if it may have an
 * event that the backup must not get: one that is gone, or outside the backup's offsets.
 */
final class BlockPage {

  private final ShardKeys keys;
  private final FrozenShard state;
  private final CutPage.Builder page;
  private final long lastOffset;
  private final int fullBytes;
  private final Map<String, StreamRecord> streams = new HashMap<>();

  BlockPage(ShardKeys keys, FrozenShard state, CutPage.Builder page, ReadCut request) {
    this.keys = keys;
    this.state = state;
    this.page = page;
    this.lastOffset = RecordPage.lastOffsetOf(request);
    this.fullBytes = Math.max(request.getBlockBytes(), RecordPage.FULL_BYTES);
  }

  /** Names the next page, if any block has an offset from this one on. */
  void goOnAt(long offset) {
    if (state.events().blocksFrom(offset, 1).stream()
        .anyMatch(it -> Math.max(offset, it.getFirstOffset()) <= lastOffset)) {
      page.setNext(CutCursor.newBuilder().setSection(CutCursor.Section.BLOCKS).setNumber(offset));
    }
  }

  void addFrom(long offset) {
    // Then each event costs a look-up, and the page stays small.
    boolean mayHaveUnmarked = state.hasAny(keys.allPurged()) || state.hasAny(keys.erasedStreams());
    List<EventBlock> blocks =
        state
            .events()
            .blocksFrom(offset, state.limit(mayHaveUnmarked ? RecordPage.FULL_BYTES : fullBytes));
    if (blocks.isEmpty()) {
      return;
    }
    long end = blocks.getLast().getLastOffset();
    NavigableSet<Long> dead = state.events().deadWithin(offset, end);

    Predicate<PackedEvent> isLeftOut =
        it ->
            it.offset() < offset
                || it.offset() > lastOffset
                || dead.contains(it.offset())
                || (mayHaveUnmarked && isGone(it));
    for (EventBlock block : blocks) {
      boolean isWanted =
          !mayHaveUnmarked
              && block.getFirstOffset() >= offset
              && block.getLastOffset() <= lastOffset
              && dead.subSet(block.getFirstOffset(), block.getLastOffset() + 1).isEmpty();
      (isWanted ? Optional.of(block) : Packing.without(block, isLeftOut)).ifPresent(this::add);
    }
    goOnAt(end + 1);
  }

  private boolean isGone(PackedEvent event) {
    StreamRecord stream = streams.computeIfAbsent(event.persistenceId(), state::streamOf);
    return !Events.hasAfter(stream, KeptEvents.goneTo(stream), event);
  }

  private void add(EventBlock block) {
    page.addRecords(
        BackupRecord.newBuilder()
            .setBlock(SavedBlock.newBuilder().setShard(keys.shard()).setBlock(block)));
  }
}
