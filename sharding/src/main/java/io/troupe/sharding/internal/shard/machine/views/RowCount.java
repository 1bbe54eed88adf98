package io.troupe.sharding.internal.shard.machine.views;

import io.troupe.sharding.internal.proto.views.Listing;
import troupe.shaded.protobuf.ByteString;

/** Counts rows in their order, for as long as one query may keep a shard's writes waiting. */
final class RowCount {
  static final int MAX_ROWS = 4_000;
  private static final int MAX_BYTES = 1 << 20;

  private final Listing.Builder listing = Listing.newBuilder();
  private int bytes;

  /** Counts a row, and returns whether to go on. If not, the listing says that more may follow. */
  boolean add(byte[] position, int valueBytes) {
    listing.setCount(listing.getCount() + 1);
    bytes += position.length + valueBytes;
    if (listing.getCount() == MAX_ROWS || bytes >= MAX_BYTES) {
      listing.setCompleteTo(ByteString.copyFrom(position));
    }
    return !listing.hasCompleteTo();
  }

  Listing.Builder listing() {
    return listing;
  }
}
