package io.troupe.actors.internal.transport.calls;

import io.troupe.actors.internal.wire.BulkChunk;
import io.troupe.protocols.Bytes;
import java.util.Arrays;

/** A request or an answer that is cut into chunks. One thread at a time, but for arrivals. */
final class OutgoingMessage {
  private final long call;
  private final BulkChunk.Kind kind;
  private final String service;
  private final byte[] bytes;
  private final Silence silence;
  private int sentBytes;

  OutgoingMessage(long call, BulkChunk.Kind kind, String service, byte[] bytes, Silence silence) {
    this.call = call;
    this.kind = kind;
    this.service = service;
    this.bytes = bytes;
    this.silence = silence;
  }

  /** Returns the silence of the call, which ends with each arrival. */
  Silence silence() {
    return silence;
  }

  int remainingBytes() {
    return bytes.length - sentBytes;
  }

  /** Returns the bytes of memory that it holds for another node. */
  int answerBytes() {
    return kind == BulkChunk.Kind.REQUEST ? 0 : bytes.length;
  }

  BulkChunk nextChunk(int maxBytes) {
    int from = sentBytes;
    sentBytes += Math.min(maxBytes, remainingBytes());
    byte[] part =
        sentBytes - from == bytes.length ? bytes : Arrays.copyOfRange(bytes, from, sentBytes);
    return new BulkChunk(call, kind, service, bytes.length, from, Bytes.wrap(part));
  }
}
