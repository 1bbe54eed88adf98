package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Question;
import io.troupe.sharding.internal.cluster.health.Leaving.Action;
import io.troupe.sharding.internal.cluster.health.Leaving.Step;
import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.common.LeaveSettings;
import io.troupe.sharding.internal.common.Steps;
import io.troupe.sharding.ring.Placement;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds up this node's coordinated shutdown while other nodes need its replicas, and carries out
 * what {@link Leaving} decides.
 *
 * <p>The node stops only on a survey that it began in the phase {@code STOPPING}, and no node
 * counts on a node in that phase. So of two nodes that stop together, at least one sees the other.
 */
final class Departure {
  private static final Logger LOG = LoggerFactory.getLogger(Departure.class);
  private static final Duration SHORT_SURVEY = Duration.ofMillis(500);
  private static final Duration SHORT_PAUSE = Duration.ofMillis(100);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration FIRST_LINE = Duration.ofSeconds(1);
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(5);

  /** The 4 seconds that entities have to stop, and one for a node that began to stop later. */
  private static final Duration ENTITIES_STOP = Duration.ofSeconds(5);

  private final ActorSystem<?> system;
  private final HealthMonitor.Setup setup;
  private final NodeId self;
  private final Surveyor surveyor;
  private final Function<Survey, HealthCheck> health;
  private final Steps steps;
  private final LeaveSettings settings;

  // Guarded by this.
  private Duration nextLine = FIRST_LINE;
  private int mostGroups;
  private @Nullable String warning;
  private boolean isOver;

  private volatile long sinceNanos;
  private volatile @Nullable Phase phase;
  private volatile List<String> progress = List.of();

  /**
   * @param health compares a new survey with the earlier ones
   */
  Departure(
      ActorSystem<?> system,
      HealthMonitor.Setup setup,
      Surveyor surveyor,
      Function<Survey, HealthCheck> health) {
    this.system = system;
    this.setup = setup;
    this.self = ReplicaHost.get(system).self().orElseThrow();
    this.surveyor = surveyor;
    this.health = health;
    this.steps = Steps.of(system);
    this.settings = LeaveSettings.read(system.settings().config());
  }

  /** Adds the tasks to the coordinated shutdown. Call it once. */
  void register() {
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(settings.phase(), "troupe-keep-majorities", this::leave);
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceUnbind(),
        "troupe-end-wait",
        () -> CompletableFuture.completedStage(endWait()));
    shutdown.addTask(
        CoordinatedShutdown.PhaseClusterShardingShutdownRegion(),
        "troupe-wait-for-entities",
        () -> awaitEntitiesOfOthers(steps.nowNanos()));
  }

  /** Returns the node's phase, if its shutdown has begun. */
  Optional<Phase> phase() {
    return Optional.ofNullable(phase);
  }

  /** Returns a line about what the shutdown waits for, while it waits. */
  List<String> progress() {
    return progress;
  }

  /** The only node of a store has nobody to wait for. */
  private Optional<Placement> placement() {
    return setup.placement().get().filter(now -> Survey.nodesOf(now).size() > 1);
  }

  private CompletionStage<Done> leave() {
    phase = Phase.STOPPING;
    sinceNanos = steps.nowNanos();
    if (placement().isEmpty()) {
      return CompletableFuture.completedStage(Done.getInstance());
    }
    // The reservation has the other nodes look at this node at once.
    Question first =
        new Question(surveyor.newQuestion(), Optional.of(new NodeReport.Stop(self, setup.run())));
    return storedBytes()
        .thenCompose(
            bytes ->
                surveyor
                    .survey(setup.placement().get().orElseThrow(), first, SHORT_SURVEY)
                    .thenCompose(now -> awaitSafety(now, bytes)))
        .thenApply(done -> endWait());
  }

  /**
   * Also called in a later phase, as Pekko's timeout may end the wait in the middle of a survey.
   */
  private synchronized Done endWait() {
    if (warning != null) {
      LOG.warn("node {} stops although that is not safe: {}", self, warning);
    }
    warning = null;
    isOver = true;
    phase = Phase.STOPPING;
    progress = List.of();
    return Done.getInstance();
  }

  private CompletionStage<Boolean> awaitSafety(Survey first, long storedBytes) {
    Leaving leaving =
        new Leaving(
            setup.ring().get().newestState().getFounding().getReplicas(),
            storedBytes / Math.max(1, first.placement().heldBy(self)),
            settings.waitsForAbsentNodes());
    Supplier<CompletionStage<Boolean>> again =
        () ->
            surveyor
                .survey(setup.placement().get().orElseThrow(), Surveyor.TIMEOUT)
                .thenCompose(now -> decide(leaving, now));
    return decide(leaving, first)
        .thenCompose(
            waits -> waits ? steps.repeat(again) : CompletableFuture.completedStage(false));
  }

  /** A disk that hangs must not hold up the decision, so its size then counts as 0. */
  private CompletionStage<Long> storedBytes() {
    CompletableFuture<Long> size = steps.blocking(this::sizeOfFiles).toCompletableFuture();
    return steps.atMost(Surveyor.TIMEOUT, size).thenApply(ended -> size.getNow(0L));
  }

  private long sizeOfFiles() {
    File[] files = ReplicaHost.get(system).directory("shards").resolve("db").toFile().listFiles();
    return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
  }

  /** Completes with whether another survey is to follow. */
  private synchronized CompletionStage<Boolean> decide(Leaving leaving, Survey now) {
    if (isOver) {
      return CompletableFuture.completedStage(false);
    }
    warning = null;
    Duration elapsed = Duration.ofNanos(steps.nowNanos() - sinceNanos);
    Step step = leaving.next(health.apply(now), elapsed);
    if (step.action() == Action.STOP && phase == Phase.LEAVING) {
      phase = Phase.STOPPING;
      return CompletableFuture.completedStage(true);
    } else if (step.action() == Action.STOP
        || cluster().filter(Departure::isShuttingDownWhole).isPresent()) {
      if (!progress.isEmpty()) {
        LOG.info("node {} has waited for {} s, and stops now", self, elapsed.toSeconds());
      }
      return CompletableFuture.completedStage(false);
    } else if (step.action() == Action.STOP_UNSAFELY || isDowned()) {
      warning = warningOf(step, "wait for `troupe can-stop " + self + " --wait`");
      return CompletableFuture.completedStage(false);
    }
    warning = warningOf(step, "allow more time with troupe.sharding.leave-timeout");
    if (elapsed.compareTo(settings.timeout()) >= 0) {
      return CompletableFuture.completedStage(false);
    }
    phase = Phase.LEAVING;
    tell(step, elapsed);
    return steps
        .atMost(Surveyor.TIMEOUT, changeMembers(step))
        .thenCompose(asked -> steps.pause(elapsed.compareTo(FIRST_LINE) < 0 ? SHORT_PAUSE : PAUSE));
  }

  /** A member that is not removed is named by the next step again. */
  private CompletionStage<?> changeMembers(Step step) {
    CompletionStage<?> nothing = CompletableFuture.completedStage(Done.getInstance());
    if (step.remove().isEmpty()) {
      return nothing;
    }
    LOG.info("node {} has the other nodes take over the shards of {}", self, step.remove());
    RingClient ring = setup.ring().get();
    return (step.joins() ? ring.join() : nothing)
        .thenCompose(joined -> Stages.all(step.remove().stream().map(ring::replace)));
  }

  private void tell(Step step, Duration elapsed) {
    mostGroups = Math.max(mostGroups, step.groups().size());
    if (elapsed.compareTo(FIRST_LINE) < 0) {
      return;
    }
    String line =
        "node %s waits for %s before it stops; %d of %d groups are done: %s"
            .formatted(
                self,
                step.action() == Action.WAIT_FOR_MOVES ? "shards to move" : "other nodes",
                mostGroups - step.groups().size(),
                mostGroups,
                step.harm());
    progress = List.of(line);
    if (elapsed.compareTo(nextLine) >= 0) {
      nextLine = elapsed.plus(BETWEEN_LINES);
      LOG.info("{}. At most {} s are left", line, settings.timeout().minus(elapsed).toSeconds());
    }
  }

  private static String warningOf(Step step, String advice) {
    return step.harm() + ". Unless all nodes are to stop, start it again, and next time " + advice;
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
        .thenCompose(
            now ->
                now.reports().stream().anyMatch(this::isStoppingEntities)
                    ? steps
                        .pause(SHORT_PAUSE)
                        .thenCompose(later -> awaitEntitiesOfOthers(startNanos))
                    : CompletableFuture.completedStage(Done.getInstance()))
        .exceptionally(failed -> Done.getInstance());
  }

  private boolean isStoppingEntities(NodeReport report) {
    return !report.node().equals(self)
        && report.phase().isShuttingDown()
        && !report.entityTypes().isEmpty();
  }
}
