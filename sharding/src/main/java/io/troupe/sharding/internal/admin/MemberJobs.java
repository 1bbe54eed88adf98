package io.troupe.sharding.internal.admin;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ShardingStatus;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.JobKind;
import io.troupe.sharding.internal.node.job.JobRunner;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.Order;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/** The jobs that change which nodes hold the replicas of the store. Thread-safe. */
public final class MemberJobs {
  private final StoreNode store;
  private final JobRunner runner;
  private final ReplicaHost host;
  private final Predicate<NodeId> isReachable;
  private final Attempts attempts;

  public MemberJobs(ActorSystem<?> system, StoreNode store, JobRunner runner) {
    this.store = store;
    this.runner = runner;
    this.host = ReplicaHost.get(system);
    this.isReachable = host::isReachable;
    this.attempts = new Attempts(Steps.of(system));
  }

  public CompletionStage<ShardingStatus> status() {
    return store
        .shards()
        .placed()
        .thenCompose(shards -> StatusQuery.run(store, shards.all(), isReachable));
  }

  public CompletionStage<HealthAnswer> canStop(NodeId node) {
    return runner.audited(
        Order.of("can-stop", "reserve the stop").on(node.value()),
        store.health().canStop(node, () -> store.ring().client().read()),
        HealthAnswer::isYes);
  }

  /** Begins the store, and the application's groups. In a store that is in use, only those. */
  public CompletionStage<AdminResult<Placement>> init() {
    if (store.ring().placement().isPresent()
        && store.shards().restoreGate().problems().isEmpty()
        && host.awaitsInit()) {
      return run(Order.of("init", "bootstrap empty groups"), _ -> permitGroups());
    }
    return runner.run(
        JobKind.MEMBERS,
        Order.of("init", "bootstrap an empty store"),
        progress -> {},
        job -> runner.beginStore(job, /* isForRestore= */ false),
        (_, _) -> permitGroups());
  }

  private CompletionStage<AdminResult<Placement>> permitGroups() {
    CompletionStage<?> permitted =
        host.awaitsInit() ? host.init() : CompletableFuture.completedStage(true);
    return permitted.thenApply(_ -> new AdminResult.Done<>(store.ring().placement().orElseThrow()));
  }

  public CompletionStage<AdminResult<Placement>> drain(NodeId node) {
    return run(
        Order.of("drain", "drain node " + node).on(node.value()),
        shards -> Attempts.once(() -> Draining.drain(store.ring().client(), node, isReachable)));
  }

  public CompletionStage<AdminResult<Placement>> admit(NodeId node) {
    return run(
        Order.of("admit", "admit node " + node).on(node.value()),
        shards -> Attempts.once(() -> store.ring().client().admit(node)));
  }

  public CompletionStage<AdminResult<Placement>> admitOldCopy(NodeId node) {
    return run(
        Order.of("admit-old-copy", "admit the stale disk of node " + node).on(node.value()),
        shards -> CompletableFuture.completedStage(acceptOldCopy(node)));
  }

  public CompletionStage<AdminResult<Placement>> rejectCopy() {
    return run(
        Order.of("reject-copy", "reject a stale disk, and take replicas back")
            .on(store.run().self().value()),
        shards ->
            host.oldCopies()
                .reject(isReachable)
                .thenApply(refusal ->
                    refusal.isPresent()
                        ? new AdminResult.Refused<>(refusal.get())
                        : new AdminResult.Done<>(store.ring().placement().orElseThrow())));
  }

  /** A node that is away could not set its replicas aside any more when it returns. */
  private AdminResult<Placement> acceptOldCopy(NodeId node) {
    Placement placement = store.ring().placement().orElseThrow();
    List<NodeId> away = placement.nodes().stream().filter(isReachable.negate()).toList();
    if (!away.isEmpty()) {
      return new AdminResult.Refused<>(
          "the nodes %s are away, and may hold writes that the stale disk lacks: start or drain them"
              .formatted(away));
    }
    return host.oldCopies().accept(node)
        ? new AdminResult.Done<>(placement)
        : new AdminResult.Refused<>(
            "node %s knows of no stale disk with which node %s has voted: follow `troupe status`"
                .formatted(store.run().self(), node));
  }

  public CompletionStage<AdminResult<List<GroupId>>> replace(NodeId node) {
    return replace(node, group -> true);
  }

  CompletionStage<AdminResult<List<GroupId>>> replace(NodeId node, Predicate<GroupId> isWanted) {
    return run(
        Order.of("replace", "replace the disk of node " + node).on(node.value()),
        shards -> new DiskReplacement(store, shards, attempts, node).run(isReachable, isWanted));
  }

  public CompletionStage<AdminResult<List<GroupId>>> recover(List<NodeId> survivors) {
    return run(
        Order.of("recover", "recover")
            .on(survivors.stream().map(NodeId::value).collect(Collectors.joining(","))),
        shards -> new MajorityRecovery(store, shards, attempts, survivors).run(isReachable));
  }

  public CompletionStage<AdminResult<Placement>> setReplicas(
      int replicas, Consumer<Progress> progress) {
    return runner.run(
        JobKind.MEMBERS,
        Order.of("replicas", "change the number of replicas to " + replicas)
            .on(Integer.toString(replicas)),
        progress,
        (job, shards) ->
            new ReplicaCountChange(store, host, attempts.steps(), job, replicas).run());
  }

  /** These procedures report no progress, and return their refusals as results. */
  private <T> CompletionStage<AdminResult<T>> run(
      Order order, Function<List<Shard>, CompletionStage<AdminResult<T>>> procedure) {
    return runner.run(
        JobKind.MEMBERS,
        order,
        progress -> {},
        (job, shards) -> {
          job.beginChanges();
          return procedure.apply(shards.all());
        });
  }
}
