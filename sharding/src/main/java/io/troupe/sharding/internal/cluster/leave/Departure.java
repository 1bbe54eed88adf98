package io.troupe.sharding.internal.cluster.leave;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.LeaveSettings;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.sharding.internal.cluster.health.HealthMonitor;
import io.troupe.sharding.internal.cluster.health.NodeReport;
import io.troupe.sharding.internal.cluster.health.Survey;
import io.troupe.sharding.internal.cluster.health.Surveyor;
import io.troupe.sharding.internal.cluster.leave.Leaving.Action;
import io.troupe.sharding.internal.cluster.leave.Leaving.Step;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds up this node's coordinated shutdown while other nodes need its replicas, and carries out
 * what {@link Leaving} decides.
 *
 * <p>The node stops only on a survey that it began in {@link LeaveState#CHECKING}, and no node
 * counts on a node in that state. So of two nodes that stop together, at least one sees the other.
 */
public final class Departure {
  private static final Logger LOG = LoggerFactory.getLogger(Departure.class);
  private static final Duration SHORT_SURVEY = Duration.ofMillis(500);
  private static final Duration SHORT_PAUSE = Duration.ofMillis(100);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration SHORT_PAUSES_END = Duration.ofSeconds(1);

  /** The 4 seconds that entities have to stop, and one for a node that began to stop later. */
  private static final Duration ENTITIES_STOP = Duration.ofSeconds(5);

  /** Tests end by {@code terminate()}, and Pekko's test kits wait only ten seconds for that. */
  private static final Duration CALLS_IF_TERMINATED = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final NodeId self;
  private final long run;
  private final HealthMonitor health;
  private final Surveyor surveyor;
  private final Supplier<Optional<Placement>> placements;
  private final Supplier<RingClient> ringClient;
  private final Steps steps;
  private final LeaveSettings settings;

  // Guarded by this.
  private final LeaveLog log;
  private LeaveState state = LeaveState.RUNNING;
  private long sinceNanos;

  /**
   * @param run the random id of this run of the node
   * @param ringClient is called only when there is a placement
   */
  public Departure(
      ActorSystem<?> system,
      long run,
      HealthMonitor health,
      Supplier<Optional<Placement>> placements,
      Supplier<RingClient> ringClient) {
    this.system = system;
    this.self = ReplicaHost.get(system).self().orElseThrow();
    this.run = run;
    this.health = health;
    this.surveyor = health.surveyor();
    this.placements = placements;
    this.ringClient = ringClient;
    this.steps = Steps.of(system);
    this.settings = LeaveSettings.read(system.settings().config());
    this.log = new LeaveLog(self, settings.timeout());
  }

  /**
   * Adds the tasks to the coordinated shutdown. Call it once.
   *
   * @param finishCalls takes the time that is left, winds the calls down, and says whether the node
   *     may stop
   */
  public void register(Function<Duration, CompletionStage<Boolean>> finishCalls) {
    health.problems().add("the shutdown", log::progress);
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(
        settings.phase(),
        "troupe-keep-majorities",
        () -> leave().thenCompose(free -> awaitCalls(finishCalls)));
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceUnbind(),
        "troupe-end-wait",
        () -> CompletableFuture.completedStage(endWait()));
    shutdown.addTask(
        CoordinatedShutdown.PhaseClusterShardingShutdownRegion(),
        "troupe-wait-for-entities",
        () -> awaitEntitiesOfOthers(steps.nowNanos()));
  }

  private synchronized void enter(LeaveState next) {
    if (state == LeaveState.RUNNING) {
      sinceNanos = steps.nowNanos();
    }
    state = state.to(next);
    health.setShutdownPhase(state.phase());
  }

  private synchronized Duration elapsed() {
    return Duration.ofNanos(steps.nowNanos() - sinceNanos);
  }

  /** The only node of a store has nobody to wait for, and a second store must not serve on. */
  private Optional<Placement> placement() {
    return placements
        .get()
        .filter(now ->
            Survey.nodesOf(now).size() > 1
                && !LocalBootstrap.get(system.classicSystem()).isSecondStore());
  }

  private CompletionStage<Done> leave() {
    enter(LeaveState.CHECKING);
    if (placement().isEmpty()) {
      return CompletableFuture.completedStage(Done.getInstance());
    }
    NodeReport.Stop stop = new NodeReport.Stop(self, run);
    return storedBytes()
        .thenCompose(bytes ->
            surveyor
                .announce(stop, placements.get().orElseThrow(), SHORT_SURVEY)
                .thenCompose(now -> awaitSafety(now, bytes)))
        .thenApply(done -> endWait());
  }

  /** The next leader would repeat an attempt that the stop cuts off. Each attempt has a timeout. */
  private CompletionStage<Done> awaitCalls(
      Function<Duration, CompletionStage<Boolean>> finishCalls) {
    boolean isTerminated =
        CoordinatedShutdown.get(system)
            .getShutdownReason()
            .filter(CoordinatedShutdown.actorSystemTerminateReason()::equals)
            .isPresent();
    Duration limit = isTerminated ? elapsed().plus(CALLS_IF_TERMINATED) : settings.timeout();
    CompletionStage<Boolean> ended =
        steps.repeat(() ->
            finishCalls
                .apply(limit.minus(elapsed()))
                .thenCompose(haveEnded ->
                    haveEnded || isDowned() || elapsed().compareTo(limit) >= 0
                        ? CompletableFuture.completedStage(false)
                        : steps.pause(SHORT_PAUSE)));
    return steps.atMost(limit, ended).thenApply(waited -> Done.getInstance());
  }

  /**
   * Also called in a later phase, as Pekko's timeout may end the wait in the middle of a survey.
   */
  private synchronized Done endWait() {
    enter(LeaveState.RELEASED);
    log.stops(elapsed());
    return Done.getInstance();
  }

  private CompletionStage<Boolean> awaitSafety(Survey first, long storedBytes) {
    Leaving leaving =
        new Leaving(
            storedBytes / Math.max(1, first.placement().heldBy(self)),
            settings.waitsForAbsentNodes(),
            ringClient.get().mayGiveBack());
    Supplier<CompletionStage<Boolean>> again =
        () ->
            surveyor
                .survey(placements.get().orElseThrow(), Surveyor.TIMEOUT)
                .thenCompose(now -> decide(leaving, now));
    return decide(leaving, first)
        .thenCompose(
            waits -> waits ? steps.repeat(again) : CompletableFuture.completedStage(false));
  }

  /** A disk that hangs must not hold up the decision, so its size then counts as 0. */
  private CompletionStage<Long> storedBytes() {
    CompletableFuture<Long> size = steps.blocking(health::storedBytes).toCompletableFuture();
    return steps.atMost(Surveyor.TIMEOUT, size).thenApply(ended -> size.getNow(0L));
  }

  /** Completes with whether another survey is to follow. */
  private synchronized CompletionStage<Boolean> decide(Leaving leaving, Survey now) {
    if (state == LeaveState.RELEASED) {
      return CompletableFuture.completedStage(false);
    }
    Duration elapsed = elapsed();
    // A downed node does not wait, and a quarantine may keep the answers of sound nodes from it.
    Step step = leaving.next(health.check(isDowned() ? now.excusingSilence() : now), elapsed);
    enter(stateAfter(step, elapsed));
    if (state == LeaveState.RELEASED) {
      return CompletableFuture.completedStage(false);
    } else if (state == LeaveState.CHECKING) {
      return steps.atMost(Surveyor.TIMEOUT, changeMembers(step)).thenApply(asked -> true);
    }
    log.waits(step, elapsed);
    return steps
        .atMost(Surveyor.TIMEOUT, changeMembers(step))
        .thenCompose(
            asked -> steps.pause(elapsed.compareTo(SHORT_PAUSES_END) < 0 ? SHORT_PAUSE : PAUSE));
  }

  private LeaveState stateAfter(Step step, Duration elapsed) {
    if (step.action() == Action.STOP) {
      log.foundSafe();
      return state == LeaveState.WAITING ? LeaveState.CHECKING : LeaveState.RELEASED;
    } else if (cluster().filter(Departure::isShuttingDownWhole).isPresent()) {
      log.foundSafe();
      return LeaveState.RELEASED;
    } else if (step.action() == Action.STOP_UNSAFELY || isDowned()) {
      log.foundUnsafe(step, "wait for `troupe nodes can-stop " + self + " --wait`");
      return LeaveState.RELEASED;
    }
    log.foundUnsafe(step, "allow more time with troupe.sharding.leave-timeout");
    return elapsed.compareTo(settings.timeout()) < 0 ? LeaveState.WAITING : LeaveState.RELEASED;
  }

  /** A member that is not removed is named by the next step again. */
  private CompletionStage<?> changeMembers(Step step) {
    CompletionStage<?> nothing = CompletableFuture.completedStage(Done.getInstance());
    if (step.remove().isEmpty()) {
      return nothing;
    }
    LOG.info("node {} has the other nodes take over the shards of {}", self, step.remove());
    RingClient ring = ringClient.get();
    if (ring.mayGiveBack() && step.remove().equals(List.of(self))) {
      return ring.giveBack();
    }
    return (step.joins() ? ring.join() : nothing)
        .thenCompose(joined -> Stages.all(step.remove().stream().map(ring::replace)));
  }

  /** A downed member must end soon, as the others start its singletons. */
  private boolean isDowned() {
    return cluster()
        .filter(it -> it.isTerminated() || it.selfMember().status().equals(MemberStatus.down()))
        .isPresent();
  }

  /** Looks at all members, as one that has called {@code leave} has another status by now. */
  private static boolean isShuttingDownWhole(Cluster cluster) {
    List<MemberStatus> prepared = List.of(MemberStatus.shuttingDown(), MemberStatus.shutDown());
    return cluster.state().members().exists(member -> prepared.contains(member.status()));
  }

  private Optional<Cluster> cluster() {
    return system.settings().classicSettings().HasCluster()
        ? Optional.of(Cluster.get(system.classicSystem()))
        : Optional.empty();
  }

  /** The entities of other nodes that stop now may need this node's replicas for a last write. */
  private CompletionStage<Done> awaitEntitiesOfOthers(long startNanos) {
    Optional<Placement> placement = placement();
    if (placement.isEmpty() || steps.nowNanos() - startNanos > ENTITIES_STOP.toNanos()) {
      return CompletableFuture.completedStage(Done.getInstance());
    }
    return surveyor
        .survey(placement.get(), SHORT_SURVEY)
        .thenCompose(now ->
            now.reports().stream().anyMatch(this::isStoppingEntities)
                ? steps.pause(SHORT_PAUSE).thenCompose(later -> awaitEntitiesOfOthers(startNanos))
                : CompletableFuture.completedStage(Done.getInstance()))
        .exceptionally(failed -> Done.getInstance());
  }

  private boolean isStoppingEntities(NodeReport report) {
    return !report.node().equals(self)
        && report.phase().isShuttingDown()
        && !report.entityTypes().isEmpty();
  }
}
