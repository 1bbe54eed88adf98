package io.troupe.sharding.internal.machine;

import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StateRecord;

/** The durable states of a shard's persistence ids. A deletion keeps its revision, for ever. */
final class States {
  private final ShardKeys keys;
  private final Overlay overlay;
  private final Events events;
  private final Digest digest;

  States(ShardKeys keys, Overlay overlay, Events events, Digest digest) {
    this.digest = digest;
    this.events = events;
    this.keys = keys;
    this.overlay = overlay;
  }

  Reply change(ChangeState change) {
    byte[] key = keys.state(change.getPersistenceId());
    StateRecord newest =
        overlay.get(key, StateRecord.parser()).orElse(StateRecord.getDefaultInstance());
    long next = newest.getRevision() + 1;
    if (newest.getChange() == change.getChange()) {
      return Replies.DONE;
    }
    String id = change.getPersistenceId();
    if (Events.isOutdated(change.getTerm(), change.getTermShard(), events.stream(id))) {
      return Replies.refused(Refused.Reason.NOT_NEXT, Events.outdated(id));
    }
    if (change.getRevision() != 0 && change.getRevision() != next) {
      return Replies.refused(
          Refused.Reason.NOT_NEXT,
          "revision "
              + change.getRevision()
              + " of the state of "
              + change.getPersistenceId()
              + " is refused: revision "
              + newest.getRevision()
              + " is stored, so the next is "
              + next
              + "; another writer was faster, or two actors use this persistence id");
    }
    StateRecord.Builder record =
        StateRecord.newBuilder()
            .setRevision(next)
            .setTimestamp(change.getTimestamp())
            .setTag(change.getTag())
            .setChange(change.getChange());
    if (change.hasState()) {
      record.setState(change.getState());
    }
    byte[] value = record.build().toByteArray();
    digest.add(value);
    overlay.put(key, value);
    if (!change.hasState()) {
      overlay.freed(newest.getSerializedSize());
    }
    return Replies.DONE;
  }
}
