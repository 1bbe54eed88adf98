package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.LeaseIds;
import io.troupe.sharding.internal.proto.lease.LeaseRecord;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * G6: a user's lease is taken from its holder only a whole timeout after the holder's last write,
 * and the holder stops trusting it early enough for clocks that differ in speed.
 */
public final class LeaseTenures {
  /** The last write of a holder. */
  private record Held(LeaseRecord lease, long change, Clocks.Moment committed) {
    Duration timeout() {
      return Duration.ofMillis(lease.getTimeoutMillis());
    }
  }

  private final Clocks clocks;
  private final Findings findings;
  private final Map<String, Held> held = new HashMap<>();

  LeaseTenures(Clocks clocks, Findings findings) {
    this.clocks = clocks;
    this.findings = findings;
  }

  void committed(Commit commit) {
    for (Change change : commit.changesOf('d')) {
      String id = ShardKeys.idInState(change.key());
      if (LeaseIds.includes(id)) {
        change.after(StateRecord.parser()).ifPresent(it -> stored(id, it, commit));
      }
    }
  }

  /** Returns whether a state frees a lease in place of its holder. */
  public static boolean isExpiry(long changeBefore, StateRecord after) {
    return after.getChange() == ~changeBefore;
  }

  private void stored(String id, StateRecord state, Commit commit) {
    LeaseRecord lease =
        Overlay.parse(state.getState().getPayload().asReadOnlyByteBuffer(), LeaseRecord.parser());
    boolean isFree = lease.getHolder() == 0;
    Held last =
        isFree ? held.remove(id) : held.put(id, new Held(lease, state.getChange(), clocks.now()));
    if (last != null
        && !commit.isOfOperator()
        && (isFree
            ? isExpiry(last.change(), state)
            : lease.getHolder() != last.lease().getHolder())) {
      findings.require(
          last.committed().age().compareTo(last.timeout()) >= 0,
          "G6",
          "%s is taken from its holder %s after the last heartbeat, with a timeout of %s",
          id,
          last.committed().age(),
          last.timeout());
    }
  }

  /** Returns how long ago the holder of a lease has written it last; zero if it is free. */
  public Duration ageAt(String name, NodeId node) {
    Held last = held.get(LeaseIds.of(name));
    return last == null ? Duration.ZERO : last.committed().ageAt(node);
  }

  /** An owner on a node trusts a lease now. No clock may have leapt or stood still. */
  public void requireHeld(String name, String owner, NodeId node) {
    Held last = held.get(LeaseIds.of(name));
    findings.require(
        last != null
            && last.lease().getOwner().equals(owner)
            && last.committed().ageAt(node).compareTo(Clocks.reliableFor(last.timeout())) < 0,
        "G6",
        "%s on %s trusts a lease that is %s",
        owner,
        node,
        last == null
            ? "free"
            : "held by " + last.lease().getOwner() + " since " + last.committed().ageAt(node));
  }
}
