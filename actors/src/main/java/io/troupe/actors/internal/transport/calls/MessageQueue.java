package io.troupe.actors.internal.transport.calls;

import io.troupe.actors.internal.transport.BulkRoad;
import io.troupe.actors.internal.transport.CopyWindow;
import io.troupe.protocols.NodeId;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages for one node. They take turns, chunk by chunk, in that node's {@link CopyWindow}.
 * One thread at a time.
 */
final class MessageQueue {
  /** The bytes of a chunk where there is no bulk connection. */
  private static final int USUAL_CHUNK_BYTES = 64 << 10;

  /** A message of up to so many bytes needs no turn. */
  private static final int SMALL_BYTES = 1 << 10;

  private final NodeId to;
  private final BulkRoad road;
  private final LongSupplier clock;
  private final Runnable onGranted;
  private final Queue<OutgoingMessage> messages = new ArrayDeque<>();

  /** The turn of the first message's next chunk, and the bytes that were asked for. */
  private CopyWindow.@Nullable Turn turn;

  private int turnBytes;

  /**
   * @param onGranted must have {@link #send} called, on another thread
   */
  MessageQueue(NodeId to, BulkRoad road, LongSupplier clock, Runnable onGranted) {
    this.to = to;
    this.road = road;
    this.clock = clock;
    this.onGranted = onGranted;
  }

  void add(OutgoingMessage message) {
    if (message.remainingBytes() <= SMALL_BYTES) {
      road.send(to, message.nextChunk(SMALL_BYTES), message.silence()::moved);
    } else {
      messages.add(message);
      send();
    }
  }

  /** Sends what the window has room for. */
  void send() {
    messages.removeIf(message -> message.silence().isOver());
    while (!messages.isEmpty()) {
      int chunkBytes = road.chunkBytes(to, USUAL_CHUNK_BYTES);
      if (turn == null) {
        turnBytes = Math.min(chunkBytes, messages.element().remainingBytes());
        turn = road.windowTo(to).queue(turnBytes, onGranted, clock.getAsLong());
      }
      if (!turn.tryUse(clock.getAsLong())) {
        return;
      }
      sendChunk(messages.remove(), Math.min(chunkBytes, turnBytes), turn);
      turn = null;
    }
    if (turn != null) {
      turn.end(clock.getAsLong());
      turn = null;
    }
  }

  private void sendChunk(OutgoingMessage message, int maxBytes, CopyWindow.Turn own) {
    Silence silence = message.silence();
    road.send(
        to,
        message.nextChunk(maxBytes),
        () -> {
          silence.moved();
          own.arrived(clock.getAsLong());
        });
    if (message.remainingBytes() > 0) {
      messages.add(message);
    }
  }

  /** Gives up the answers that do not move, and the turns of chunks that were lost. */
  void tick() {
    for (OutgoingMessage message : messages) {
      if (message.answerBytes() > 0) {
        message.silence().tick();
      }
    }
    send();
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }

  /** Returns the bytes of the answers that wait. */
  long answerBytes() {
    return messages.stream().mapToLong(OutgoingMessage::answerBytes).sum();
  }
}
