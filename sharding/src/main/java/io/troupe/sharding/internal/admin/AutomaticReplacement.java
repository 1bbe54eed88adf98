package io.troupe.sharding.internal.admin;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.cluster.health.LostDisks;
import io.troupe.sharding.internal.cluster.health.Survey;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.JobRunner;
import io.troupe.sharding.internal.proto.ring.Replacement;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.Requester;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link DiskReplacement} of one lost disk on the leader of the ring group. Every node
 * measures how long the loss has lasted, as it may lead next. The ring group remembers the last
 * replacement, so that the next leader finishes it, and leaves a node that loses its disk again to
 * an operator.
 */
final class AutomaticReplacement {
  private static final Logger LOG = LoggerFactory.getLogger(AutomaticReplacement.class);
  private static final String KEY = "replace-lost-disk-after";
  private static final Requester REQUESTER = new Requester("troupe", "troupe.sharding." + KEY);

  /**
   * One node's losses that follow each other have a cause, such as a volume that is not always
   * mounted. Different nodes lose their disks in turn whenever their machines are replaced.
   */
  private static final Duration BETWEEN_LOSSES = Duration.ofDays(1);

  /** If no disk is filled automatically, a loss that has lasted so long is said to wait. */
  private static final Duration DELAY_IF_OFF = Duration.ofMinutes(1);

  private final StoreNode store;
  private final Steps steps;
  private final MemberJobs jobs;
  private final boolean isOn;
  private final Duration delay;

  /** The nodes that last reported a loss, with their runs. Used by one survey at a time. */
  private Map<NodeId, Long> lost = Map.of();

  private volatile long sinceNanos;
  private volatile boolean isBusy;
  private volatile List<Finding> problems = List.of();

  private AutomaticReplacement(ActorSystem<?> system, StoreNode store, Optional<Duration> delay) {
    this.store = store;
    this.steps = Steps.of(system);
    this.jobs =
        new MemberJobs(system, store, new JobRunner(system, store.run(), store.shards().placed()));
    this.isOn = delay.isPresent();
    this.delay = delay.orElse(DELAY_IF_OFF);
  }

  /**
   * @param delay empty if each lost disk is left to an operator
   */
  static AutomaticReplacement start(
      ActorSystem<?> system, StoreNode store, Optional<Duration> delay) {
    AutomaticReplacement started = new AutomaticReplacement(system, store, delay);
    store.health().problems().add("lost disks", () -> started.problems);
    store.health().watchSurveys(started::onSurvey);
    store.health().setFillsLostDisks(started.isOn);
    return started;
  }

  static Optional<Duration> delayIn(Config system) {
    Section section = StoreSettings.section(system);
    return section.text(KEY).equals("off")
        ? Optional.empty()
        : Optional.of(section.duration(KEY, Duration.ofSeconds(5), Duration.ofDays(1)));
  }

  private void onSurvey(Survey now) {
    LostDisks disks = new LostDisks(now);
    noteLosses(disks);
    boolean decides = store.ring().client().replica().leads();
    boolean isDue = !disks.nodes().isEmpty() && steps.nowNanos() - sinceNanos >= delay.toNanos();
    if (!decides || !isDue) {
      problems = List.of();
    }
    if (!decides || isBusy) {
      return;
    }
    Replacement last = last();
    if (isDue) {
      await(steps.blocking(store.health()::storedBytes).thenCompose(bytes -> decide(disks, bytes)));
    } else if (!last.getNode().isEmpty()
        && !last.getIsDone()
        && disks.isFilled(new NodeId(last.getNode()))) {
      await(write(last.toBuilder().setIsDone(true).build()));
    }
  }

  /** The delay begins again when a node restarts, but not when one of its reports is missed. */
  private void noteLosses(LostDisks disks) {
    Survey now = disks.now();
    Map<NodeId, Long> before = lost;
    lost = new HashMap<>(before);
    lost.keySet().removeIf(node -> now.report(node).isPresent());
    disks.nodes().forEach(node -> now.report(node).ifPresent(it -> lost.put(node, it.run())));
    if (!lost.equals(before)) {
      sinceNanos = steps.nowNanos();
    }
  }

  private void await(CompletionStage<?> work) {
    isBusy = true;
    work.whenComplete((done, failure) -> {
      isBusy = false;
      if (failure != null) {
        LOG.debug("A step of a disk's replacement has failed, and is repeated", failure);
      }
    });
  }

  private CompletionStage<Done> decide(LostDisks disks, long storedBytes) {
    long replicaBytes =
        storedBytes / Math.max(1, disks.now().placement().heldBy(store.run().self()));
    NodeId node = disks.nodes().getFirst();
    Replacement last = last();
    long nowMillis = store.run().currentMillis();
    boolean isRecent =
        last.getNode().equals(node.value())
            && nowMillis - last.getMillis() < BETWEEN_LOSSES.toMillis();
    Optional<String> doubt =
        objection(node, isRecent && last.getIsDone())
            .or(() -> disks.doubtAbout(node, replicaBytes));
    problems =
        doubt.stream()
            .flatMap(why -> disks.nodes().stream().map(it -> leftAlone(it, why)))
            .toList();
    if (doubt.isPresent()) {
      return CompletableFuture.completedStage(Done.getInstance());
    }
    // The ring group takes only a later one, and the last leader's clock may have been ahead.
    long millis = Math.max(nowMillis, last.getMillis() + 1);
    Replacement next =
        isRecent ? last : Replacement.newBuilder().setNode(node.value()).setMillis(millis).build();
    return write(next)
        .thenCompose(state ->
            state.getReplacement().equals(next)
                ? replace(node, Set.copyOf(disks.groupsOf(node)))
                : CompletableFuture.completedStage(Done.getInstance()));
  }

  /** Returns why a node is not filled even if its groups can do without it. */
  private Optional<String> objection(NodeId node, boolean hasLostAgain) {
    if (!isOn) {
      return Optional.of("troupe.sharding." + KEY + " is off");
    }
    return hasLostAgain
        ? Optional.of("the disk of node " + node + " was replaced within a day")
        : Optional.empty();
  }

  /** Groups that have not taken the node in are asked again after the delay. */
  private CompletionStage<Done> replace(NodeId node, Set<GroupId> groups) {
    LOG.warn("Node {} has lost its disk, and is being rebuilt from the other nodes", node);
    return REQUESTER
        .run(() -> jobs.replace(node, groups::contains))
        .thenApply(result -> {
          sinceNanos = steps.nowNanos();
          if (!(result instanceof AdminResult.Done)) {
            LOG.warn("Not all groups have begun to rebuild node {}: {}", node, result);
          }
          return Done.getInstance();
        });
  }

  private static Finding leftAlone(NodeId node, String why) {
    return FindingCode.DISK_NOT_REPLACED.of(
        List.of(node),
        "node " + node + " has lost its disk, and is not rebuilt automatically, because " + why,
        "check that the right volume is mounted, and then run `troupe nodes replace "
            + node
            + "`; stop no other node");
  }

  private Replacement last() {
    return store.ring().client().newestState().getReplacement();
  }

  private CompletionStage<RingState> write(Replacement replacement) {
    return store
        .ring()
        .client()
        .writeState(RingCommand.newBuilder().setReplacement(replacement).build());
  }
}
