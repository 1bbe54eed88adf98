package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.Done;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;

/** The answers to commands. */
public final class Replies {
  public static final Reply DONE = done(0);

  private Replies() {}

  public static Reply done(long newest) {
    return Reply.newBuilder().setDone(Done.newBuilder().setNewest(newest)).build();
  }

  public static Reply refused(Refused.Reason reason, String message) {
    return Reply.newBuilder()
        .setRefused(Refused.newBuilder().setReason(reason).setMessage(message))
        .build();
  }
}
