package io.troupe.sharding.internal.entity.hosting;

import io.troupe.actors.Leadership;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.client.HostTerm;
import io.troupe.sharding.internal.client.Shard;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.entity.RegionActor;
import io.troupe.sharding.internal.entity.hosting.HostActor.Undelivered;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link HostActor} for each shard that this node leads, for one type of entity. A message
 * for a host that has left goes back to its route. Belongs to the region.
 */
public final class Hosts {
  /**
   * A shard waits so long for its entities to finish before another node leads it. If its node
   * stops, what they have not finished then is lost. Less than a phase of the coordinated shutdown.
   */
  private static final Duration FINISH = Duration.ofSeconds(4);

  public record HostGone(int shard) {}

  /** This node is about to have another one lead a shard. */
  public record HandOver(int shard, boolean mayRefuse, CompletableFuture<Done> finished) {}

  public record HandOverTimeout(int shard, boolean mayRefuse) {}

  /** The host of one shard. */
  private static final class Place {
    private Leadership leadership = new Leadership(0, Optional.empty());
    private @Nullable ActorRef<HostActor.Command> host;
    private long hostId;
    private @Nullable EntityLease tenure;

    /** Whether a host that leaves has not given back its messages yet. */
    private boolean isMoving;

    /** The messages that came meanwhile. They go back behind those of the host. */
    private final List<ToHost> late = new ArrayList<>();

    private boolean isLeaving;

    /** While this node hands leadership over: completes when no entity runs here any more. */
    private @Nullable CompletableFuture<Done> handOver;

    private void finished() {
      if (handOver != null) {
        handOver.complete(Done.getInstance());
      }
    }
  }

  private final ActorContext<Object> context;
  private final TimerScheduler<Object> timers;
  private final RegionActor.Setup<?, ?> setup;
  private final RandomGenerator random;
  private final BiConsumer<NodeId, RegionMessage> post;
  private final Map<Integer, Place> places = new HashMap<>();

  /**
   * @param post sends to the region on a node
   */
  public Hosts(
      ActorContext<Object> context,
      TimerScheduler<Object> timers,
      RegionActor.Setup<?, ?> setup,
      RandomGenerator random,
      BiConsumer<NodeId, RegionMessage> post) {
    this.context = context;
    this.timers = timers;
    this.setup = setup;
    this.random = random;
    this.post = post;
  }

  /** Returns who leads a shard, as far as this node knows. */
  public Leadership leadership(int shard) {
    return place(shard).leadership;
  }

  private Place place(int shard) {
    return places.computeIfAbsent(shard, number -> new Place());
  }

  /** Gives no answer while a host that leaves may have messages. The route asks again. */
  public void onFindHost(Origin origin) {
    Place place = place(origin.shard());
    if (!place.isMoving) {
      startHost(origin.shard(), place);
      long host = place.host == null ? RegionMessage.NO_HOST : place.hostId;
      post.accept(origin.node(), new HostFound(origin, host, true, place.leadership.leader()));
    }
  }

  public void onLeader(int shard, Leadership now) {
    Place place = place(shard);
    boolean isNewTerm = now.term() != place.leadership.term();
    place.leadership = now;
    finishHandOver(shard, place);
    place.handOver = null;
    if (isNewTerm || !now.isOf(setup.store().self())) {
      leave(place);
    }
    startRemembered(shard, place);
  }

  public void onToHost(ToHost sent) {
    Place place = place(sent.origin().shard());
    if (place.host != null && place.hostId == sent.host()) {
      place.host.tell(new HostActor.Deliver(sent));
    } else if (place.isMoving && place.late.size() < setup.settings().maxHeldMessages()) {
      place.late.add(sent);
    } else {
      giveBack(sent);
    }
  }

  private void giveBack(ToHost sent) {
    post.accept(sent.origin().node(), sent.returned());
  }

  /**
   * Starts the shard's host if this node leads and has none. An earlier one must have ended:
   * entities never run twice on one node.
   */
  private void startHost(int shard, Place place) {
    boolean leads = place.leadership.isOf(setup.store().self());
    if (leads && place.host == null && !place.isLeaving && place.handOver == null) {
      Shard group = setup.store().shardsNow().orElseThrow().all().get(shard);
      EntityLease tenure = new EntityLease(setup.settings().leases(), setup.store().clock());
      ActorRef<HostActor.Command> host =
          context.spawn(
              HostActor.create(
                  new HostActor.Setup<>(
                      setup.entity(),
                      shard,
                      place.leadership.term(),
                      tenure,
                      group.group(),
                      new RememberedEntities(group, setup.type(), place.leadership.term()),
                      setup.store().hosted(),
                      setup.store().activity(),
                      setup.lifetimes(),
                      setup.settings(),
                      setup.store().clock())),
              new HostTerm(shard, place.leadership.term()).hostName(),
              ShardingDispatcher.SELECTOR);
      context.watchWith(host, new HostGone(shard));
      place.host = host;
      place.hostId = random.nextLong(1, Long.MAX_VALUE);
      place.tenure = tenure;
      shareLimit();
    }
  }

  /** The shards that are led here have room for equally many entities, and for one at least. */
  private void shareLimit() {
    int most = setup.lifetimes().mostAwake();
    if (most > 0) {
      List<ActorRef<HostActor.Command>> hosts =
          places.values().stream().flatMap(place -> Stream.ofNullable(place.host)).toList();
      hosts.forEach(host -> host.tell(new HostActor.Limit(Math.max(1, most / hosts.size()))));
    }
  }

  /** Remembered entities start without a message, so their host does, too. */
  private void startRemembered(int shard, Place place) {
    if (setup.lifetimes().areRemembered()) {
      startHost(shard, place);
    }
  }

  private void finishHandOver(int shard, Place place) {
    timers.cancel(shard);
    place.finished();
  }

  private void leave(Place place) {
    if (place.host != null) {
      place.host.tell(new HostActor.Leave(context.getSelf()));
      place.host = null;
      place.isMoving = true;
      place.isLeaving = true;
      shareLimit();
    }
  }

  /** Takes no messages from now on, unless this node goes on leading. */
  public void onHandOver(HandOver handOver) {
    Place place = place(handOver.shard());
    place.finished();
    place.handOver = handOver.finished();
    leave(place);
    if (place.isLeaving && place.tenure != null && !place.tenure.hasEnded()) {
      HandOverTimeout timeout = new HandOverTimeout(handOver.shard(), handOver.mayRefuse());
      timers.startSingleTimer(handOver.shard(), timeout, FINISH);
    } else {
      place.finished();
    }
  }

  /** Entities that are still at work keep this node leading, if there is a choice. */
  public void onHandOverTimeout(HandOverTimeout timeout) {
    Place place = place(timeout.shard());
    if (timeout.mayRefuse()) {
      if (place.handOver != null) {
        place.handOver.completeExceptionally(new TimeoutException("entities are at work"));
      }
    } else {
      if (place.tenure != null) {
        place.tenure.end();
      }
      place.finished();
    }
  }

  public void onUndelivered(Undelivered undelivered) {
    Place place = place(undelivered.shard());
    undelivered.messages().forEach(this::giveBack);
    endMove(place);
  }

  private void endMove(Place place) {
    place.isMoving = false;
    place.late.forEach(this::giveBack);
    place.late.clear();
  }

  public void onHostGone(HostGone gone) {
    Place place = place(gone.shard());
    if (place.isLeaving) {
      finishHandOver(gone.shard(), place);
      place.isLeaving = false;
      endMove(place); // if it had failed before it could say what was undelivered
    } else {
      place.host = null; // it failed: its next message starts another
    }
    startRemembered(gone.shard(), place);
  }
}
