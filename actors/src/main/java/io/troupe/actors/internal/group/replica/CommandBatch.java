package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.spi.FrameCommands;
import io.troupe.protocols.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Commands on their way into one frame, with those who wait for them. */
final class CommandBatch {
  private final List<Request.Write> requests = new ArrayList<>();
  private ByteBuffer bytes;

  CommandBatch(int expectedBytes) {
    bytes = ByteBuffer.allocate(expectedBytes);
  }

  void add(Request.Write request) {
    byte[] command = request.command().sharedArray();
    ensureRoom(FrameCommands.MAX_LENGTH_BYTES + command.length);
    FrameCommands.put(bytes, command);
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
    return bytes.position();
  }

  /** Those who wait, in the order of their commands. */
  List<Request.Write> requests() {
    return requests;
  }

  /** The frame's bytes; the batch is not to be added to any more. */
  Bytes encoded() {
    byte[] all = bytes.array();
    return Bytes.wrap(bytes.hasRemaining() ? Arrays.copyOf(all, bytes.position()) : all);
  }

  /** The bytes of a frame that begins with a command for which nobody waits. */
  Bytes encodedAfter(byte[] preface) {
    ByteBuffer frame =
        ByteBuffer.allocate(FrameCommands.MAX_LENGTH_BYTES + preface.length + sizeBytes());
    FrameCommands.put(frame, preface);
    frame.put(bytes.array(), 0, sizeBytes());
    return Bytes.wrap(Arrays.copyOf(frame.array(), frame.position()));
  }

  private void ensureRoom(int more) {
    if (bytes.remaining() < more) {
      int size = Math.max(bytes.capacity() * 2, bytes.position() + more);
      bytes = ByteBuffer.allocate(size).put(bytes.flip());
    }
  }
}
