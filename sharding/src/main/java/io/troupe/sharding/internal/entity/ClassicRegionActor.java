package io.troupe.sharding.internal.entity;

import io.troupe.sharding.internal.common.Measurements;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ShardRegion;

/**
 * The region or proxy that an application of classic sharding sees, in front of the type's {@link
 * RegionActor}. That one lives as long as its node; this one has its own extractor, and may stop.
 */
final class ClassicRegionActor extends AbstractActor {
  private final ActorRef region;
  private final Extractor extractor;
  private final boolean isProxy;
  private final Differences differences;
  private final Measurements.OfType measured;

  private ClassicRegionActor(
      ActorRef region,
      Extractor extractor,
      boolean isProxy,
      Differences differences,
      Measurements.OfType measured) {
    this.region = region;
    this.extractor = extractor;
    this.isProxy = isProxy;
    this.differences = differences;
    this.measured = measured;
  }

  static Props create(
      ActorRef region,
      Extractor extractor,
      boolean isProxy,
      Differences differences,
      Measurements.OfType measured) {
    return Props.create(
            ClassicRegionActor.class,
            () -> new ClassicRegionActor(region, extractor, isProxy, differences, measured))
        .withDispatcher(ShardingDispatcher.ID);
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(ShardRegion.GracefulShutdown$.class, shutdown -> onGracefulShutdown())
        .match(ShardRegion.ShardRegionQuery.class, this::forward)
        .match(ShardRegion.SetActiveEntityLimit.class, this::forward)
        .matchAny(
            message ->
                extractor
                    .address(message, getContext())
                    .ifPresentOrElse(this::forward, measured::dropped))
        .build();
  }

  private void forward(Object message) {
    region.forward(message, getContext());
  }

  private void onGracefulShutdown() {
    ActorRef self = getSelf();
    Runnable stop = () -> self.tell(PoisonPill.getInstance(), ActorRef.noSender());
    if (isProxy) {
      stop.run();
    } else {
      differences.reportGracefulShutdown();
      region.tell(new RegionActor.StopEntities(stop), self);
    }
  }
}
