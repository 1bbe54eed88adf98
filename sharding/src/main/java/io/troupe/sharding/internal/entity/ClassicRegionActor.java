package io.troupe.sharding.internal.entity;

import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import io.troupe.sharding.internal.base.Measurements;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import java.util.Optional;
import java.util.function.Consumer;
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
  private final Consumer<ActorRef> onStop;

  private ClassicRegionActor(
      ActorRef region,
      Extractor extractor,
      boolean isProxy,
      Differences differences,
      Measurements.OfType measured,
      Consumer<ActorRef> onStop) {
    this.region = region;
    this.extractor = extractor;
    this.isProxy = isProxy;
    this.differences = differences;
    this.measured = measured;
    this.onStop = onStop;
  }

  static Props create(
      ActorRef region,
      Extractor extractor,
      boolean isProxy,
      Differences differences,
      Measurements.OfType measured,
      Consumer<ActorRef> onStop) {
    return PortableProps.create(
            ClassicRegionActor.class,
            () -> new ClassicRegionActor(region, extractor, isProxy, differences, measured, onStop))
        .withDispatcher(ShardingDispatcher.ID);
  }

  @Override
  public Receive createReceive() {
    return PortableReceive.builder()
        .match(ShardRegion.GracefulShutdown$.class, shutdown -> onGracefulShutdown())
        .match(ShardRegion.ShardRegionQuery.class, this::forward)
        .match(ShardRegion.SetActiveEntityLimit.class, this::forward)
        .matchAny(this::onSent)
        .build();
  }

  @Override
  public void postStop() {
    onStop.accept(getSelf());
  }

  /** The actor goes on after a restart, so that is no stop. */
  @Override
  public void preRestart(Throwable reason, Optional<Object> message) {}

  private void onSent(Object message) {
    Optional<Extractor.Addressed> addressed = extractor.address(message, getContext());
    if (addressed.isEmpty()) {
      measured.dropped();
    } else {
      forward(addressed.get());
    }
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
