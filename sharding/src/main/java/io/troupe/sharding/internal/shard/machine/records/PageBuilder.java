package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.ItemOrBuilder;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import troupe.shaded.protobuf.ByteString;

/**
 * Collects what is read until a message is full. An item that does not fit into one is cut: it is
 * alone in its page, and whoever reads asks for the rest, piece by piece.
 */
public final class PageBuilder {
  /** The bytes of a page's items, with their ids and numbers: a reply between nodes holds them. */
  public static final int MAX_BYTES = 128 << 10;

  /** Items of a page, however small they are. */
  public static final int MAX_ITEMS = 2_000;

  /** A page with a limit has so many bytes for each item, unless its first item needs more. */
  private static final int BYTES_FOR_ITEM = 1 << 10;

  /** A piece has so many bytes even beside the longest id. */
  private static final int MIN_PIECE_BYTES = 64 << 10;

  /** The most that an item's numbers, field tags and lengths take. */
  private static final int ITEM_OVERHEAD_BYTES = 48;

  private final Page.Builder page = Page.newBuilder();
  private final int shard;
  private final Query query;
  private final LargeItems largeItems;
  private final int maxItems;
  private int bytes;

  PageBuilder(int shard, Query query, LargeItems largeItems, int maxItems) {
    this.maxItems = maxItems;
    this.shard = shard;
    this.query = query;
    this.largeItems = largeItems;
  }

  /** Returns about how many items a page by offset shall have. */
  static int itemsFor(ReadByOffset query) {
    return query.getLimit() > 0 ? Math.min(query.getLimit(), MAX_ITEMS) : MAX_ITEMS;
  }

  /** Returns how many entries of an index such a page examines, with those of other slices. */
  static int entriesFor(ReadByOffset query) {
    return Math.min(MAX_ITEMS, itemsFor(query) * EntityTypes.SLICES / EntityTypes.slicesOf(query));
  }

  /** Returns how a query names an item. The query may have the id already, and no room for two. */
  public static Item asContinued(Item item) {
    return item.toBuilder().clearBytes().clearPersistenceId().build();
  }

  /** Adds the piece that the query asks for, if its item is in memory; returns whether it is. */
  boolean addContinued() {
    Optional<ByteBuffer> value =
        query.hasContinued()
            ? largeItems.get(shard, keyOf(query.getContinued()))
            : Optional.empty();
    value.ifPresent(whole -> addPiece(query.getContinued(), whole));
    return value.isPresent();
  }

  /** Adds an item if it fits, or a piece of it if it is the first; returns whether it was added. */
  boolean add(String persistenceId, long number, long offset, ByteBuffer value) {
    Item.Builder item =
        Item.newBuilder()
            .setPersistenceId(persistenceId)
            .setNumber(number)
            .setOffset(offset)
            .setTotalBytes(value.remaining());
    int itemBytes = overheadOf(item) + value.remaining();
    boolean fits = page.getItemsCount() < maxItems && bytes + itemBytes <= maxBytes();
    if (page.getItemsCount() == 0 && (!fits || query.getSkip() > 0)) {
      CRC32C checksum = new CRC32C();
      checksum.update(value.duplicate());
      addPiece(item.setChecksum((int) checksum.getValue()).build(), value);
      return true;
    }
    if (fits) {
      page.addItems(item.setBytes(ByteString.copyFrom(value.duplicate())));
      bytes += itemBytes;
    }
    return fits;
  }

  private int maxBytes() {
    return page.getItemsCount() == 0
        ? MAX_BYTES
        : Math.min(MAX_BYTES, itemsFor(query.getByOffset()) * BYTES_FOR_ITEM);
  }

  /** An item is kept from its second piece on: until then, its reader may wait for its turn. */
  private void addPiece(Item item, ByteBuffer value) {
    int from = Math.min(query.getSkip(), value.remaining());
    int room = Math.max(MIN_PIECE_BYTES, MAX_BYTES - overheadOf(item));
    int length = Math.min(value.remaining() - from, room);
    if (from + length == value.remaining()) {
      largeItems.drop(shard, keyOf(item));
    } else if (query.getContinued().equals(asContinued(item))) {
      largeItems.keep(shard, keyOf(item), value);
    }
    page.addItems(
        item.toBuilder()
            .setBytes(ByteString.copyFrom(value.slice(value.position() + from, length))));
    bytes = MAX_BYTES;
  }

  private Query keyOf(Item item) {
    return query.toBuilder().clearSkip().setContinued(asContinued(item)).build();
  }

  private static int overheadOf(ItemOrBuilder item) {
    return ITEM_OVERHEAD_BYTES + item.getPersistenceIdBytes().size();
  }

  /**
   * @param isEnd whether nothing was left out
   */
  Page.Builder build(boolean isEnd) {
    return page.setIsEnd(isEnd);
  }
}
