package io.troupe.sharding.internal.base.pekko;

import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.LocalRef;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.jspecify.annotations.Nullable;

/**
 * A typed region as Pekko's own extension gets it, which shows when Pekko's {@code EntityRef}s are
 * used. Their asks reach the region as tells, so Troupe cannot follow them.
 */
@SuppressWarnings("serial") // it is written as its path
public final class ObservedRegion extends ForwardingRef implements LocalRef {
  private final InternalActorRef region;
  private final Runnable onUse;
  private volatile boolean isUsed;

  private ObservedRegion(InternalActorRef region, Runnable onUse) {
    this.region = region;
    this.onUse = onUse;
  }

  /** Returns an equal reference, which calls {@code onUse} for its first messages to entities. */
  public static ActorRef of(ActorRef region, Runnable onUse) {
    return new ObservedRegion((InternalActorRef) region, onUse);
  }

  @Override
  InternalActorRef target() {
    return region;
  }

  @Override
  public void $bang(Object message, @Nullable ActorRef sender) {
    if (!isUsed && message instanceof ShardingEnvelope) {
      isUsed = true;
      onUse.run();
    }
    super.$bang(message, sender);
  }
}
