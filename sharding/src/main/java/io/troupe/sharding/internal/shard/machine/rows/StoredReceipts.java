package io.troupe.sharding.internal.shard.machine.rows;

/**
 * The receipts of one replica.
 *
 * @param newestOffset the largest offset that a receipt has or had
 * @param firstExpiry from this time on, in milliseconds since 1970, a receipt may expire; {@link
 *     Long#MAX_VALUE} if there is no receipt
 */
public record StoredReceipts(long count, long newestOffset, long firstExpiry) {
  public static final StoredReceipts NONE = new StoredReceipts(0, 0, Long.MAX_VALUE);
}
