package io.troupe.persistence.store;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.Varints;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.plugin.Serialized;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/**
 * A stored event.
 *
 * @param previousNr sequence number of the event before it in its stream, 0 for the first. It is
 *     usually {@code sequenceNr - 1}, but less after a rejected event. It shows when an event is
 *     missing
 * @param timestamp of the write, in milliseconds since the epoch
 * @param offset place of a tagged event among all tagged events of the journal, from 1 on; 0 if it
 *     has no tags
 * @param metadata {@link Serialized#NONE} if there is none
 * @param eventManifest as the event adapter or the persistent actor gave it
 */
public record EventRecord(
    long sequenceNr,
    long previousNr,
    long timestamp,
    String writerUuid,
    String eventManifest,
    List<String> tags,
    long offset,
    Serialized event,
    Serialized metadata) {

  private static final int TEXT_WRITER = 1;
  private static final int TAGS = 2;
  private static final int METADATA = 4;
  private static final int FIXED_BYTES = 3 * Long.BYTES + Varints.BYTES_MOST;

  /** Puts the record under its key. */
  void putUnder(byte[] key, Puts puts) {
    puts.put(key, CheckedValue.sealBegin(key, header(), event.bytes()), event.bytes());
  }

  /** Returns the record as it stands in an export, which {@link #ofBytes} reads. */
  public byte[] toBytes() {
    return CheckedValue.seal(Keys.event(0, sequenceNr), header(), event.bytes());
  }

  /** Verifies and reads a record of an export. */
  public static EventRecord ofBytes(long sequenceNr, byte[] record) {
    return decode(Keys.event(0, sequenceNr), record);
  }

  /** Returns all but the event's bytes, which may be many and are not copied. */
  private ByteBuffer header() {
    boolean isUuid = isUuid(writerUuid);
    int flags =
        (isUuid ? 0 : TEXT_WRITER)
            | (tags.isEmpty() ? 0 : TAGS)
            | (metadata.isNone() ? 0 : METADATA);
    ByteBuffer out = CheckedValue.head(flags, headerBytesAtMost());
    out.putLong(timestamp);
    Varints.put(out, sequenceNr - previousNr);
    if (isUuid) {
      UUID uuid = UUID.fromString(writerUuid);
      out.putLong(uuid.getMostSignificantBits()).putLong(uuid.getLeastSignificantBits());
    } else {
      RecordFields.putText(out, writerUuid);
    }
    RecordFields.putText(out, eventManifest);
    if (!tags.isEmpty()) {
      Varints.put(out, tags.size());
      tags.forEach(tag -> RecordFields.putText(out, tag));
      Varints.put(out, offset);
    }
    if (!metadata.isNone()) {
      RecordFields.putSerializer(out, metadata);
      Varints.put(out, metadata.bytes().length);
      out.put(metadata.bytes());
    }
    RecordFields.putSerializer(out, event);
    return out;
  }

  /** Returns whether a stored value with these flags has tags. */
  static boolean isTagged(int flags) {
    return (flags & TAGS) != 0;
  }

  /** Verifies and reads a stored value. */
  static EventRecord decode(byte[] key, byte[] value) {
    ByteBuffer in = CheckedValue.open(key, value);
    int flags = CheckedValue.flags(value);
    try {
      long sequenceNr = Keys.sequenceNrOf(key);
      long timestamp = in.getLong();
      long previousNr = sequenceNr - Varints.get(in);
      String writer = (flags & TEXT_WRITER) != 0 ? RecordFields.text(in) : uuid(in);
      String manifest = RecordFields.text(in);
      List<String> tags = (flags & TAGS) != 0 ? RecordFields.texts(in) : List.of();
      long offset = tags.isEmpty() ? 0 : Varints.get(in);
      Serialized metadata = (flags & METADATA) != 0 ? RecordFields.sized(in) : Serialized.NONE;
      Serialized event = RecordFields.rest(in);
      return new EventRecord(
          sequenceNr, previousNr, timestamp, writer, manifest, tags, offset, event, metadata);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new JournalException.Damaged("is not readable", e);
    }
  }

  private int headerBytesAtMost() {
    int bytes =
        FIXED_BYTES + RecordFields.textBytes(writerUuid) + RecordFields.textBytes(eventManifest);
    for (String tag : tags) {
      bytes += RecordFields.textBytes(tag) + Varints.BYTES_MOST;
    }
    bytes += RecordFields.serializerBytes(metadata) + metadata.bytes().length;
    return bytes + RecordFields.serializerBytes(event) + 3 * Varints.BYTES_MOST;
  }

  /** Returns whether {@link UUID#toString} makes this text, so that 16 bytes can stand for it. */
  private static boolean isUuid(String writer) {
    boolean fits = writer.length() == 36;
    for (int i = 0; fits && i < 36; i++) {
      char next = writer.charAt(i);
      boolean isDigit = (next >= '0' && next <= '9') || (next >= 'a' && next <= 'f');
      fits = (i == 8 || i == 13 || i == 18 || i == 23) ? next == '-' : isDigit;
    }
    return fits;
  }

  private static String uuid(ByteBuffer in) {
    return new UUID(in.getLong(), in.getLong()).toString();
  }
}
