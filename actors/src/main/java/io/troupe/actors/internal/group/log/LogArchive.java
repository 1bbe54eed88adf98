package io.troupe.actors.internal.group.log;

import io.troupe.persistence.ScratchFile;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.FrameArchive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the frames that only absent or slow members need in temporary files, a run in each record.
 * The journal has them too, so a start makes the files again.
 *
 * <p>A file gets no further run once the log has dropped a part of it. So there are two files at
 * most, and they have no more than twice what the log needs. Thread-safe.
 */
final class LogArchive {
  private static final Logger LOG = LoggerFactory.getLogger(LogArchive.class);

  private static final List<Frame.Kind> KINDS = List.of(Frame.Kind.values());

  private record Segment(long firstIndex, long lastIndex, ScratchFile file) {}

  private record Read(Run run, List<Frame> frames) {}

  private final GroupId group;
  private final Path directory;
  private final ArrayDeque<Run> unwritten = new ArrayDeque<>();
  private final ArrayDeque<Segment> segments = new ArrayDeque<>();
  private boolean isWriting;
  private boolean hasFailed;
  private volatile long forgottenTo;
  private volatile long writtenTo;

  /** A run is sent in several messages. */
  private volatile @Nullable Read lastRead;

  LogArchive(GroupId group, Path directory) {
    this.group = group;
    this.directory = directory;
  }

  /** Returns this archive for a log. A run stays in memory until {@code writer} has written it. */
  FrameArchive writingOn(Executor writer) {
    return frames -> {
      Run run = new Run(frames);
      if (queue(run)) {
        writer.execute(this::writeAll);
      }
      return run;
    };
  }

  /** Returns an index up to which the frames that were given are not used any more. */
  long writtenTo() {
    return writtenTo;
  }

  /** Frees the space of the frames up to {@code index}, which nobody reads any more. Blocks. */
  void forgetUpTo(long index) {
    lastRead = null;
    for (ScratchFile file : takeUpTo(index)) {
      try {
        file.close();
      } catch (IOException failed) {
        LOG.warn("group {}: a temporary file of its log could not be closed", group, failed);
      }
    }
  }

  private synchronized List<ScratchFile> takeUpTo(long index) {
    forgottenTo = Math.max(forgottenTo, index);
    unwritten.removeIf(run -> run.lastIndex <= index);
    List<ScratchFile> taken = new ArrayList<>();
    segments.removeIf(segment -> segment.lastIndex <= index && taken.add(segment.file));
    return taken;
  }

  /** Returns whether a writer is needed. */
  private synchronized boolean queue(Run run) {
    unwritten.add(run);
    boolean wasIdle = !isWriting;
    isWriting = true;
    return wasIdle;
  }

  private synchronized @Nullable Run next() {
    isWriting = !unwritten.isEmpty();
    return unwritten.peek();
  }

  private void writeAll() {
    for (Run run = next(); run != null; run = next()) {
      try {
        run.write();
        written(run);
      } catch (IOException | UncheckedIOException failed) {
        if (givesUp(run, failed)) {
          return;
        }
      }
    }
  }

  private synchronized void written(Run run) {
    unwritten.remove(run);
    writtenTo = run.lastIndex;
    hasFailed = false;
  }

  /** The files of a run may be closed as soon as it is dropped. Others wait for the next run. */
  private synchronized boolean givesUp(Run run, Exception failed) {
    if (run.lastIndex <= forgottenTo) {
      unwritten.remove(run);
      return false;
    }
    if (!hasFailed) {
      LOG.warn(
          "group {}: its old log stays in memory, because no temporary file can be written in {}",
          group,
          directory,
          failed);
    }
    hasFailed = true;
    isWriting = false;
    return true;
  }

  private ScratchFile fileFor(Run run) throws IOException {
    synchronized (this) {
      Segment last = segments.peekLast();
      if (last != null && last.firstIndex > forgottenTo) {
        segments.removeLast();
        segments.add(new Segment(last.firstIndex, run.lastIndex, last.file));
        return last.file;
      }
    }
    ScratchFile file = ScratchFile.createForReplica(directory); // the replica must not wait for it
    synchronized (this) {
      if (run.lastIndex > forgottenTo) {
        segments.add(new Segment(run.firstIndex, run.lastIndex, file));
        return file;
      }
    }
    file.close();
    throw new IOException("the log has dropped these frames");
  }

  private final class Run implements Supplier<List<Frame>> {
    private final long firstIndex;
    private final long lastIndex;
    private volatile @Nullable List<Frame> inMemory;
    private @Nullable ScratchFile file;
    private ScratchFile.@Nullable Place place;

    private Run(List<Frame> frames) {
      this.firstIndex = frames.getFirst().firstIndex();
      this.lastIndex = frames.getLast().lastIndex();
      this.inMemory = frames;
    }

    private void write() throws IOException {
      long from = forgottenTo; // the commands of earlier frames may be gone
      List<Frame> frames =
          Objects.requireNonNull(inMemory).stream().filter(it -> it.lastIndex() > from).toList();
      ByteBuffer bytes = ByteBuffer.allocate(frames.stream().mapToInt(Frame::sizeBytes).sum());
      for (Frame frame : frames) { // its head has Frame.OVERHEAD_BYTES
        bytes
            .putLong(KINDS.indexOf(frame.kind()))
            .putLong(frame.term())
            .putLong(frame.firstIndex());
        bytes.putInt(frame.count()).putInt(frame.commands().size());
        bytes.put(frame.commands().sharedArray());
      }
      file = fileFor(this);
      place = file.append(bytes.array());
      inMemory = null;
    }

    @Override
    public List<Frame> get() {
      List<Frame> frames = inMemory;
      if (frames != null) {
        return frames;
      }
      Read read = lastRead;
      if (read == null || read.run != this) {
        read = new Read(this, read());
        lastRead = read;
      }
      return read.frames;
    }

    private List<Frame> read() {
      try {
        byte[] bytes = Objects.requireNonNull(file).read(Objects.requireNonNull(place));
        List<Frame> frames = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
          Frame.Kind kind = KINDS.get((int) in.getLong());
          long term = in.getLong();
          long first = in.getLong();
          int count = in.getInt();
          byte[] commands = new byte[in.getInt()];
          in.get(commands);
          frames.add(new Frame(kind, term, first, count, Bytes.wrap(commands)));
        }
        return frames;
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }
}
