package io.troupe.sharding.internal.shard.client;

import io.troupe.sharding.internal.proto.store.Reply;

/**
 * Takes the end of a write: one of the methods is called, once. That may be on a thread of
 * consensus, so they must be short and run no code of users.
 */
public interface WriteCallback {
  /** The shard has carried the command out, or refused it. */
  void onReply(Reply reply);

  /** See {@link Shard#write(io.troupe.sharding.internal.proto.store.Command)}. */
  void onFailure(Throwable failure);
}
