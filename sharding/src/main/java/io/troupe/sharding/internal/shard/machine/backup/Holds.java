package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.cut.ShardSummary;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.records.ChangeIndex;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits.Trait;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import org.jspecify.annotations.Nullable;

/**
 * A shard's part in a cut. From a hold until its release or break, the shard carries out no write,
 * so the state that was frozen at the hold is its state all that time. The hold is part of the
 * replicated state; the frozen states are not. Not thread-safe.
 */
public final class Holds {
  private static final Reply BROKEN =
      Replies.refused(Refused.Reason.NOT_NEXT, "the hold was broken");

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Counters counters;
  private final ChangeIndex changes;
  private final FrozenCuts frozen;
  private @Nullable CutStep hold;

  public Holds(
      ShardKeys keys, Overlay overlay, Counters counters, ChangeIndex changes, FrozenCuts frozen) {
    this.keys = keys;
    this.overlay = overlay;
    this.counters = counters;
    this.changes = changes;
    this.frozen = frozen;
  }

  /** Takes the hold that is stored. The frozen states may be of a closed database, and end. */
  public void read() {
    frozen.endAll();
    hold = overlay.get(keys.hold(), CutStep.parser()).orElse(null);
  }

  /**
   * Returns whether a command must wait. It must then change nothing, not even its session or
   * upload, so that it counts as new when it comes again.
   */
  public boolean defers(Command command) {
    return hold != null && CommandTraits.has(command, Trait.WAITS_FOR_CUT);
  }

  /** Returns the refusal of a write that must wait, or done if none must. */
  public Reply status() {
    return hold == null
        ? Replies.DONE
        : Reply.newBuilder()
            .setRefused(Refused.newBuilder().setReason(Refused.Reason.HELD).setHold(hold))
            .build();
  }

  public Reply apply(CutStep step) {
    long cut = step.getCut();
    boolean isHeld = isHeldBy(cut);
    switch (step.getKind()) {
      case HOLD -> begin(step);
      case RELEASE -> {
        if (!isHeld) {
          return BROKEN;
        }
        release();
      }
      case BREAK -> {
        if (isHeld) {
          release();
          frozen.end(cut);
        }
      }
      case KEEP -> frozen.keep(cut);
      case END -> {
        if (isHeld) {
          release();
        }
        frozen.end(cut);
      }
      case KIND_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalStateException(
              "a command of a later release of Troupe: upgrade this node");
    }
    return Replies.DONE;
  }

  private boolean isHeldBy(long cut) {
    return hold != null && hold.getCut() == cut;
  }

  /** A hold breaks an earlier one. */
  private void begin(CutStep step) {
    if (hold != null) {
      frozen.end(hold.getCut());
    }
    hold = step;
    overlay.put(keys.hold(), step);
    if (step.getIsBase()) {
      changes.begin(step, counters.passed());
    }
    ShardSummary summary =
        ShardSummary.newBuilder()
            .setGeneration(changes.generation())
            .setRounds(changes.rounds())
            .setPassedOffset(counters.passed())
            .setClockShift(counters.shift())
            .build();
    frozen.add(step.getCut(), new FrozenShard(keys, overlay.freeze(), summary, overlay::limit));
  }

  private void release() {
    hold = null;
    overlay.delete(keys.hold());
  }
}
