package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.spi.FrameCommands;
import io.troupe.persistence.Varints;
import io.troupe.protocols.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Commands on their way into one frame, with those who wait for them. */
final class CommandBatch {
  private final List<Request.Write> requests = new ArrayList<>();
  private int sizeBytes;

  void add(Request.Write request) {
    int length = request.command().size();
    sizeBytes += Varints.bytes(length) + length;
    requests.add(request);
  }

  int count() {
    return requests.size();
  }

  /** Whether even the last who waits asked before {@code deadlineNanos}. */
  boolean isOlderThan(long deadlineNanos) {
    return requests.getLast().askedNanos() - deadlineNanos < 0;
  }

  /** Returns whether the first who waits asked before {@code nanos}. */
  boolean beganBefore(long nanos) {
    return firstAskedNanos() - nanos < 0;
  }

  /** Returns when the first who waits asked. */
  long firstAskedNanos() {
    return requests.getFirst().askedNanos();
  }

  int sizeBytes() {
    return sizeBytes;
  }

  /** Those who wait, in the order of their commands. */
  List<Request.Write> requests() {
    return requests;
  }

  /** Returns the bytes of the frame. */
  Bytes encoded() {
    byte[] frame = new byte[sizeBytes];
    putCommands(ByteBuffer.wrap(frame));
    return Bytes.wrap(frame);
  }

  /** Returns the bytes of a frame that begins with a command for which nobody waits. */
  Bytes encodedAfter(byte[] preface) {
    ByteBuffer frame =
        ByteBuffer.allocate(Varints.bytes(preface.length) + preface.length + sizeBytes);
    FrameCommands.put(frame, preface);
    putCommands(frame);
    return Bytes.wrap(frame.array());
  }

  private void putCommands(ByteBuffer frame) {
    requests.forEach(request -> FrameCommands.put(frame, request.command().sharedArray()));
  }
}
