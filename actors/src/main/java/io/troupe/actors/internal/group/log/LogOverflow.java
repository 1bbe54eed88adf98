package io.troupe.actors.internal.group.log;

import io.troupe.persistence.ScratchFile;
import io.troupe.persistence.ScratchFile.Place;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.RaftLog;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a log within the memory that the {@link LogBudget} gives it. Beyond that, the commands of
 * the oldest frames move to temporary files, and are read from there: they are needed by followers
 * that were away, and by a replica that gets its state again, which needs all that is written
 * meanwhile.
 *
 * <p>{@link #grown} and {@link #readBack} are called by one thread at a time, the rest by any.
 */
final class LogOverflow {
  private static final Logger LOG = LoggerFactory.getLogger(LogOverflow.class);

  /** A file and the last index of the frames in it. */
  private record Segment(long lastIndex, ScratchFile file) {}

  private final GroupId group;
  private final Path directory;
  private final LongSupplier share;
  private final long maxBytes;
  private final ArrayDeque<Segment> segments = new ArrayDeque<>();
  private long grownBytes;
  private boolean isMoving;

  /** The frames up to here have moved, or are about to. */
  private volatile long movedTo;

  /**
   * @param share the bytes that the log may take now, and half as much more for a short time
   * @param maxBytes that it may take however large its share is
   */
  LogOverflow(GroupId group, Path directory, LongSupplier share, long maxBytes) {
    this.group = group;
    this.directory = directory;
    this.share = share;
    this.maxBytes = maxBytes;
  }

  /**
   * Takes note that the log has grown. If it takes too much memory, {@code executor} moves the
   * older half.
   */
  void grown(RaftLog log, long bytes, Executor executor) {
    List<Frame> oldest = due(log, bytes);
    if (!oldest.isEmpty()) {
      executor.execute(() -> move(oldest));
    }
  }

  /** Returns the frames that must leave the memory. */
  private synchronized List<Frame> due(RaftLog log, long bytes) {
    grownBytes += bytes;
    long memoryBytes = Math.min(maxBytes, share.getAsLong());
    if (isMoving || grownBytes < memoryBytes / 2) {
      return List.of();
    }
    grownBytes = 0;
    movedTo = Math.min(movedTo, log.last().index());
    List<Frame> frames = log.frames();
    int from = frames.size();
    long inMemory = 0;
    while (from > 0 && frames.get(from - 1).lastIndex() > movedTo) {
      from--;
      inMemory += frames.get(from).sizeBytes();
    }
    if (inMemory <= memoryBytes) {
      return List.of();
    }
    int to = from;
    while (inMemory > memoryBytes / 2) {
      inMemory -= frames.get(to).sizeBytes();
      to++;
    }
    isMoving = true;
    movedTo = frames.get(to - 1).lastIndex();
    return List.copyOf(frames.subList(from, to));
  }

  private void move(List<Frame> frames) {
    long last = frames.getLast().lastIndex();
    try {
      ScratchFile file = fileFor(last);
      for (Frame frame : frames) {
        if (frame.kind() == Frame.Kind.COMMANDS) {
          Place place = file.append(frame.commands().sharedArray());
          frame.commands().moveTo(new Moved(file, place.offset(), place.size(), place.checksum()));
        }
      }
    } catch (IOException failed) {
      LOG.warn(
          "group {}: its log stays in memory, because no temporary file can be written in {}",
          group,
          directory,
          failed);
    }
    synchronized (this) {
      isMoving = false;
    }
  }

  /** Few files are open: one is used again until it has half of what a log may have in memory. */
  private synchronized ScratchFile fileFor(long lastIndex) throws IOException {
    boolean hasRoom = !segments.isEmpty() && segments.getLast().file.length() < maxBytes / 2;
    ScratchFile file =
        hasRoom ? segments.removeLast().file : ScratchFile.createForReplica(directory);
    segments.addLast(new Segment(lastIndex, file));
    return file;
  }

  /** Reads commands that have moved. Each old frame has one, so it holds no further object. */
  private record Moved(ScratchFile file, long offset, int size, int checksum)
      implements Supplier<byte[]> {
    @Override
    public byte[] get() {
      try {
        return file.read(new Place(offset, size, checksum));
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  /** Returns the message with all of its commands in memory: it may be sent later. */
  RaftMessage readBack(RaftMessage message) {
    if (message instanceof AppendEntries append
        && !append.frames().isEmpty()
        && append.frames().getFirst().firstIndex() <= movedTo) {
      return append.inMemory();
    }
    return message;
  }

  /** Frees the space of the frames up to {@code index}, which nobody reads any more. */
  synchronized void forgetUpTo(long index) {
    while (!segments.isEmpty() && segments.element().lastIndex <= index) {
      try {
        segments.remove().file.close();
      } catch (IOException failed) {
        LOG.warn("group {}: a temporary file of its log could not be closed", group, failed);
      }
    }
  }
}
