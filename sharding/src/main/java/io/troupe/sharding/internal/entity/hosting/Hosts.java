package io.troupe.sharding.internal.entity.hosting;

import io.troupe.actors.Leadership;
import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.ShardHandOver;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import scala.concurrent.ExecutionContext;

/**
 * Runs a {@link HostActor} for each shard that this node leads, for one type of entity. A message
 * for a host that has left goes back to its route. Belongs to the region, which passes it every
 * {@link Command} that it gets.
 */
public final class Hosts {
  /**
   * An urgent hand-over waits so long for the entities to stop. Less than a phase of the
   * coordinated shutdown.
   */
  private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(4);

  /** The time that a host has to end after it has stopped its entities by force. */
  private static final Duration AFTER_STOP_TIMEOUT = Duration.ofSeconds(1);

  /** The messages that reach the hosts through their region's mailbox. */
  public sealed interface Command extends NoSerializationVerificationNeeded {}

  /**
   * This node is about to hand over a shard.
   *
   * @param isUrgent whether the entities get less than their full time to stop
   */
  public record HandOver(int shard, boolean isUrgent, CompletableFuture<Done> finished)
      implements Command {}

  /**
   * This node ends: all entities get their stop message, and none starts again.
   *
   * @param stopped completes when they have stopped, or have had the time of a hand-over
   */
  public record StopAll(CompletableFuture<Done> stopped) implements Command {}

  record Undelivered(int shard, List<ToHost> messages) implements Command {}

  private record HostStopped(int shard) implements Command {}

  private record HandOverTimeout(int shard) implements Command {}

  private record Resume(int shard) implements Command {}

  private record Held(int shard) implements Command {}

  /** Is equal to an earlier one, so a shard has one for each type. */
  private record HoldWatcher(ActorRef<Object> region, String prefix, int shard)
      implements Consumer<String> {
    @Override
    public void accept(String persistenceId) {
      if (persistenceId.startsWith(prefix)) {
        region.tell(new Held(shard));
      }
    }
  }

  private record InShard(ActorRef<Object> region, int shard) implements ShardHandOver.Entities {
    @Override
    public void stop(boolean isUrgent, CompletableFuture<Done> stopped) {
      region.tell(new HandOver(shard, isUrgent, stopped));
    }

    @Override
    public void resume() {
      region.tell(new Resume(shard));
    }
  }

  private final ActorContext<Object> context;
  private final TimerScheduler<Object> timers;
  private final EntityType type;
  private final HostSettings settings;
  private final NodeRun run;
  private final ShardAccess access;
  private final RandomGenerator random;
  private final BiConsumer<NodeId, RegionMessage> post;
  private final Map<Integer, ShardHost> hosts = new HashMap<>();

  /** The shards whose hand-overs wait for this type: those in which it has had a host. */
  private final Set<Integer> awaitedIn = new HashSet<>();

  private int activeEntityLimit;
  private boolean isShuttingDown;

  /**
   * @param post sends to the region on a node
   */
  public Hosts(
      ActorContext<Object> context,
      TimerScheduler<Object> timers,
      EntityType type,
      HostSettings settings,
      NodeRun run,
      ShardAccess access,
      RandomGenerator random,
      BiConsumer<NodeId, RegionMessage> post) {
    this.context = context;
    this.timers = timers;
    this.type = type;
    this.settings = settings;
    this.run = run;
    this.access = access;
    this.random = random;
    this.post = post;
    this.activeEntityLimit = settings.activeEntityLimit();
    if (settings.remembersEntities()) {
      access.usedTypes().of(type.name()).runsByItselfIn(Set.of());
    }
  }

  private ShardHost host(int shard) {
    ShardHost host = hosts.get(shard);
    if (host == null) {
      host =
          new ShardHost(
              sent -> post.accept(sent.origin().node(), sent.returned()),
              settings.maxUnconfirmed());
      hosts.put(shard, host);
    }
    return host;
  }

  /** Gives no answer while a host that leaves may have messages. The route asks again. */
  public void onFindHost(Origin origin) {
    ShardHost host = host(origin.shard());
    startHost(origin.shard());
    host.hostId()
        .ifPresent(id ->
            post.accept(
                origin.node(), new HostFound(origin, id, true, host.leadership().leader())));
  }

  public void onToHost(ToHost sent) {
    host(sent.origin().shard()).deliver(sent);
  }

  public void onLeader(int shard, Leadership now) {
    ShardHost host = host(shard);
    boolean isNewTerm = now.term() != host.leadership().term();
    host.setLeadership(now);
    if (isNewTerm || !now.isOf(run.self())) {
      leave(host);
    }
    startHostIfNeeded(shard);
  }

  /** Returns the shards that have a running host. */
  public Set<Integer> runningShards() {
    return hosts.keySet().stream()
        .filter(shard -> host(shard).running().isPresent())
        .collect(Collectors.toSet());
  }

  /** Changes the limit of active entities on this node, if the type's strategy has one. */
  public void setLimit(int entities) {
    if (settings.activeEntityLimit() > 0) {
      activeEntityLimit = entities;
      shareLimit();
    }
  }

  public void on(Command command) {
    switch (command) {
      case Undelivered(int shard, List<ToHost> messages) -> host(shard).onUndelivered(messages);
      case HostStopped(int shard) -> onHostStopped(shard);
      case HandOver handOver -> onHandOver(handOver);
      case HandOverTimeout(int shard) -> host(shard).onHandOverTimeout();
      case Resume(int shard) -> {
        host(shard).resume();
        startHostIfNeeded(shard);
      }
      case Held(int shard) -> startHost(shard);
      case StopAll stop -> onStopAll(stop.stopped());
    }
  }

  private void onHostStopped(int shard) {
    host(shard).onHostStopped();
    startHostIfNeeded(shard);
  }

  /** Takes no messages from now on, unless this node goes on leading. */
  private void onHandOver(HandOver handOver) {
    ShardHost host = host(handOver.shard());
    leave(host);
    host.beginHandOver(handOver.finished());
    if (!handOver.finished().isDone()) {
      timers.startSingleTimer(
          host,
          new HandOverTimeout(handOver.shard()),
          handOver.isUrgent()
              ? HAND_OVER_TIMEOUT
              : settings.stopTimeout().plus(AFTER_STOP_TIMEOUT));
    }
  }

  /**
   * Has the running hosts leave, as at a hand-over, and runs {@code done} when they have stopped.
   */
  public void stopEntities(Runnable done) {
    CompletableFuture<?>[] stopped =
        hosts.values().stream().map(ShardHost::stop).toArray(CompletableFuture<?>[]::new);
    CompletionStage<Void> all = CompletableFuture.allOf(stopped);
    all.thenRun(done);
  }

  private void onStopAll(CompletableFuture<Done> stopped) {
    isShuttingDown = true;
    Runnable done = () -> stopped.complete(Done.getInstance());
    stopEntities(done);
    if (!stopped.isDone()) {
      run.scheduler().scheduleOnce(HAND_OVER_TIMEOUT, done, context.getExecutionContext());
    }
  }

  private void leave(ShardHost host) {
    if (host.leave()) {
      shareLimit();
    }
  }

  /**
   * Remembered entities start without a message, so their host does, too. So does a host that must
   * tell a mend that an entity rests.
   */
  private void startHostIfNeeded(int shard) {
    if (settings.remembersEntities()) {
      startHost(shard);
    } else if (host(shard).leadership().isOf(run.self())) {
      HoldWatcher watcher = new HoldWatcher(context.getSelf(), type.keyOf(""), shard);
      access.placedNow().ifPresent(it -> it.all().get(shard).link().entityHolds().watch(watcher));
    }
  }

  /** Starts the shard's host, if this node leads and has none. */
  private void startHost(int number) {
    ShardHost host = host(number);
    if (!host.mayStart() || !host.leadership().isOf(run.self()) || isShuttingDown) {
      return;
    }
    Shard shard = access.placedNow().orElseThrow().all().get(number);
    if (awaitedIn.add(number)) {
      shard.handOver().add(type.name(), new InShard(context.getSelf(), number));
    }
    long term = host.leadership().term();
    EntityLease lease = newLease(shard, term);
    ActorRef<Object> actor =
        context.spawn(
            HostActor.create(new HostActor.Setup(type, settings, run, access, shard, term, lease)),
            new HostTerm(number, term).hostName(),
            ShardingDispatcher.SELECTOR);
    context.watchWith(actor, new HostStopped(number));
    host.started(new ShardHost.Running(actor.narrow(), random.nextLong(1, Long.MAX_VALUE), lease));
    shareLimit();
  }

  private EntityLease newLease(Shard shard, long term) {
    Scheduler scheduler = run.scheduler();
    ExecutionContext dispatcher = context.getExecutionContext();
    return new EntityLease(
        new EntityLease.Setup(
            "entities of type " + Printable.of(type.name()) + " in shard " + shard.number(),
            settings.leases(),
            run.clock(),
            () -> shard.group().claimLease(term),
            task -> scheduler.scheduleOnce(HostTasks.RETRY, task, dispatcher)));
  }

  /** The shards that are led here have room for equally many entities, and for one at least. */
  private void shareLimit() {
    if (settings.activeEntityLimit() > 0) {
      List<ShardHost.Running> running =
          hosts.values().stream().flatMap(host -> host.running().stream()).toList();
      for (ShardHost.Running host : running) {
        host.actor().tell(new HostActor.SetLimit(Math.max(1, activeEntityLimit / running.size())));
      }
    }
  }
}
