package io.troupe.simulator.actors.evidence;

import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.PromiseMessage;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * G5: a shard has no event or state at an offset that its leader has promised to leave out, and
 * never gets one. That holds whether or not a query goes on from the promise.
 */
public final class OffsetPromises {
  private final Findings findings;
  private final Map<Integer, NavigableSet<Long>> given = new HashMap<>();
  private final Map<Integer, Long> promised = new HashMap<>();

  OffsetPromises(Findings findings) {
    this.findings = findings;
  }

  void committed(Commit commit) {
    for (Change change : commit.changesOf('e')) {
      change.after(EventRecord.parser()).ifPresent(it -> given(commit, it.getOffset()));
    }
    for (Change change : commit.changesOf('d')) {
      change.after(StateRecord.parser()).ifPresent(it -> given(commit, it.getOffset()));
    }
  }

  private void given(Commit commit, long offset) {
    long limit = promised.getOrDefault(commit.shard(), 0L);
    findings.require(
        offset == 0 || !offsetsOf(commit.shard()).add(offset) || offset > limit,
        "G5",
        "%s gives out the offset %d, after a promise of none up to %d",
        commit,
        offset,
        limit);
  }

  private NavigableSet<Long> offsetsOf(int shard) {
    return given.computeIfAbsent(shard, any -> new TreeSet<>());
  }

  /** A node sends a message about offsets. Only an answer names shards. */
  public void sent(PromiseMessage message) {
    for (int i = 0; i < message.getShardsCount(); i++) {
      int shard = message.getShards(i);
      Long next = offsetsOf(shard).higher(message.getPassed(i));
      findings.require(
          next == null || next > message.getOffset(),
          "G5",
          "%s promises that shard %d has no offset from %d to %d, but it has %d",
          message.getSender(),
          shard,
          message.getPassed(i),
          message.getOffset(),
          next);
      promised.merge(shard, message.getOffset(), Math::max);
    }
  }
}
