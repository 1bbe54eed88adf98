package io.troupe.sharding.internal.shard.machine.blocks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.CodedOutputStream;

/**
 * One event as a block has it: its offset (8) and its sequence number (8), and then its persistence
 * id, its tags and its {@link EventRecord}, each after its length (4). Each tag has its length (4)
 * before it, too. A reader chooses events without parsing a record. Immutable.
 */
public final class PackedEvent {
  private static final int ID_AT = 2 * Long.BYTES;

  private final ByteBuffer bytes;
  private final int start;
  private final int tagsAt;
  private final int recordAt;
  private final int end;

  /** Takes the event that begins at an index of a buffer on the heap. */
  PackedEvent(ByteBuffer bytes, int start) {
    this.bytes = bytes;
    this.start = start;
    this.tagsAt = behind(start + ID_AT);
    this.recordAt = behind(tagsAt);
    this.end = behind(recordAt);
  }

  public static PackedEvent of(String persistenceId, EventRecord record) {
    byte[] id = persistenceId.getBytes(UTF_8);
    List<ByteString> tags = record.getEvent().getTagsList().asByteStringList();
    int tagBytes = 0;
    for (ByteString tag : tags) {
      tagBytes += Integer.BYTES + tag.size();
    }
    int recordBytes = record.getSerializedSize();
    ByteBuffer bytes =
        ByteBuffer.allocate(ID_AT + 3 * Integer.BYTES + id.length + tagBytes + recordBytes)
            .putLong(record.getOffset())
            .putLong(record.getEvent().getSequenceNr())
            .putInt(id.length)
            .put(id)
            .putInt(tagBytes);
    for (ByteString tag : tags) {
      tag.copyTo(bytes.putInt(tag.size()));
    }
    bytes.putInt(recordBytes);
    try {
      record.writeTo(CodedOutputStream.newInstance(bytes.array(), bytes.position(), recordBytes));
    } catch (IOException e) {
      throw new IllegalStateException("the array has room for the record", e);
    }
    return new PackedEvent(bytes, 0);
  }

  /** Returns the index behind the field whose length stands at an index. */
  private int behind(int field) {
    int length = bytes.getInt(field);
    Objects.checkFromIndexSize(field + Integer.BYTES, length, bytes.limit());
    return field + Integer.BYTES + length;
  }

  private ByteBuffer content(int field) {
    return bytes.slice(field + Integer.BYTES, bytes.getInt(field));
  }

  private String text(int field) {
    return new String(
        bytes.array(), bytes.arrayOffset() + field + Integer.BYTES, bytes.getInt(field), UTF_8);
  }

  public long offset() {
    return bytes.getLong(start);
  }

  public long sequenceNr() {
    return bytes.getLong(start + Long.BYTES);
  }

  public String persistenceId() {
    return text(start + ID_AT);
  }

  /** Returns whether the event has a tag, which is given in UTF-8. */
  public boolean hasTag(ByteBuffer tag) {
    for (int at = tagsAt + Integer.BYTES; at < recordAt; at = behind(at)) {
      if (content(at).equals(tag)) {
        return true;
      }
    }
    return false;
  }

  void forEachTag(Consumer<String> each) {
    for (int at = tagsAt + Integer.BYTES; at < recordAt; at = behind(at)) {
      each.accept(text(at));
    }
  }

  /** Returns the bytes of the {@link #record}. */
  public ByteBuffer encodedRecord() {
    return content(recordAt);
  }

  public EventRecord record() {
    return Overlay.parse(encodedRecord(), EventRecord.parser());
  }

  public EventAddress address() {
    return new EventAddress(sequenceNr(), offset(), size());
  }

  /** Returns how many bytes the event takes before it is packed. */
  public int size() {
    return end - start;
  }

  /** Returns a view of all its bytes, which must not be changed. */
  ByteBuffer bytes() {
    return bytes.slice(start, size());
  }

  ByteBuffer writeTo(ByteBuffer to) {
    return to.put(bytes.array(), bytes.arrayOffset() + start, size());
  }
}
