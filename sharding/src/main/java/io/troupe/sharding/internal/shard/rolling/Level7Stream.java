package io.troupe.sharding.internal.shard.rolling;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.blocks.EventReader;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.EntryStream;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The snapshot of a shard as release fa471d0fd reads it: a row for each event, and an index of
 * positions for each entity type and tag. The rows of the topics must cover all blocks, and no
 * erased stream may await its purge.
 *
 * <p>An event has the key {@link ShardKeys#event}. A key of the index has the letter o for a type
 * or t for a tag, the length of that text (4), the text, and offset / (32,768 * shards) (8). Its
 * value has the offset, the stream and the sequence number of each event (8 each). The older
 * releases also wrote such keys with one further byte for a large entry, or with the offset (8) of
 * a restored event.
 */
public final class Level7Stream extends EntryStream {
  /** Events of so many ticks share an entry of an index. */
  private static final int TICKS_OF_ENTRY = 1 << 15;

  private static final int ADDRESSES_AT_ONCE = 64;

  private final ShardKeys keys;
  private final long offsetsOfEntry;
  private final Frozen frozen;
  private final EventReader events;

  /** Each adds some entries, and returns whether it has more. */
  private final Deque<BooleanSupplier> sections = new ArrayDeque<>();

  /**
   * @param shards how many there are in all
   */
  public Level7Stream(ShardKeys keys, int shards, Frozen frozen) {
    BlockKeys blockKeys = new BlockKeys(keys);
    this.keys = keys;
    this.offsetsOfEntry = (long) TICKS_OF_ENTRY * shards;
    this.frozen = frozen;
    this.events = EventReader.of(blockKeys, frozen);
    sections.add(new Rows(keys.all(), keys.allOf('e')));
    sections.add(new EventRows());
    sections.add(new Rows(keys.allOf('f'), keys.allOf('o')));
    sections.add(new Index(blockKeys.allTypes(), 'o'));
    sections.add(new Rows(keys.allOf('p'), keys.allOf('t')));
    sections.add(new Index(blockKeys.allTags(), 't'));
    sections.add(new Rows(keys.allOf('u'), ShardKeys.afterAllWith(keys.all())));
  }

  @Override
  protected boolean addMore() {
    if (sections.isEmpty()) {
      addMark(END);
      return false;
    } else if (!sections.getFirst().getAsBoolean()) {
      sections.removeFirst();
    }
    return true;
  }

  private Optional<Map.Entry<byte[], ByteBuffer>> first(byte[] from, byte[] prefix) {
    List<Map.Entry<byte[], ByteBuffer>> found = new ArrayList<>(1);
    frozen.scan(
        from,
        (key, value) -> ShardKeys.hasPrefix(key, prefix) && !found.add(Map.entry(key, value)));
    return found.stream().findAny();
  }

  private StreamRecord streamOf(String id) {
    byte[] key = keys.stream(id);
    return first(key, key)
        .filter(it -> it.getKey().length == key.length)
        .map(it -> Overlay.parse(it.getValue(), StreamRecord.parser()))
        .orElse(StreamRecord.getDefaultInstance());
  }

  /** The rows that both releases have. */
  private final class Rows implements BooleanSupplier {
    private final byte[] until;
    private byte[] next;

    private Rows(byte[] from, byte[] until) {
      this.next = from;
      this.until = until;
    }

    @Override
    public boolean getAsBoolean() {
      frozen.scan(
          next,
          (key, value) -> {
            if (Arrays.compareUnsigned(key, until) >= 0) {
              return false;
            }
            if (ShardKeys.hasPrefix(key, keys.allStreams())) {
              StreamRecord.Builder stream = Overlay.parse(value, StreamRecord.parser()).toBuilder();
              add(
                  key,
                  stream
                      .clearAddresses()
                      .clearBeginsAfter()
                      .build()
                      .toByteString()
                      .asReadOnlyByteBuffer());
            } else if (BlockKeys.KINDS.indexOf(ShardKeys.kindOf(key)) < 0) {
              add(key, value);
            }
            next = ShardKeys.after(key);
            return hasRoom();
          });
      return !hasRoom();
    }
  }

  /** The events that are not gone, by the number of their stream. */
  private final class EventRows implements BooleanSupplier {
    private final Deque<EventAddress> unread = new ArrayDeque<>();
    private StreamRecord stream = StreamRecord.getDefaultInstance();
    private long last;

    @Override
    public boolean getAsBoolean() {
      if (last >= stream.getNewest()) {
        Optional<String> id =
            first(keys.name(stream.getNumber() + 1), keys.allNames())
                .map(it -> Events.nameIn(it.getValue()));
        stream = id.map(Level7Stream.this::streamOf).orElse(stream);
        if (stream.getNumber() == 0 && id.isPresent()) {
          throw keys.missing("a record");
        }
        last = KeptEvents.goneTo(stream);
        return id.isPresent();
      }
      if (unread.isEmpty()) {
        unread.addAll(events.addressesAfter(stream, last, ADDRESSES_AT_ONCE));
      }
      EventAddress next =
          Optional.ofNullable(unread.poll()).orElseThrow(() -> keys.missing("an event"));
      add(keys.event(stream.getNumber(), next.sequenceNr()), events.require(next).encodedRecord());
      last = next.sequenceNr();
      return true;
    }
  }

  /**
   * The positions of the entity types, or of the tags: offset, number of the stream, sequence
   * number.
   */
  private final class Index implements BooleanSupplier {
    private final byte[] prefix;
    private final char kind;
    private final ByteArrayOutputStream positions = new ByteArrayOutputStream();
    private byte[] entry = {};
    private byte[] next;

    private Index(byte[] prefix, char kind) {
      this.prefix = prefix;
      this.kind = kind;
      this.next = prefix;
    }

    @Override
    public boolean getAsBoolean() {
      Optional<Map.Entry<byte[], ByteBuffer>> row = first(next, prefix);
      if (row.isEmpty()) {
        endEntry();
        return false;
      }
      byte[] key = row.get().getKey();
      next = ShardKeys.after(key);
      for (long block : EventReader.blocksIn(row.get().getValue())) {
        addPositions(key, block);
      }
      return true;
    }

    private void addPositions(byte[] row, long block) {
      String topic = ShardKeys.sizedTextIn(row);
      ByteBuffer tag = UTF_8.encode(topic);
      for (PackedEvent event : events.eventsOf(block)) {
        String id = event.persistenceId();
        StreamRecord stream =
            (kind == 't' ? event.hasTag(tag) : EntityTypes.of(id).equals(topic))
                ? streamOf(id)
                : StreamRecord.getDefaultInstance();
        if (Events.hasAfter(stream, KeptEvents.goneTo(stream), event)) {
          byte[] key =
              ByteBuffer.wrap(row.clone())
                  .put(Integer.BYTES, (byte) kind)
                  .putLong(row.length - Long.BYTES, event.offset() / offsetsOfEntry)
                  .array();
          if (!Arrays.equals(key, entry)) {
            endEntry();
            entry = key;
          }
          positions.writeBytes(
              ByteBuffer.allocate(3 * Long.BYTES)
                  .putLong(event.offset())
                  .putLong(stream.getNumber())
                  .putLong(event.sequenceNr())
                  .array());
        }
      }
    }

    private void endEntry() {
      if (positions.size() > 0) {
        add(entry, ByteBuffer.wrap(positions.toByteArray()));
        positions.reset();
      }
    }
  }
}
