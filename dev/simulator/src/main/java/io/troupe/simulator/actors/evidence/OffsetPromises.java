package io.troupe.simulator.actors.evidence;

import io.troupe.sharding.internal.proto.store.PromiseMessage;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * G5: a shard has no event or state at an offset that its leader has promised to leave out, and
 * never gets one. That holds whether or not a query goes on from the promise. And each new offset
 * of a restored store exceeds all those of the old cluster.
 */
public final class OffsetPromises {
  private final Findings findings;
  private final Map<Integer, NavigableSet<Long>> given = new HashMap<>();
  private final Map<Integer, Long> promised = new HashMap<>();

  /** The greatest offset of the cluster from whose backup this one is restored. */
  private long ofOldCluster;

  OffsetPromises(Findings findings) {
    this.findings = findings;
  }

  /** This store takes the place of another, and will restore a backup of it. */
  public void follow(OffsetPromises old) {
    ofOldCluster =
        old.given.values().stream()
            .filter(it -> !it.isEmpty())
            .mapToLong(NavigableSet::last)
            .max()
            .orElse(0);
  }

  void committed(Commit commit) {
    for (Change change : commit.changes()) {
      if (change.after() != null) {
        StoredEvents.in(commit.shard(), change.key(), change.after())
            .forEach(it -> given(commit, it.offset()));
      }
    }
    for (Change change : commit.changesOf('d')) {
      change.after(StateRecord.parser()).ifPresent(it -> given(commit, it.getOffset()));
    }
  }

  private void given(Commit commit, long offset) {
    long limit = promised.getOrDefault(commit.shard(), 0L);
    boolean isNew = offset != 0 && offsetsOf(commit.shard()).add(offset);
    findings.require(
        !isNew || commit.command().hasLoad() || offset > ofOldCluster,
        "G5",
        "%s gives out the offset %d, but the old cluster has reached %d",
        commit,
        offset,
        ofOldCluster);
    findings.require(
        !isNew || offset > limit,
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
