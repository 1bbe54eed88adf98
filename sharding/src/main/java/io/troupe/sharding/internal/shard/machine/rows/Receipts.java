package io.troupe.sharding.internal.shard.machine.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.protocols.ring.TokenHash;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.ExpireReceipts;
import io.troupe.sharding.internal.proto.rows.ExpiringReceipts;
import io.troupe.sharding.internal.proto.rows.ListedReceipt;
import io.troupe.sharding.internal.proto.rows.ReadExpiring;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.SendKey;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.proto.rows.WaitingSends;
import io.troupe.sharding.internal.shard.machine.rows.RowCounts.Count;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The receipts of a shard. A receipt counts until a command deletes it, whatever the time is. */
final class Receipts {
  private final RowKeys keys;
  private final int shards;
  private final Overlay overlay;
  private final Digest digest;
  private final RowCounts counts;
  private final FilteredKeys stored;
  private final ExpiryIndex expiry;
  private final Horizons horizons;
  private final Sweep sweep;

  /**
   * @param shards how many there are in all
   */
  Receipts(
      RowKeys keys,
      int shards,
      Overlay overlay,
      Digest digest,
      RowCounts counts,
      RowFilters filters) {
    this.keys = keys;
    this.shards = shards;
    this.overlay = overlay;
    this.digest = digest;
    this.counts = counts;
    this.expiry = new ExpiryIndex(keys, overlay, counts);
    // The index has the keys without the replies, and many in one entry, so it is quicker to read.
    this.stored =
        filters.add(
            keys.allBatches(),
            (key, batch) -> expiry.keysIn(batch),
            () -> counts.get(Count.RECEIPTS));
    this.horizons = new Horizons(keys, overlay, digest);
    this.sweep = new Sweep(overlay);
  }

  /** Forgets everything, because the state is replaced. The overlay must be empty. */
  void reset() {
    expiry.reset();
    horizons.reset();
    sweep.reset();
  }

  /** See {@link Receipt#getSenderToken}. */
  static long tokenOf(String sender) {
    return TokenHash.MURMUR3_X64_128.tokenOf(sender.getBytes(UTF_8));
  }

  private int shardOf(long token) {
    return (int) Long.remainderUnsigned(token, shards);
  }

  Optional<Receipt> get(String persistenceId, CommandKey key) {
    return stored
        .get(keys.receipt(persistenceId, key))
        .map(value -> Overlay.parse(value, Receipt.parser()));
  }

  /** Returns whether a send may have had a receipt that has expired. */
  boolean mayHaveExpired(SendKey send, SendSeen seen) {
    return horizons.covers(shardOf(tokenOf(send.getSender())), send.getNumber(), seen);
  }

  /**
   * Stores the receipt of a key that has none.
   *
   * @param receipt with its offset, and with the token of the sender if there is one
   */
  void add(String persistenceId, CommandKey commandKey, Receipt.Builder receipt) {
    byte[] key = keys.receipt(persistenceId, commandKey);
    Receipt whole = receipt.setBatch(expiry.nextBatch()).build();
    byte[] value = whole.toByteArray();
    digest.add(key);
    digest.add(value);
    stored.add(key, value);
    sweep.added(key);
    ListedReceipt.Builder listed =
        ListedReceipt.newBuilder()
            .setKey(RowKeys.shortened(key))
            .setOffset(whole.getOffset())
            .setBytes(value.length);
    if (commandKey.hasSend()) {
      listed.setSenderShard(shardOf(whole.getSenderToken()));
    }
    expiry.add(whole, listed.build());
    counts.add(
        Count.NEWEST_RECEIPT, Math.max(0, whole.getOffset() - counts.get(Count.NEWEST_RECEIPT)));
  }

  /** Deletes the receipt of a key, if it has one. */
  void remove(String persistenceId, CommandKey key) {
    get(persistenceId, key).ifPresent(receipt -> remove(keys.receipt(persistenceId, key), receipt));
  }

  private void remove(byte[] key, Receipt receipt) {
    expiry.remove(key, receipt);
    delete(key, receipt.getSerializedSize());
  }

  private void delete(byte[] key, int valueBytes) {
    digest.add(key);
    overlay.remove(key, valueBytes);
  }

  /** Deletes the first few receipts of an id, and returns whether there were any. */
  boolean removeSome(String persistenceId) {
    if (counts.get(Count.RECEIPTS) == 0) {
      return false;
    }
    List<Map.Entry<byte[], ByteBuffer>> some = sweep.next(keys.receipts(persistenceId));
    some.forEach(
        entry -> remove(entry.getKey(), Overlay.parse(entry.getValue(), Receipt.parser())));
    return !some.isEmpty();
  }

  boolean hasAny(String persistenceId) {
    return counts.get(Count.RECEIPTS) > 0 && sweep.hasAny(keys.receipts(persistenceId));
  }

  /** Returns how many receipts have gone. */
  int expire(ExpireReceipts command) {
    Map<Integer, Long> passed = new HashMap<>();
    Set<Long> waiting = new HashSet<>();
    for (WaitingSends answer : command.getAnswersList()) {
      passed.put(answer.getShard(), answer.getPassed());
      waiting.addAll(answer.getNumbersList());
    }
    Predicate<ListedReceipt> mayGo =
        listed ->
            listed.getOffset() <= command.getUpToOffset()
                && (!listed.hasSenderShard()
                    || (passed.containsKey(listed.getSenderShard())
                        && !waiting.contains(ExpiryIndex.numberOfSend(listed))));
    List<ListedReceipt> expired = expiry.remove(command.getBatchesList(), mayGo);
    for (ListedReceipt listed : expired) {
      delete(keys.receipt(listed.getKey()), listed.getBytes());
      if (listed.hasSenderShard()) {
        int shard = listed.getSenderShard();
        horizons.raise(
            shard, ExpiryIndex.numberOfSend(listed), Objects.requireNonNull(passed.get(shard)));
      }
    }
    return expired.size();
  }

  ExpiringReceipts read(ReadExpiring query) {
    return expiry.read(query);
  }

  StoredReceipts summary() {
    return new StoredReceipts(
        counts.get(Count.RECEIPTS), counts.get(Count.NEWEST_RECEIPT), expiry.firstExpiry());
  }
}
