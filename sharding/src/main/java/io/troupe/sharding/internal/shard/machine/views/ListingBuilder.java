package io.troupe.sharding.internal.shard.machine.views;

import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.shard.machine.records.PageBuilder;
import troupe.shaded.protobuf.ByteString;

/** Collects keys in their order until a limit is reached, or a message is full. */
final class ListingBuilder {

  /** The most that the field tags and lengths of a row take. */
  private static final int ROW_OVERHEAD_BYTES = 12;

  private final Listing.Builder listing = Listing.newBuilder();
  private final int limit;
  private int bytes;

  ListingBuilder(int limit) {
    this.limit = Math.max(1, Math.min(limit, PageBuilder.MAX_ITEMS));
  }

  int limit() {
    return limit;
  }

  /** Adds a key without a value, as {@link #add(KeyedValue)} does. */
  boolean add(byte[] key) {
    return add(KeyedValue.newBuilder().setKey(ByteString.copyFrom(key)).build());
  }

  /** Returns whether the row was added. If not, the listing says that more follows. */
  boolean add(KeyedValue row) {
    int count = listing.getRowsCount();
    bytes += row.getSerializedSize() + ROW_OVERHEAD_BYTES;
    if (count > 0 && (count == limit || bytes > PageBuilder.MAX_BYTES)) {
      listing.setCompleteTo(listing.getRows(count - 1).getKey());
      return false;
    }
    listing.addRows(row);
    return true;
  }

  Listing.Builder listing() {
    return listing;
  }
}
