package io.troupe.sharding.internal.shard.machine.views;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.records.Streams;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import troupe.shaded.protobuf.ByteString;

/**
 * Finds the entities of a type in a shard: the ids {@code TYPE|id} that have had an event, or have
 * a durable state.
 */
final class EntityList {

  /** One call looks at no more keys of each kind than these, and at no more bytes. */
  private static final int MAX_VISITED = 4_000;

  private static final int MAX_VISITED_BYTES = 8 << 20;

  /** A longer record is not parsed just to see whether it can be left out. */
  private static final int MAX_DELETED_BYTES = 1 << 10;

  private static final int MAX_SEEKS = 200;
  private static final Pattern GROUP = Pattern.compile("[^|]*\\||\\p{L}+\\P{L}");

  /** UTF-8 has no byte 255. */
  private static final ByteString AFTER_TEXT = ByteString.copyFrom(new byte[] {-1});

  private static final ByteString NEXT = ByteString.copyFrom(new byte[1]);

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Streams streams;
  private final Overlay.Scanner skippingDeleted;

  EntityList(ShardKeys keys, Overlay overlay, Streams streams) {
    this.keys = keys;
    this.overlay = overlay;
    this.streams = streams;
    byte[] allStreams = keys.allStreams();
    this.skippingDeleted =
        overlay.skipping((key, value) ->
            value.remaining() <= MAX_DELETED_BYTES
                && !(ShardKeys.hasPrefix(key, allStreams) ? hasEvents(value) : hasState(value)));
  }

  boolean exists(String persistenceId) {
    return streams.get(persistenceId).getNumber() != 0
        || overlay.get(keys.state(persistenceId)).filter(EntityList::hasState).isPresent();
  }

  private static boolean hasEvents(ByteBuffer stream) {
    return Overlay.parse(stream, StreamRecord.parser()).getNumber() != 0;
  }

  private static boolean hasState(ByteBuffer state) {
    return Overlay.parse(state, StateRecord.parser()).hasState();
  }

  /** Lists entity ids from one on. The page ends at the same id on all replicas. */
  Listing.Builder read(String type, ByteString from, int limit) {
    return page(overlay::scan, type + "|", from, limit);
  }

  /** Does the same for a query. The page may reach further, as deleted states are passed once. */
  Listing.Builder query(String type, ByteString from, int limit) {
    return page(skippingDeleted, type + "|", from, limit);
  }

  /** Does the same for whole persistence ids, also those without a type. */
  Listing.Builder queryAnyType(ByteString from, int limit) {
    return page(skippingDeleted, "", from, limit);
  }

  /** Lists the types, with one seek for each. Many ids without a type may hide later types. */
  Listing.Builder types() {
    NavigableSet<String> types = new TreeSet<>();
    for (byte[] prefix : List.of(keys.stream(""), keys.state(""))) {
      byte[] from = prefix;
      for (int seeks = 0; seeks < MAX_SEEKS; seeks++) {
        List<String> first = new ArrayList<>();
        overlay.scan(from, prefix, (key, value) -> !first.add(ShardKeys.idInState(key)));
        if (first.isEmpty()) {
          break;
        }
        String id = first.get(0);
        types.add(EntityTypes.of(id));
        // Passes the type, or the ids that share a beginning such as "Account-".
        Matcher group = GROUP.matcher(id);
        ByteString passed = ByteString.copyFromUtf8(group.lookingAt() ? group.group() : id);
        from =
            ByteString.copyFrom(prefix)
                .concat(passed)
                .concat(group.lookingAt() ? AFTER_TEXT : NEXT)
                .toByteArray();
      }
    }
    ListingBuilder page = new ListingBuilder(MAX_SEEKS);
    for (String type : types.tailSet("", false)) {
      if (!page.add(type.getBytes(UTF_8))) {
        break;
      }
    }
    return page.listing();
  }

  private Listing.Builder page(Overlay.Scanner scanner, String prefix, ByteString from, int limit) {
    ListingBuilder page = new ListingBuilder(limit);
    Scan scan = new Scan(scanner, page.limit());
    scan.add(keys.stream(prefix), from, EntityList::hasEvents);
    scan.add(keys.state(prefix), from, EntityList::hasState);
    return listing(page, scan);
  }

  /** Lists the ids of those entities that were ever mended. */
  Listing.Builder readMended(String type, ByteString from, int limit) {
    ListingBuilder page = new ListingBuilder(limit);
    Scan scan = new Scan(overlay::scan, page.limit());
    scan.add(
        keys.stream(type + "|"),
        from,
        it -> Overlay.parse(it, StreamRecord.parser()).getWasMended());
    return listing(page, scan);
  }

  private static Listing.Builder listing(ListingBuilder page, Scan scan) {
    byte[] end = scan.completeTo;
    for (byte[] id : end == null ? scan.found : scan.found.headSet(end, true)) {
      if (!page.add(id)) {
        return page.listing();
      }
    }
    return end == null ? page.listing() : page.listing().setCompleteTo(ByteString.copyFrom(end));
  }

  /** The ids in the keys of streams and of states. */
  private final class Scan {
    private final NavigableSet<byte[]> found = new TreeSet<>(Arrays::compareUnsigned);
    private final Overlay.Scanner scanner;
    private final int limit;
    private byte @Nullable [] completeTo;

    // Of the present kind of keys.
    private byte[] last = new byte[0];
    private int taken;
    private int visited;
    private long visitedBytes;

    private Scan(Overlay.Scanner scanner, int limit) {
      this.scanner = scanner;
      this.limit = limit;
    }

    private void add(byte[] prefix, ByteString from, Predicate<ByteBuffer> exists) {
      taken = 0;
      visited = 0;
      visitedBytes = 0;
      scanner.scan(
          ByteString.copyFrom(prefix).concat(from).toByteArray(),
          prefix,
          (key, value) -> visit(Arrays.copyOfRange(key, prefix.length, key.length), value, exists));
    }

    private boolean visit(byte[] id, ByteBuffer value, Predicate<ByteBuffer> exists) {
      if (taken == limit
          || visited == overlay.limit(MAX_VISITED)
          || visitedBytes > MAX_VISITED_BYTES) {
        if (completeTo == null || Arrays.compareUnsigned(last, completeTo) < 0) {
          completeTo = last;
        }
        return false;
      }
      visited++;
      visitedBytes += id.length + value.remaining();
      last = id;
      if (id.length > 0 && exists.test(value)) {
        found.add(id);
        taken++;
      }
      return true;
    }
  }

  /** Returns the entity id in {@code TYPE|id}, as keys have it. */
  static byte[] idIn(String persistenceId) {
    return persistenceId.substring(persistenceId.indexOf('|') + 1).getBytes(UTF_8);
  }
}
