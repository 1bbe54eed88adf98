package io.troupe.sharding.internal.shard.machine.storage;

/** The keys of a shard's events and of their indexes, in the manner of {@link ShardKeys}. */
public record BlockKeys(ShardKeys shard) {
  /** The letters of these keys. A block's own key has none. */
  public static final String KINDS = "FGIJKS";

  /** Returns the prefix of the keys of {@link #block}. */
  public byte[] allBlocks() {
    return shard.allBlocks();
  }

  /** An EventBlock, under the last offset that it had when it was first written. */
  public byte[] block(long lastOffset) {
    return ShardKeys.numbered(allBlocks(), lastOffset);
  }

  /** The EventBlock that gets the next event; there is none while it is empty. */
  public byte[] openBlock() {
    return shard.of('F', 1).put((byte) 0).array();
  }

  /** The last offset of the closed blocks, and the size of their events. */
  public byte[] closedBlocks() {
    return shard.of('F', 1).put((byte) 1).array();
  }

  /** The last block that the rows of {@link #ofType} and {@link #tagged} cover. */
  public byte[] indexedTo() {
    return shard.of('F', 1).put((byte) 2).array();
  }

  /**
   * Returns the prefix of a stream's groups of addresses, whose keys end with their last number.
   */
  public byte[] addresses(long stream) {
    return shard.of('G', Long.BYTES).putLong(stream).array();
  }

  /** Returns the prefix of the rows that list the blocks with events of an entity type. */
  public byte[] ofType(String entityType) {
    return shard.sized('I', entityType, 0).array();
  }

  /** Returns the prefix of the keys of {@link #ofType}. */
  public byte[] allTypes() {
    return shard.allOf('I');
  }

  /** Returns the prefix of the rows that list the blocks with a tag. */
  public byte[] tagged(String tag) {
    return shard.sized('J', tag, 0).array();
  }

  /** Returns the prefix of the keys of {@link #tagged}. */
  public byte[] allTags() {
    return shard.allOf('J');
  }

  /** Marks an event as gone while a block may still have it: the number of its stream. */
  public byte[] dead(long offset) {
    return ShardKeys.numbered(allDead(), offset);
  }

  /** Returns the prefix of the keys of {@link #dead}. */
  public byte[] allDead() {
    return shard.allOf('K');
  }

  /** An event that waits to be packed. */
  public byte[] staged(long offset) {
    return ShardKeys.numbered(allStaged(), offset);
  }

  /** Returns the prefix of the keys of {@link #staged}. */
  public byte[] allStaged() {
    return shard.allOf('S');
  }
}
