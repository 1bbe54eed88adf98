package io.troupe.actors.internal.transport.calls;

import io.troupe.actors.internal.wire.BulkChunk;
import java.util.TreeMap;

/** The chunks of a request or an answer, which arrive in any order. One thread at a time. */
final class IncomingMessage {
  private final TreeMap<Integer, byte[]> parts = new TreeMap<>();
  private final int totalBytes;
  private long arrivedBytes;

  IncomingMessage(int totalBytes) {
    this.totalBytes = totalBytes;
  }

  /** Keeps a chunk, and returns whether it was the last that was missing. */
  boolean add(BulkChunk chunk) {
    boolean isNew =
        chunk.totalBytes() == totalBytes
            && parts.putIfAbsent(chunk.offset(), chunk.bytes().sharedArray()) == null;
    arrivedBytes += isNew ? chunk.bytes().size() : 0;
    return isNew && arrivedBytes == totalBytes;
  }

  /** Returns all bytes, once they have arrived, and forgets the chunks. */
  byte[] join() {
    byte[] whole = parts.size() == 1 ? parts.firstEntry().getValue() : new byte[totalBytes];
    if (parts.size() > 1) {
      parts.forEach((offset, part) -> System.arraycopy(part, 0, whole, offset, part.length));
    }
    parts.clear();
    return whole;
  }
}
