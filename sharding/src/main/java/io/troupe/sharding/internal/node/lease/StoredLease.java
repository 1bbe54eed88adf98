package io.troupe.sharding.internal.node.lease;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import io.troupe.sharding.internal.proto.lease.LeaseRecord;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.HeldLeases;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/** Reads and replaces the durable state of one lease. Thread-safe. */
record StoredLease(Shard shard, String id, NodeRun run) {
  /** The id of Pekko's serializer for arrays of bytes, so that any reader can load the state. */
  private static final int BYTES_SERIALIZER = 4;

  static final LeaseRecord FREE = HeldLeases.FREE;

  /**
   * The state at one moment.
   *
   * @param change the random number of the write that has stored it
   * @param offset of that write
   */
  record Reading(long revision, long change, long offset, LeaseRecord lease) {}

  static LeaseRecord heldBy(long holder, String owner, Duration timeout) {
    return FREE.toBuilder()
        .setHolder(holder)
        .setOwner(owner)
        .setTimeoutMillis(timeout.toMillis())
        .build();
  }

  CompletionStage<Reading> read() {
    Query query = Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(id)).build();
    return shard
        .read(query)
        .thenApply(page ->
            page.getItemsCount() == 0
                ? StateRecord.getDefaultInstance()
                : StateStorage.parse(page.getItems(0)))
        .thenApply(state ->
            new Reading(
                state.getRevision(), state.getChange(), state.getOffset(), decode(id, state)));
  }

  /** Returns whether this node's replica, if it has one, knows that a write has expired. */
  boolean hasExpired(Reading found) {
    return shard.link().leases().hasExpired(id, found.change());
  }

  static Serialized encode(LeaseRecord lease) {
    return Serialized.newBuilder()
        .setSerializerId(BYTES_SERIALIZER)
        .setPayload(lease.toByteString())
        .build();
  }

  static LeaseRecord decode(String id, StateRecord state) {
    if (!state.hasState()) {
      return FREE;
    }
    String what = "the durable state " + Printable.of(id);
    try {
      LeaseRecord lease = LeaseRecord.parseFrom(state.getState().getPayload());
      if (lease.getVersion() != HeldLeases.VERSION) {
        throw new IllegalStateException(
            "%s is no lease of version %d: upgrade this node, or give the lease another name"
                .formatted(what, HeldLeases.VERSION));
      }
      return lease;
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged(what + " is no lease: give the lease another name", e);
    }
  }

  /** Returns the change that replaces a revision. It counts once, however often it is written. */
  ChangeState replacing(long revision, LeaseRecord lease) {
    return ChangeState.newBuilder()
        .setPersistenceId(id)
        .setRevision(revision + 1)
        .setChange(run.newRequest())
        .setTimestamp(run.currentMillis())
        .setState(encode(lease))
        .build();
  }

  /** Returns false if another write has replaced that revision first. */
  CompletionStage<Boolean> write(ChangeState change) {
    return shard
        .write(Command.newBuilder().setChangeState(change).build())
        .thenApply(reply -> !reply.hasRefused());
  }
}
