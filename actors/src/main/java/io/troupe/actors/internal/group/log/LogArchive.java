package io.troupe.actors.internal.group.log;

import io.troupe.actors.internal.wire.format.Fields;
import io.troupe.actors.internal.wire.proto.RaftProto;
import io.troupe.persistence.ScratchFile;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.FrameArchive;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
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
      this.firstIndex = frames.get(0).firstIndex();
      this.lastIndex = frames.get(frames.size() - 1).lastIndex();
      this.inMemory = frames;
    }

    private void write() throws IOException {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      for (Frame frame : Objects.requireNonNull(inMemory)) {
        if (frame.lastIndex() > forgottenTo) { // else its commands may be gone
          Fields.encode(frame).writeDelimitedTo(bytes);
        }
      }
      file = fileFor(this);
      place = file.append(bytes.toByteArray());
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
        InputStream in = new ByteArrayInputStream(bytes);
        List<Frame> frames = new ArrayList<>();
        while (in.available() > 0) {
          frames.add(Fields.decode(RaftProto.Frame.parseDelimitedFrom(in)));
        }
        return frames;
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }
}
