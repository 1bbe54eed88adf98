package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.protocols.ring.TokenHash;

/**
 * A Bloom filter in which a key sets one bit in each word of one block. With two bytes for each key
 * it errs once in a thousand, and with one byte three times in a hundred. Not thread-safe.
 */
final class BloomFilter {
  private static final int WORDS_IN_BLOCK = 8;
  private static final int BITS_OF_POSITION = 6;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** A page has 32 KiB. The G1 collector would round one large array up to whole regions. */
  private static final int BLOCKS_IN_PAGE = 512;

  private final long blocks;

  /** A page is empty until it gets its first key. */
  private final long[][] pages;

  BloomFilter(long bytes) {
    this.blocks = Math.max(1, bytes / (WORDS_IN_BLOCK * Long.BYTES));
    this.pages = new long[pageOf(blocks - 1) + 1][0];
  }

  void add(byte[] key) {
    long hash = TokenHash.MURMUR3_X64_128.tokenOf(key);
    long block = blockOf(hash);
    int page = pageOf(block);
    if (pages[page].length == 0) {
      int count = (int) Math.min(BLOCKS_IN_PAGE, blocks - (long) page * BLOCKS_IN_PAGE);
      pages[page] = new long[count * WORDS_IN_BLOCK];
    }
    for (int word = 0; word < WORDS_IN_BLOCK; word++) {
      pages[page][firstWordOf(block) + word] |= bitOf(hash, word);
    }
  }

  /** Returns false only if the key was not added. */
  boolean mayHave(byte[] key) {
    long hash = TokenHash.MURMUR3_X64_128.tokenOf(key);
    long block = blockOf(hash);
    long[] words = pages[pageOf(block)];
    boolean hasAll = words.length > 0;
    for (int word = 0; hasAll && word < WORDS_IN_BLOCK; word++) {
      hasAll = (words[firstWordOf(block) + word] & bitOf(hash, word)) != 0;
    }
    return hasAll;
  }

  private long blockOf(long hash) {
    return Math.multiplyHigh(hash >>> 1, 2 * blocks);
  }

  private static int pageOf(long block) {
    return (int) (block / BLOCKS_IN_PAGE);
  }

  private static int firstWordOf(long block) {
    return (int) (block % BLOCKS_IN_PAGE) * WORDS_IN_BLOCK;
  }

  /** A shift uses the lowest six bits of its distance. */
  private static long bitOf(long hash, int word) {
    return 1L << ((hash * MULTIPLIER) >>> (Long.SIZE - BITS_OF_POSITION * (word + 1)));
  }
}
