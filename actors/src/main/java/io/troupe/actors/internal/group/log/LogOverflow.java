package io.troupe.actors.internal.group.log;

import io.troupe.persistence.ScratchFile;
import io.troupe.persistence.ScratchFile.Place;
import io.troupe.protocols.Bytes;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds what a group's log takes of the memory. If that is too much, the commands of the oldest
 * frames move to temporary files, and are read from there: they are needed by followers that were
 * away, and by a replica that gets its state anew, which needs all that is written meanwhile.
 *
 * <p>{@link #grown} and {@link #readBack} are called by one thread at a time, the rest by any.
 */
public final class LogOverflow {
  private static final Logger LOG = LoggerFactory.getLogger(LogOverflow.class);

  /** A file and the last index of the frames in it. */
  private record Part(long lastIndex, ScratchFile file) {}

  private final GroupId group;
  private final Path directory;
  private final LogMemory memory;
  private final long mostBytes;
  private final ArrayDeque<Part> parts = new ArrayDeque<>();
  private long grownBytes;
  private boolean isMoving;

  /** The frames up to here have moved, or are about to. */
  private volatile long movedTo;

  /**
   * @param memory of which the log may take its share, and half as much more for a short time
   * @param mostBytes that it may take however much there is
   */
  public LogOverflow(GroupId group, Path directory, LogMemory memory, long mostBytes) {
    this.group = group;
    this.directory = directory;
    this.memory = memory;
    this.mostBytes = mostBytes;
  }

  /**
   * Takes note that the log has grown. If it takes too much memory, {@code executor} moves the
   * older half.
   */
  public void grown(RaftLog log, long bytes, Executor executor) {
    List<Frame> oldest = due(log, bytes);
    if (!oldest.isEmpty()) {
      executor.execute(() -> move(oldest));
    }
  }

  /** Returns the frames that must leave the memory. */
  private synchronized List<Frame> due(RaftLog log, long bytes) {
    grownBytes += bytes;
    long memoryBytes = Math.min(mostBytes, memory.shareOf(group));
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
    long last = frames.get(frames.size() - 1).lastIndex();
    try {
      ScratchFile file = fileFor(last);
      for (Frame frame : frames) {
        if (frame.kind() == Frame.Kind.COMMANDS) {
          Place place = file.append(frame.commands().sharedArray());
          frame.commands().moveTo(() -> read(file, place));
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
    boolean hasRoom = !parts.isEmpty() && parts.getLast().file.length() < mostBytes / 2;
    ScratchFile file = hasRoom ? parts.removeLast().file : ScratchFile.create(directory);
    parts.addLast(new Part(lastIndex, file));
    return file;
  }

  private static byte[] read(ScratchFile file, Place place) {
    try {
      return file.read(place);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Returns the message with all of its commands in memory: it may be sent later. */
  public RaftMessage readBack(RaftMessage message) {
    if (message instanceof AppendEntries append
        && !append.frames().isEmpty()
        && append.frames().get(0).firstIndex() <= movedTo) {
      List<Frame> frames = append.frames().stream().map(LogOverflow::readBack).toList();
      return new AppendEntries(
          append.term(), append.prev(), frames, append.commit(), append.round(), append.rest());
    }
    return message;
  }

  private static Frame readBack(Frame frame) {
    Bytes commands = Bytes.wrap(frame.commands().sharedArray());
    return new Frame(frame.kind(), frame.term(), frame.firstIndex(), frame.count(), commands);
  }

  /** The replica has stopped: others may use its memory. */
  public void end() {
    memory.leave(group);
  }

  /** Frees the space of the frames up to {@code index}, which nobody reads any more. */
  public synchronized void forgetUpTo(long index) {
    while (!parts.isEmpty() && parts.element().lastIndex <= index) {
      try {
        parts.remove().file.close();
      } catch (IOException failed) {
        LOG.warn("group {}: a temporary file could not be closed", group, failed);
      }
    }
  }
}
