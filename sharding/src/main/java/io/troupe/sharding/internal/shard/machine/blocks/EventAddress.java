package io.troupe.sharding.internal.shard.machine.blocks;

import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.CodedInputStream;
import troupe.shaded.protobuf.CodedOutputStream;

/**
 * Leads from a sequence number of a stream to its event. It is the same on all replicas, and after
 * a restore.
 *
 * @param bytes the {@link PackedEvent#size}, by which a deletion is weighed without reading a block
 */
public record EventAddress(long sequenceNr, long offset, int bytes) {
  private static final EventAddress BEFORE_FIRST = new EventAddress(0, 0, 0);
  private static final int MAX_ENCODED_BYTES = 25;

  /**
   * Returns three varints for each address: by how much its two numbers have grown, and its size.
   */
  public static ByteString encode(List<EventAddress> addresses) {
    return encodeAfter(BEFORE_FIRST, addresses);
  }

  /** Adds addresses to encoded ones. Returns empty if they would be more than {@code atMost}. */
  static Optional<ByteString> tryAppend(ByteString encoded, List<EventAddress> added, int atMost) {
    CodedInputStream in = encoded.newCodedInput();
    long sequenceNr = 0;
    long offset = 0;
    int count = added.size();
    try {
      for (; !in.isAtEnd(); count++) {
        sequenceNr += in.readUInt64();
        offset += in.readUInt64();
        in.readUInt32();
      }
    } catch (IOException e) {
      throw unreadable(e);
    }
    return count > atMost
        ? Optional.empty()
        : Optional.of(encoded.concat(encodeAfter(new EventAddress(sequenceNr, offset, 0), added)));
  }

  private static ByteString encodeAfter(EventAddress before, List<EventAddress> addresses) {
    byte[] bytes = new byte[MAX_ENCODED_BYTES * addresses.size()];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    EventAddress last = before;
    try {
      for (EventAddress next : addresses) {
        out.writeUInt64NoTag(next.sequenceNr - last.sequenceNr);
        out.writeUInt64NoTag(next.offset - last.offset);
        out.writeUInt32NoTag(next.bytes);
        last = next;
      }
    } catch (IOException e) {
      throw new IllegalStateException("the array has room for each address", e);
    }
    return ByteString.copyFrom(bytes, 0, out.getTotalBytesWritten());
  }

  /** Returns a list that the caller may change. */
  public static List<EventAddress> decode(ByteString encoded) {
    List<EventAddress> addresses = new ArrayList<>();
    CodedInputStream in = encoded.newCodedInput();
    try {
      for (EventAddress last = BEFORE_FIRST; !in.isAtEnd(); addresses.add(last)) {
        last =
            new EventAddress(
                last.sequenceNr + in.readUInt64(), last.offset + in.readUInt64(), in.readUInt32());
      }
    } catch (IOException e) {
      throw unreadable(e);
    }
    return addresses;
  }

  private static JournalException unreadable(IOException cause) {
    return new JournalException.Damaged("the addresses of some events are not readable", cause);
  }
}
