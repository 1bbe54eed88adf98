package io.troupe.simulator.actors.evidence;

import io.troupe.actors.spi.FrameCommands;
import io.troupe.protocols.Frame;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.Durability;
import io.troupe.sharding.internal.shard.machine.OffsetClock;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import io.troupe.sharding.internal.shard.machine.ShardMachine;
import io.troupe.sharding.internal.shard.machine.ShardMemory;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/**
 * A further replica of a shard, which no fault strikes. It applies each command at the moment of
 * its commit, and writes it at once, so that all changes of the command show.
 */
final class ReferenceShard {
  private static final int MEMORY_BYTES = 1 << 20;

  private final int number;
  private final ReferenceDatabase database = new ReferenceDatabase();
  private final ShardMachine machine;
  private final List<ReplicaLoad> loads = new ArrayList<>();

  /**
   * @param limits those of the nodes, since replicas apply commands by them
   */
  ReferenceShard(int number, int shards, IntUnaryOperator limits) {
    this.number = number;
    this.machine =
        new ShardMachine(
            database,
            number,
            shards,
            Durability.atOpening(database, number),
            new ShardMemory(MEMORY_BYTES, MEMORY_BYTES, 128L * MEMORY_BYTES, limits),
            new ReplicaLink(new LargeItems(0), new OffsetClock(() -> 0), () -> 0));
  }

  /** Keeps a step until the log adopts it: later than any replica, and as that command's change. */
  void loadBesideLog(ReplicaLoad step) {
    loads.add(step);
  }

  void apply(Frame frame, Consumer<Commit> watcher) {
    long index = frame.firstIndex();
    for (ByteBuffer bytes : FrameCommands.of(frame)) {
      Command command = Overlay.parse(bytes, Command.parser());
      if (command.getRequest().getCommand().getLoad().hasAdopt()) {
        loads.forEach(this::load);
        loads.clear();
      }
      Reply reply = machine.apply(command, index);
      machine.commit(index++);
      machine.durableIndex();
      watcher.accept(new Commit(number, command, reply, database.takeChanges()));
    }
  }

  private void load(ReplicaLoad step) {
    while (machine.load(step).getReplicaStatus().getIsPacking()) {
      // Each call packs some events.
    }
  }

  ShardState state() {
    return new ShardState(number, database.copy());
  }
}
