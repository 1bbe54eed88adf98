package io.troupe.simulator.actors.evidence;

import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps the states that backups and a restore must equal. */
final class HeldStates {
  private record Hold(long cut, ShardState state) {}

  private final int shards;
  private final Map<Integer, Hold> holds = new HashMap<>();
  private final Map<Long, List<ShardState>> byCut = new HashMap<>();
  private final Map<Integer, ShardState> opened = new HashMap<>();

  HeldStates(int shards) {
    this.shards = shards;
  }

  /**
   * @param state of the shard, after the command
   */
  void committed(Commit commit, Supplier<ShardState> state) {
    for (Change change : commit.changesOf('b')) {
      if (Arrays.equals(change.key(), new ShardKeys(commit.shard()).hold())) {
        Hold ended = holds.remove(commit.shard());
        if (ended != null && commit.command().getCutStep().getKind() != CutStep.Kind.RELEASE) {
          byCut.remove(ended.cut());
        }
        change.after(CutStep.parser()).ifPresent(it -> held(it.getCut(), state.get()));
      }
    }
    if (commit.reply().getLoadStatus().getStage() == LoadStatus.Stage.RESTORED) {
      opened.computeIfAbsent(commit.shard(), any -> state.get());
    }
  }

  private void held(long cut, ShardState state) {
    holds.put(state.shard(), new Hold(cut, state));
    if (holds.values().stream().filter(it -> it.cut() == cut).count() == shards) {
      byCut.put(cut, holds.values().stream().map(Hold::state).toList());
    }
  }

  /**
   * Returns the states at which a cut has held the shards; empty unless it held all at once, and no
   * hold was broken.
   */
  Optional<List<ShardState>> at(long cut) {
    return Optional.ofNullable(byCut.get(cut));
  }

  /** Returns the states with which a restore has opened the shards; empty unless it opened all. */
  Optional<List<ShardState>> atOpening() {
    return opened.size() == shards ? Optional.of(List.copyOf(opened.values())) : Optional.empty();
  }
}
