package io.troupe.sharding.internal.shard.database;

import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.FrozenState;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.SizedState;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.ShardMachine;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A shard's machine, bound to one {@link Opening} of the database. It tells the {@link
 * ShardDatabase} of each failure that it meets, and does nothing more once the disk has failed.
 */
final class GuardedMachine implements DiskStateMachine<Command, Query, Reply>, SizedState {
  private final ShardDatabase database;
  private final Opening opening;
  private final int shard;
  private final ShardMachine machine;
  private final @Nullable Pace pace;
  private volatile Consumer<RuntimeException> onFailure = failed -> {};

  /**
   * @param pace for sending and installing the state; null if no thread may wait
   */
  GuardedMachine(
      ShardDatabase database,
      Opening opening,
      int shard,
      ShardMachine machine,
      @Nullable Pace pace) {
    this.pace = pace;
    this.database = database;
    this.opening = opening;
    this.shard = shard;
    this.machine = machine;
  }

  @Override
  public void watch(Consumer<RuntimeException> onFailure) {
    this.onFailure = onFailure;
    opening.watch(shard, onFailure);
  }

  @Override
  public Reply apply(Command command, long index) {
    return database.guarded(opening, shard, true, () -> machine.apply(command, index));
  }

  /**
   * The only replica goes on with what it can read: only who asks for the rest is told. The
   * requests to free space and to load a backup travel as queries, because they must stay out of
   * the log.
   */
  @Override
  public Reply query(Query query) {
    if (query.hasReplicaLoad()) {
      return database.guarded(opening, shard, true, () -> machine.load(query.getReplicaLoad()));
    }
    try {
      return database.guarded(
          opening,
          shard,
          false,
          () -> query.hasFreeSpace() ? machine.freeSpace() : machine.query(query));
    } catch (JournalException failed) {
      boolean goesOn = database.isOnlyCopy(shard) && opening.failure().isEmpty();
      throw goesOn ? new IllegalStateException(failed.getMessage(), failed) : failed;
    }
  }

  @Override
  public long appliedIndex() {
    return machine.appliedIndex();
  }

  @Override
  public void commit(long index) {
    run(() -> machine.commit(index));
  }

  @Override
  public long durableIndex() {
    return database.guarded(opening, shard, true, machine::durableIndex);
  }

  @Override
  public long sizeBytes() {
    return database.guarded(opening, shard, true, machine::sizeBytes);
  }

  @Override
  public void destroy() {
    run(machine::destroy);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    database.guarded(
        opening,
        shard,
        true,
        () -> {
          try (InputStream paced = PacedStream.toInstall(snapshot, pace)) {
            machine.restore(paced);
          }
          return true;
        });
  }

  @Override
  public FrozenState freeze() {
    FrozenState frozen = database.guarded(opening, shard, true, machine::freeze);
    return new FrozenState() {
      @Override
      public InputStream newStream() throws IOException {
        return PacedStream.toSend(new GuardedStream(frozen.newStream()), pace);
      }

      @Override
      public void close() {
        frozen.close();
      }
    };
  }

  private void run(Runnable call) {
    database.guarded(
        opening,
        shard,
        true,
        () -> {
          call.run();
          return true;
        });
  }

  /** A frozen state on its way to another replica. */
  private final class GuardedStream extends FilterInputStream {
    private GuardedStream(InputStream state) {
      super(state);
    }

    /** A leader that cannot send its state stops, so that another one can. */
    private <T> T guarded(ShardDatabase.Use<T, IOException> read) throws IOException {
      try {
        return database.guarded(opening, shard, false, read);
      } catch (JournalException.Unavailable failed) {
        onFailure.accept(failed);
        throw failed;
      }
    }

    @Override
    public int read() throws IOException {
      return guarded(() -> in.read());
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      return guarded(() -> in.read(into, offset, length));
    }

    @Override
    public long skip(long bytes) throws IOException {
      return guarded(() -> in.skip(bytes));
    }
  }
}
