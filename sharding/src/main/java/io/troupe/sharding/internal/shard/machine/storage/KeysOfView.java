package io.troupe.sharding.internal.shard.machine.storage;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The keys of one view of one type in a shard, in the manner of {@link ShardKeys}.
 *
 * @param number as in KeptView
 */
public record KeysOfView(ShardKeys shard, int number) {

  /** The KeptViews of a shard; there are none before its first view. */
  public static byte[] keptViews(ShardKeys shard) {
    return shard.of('V', 0).array();
  }

  /** The LeftOutOf of a persistence id. */
  public static byte[] leftOut(ShardKeys shard, String persistenceId) {
    byte[] id = persistenceId.getBytes(StandardCharsets.UTF_8);
    return shard.of('O', id.length).put(id).array();
  }

  /** The Serialized value of a row. */
  public byte[] row(byte[] position) {
    return of('A', position);
  }

  /** The same row in the reverse order: no bytes. A database scans only forwards. */
  public byte[] reversed(byte[] position) {
    return of('B', inverted(position));
  }

  /** The RowKeyList of an entity that has rows. */
  public byte[] rowsOf(byte[] entityId) {
    return of('E', entityId);
  }

  /**
   * The number of the mark of an entity that is outdated (8). A 1 (8) follows if the entity is left
   * out, or a 2 (8) if it is only stale.
   */
  public byte[] mark(byte[] entityId) {
    return of('M', entityId);
  }

  private byte[] of(char kind, byte[] rest) {
    return shard.of(kind, Integer.BYTES + rest.length).putInt(number).put(rest).array();
  }

  /** Returns the position or the entity id that a key ends with, as it is stored. */
  public static byte[] endOf(byte[] key) {
    return Arrays.copyOfRange(key, ShardKeys.PREFIX_BYTES + Integer.BYTES, key.length);
  }

  /** Returns a copy with all bits inverted. */
  public static byte[] inverted(byte[] bytes) {
    byte[] copy = new byte[bytes.length];
    for (int i = 0; i < copy.length; i++) {
      copy[i] = (byte) ~bytes[i];
    }
    return copy;
  }
}
