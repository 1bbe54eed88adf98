package io.troupe.sharding.internal.shard.database;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.persistence.ChunkStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the snapshot of a shard in pieces, each in a turn of the node's {@link Pace}. Blocks while
 * it waits for a turn; one thread at a time.
 */
final class PacedStream extends ChunkStream {
  static final int PIECE_BYTES = 256 << 10;

  /** A node that stops gives no more turns. */
  private static final long MAX_WAIT_SECONDS = 2;

  private final InputStream in;
  private final Pace pace;
  private final boolean keepsTurn;
  private final byte[] piece = new byte[PIECE_BYTES];
  private Runnable endTurn = () -> {};

  private PacedStream(InputStream in, Pace pace, boolean keepsTurn) {
    this.in = in;
    this.pace = pace;
    this.keepsTurn = keepsTurn;
  }

  /** Returns a stream for the sender, whose work is to read a piece. */
  static InputStream toSend(InputStream in, @Nullable Pace pace) {
    return pace == null ? in : new PacedStream(in, pace, /* keepsTurn= */ false);
  }

  /**
   * Returns a stream for the receiver, whose turn lasts until it wants the next piece, or closes.
   */
  static InputStream toInstall(InputStream in, @Nullable Pace pace) {
    return pace == null ? in : new PacedStream(in, pace, /* keepsTurn= */ true);
  }

  @Override
  protected ByteBuffer nextChunk() throws IOException {
    endTurn.run();
    endTurn = awaitTurn();
    try {
      return ByteBuffer.wrap(piece, 0, in.readNBytes(piece, 0, PIECE_BYTES));
    } finally {
      if (!keepsTurn) {
        endTurn.run();
      }
    }
  }

  private Runnable awaitTurn() throws InterruptedIOException {
    CompletionStage<Runnable> turn = pace.turn(BackgroundWork.REPLICAS);
    try {
      return turn.toCompletableFuture().get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException none) {
      turn.thenAccept(Runnable::run);
      return () -> {};
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a snapshot waited for its turn");
    }
  }

  @Override
  public void close() throws IOException {
    endTurn.run();
    in.close();
  }
}
