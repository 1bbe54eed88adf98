package io.troupe.sharding.internal.entity.routing;

import io.troupe.actors.Leadership;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Returned;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The routes of one region. It gives each message to the {@link Route} of its shard, holds those
 * that can have no route yet, and finds the shards' leaders. Belongs to the region.
 */
public final class Routes {
  /** The time between two checks that the leader to which messages go still leads. */
  private static final Duration LEADER_CHECK_INTERVAL = Duration.ofSeconds(1);

  /** The same while nothing waits, on a node whose replica hears of a new leader by itself. */
  private static final Duration REPLICA_CHECK_INTERVAL = Duration.ofSeconds(10);

  /** The route to one shard, and the search for its leader. */
  private static final class Destination {
    private final Route route;
    private Leadership leadership = new Leadership(0, Optional.empty());
    private boolean isSeeking;
    private long soughtNanos = Long.MIN_VALUE;

    private Destination(Route route) {
      this.route = route;
    }
  }

  private final Route.Setup setup;
  private final Backlog backlog;
  private final Consumer<Shard> seek;
  private final Map<Integer, Destination> destinations = new HashMap<>();

  /** Messages that have come before the shard table. */
  private final HeldMessages early;

  private @Nullable Shards shards;

  /**
   * Makes the routes of a region that does not know the shards yet.
   *
   * @param seek asks a shard for its leader, and has {@link #onLeaderSought} called afterwards
   */
  public Routes(Route.Setup setup, Consumer<Shard> seek) {
    this.setup = setup;
    this.backlog = setup.backlog();
    this.seek = seek;
    this.early = new HeldMessages(backlog);
  }

  public void onShardsKnown(Shards known) {
    shards = known;
    early.drainTo(Integer.MAX_VALUE, this::send);
  }

  /** Sends a message, or holds it. */
  public void send(EntityMessage message) {
    if (shards == null) {
      early.add(message);
    } else {
      int shard = shards.numberOf(setup.type() + "|" + message.entityId());
      Destination destination = destination(shard);
      destination.route.send(message);
      seekLeader(shard, destination, destination.route.isBusy());
    }
  }

  private Destination destination(int shard) {
    Destination destination = destinations.get(shard);
    if (destination == null) {
      destination = new Destination(new Route(setup, shard));
      destinations.put(shard, destination);
    }
    return destination;
  }

  public void onHostFound(HostFound found) {
    destination(found.origin().shard()).route.onHostFound(found);
  }

  public void onReturned(Returned returned) {
    destination(returned.origin().shard()).route.onReturned(returned);
  }

  /** Notes who leads a shard. Returns whether its route needs a {@link #retry}. */
  public boolean onLeader(int shard, Leadership now) {
    Destination destination = destination(shard);
    destination.leadership = now;
    destination.route.leaderIs(now.leader());
    if (destination.route.holdsMessages()) {
      seekLeader(shard, destination, /* isWaitedFor= */ true);
    }
    return destination.route.isBusy();
  }

  /** Passes on the leadership of each shard that has a route. */
  public void forEachLeadership(BiConsumer<Integer, Leadership> action) {
    destinations.forEach((shard, destination) -> action.accept(shard, destination.leadership));
  }

  /** Asks a shard for its leader, if that is due. */
  public void seekLeader(int shard) {
    seekLeader(shard, destination(shard), /* isWaitedFor= */ true);
  }

  /**
   * A node without a replica of the shard hears of its leader only if it asks the group. A known
   * leader is asked now and then, too, as messages to entities get no answer that would show its
   * end.
   */
  private void seekLeader(int number, Destination destination, boolean isWaitedFor) {
    Leadership leadership = destination.leadership;
    if (shards == null || leadership.isOf(setup.self())) {
      return;
    }
    Shard shard = shards.all().get(number);
    long now = backlog.nowNanos();
    Duration interval =
        shard.isHere() && !isWaitedFor ? REPLICA_CHECK_INTERVAL : LEADER_CHECK_INTERVAL;
    boolean isDue =
        leadership.leader().isEmpty()
            ? !shard.isHere()
            : now - interval.toNanos() >= destination.soughtNanos;
    if (isDue && !destination.isSeeking) {
      destination.soughtNanos = now;
      destination.isSeeking = true;
      seek.accept(shard);
    }
  }

  public void onLeaderSought(int shard) {
    destination(shard).isSeeking = false;
  }

  /** Returns whether messages are held, or a route waits for the node of its last host. */
  public boolean isBusy() {
    return !early.isEmpty()
        || destinations.values().stream().anyMatch(destination -> destination.route.isBusy());
  }

  /** Tries again to send what is held. Call it at intervals while the routes are busy. */
  public void retry() {
    early.expire("no shard table was found");
    destinations.forEach((shard, destination) -> {
      if (destination.route.isBusy()) {
        destination.route.retry();
        seekLeader(shard, destination, /* isWaitedFor= */ true);
      }
    });
  }

  /** Keeps the routes busy until the messages that they have sent have arrived or come back. */
  public void checkHosts() {
    destinations.values().forEach(destination -> destination.route.checkHost());
  }

  /** Looks after the asks that wait for answers. Returns whether any still do. */
  public boolean checkAnswers() {
    long nowNanos = backlog.nowNanos();
    destinations.forEach((shard, destination) -> {
      if (destination.route.awaitsAnswers()) {
        destination.route.checkAnswers(nowNanos);
        seekLeader(shard, destination, /* isWaitedFor= */ true);
      }
    });
    return destinations.values().stream().anyMatch(it -> it.route.awaitsAnswers());
  }
}
