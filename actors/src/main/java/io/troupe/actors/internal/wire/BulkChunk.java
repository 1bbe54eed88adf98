package io.troupe.actors.internal.wire;

import io.troupe.protocols.Bytes;

/**
 * A part of the request or the answer of a bulk call. Level 8.
 *
 * @param call chosen by the node that asks, and repeated in the answer
 * @param service that is asked; empty in an answer
 * @param totalBytes of the whole request or answer
 * @param offset where this part starts in it
 */
public record BulkChunk(
    long call, Kind kind, String service, int totalBytes, int offset, Bytes bytes) implements Item {
  /** The kind of the whole message. */
  public enum Kind {
    REQUEST,
    ANSWER,
    /** The service has failed. The bytes say why, in UTF-8. */
    FAILURE,
    /** The node has no room for the request now, and has not served it. */
    BUSY
  }

  public BulkChunk {
    if (totalBytes < 0 || offset < 0 || offset > totalBytes - bytes.size()) {
      throw new IllegalArgumentException(
          "a chunk of " + bytes + " at " + offset + " is not inside " + totalBytes + " bytes");
    }
  }

  @Override
  public int encodedBytesAtMost() {
    return Math.addExact(OVERHEAD_BYTES + 3 * service.length(), bytes.size());
  }

  @Override
  public Addressee addressee() {
    return Addressee.BULK_CALLS;
  }
}
