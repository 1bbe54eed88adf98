package io.troupe.sharding.internal.entity.hosting;

import io.troupe.actors.Leadership;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The state of one shard's {@link HostActor} on this node. A host is running, then returning its
 * messages, then stopping. The next one starts only when it has stopped, so an entity never runs
 * twice on one node. Belongs to {@link Hosts}.
 */
final class ShardHost {
  sealed interface State {}

  private record Absent() implements State {}

  /**
   * A host that takes messages.
   *
   * @param id by which routes address it
   */
  record Running(ActorRef<HostActor.Command> actor, long id, EntityLease lease) implements State {}

  /**
   * A host that was told to leave, and has not returned its messages yet.
   *
   * @param late the messages that came since. They go back after those of the host
   */
  private record Returning(EntityLease lease, List<ToHost> late) implements State {}

  /** A host that waits for its entities to stop. */
  private record Stopping(EntityLease lease) implements State {}

  private final Consumer<ToHost> giveBack;
  private final int maxLate;
  private State state = new Absent();
  private Leadership leadership = new Leadership(0, Optional.empty());

  /** Completes when the latest host has stopped. */
  private CompletableFuture<Done> stopped = CompletableFuture.completedFuture(Done.getInstance());

  /** Completes when no entity runs any more. Set until the end of a hand-over is known. */
  private @Nullable CompletableFuture<Done> handOver;

  /**
   * @param giveBack returns a message to its route
   */
  ShardHost(Consumer<ToHost> giveBack, int maxLate) {
    this.giveBack = giveBack;
    this.maxLate = maxLate;
  }

  Leadership leadership() {
    return leadership;
  }

  /** Notes who leads. That ends a hand-over, whether it has succeeded or not. */
  void setLeadership(Leadership now) {
    leadership = now;
    resume();
  }

  /** Lets a host start again after {@link #beginHandOver}. */
  void resume() {
    finishHandOver();
    handOver = null;
  }

  /** Returns whether a host may start, if this node leads. */
  boolean mayStart() {
    return state instanceof Absent && handOver == null;
  }

  void started(Running host) {
    state = host;
    stopped = new CompletableFuture<>();
  }

  Optional<Running> running() {
    return state instanceof Running host ? Optional.of(host) : Optional.empty();
  }

  /** Returns the id that routes are told; empty while earlier messages have not gone back. */
  OptionalLong hostId() {
    return state instanceof Returning
        ? OptionalLong.empty()
        : OptionalLong.of(running().map(Running::id).orElse(RegionMessage.NO_HOST));
  }

  void deliver(ToHost sent) {
    switch (state) {
      case Running host when host.id() == sent.host() ->
          host.actor().tell(new HostActor.Deliver(sent));
      case Returning host when host.late().size() < maxLate -> host.late().add(sent);
      case Absent _, Running _, Returning _, Stopping _ -> giveBack.accept(sent);
    }
  }

  /** Has a running host leave. Returns whether there was one. */
  boolean leave() {
    if (state instanceof Running host) {
      host.actor().tell(new HostActor.Leave());
      host.lease().endWithLeadership(); // not left to the host, which a full mailbox may block
      state = new Returning(host.lease(), new ArrayList<>());
      return true;
    }
    return false;
  }

  /** Has a running host leave. The result completes when the latest host has stopped. */
  CompletableFuture<Done> stop() {
    leave();
    return stopped;
  }

  void onUndelivered(List<ToHost> messages) {
    messages.forEach(giveBack);
    if (state instanceof Returning host) {
      host.late().forEach(giveBack);
      state = new Stopping(host.lease());
    }
  }

  /** The host may also have failed, while it was running or before it returned its messages. */
  void onHostStopped() {
    onUndelivered(List.of());
    lease().ifPresent(EntityLease::end);
    state = new Absent();
    finishHandOver();
    stopped.complete(Done.getInstance());
  }

  /** Completes {@code finished} when no entity can take a message any more. Call it after leave. */
  void beginHandOver(CompletableFuture<Done> finished) {
    finishHandOver();
    handOver = finished;
    if (lease().map(EntityLease::hasEnded).orElse(true)) {
      finishHandOver();
    }
  }

  /** Stops the entities that are still busy by force. */
  void onHandOverTimeout() {
    if (handOver != null && !handOver.isDone()) {
      lease().ifPresent(EntityLease::end);
      finishHandOver();
    }
  }

  private void finishHandOver() {
    if (handOver != null) {
      handOver.complete(Done.getInstance());
    }
  }

  private Optional<EntityLease> lease() {
    return switch (state) {
      case Absent _ -> Optional.empty();
      case Running host -> Optional.of(host.lease());
      case Returning host -> Optional.of(host.lease());
      case Stopping host -> Optional.of(host.lease());
    };
  }
}
