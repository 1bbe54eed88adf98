package io.troupe.sharding.internal.shard.database;

import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.FrozenState;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import java.io.InputStream;
import java.util.function.Consumer;

/**
 * Stands in for the machine of a shard whose state is too damaged to run. Its replica still votes,
 * passes its log on, and tells where that log begins. Without these, the other nodes might never
 * confirm the state that is needed to repair this one.
 *
 * @param onWatch takes the callback that restarts the replica
 */
record MachineWithoutState(int shard, Consumer<Consumer<RuntimeException>> onWatch)
    implements DiskStateMachine<Command, Query, Reply> {
  private JournalException unavailable() {
    return new JournalException.Unavailable(
        "the state of shard " + shard + " on this node is damaged, and waits for its repair");
  }

  @Override
  public void watch(Consumer<RuntimeException> onFailure) {
    onWatch.accept(onFailure);
  }

  @Override
  public long appliedIndex() {
    return 0;
  }

  @Override
  public long durableIndex() {
    return 0;
  }

  @Override
  public Reply apply(Command command, long index) {
    throw unavailable();
  }

  @Override
  public Reply query(Query query) {
    throw unavailable();
  }

  @Override
  public void commit(long index) {
    throw unavailable();
  }

  @Override
  public FrozenState freeze() {
    throw unavailable();
  }

  @Override
  public void restore(InputStream snapshot) {
    throw unavailable();
  }

  @Override
  public void destroy() {
    throw unavailable();
  }
}
