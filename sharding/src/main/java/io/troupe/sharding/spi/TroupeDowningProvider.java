package io.troupe.sharding.spi;

import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.cluster.downing.DowningActor;
import java.time.Duration;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.DowningProvider;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.DurationConverters;

/**
 * Downs members of the Pekko Cluster that the store can do without. Name it in {@code
 * pekko.cluster.downing-provider-class} on all members, also on those that do not use the store.
 *
 * <ul>
 *   <li>The side that has a majority of the ring group and of every shard downs the others, after
 *       {@code troupe.sharding.down-after}. If there is no such side, nobody is downed, and that
 *       time does not count.
 *   <li>A quarantine ends one of the two members, and only one that the store can do without. A
 *       removed node ends on the same condition.
 *   <li>The old address of a node that has joined again at another one is downed at once.
 *   <li>A member that the others may down ends first if it may run a singleton. Otherwise it keeps
 *       its replicas running, until it learns that it was removed.
 * </ul>
 */
public final class TroupeDowningProvider extends DowningProvider {
  private final ActorSystem system;

  /** Called by Pekko Cluster. */
  public TroupeDowningProvider(ActorSystem system) {
    this.system = system;
  }

  @Override
  public FiniteDuration downRemovalMargin() {
    FiniteDuration configured = Cluster.get(system).settings().DownRemovalMargin();
    return configured.length() > 0 ? configured : DurationConverters.toScala(downAfter());
  }

  @Override
  public Option<Props> downingActorProps() {
    return Option.apply(DowningActor.props(downAfter()));
  }

  private Duration downAfter() {
    return StoreSettings.downAfter(system.settings().config());
  }
}
