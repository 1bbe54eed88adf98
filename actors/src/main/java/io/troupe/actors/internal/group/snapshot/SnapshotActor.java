package io.troupe.actors.internal.group.snapshot;

import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.snapshot.rolling.MeasuredState;
import io.troupe.persistence.CorruptFileException;
import io.troupe.persistence.DiskSpace;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.DurableFileWriter;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.SnapshotFile;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a group's snapshot files: writes and reads them, sends them to followers chunk by chunk and
 * receives the leader's. Blocks on files, so it runs on {@code troupe.io-dispatcher}.
 */
final class SnapshotActor extends AbstractBehavior<SnapshotCommand> {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotActor.class);

  /** A snapshot of which nothing was sent for so long is not needed any more. */
  private static final Duration IDLE = Duration.ofSeconds(30);

  private static final int REPORTED_BYTES = 1 << 20;

  /**
   * The setup of a snapshot actor.
   *
   * @param takesStreams whether followers take a state before its length is known
   * @param windowBytes of a snapshot on their way to one follower
   * @param progressNanos after how long the replica is told that a state is still being read
   * @param budget for all snapshots that this node sends
   * @param onCompacted is told up to which index the log is not read any more; may block
   * @param prunedBefore is set to an index before which there is no snapshot file
   */
  record Setup(
      GroupId group,
      Path directory,
      BooleanSupplier takesStreams,
      long windowBytes,
      LongSupplier clock,
      long progressNanos,
      ByteBudget budget,
      LongConsumer onCompacted,
      AtomicLong prunedBefore,
      ActorRef<ReplicaCommand> replica) {}

  private final Setup setup;
  private final SnapshotFiles files;
  private final Map<NodeId, OutgoingSnapshot> outgoing = new HashMap<>();
  private @Nullable IncomingSnapshot incoming;
  private @Nullable Consumer<LogPosition> freezeState;
  private final Map<LogPosition, FrozenSnapshot> frozen = new HashMap<>();
  private SnapshotCommand.@Nullable SendChunk awaitsFreezing;
  private int freezes;
  private boolean isWatching;
  private boolean hasLackedRoom;

  private SnapshotActor(ActorContext<SnapshotCommand> context, Setup setup) {
    super(context);
    this.setup = setup;
    this.files = new SnapshotFiles(setup.directory());
  }

  /** Makes the actor for a directory that is prepared. */
  static Behavior<SnapshotCommand> create(Setup setup) {
    return Behaviors.setup(context -> new SnapshotActor(context, setup));
  }

  /** Makes an actor that prepares the directory, tells the replica, and stops. */
  static Behavior<Void> prepare(Setup setup) {
    return Behaviors.setup(context -> {
      try {
        SnapshotFiles files = new SnapshotFiles(setup.directory());
        files.prepare();
        setup.replica().tell(new SnapshotReply.Opened(files.newestBytes(), files.positions()));
      } catch (IOException | RuntimeException failed) {
        String what = setup.directory() + " cannot be used for snapshots";
        setup.replica().tell(new ReplicaCommand.Failed(what, failed, false));
      }
      return Behaviors.stopped();
    });
  }

  @Override
  public Receive<SnapshotCommand> createReceive() {
    return newReceiveBuilder()
        .onMessage(SnapshotCommand.Save.class, this::onSave)
        .onMessage(SnapshotCommand.OnDisk.class, this::onOnDisk)
        .onMessage(SnapshotCommand.Frozen.class, this::onFrozen)
        .onMessage(SnapshotCommand.CloseIdle.class, idle -> onCloseIdle())
        .onMessage(SnapshotCommand.SendChunk.class, this::onSendChunk)
        .onMessage(SnapshotCommand.StoreChunk.class, this::onStoreChunk)
        .onMessage(SnapshotCommand.Restore.class, this::onRestore)
        .onMessage(SnapshotCommand.Prune.class, this::onPrune)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<SnapshotCommand> onSave(SnapshotCommand.Save command) {
    LogPosition position = command.position();
    try {
      long bytes = files.write(position, command.writer()::writeTo);
      tell(new RaftInput.SnapshotTaken(position, bytes));
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (IOException | RuntimeException | Error failed) {
      LOG.error(
          "group {}: the snapshot at {} could not be written to {}; the log grows until one can",
          setup.group(),
          position,
          files.path(position),
          failed);
      tell(new RaftInput.SnapshotFailed());
    }
    return this;
  }

  private Behavior<SnapshotCommand> onOnDisk(SnapshotCommand.OnDisk command) {
    freezeState = command.freeze();
    return this;
  }

  /** Sends the first chunk to the follower that has waited for the state. Others ask again. */
  private Behavior<SnapshotCommand> onFrozen(SnapshotCommand.Frozen command) {
    SnapshotCommand.SendChunk wanted = Objects.requireNonNull(awaitsFreezing);
    awaitsFreezing = null;
    LogPosition position = command.position();
    // One actor at most sends states in a term.
    long stream = (wanted.chunk().term() << Integer.SIZE) + ++freezes;
    FrozenSnapshot state =
        new FrozenSnapshot(position, command.state(), stream, command.guessedBytes());
    frozen.put(position, state);
    watch();
    if (!setup.takesStreams().getAsBoolean()) {
      try (InputStream in = state.newStream()) {
        state.nameBy(
            MeasuredState.of(
                in,
                setup.clock(),
                setup.progressNanos(),
                () -> tell(new RaftInput.SnapshotBeingRead())));
      } catch (OutOfMemoryError memory) {
        throw memory;
      } catch (IOException | RuntimeException | Error failed) {
        onUnreadable(position, failed);
        return this;
      }
    }
    return onSendChunk(wanted);
  }

  /** Lets go of a frozen state. The leader asks again, and gets another. */
  private void onUnreadable(LogPosition position, Throwable failed) {
    LOG.error(
        "group {}: the state on disk cannot be read, so it cannot be sent to another replica",
        setup.group(),
        failed);
    List<Closeable> ended = new ArrayList<>();
    outgoing.values().removeIf(sent -> sent.isOf(position) && ended.add(sent));
    Optional.ofNullable(frozen.remove(position)).ifPresent(ended::add);
    ended.forEach(this::close);
  }

  /** Closes what was not sent since the last time, and looks again as long as anything is open. */
  private Behavior<SnapshotCommand> onCloseIdle() {
    List<Closeable> idle = new ArrayList<>();
    outgoing.values().removeIf(sent -> sent.isIdle() && idle.add(sent));
    frozen.values().removeIf(state -> state.isIdle() && idle.add(state));
    idle.forEach(this::close);
    isWatching = false;
    watch();
    return this;
  }

  private void watch() {
    if (!isWatching && !(outgoing.isEmpty() && frozen.isEmpty())) {
      isWatching = true;
      getContext().scheduleOnce(IDLE, getContext().getSelf(), new SnapshotCommand.CloseIdle());
    }
  }

  private void onMissing(SnapshotCommand.SendChunk command) {
    Output.SendSnapshotChunk wanted = command.chunk();
    if (freezeState == null) {
      tell(new RaftInput.SnapshotUnavailable(wanted.to(), wanted.position()));
    } else if (awaitsFreezing == null) {
      awaitsFreezing = command;
      freezeState.accept(wanted.position());
    }
  }

  private Behavior<SnapshotCommand> onSendChunk(SnapshotCommand.SendChunk command) {
    LogPosition position = command.chunk().position();
    if (!frozen.containsKey(position)) {
      return sendFile(command);
    }
    try {
      send(command);
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (IOException | RuntimeException | Error failed) {
      onUnreadable(position, failed);
    }
    return this;
  }

  private void send(SnapshotCommand.SendChunk command) throws IOException {
    Output.SendSnapshotChunk wanted = command.chunk();
    outgoing(wanted)
        .send(
            wanted,
            command.chunkBytes(),
            setup.windowBytes(),
            chunk -> setup.replica().tell(new SnapshotReply.ChunkRead(wanted.to(), chunk)));
  }

  private Behavior<SnapshotCommand> sendFile(SnapshotCommand.SendChunk command) {
    Output.SendSnapshotChunk wanted = command.chunk();
    try {
      send(command);
    } catch (NoSuchFileException gone) {
      onMissing(command);
    } catch (IOException failed) {
      LOG.error(
          "group {}: the snapshot at {} cannot be read for {}; another is taken once more has been"
              + " committed",
          setup.group(),
          wanted.position(),
          wanted.to(),
          failed);
      tell(new RaftInput.SnapshotUnavailable(wanted.to(), wanted.position()));
    }
    return this;
  }

  private Behavior<SnapshotCommand> onStoreChunk(SnapshotCommand.StoreChunk command) {
    SnapshotFile file = command.chunk().file();
    try {
      boolean exists = files.exists(file.position());
      if (!exists && !hasRoomFor(file)) {
        endIncoming(); // without an answer, the leader waits before it sends again
        return this;
      }
      boolean complete = exists || keep(command.chunk());
      long kept = complete ? file.lengthBytes() : keptOf(file);
      tell(new RaftInput.SnapshotChunkStored(file, kept, complete));
    } catch (CorruptFileException altered) {
      LOG.error(
          "group {}: the leader's snapshot at {} was altered on its way and is asked for again: {}",
          setup.group(),
          file.position(),
          altered.getMessage());
      endIncoming();
      tell(new RaftInput.SnapshotChunkStored(file, 0, false));
    } catch (IOException failed) {
      LOG.error(
          "group {}: the leader's snapshot at {} could not be written to {}",
          setup.group(),
          file.position(),
          files.path(file.position()),
          failed);
      endIncoming();
    }
    return this;
  }

  /** A state on disk is read from the file into the database, so it needs its room twice. */
  private boolean hasRoomFor(SnapshotFile file) {
    DiskSpace disk = DiskSpace.of(setup.directory());
    long needed =
        (freezeState == null ? disk.lastBytes() : disk.spareBytes() + file.lengthBytes())
            + file.lengthBytes();
    boolean hasRoom = disk.totalBytes() == 0 || disk.freeBytes() + keptOf(file) >= needed;
    if (!hasRoom && !hasLackedRoom) {
      LOG.warn(
          "group {}: this replica stays behind until {} are free for the leader's snapshot in {}",
          setup.group(),
          DiskSpace.inMib(needed),
          setup.directory());
    }
    hasLackedRoom = !hasRoom;
    return hasRoom;
  }

  private Behavior<SnapshotCommand> onRestore(SnapshotCommand.Restore command) {
    LogPosition position = command.position();
    DurableFile opened;
    try {
      opened = files.open(position);
    } catch (CorruptFileException | NoSuchFileException lasting) {
      if (freezeState == null) {
        command.onFailure().accept(lasting);
      } else {
        askAgain(files.path(position), lasting);
      }
      return this;
    } catch (IOException failed) {
      String what = files.path(position) + " cannot be read now";
      setup.replica().tell(new ReplicaCommand.Failed(what, failed, false));
      return this;
    }
    try (DurableFile file = opened) {
      InputStream state = files.machineState(file, position);
      command.machine().restore(freezeState == null ? state : reporting(state, file.length()));
      if (freezeState != null) {
        LOG.info(
            "group {}: the state is replaced by the leader's snapshot of {}, at index {}",
            setup.group(),
            DiskSpace.inMib(file.length()),
            position.index());
      }
      command.onRestored().run();
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (IOException | RuntimeException | Error failed) {
      command.onFailure().accept(failed);
    }
    return this;
  }

  /** Returns the stream, which tells the replica how much of it was read. */
  private InputStream reporting(InputStream state, long allBytes) {
    setup.replica().tell(new SnapshotReply.Installed(0, allBytes));
    return new FilterInputStream(state) {
      private long readBytes;

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        int count = in.read(into, offset, length);
        long before = readBytes;
        readBytes += Math.max(0, count);
        if (before / REPORTED_BYTES < readBytes / REPORTED_BYTES) {
          setup.replica().tell(new SnapshotReply.Installed(readBytes, allBytes));
        }
        return count;
      }
    };
  }

  /** The snapshot of a state on disk came from a leader: the next start asks for another. */
  private void askAgain(Path snapshot, IOException damage) {
    try {
      DurableFile.delete(snapshot);
    } catch (IOException failed) {
      damage.addSuppressed(failed);
    }
    setup.replica().tell(new ReplicaCommand.Failed(snapshot + " is damaged", damage, false));
  }

  private Behavior<SnapshotCommand> onPrune(SnapshotCommand.Prune command) {
    try {
      setup.onCompacted().accept(command.start());
      if (incoming != null && incoming.index() < command.snapshot()) {
        endIncoming();
      }
      files.deleteBefore(command.snapshot());
      setup.prunedBefore().accumulateAndGet(command.snapshot(), Math::max);
    } catch (IOException failed) {
      LOG.warn(
          "group {}: an old snapshot could not be deleted: {}", setup.group(), failed.toString());
    }
    return this;
  }

  private Behavior<SnapshotCommand> onStop() {
    outgoing.values().forEach(this::close);
    frozen.values().forEach(this::close);
    endIncoming();
    return this;
  }

  private OutgoingSnapshot outgoing(Output.SendSnapshotChunk wanted) throws IOException {
    OutgoingSnapshot open = outgoing.get(wanted.to());
    if (open == null || !open.serves(wanted)) {
      if (open != null) {
        outgoing.remove(wanted.to());
        close(open);
      }
      open = new OutgoingSnapshot(wanted.position(), source(wanted.position()), setup.budget());
      outgoing.put(wanted.to(), open);
      watch();
    }
    return open;
  }

  private SnapshotSource source(LogPosition position) throws IOException {
    Optional<FrozenSnapshot> state = Optional.ofNullable(frozen.get(position));
    return state.isPresent() ? state.get().newSource() : SnapshotSource.of(files.open(position));
  }

  /** Returns whether the leader's snapshot is complete now. */
  private boolean keep(Output.StoreSnapshotChunk chunk) throws IOException {
    if (chunk.offset() == 0 && keptOf(chunk.file()) == 0) {
      endIncoming();
      DurableFileWriter writer = files.create(chunk.file().position());
      incoming = new IncomingSnapshot(chunk.file(), writer);
    }
    boolean complete = incoming != null && incoming.keep(chunk);
    if (complete) {
      endIncoming();
    }
    return complete;
  }

  private long keptOf(SnapshotFile file) {
    return incoming == null ? 0 : incoming.keptOf(file);
  }

  private void endIncoming() {
    if (incoming != null) {
      close(incoming);
      incoming = null;
    }
  }

  private void close(Closeable file) {
    try {
      file.close();
    } catch (IOException failed) {
      LOG.warn("group {}: a snapshot could not be closed: {}", setup.group(), failed.toString());
    }
  }

  private void tell(RaftInput input) {
    setup.replica().tell(new ReplicaCommand.Happened(input));
  }
}
