package io.troupe.sharding.internal.shard.machine.blocks;

import io.troupe.sharding.internal.proto.store.EventBlock;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Lists the closed blocks that have an entity type or a tag, which are called topics here. A topic
 * has one row for each run of blocks in which it occurs, and that row is written once. The last run
 * is in memory, and is read from the heads of its blocks after a start. Not thread-safe.
 */
final class TopicIndex {
  private static final int BLOCKS_IN_RUN = 64;

  /** A run with many topics ends early, at about so many bytes of memory. */
  private static final int MAX_RUN_BYTES = 64 << 10;

  private static final int TOPIC_BYTES = 120;

  private final BlockKeys keys;
  private final Overlay overlay;

  /** The blocks of the last run, by the prefix of their topic. */
  private final Map<byte[], List<Long>> run = new TreeMap<>(Arrays::compareUnsigned);

  private boolean isRunRead;
  private int runBlocks;
  private int runBytes;
  private long indexedTo;
  private long lastBlock;

  TopicIndex(BlockKeys keys, Overlay overlay) {
    this.keys = keys;
    this.overlay = overlay;
  }

  /** Forgets the last run, because the state is replaced. */
  void reset() {
    isRunRead = false;
  }

  private void readRun() {
    if (isRunRead) {
      return;
    }
    beginRun(overlay.get(keys.indexedTo()).map(ByteBuffer::getLong).orElse(0L));
    overlay.scan(
        keys.block(indexedTo + 1),
        keys.allBlocks(),
        (key, value) -> {
          note(ShardKeys.lastLong(key), Overlay.parse(value, EventBlock.parser()));
          return true;
        });
    isRunRead = true;
  }

  private void beginRun(long after) {
    run.clear();
    runBlocks = 0;
    runBytes = 0;
    indexedTo = after;
    lastBlock = after;
  }

  /** Adds the newest block. Call it before the block is stored. */
  void add(EventBlock block) {
    readRun();
    note(block.getLastOffset(), block);
    if (runBlocks >= overlay.limit(BLOCKS_IN_RUN) || runBytes > MAX_RUN_BYTES) {
      endRun();
    }
  }

  private void note(long number, EventBlock block) {
    for (byte[] topic : topicsOf(block)) {
      List<Long> blocks = run.computeIfAbsent(topic, _ -> new ArrayList<>());
      runBytes += blocks.isEmpty() ? TOPIC_BYTES + topic.length : Long.BYTES;
      blocks.add(number);
    }
    runBlocks++;
    lastBlock = number;
  }

  private List<byte[]> topicsOf(EventBlock block) {
    List<byte[]> topics = new ArrayList<>();
    block.getTypesList().forEach(type -> topics.add(keys.ofType(type)));
    block.getTagsList().forEach(tag -> topics.add(keys.tagged(tag)));
    return topics;
  }

  /** Gives the last run its rows. */
  void endRun() {
    readRun();
    if (runBlocks > 0) {
      run.forEach((topic, blocks) -> put(ShardKeys.numbered(topic, blocks.getLast()), blocks));
      overlay.putLongs(keys.indexedTo(), lastBlock);
      beginRun(lastBlock);
    }
  }

  private void put(byte[] row, List<Long> blocks) {
    if (blocks.isEmpty()) {
      overlay.delete(row);
    } else {
      overlay.putLongs(row, blocks.stream().mapToLong(Long::longValue).toArray());
    }
  }

  /**
   * Takes a block off the lists of the topics that it has lost. A topic may be personal data, so no
   * row stays for it.
   */
  void update(long number, EventBlock before, EventBlock after) {
    readRun();
    Set<byte[]> lost = new TreeSet<>(Arrays::compareUnsigned);
    lost.addAll(topicsOf(before));
    topicsOf(after).forEach(lost::remove);
    for (byte[] topic : lost) {
      if (number > indexedTo) {
        run.computeIfPresent(
            topic,
            (_, blocks) -> blocks.remove(Long.valueOf(number)) && blocks.isEmpty() ? null : blocks);
      } else {
        byte[] row =
            overlay
                .firstKey(ShardKeys.numbered(topic, number), topic)
                .orElseThrow(() -> keys.shard().missing("a row of an index"));
        List<Long> blocks = blocksIn(overlay.get(row).orElseThrow());
        blocks.remove(Long.valueOf(number));
        put(row, blocks);
      }
    }
  }

  /**
   * Returns the first blocks of a topic that end at an offset or later; none only if there are
   * none.
   */
  List<Long> blocksFrom(byte[] topic, long offset) {
    readRun();
    List<Long> found = new ArrayList<>();
    Consumer<List<Long>> take =
        blocks -> blocks.stream().filter(it -> it >= offset).forEach(found::add);
    if (offset <= indexedTo) {
      overlay.scan(
          ShardKeys.numbered(topic, offset),
          topic,
          (_, value) -> {
            take.accept(blocksIn(value));
            return found.size() < BLOCKS_IN_RUN / 2;
          });
    }
    if (found.isEmpty()) {
      take.accept(run.getOrDefault(topic, List.of()));
    }
    return found;
  }

  static List<Long> blocksIn(ByteBuffer row) {
    List<Long> blocks = new ArrayList<>();
    while (row.hasRemaining()) {
      blocks.add(row.getLong());
    }
    return blocks;
  }
}
