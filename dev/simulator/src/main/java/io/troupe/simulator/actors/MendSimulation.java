package io.troupe.simulator.actors;

import io.troupe.actors.spi.Feature;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.Views;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadMendStatus;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.StoreScenario.Outage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One run in which operators mend {@link Trail}s through any node, beside writes, snapshots,
 * backups and erasures, under the faults of a {@link TransferScenario}. A mend must be whole or
 * absent, the same on all replicas, and in each later backup (I62). Then a {@link BusyMend}
 * follows.
 */
public final class MendSimulation extends OutageWorld {
  /** Something that must happen sometimes in a suite of these runs (L4). */
  public enum Case {
    SNAPSHOTS_DROPPED,
    MENDED_TO_EVENT,
    EVENTS_MENDED_FROM_BACKUP,
    STATE_MENDED_FROM_BACKUP,
    MEND_UNDONE,
    WRITTEN_SINCE_PLAN,
    NODE_KILLED_DURING_MEND,
    ERASED_BESIDE_MENDS,
    MEND_FOUND_IN_BACKUP,
    MENDS_RESTORED,
    BUSY_ENTITY_MENDED,
    HOLD_OUTLIVED_ITS_NODE
  }

  private static final List<String> KEPT =
      List.of(
          "events|1",
          "events|2",
          "events|3",
          "events|4",
          "state|5",
          "state|6",
          "spoiled|7",
          "spoiled|8");
  private static final List<String> ERASED = List.of("events|9", "state|10");
  private static final List<String> IDS = Stream.concat(KEPT.stream(), ERASED.stream()).toList();
  private static final Duration LONGEST_OUTAGE = Duration.ofSeconds(15);
  private static final Duration BURST = Duration.ofSeconds(2);

  /** A mend that was sent, and so may have replaced another mend at the same event. */
  private record Attempt(String id, long newest, int number) {}

  private final TransferScenario scenario;
  private final ShardOperator operator;
  private final BackupOperator backups;
  private final RandomGenerator choice;
  private final List<Attempt> attempts = new ArrayList<>();
  private final Map<Attempt, MendAudit.Acknowledged> acknowledged = new LinkedHashMap<>();

  /** By the order in which they were asked for. */
  private final NavigableMap<Integer, Backup> taken = new TreeMap<>();

  private int askedBackups;
  private long lastNumber;

  MendSimulation(TransferScenario scenario, Optional<Appendable> traceSink) {
    super(setupOf(scenario, "views.conf"), traceSink);
    Seed seed = new Seed(scenario.first().recipe().seed());
    this.scenario = scenario;
    this.operator = new ShardOperator(this, scenario.first(), seed.stream("operator"));
    this.backups = new BackupOperator(this, seed);
    this.choice = seed.stream("mends");
  }

  @Override
  NodeId start(NodeId node, ActorSystem<?> system) {
    Trail.init(system, () -> ++lastNumber);
    return node;
  }

  @Override
  void begin() {
    loadWithin(scenario.first().horizonNanos(), 150);
    if (scenario.first().moves()) {
      operator.keepDraining(scenario.first().horizonNanos());
    }
  }

  @Override
  void renew(ActorNode<NodeId> node) {
    operator.renew(node.id());
  }

  private URI target() {
    return path("backups").toUri();
  }

  private void loadWithin(long nanos, int operations) {
    for (int i = 0; i < operations; i++) {
      time().after(choice.nextLong(nanos), this::operate);
    }
  }

  private void operate() {
    ActorNode<NodeId> node = all().get(choice.nextInt(all().size()));
    String id = IDS.get(choice.nextInt(IDS.size()));
    int percent = choice.nextInt(100);
    if (!node.isRunning()) {
      return;
    }
    NodeProcess process = NodeProcess.of(node);
    if (percent < 3) {
      sendErasure(process, ERASED.get(percent % 2), Case.ERASED_BESIDE_MENDS);
    } else if (percent < 10) {
      int number = ++askedBackups;
      whenDone(
          process,
          ShardingAdmin.get(process.system()).backup(target(), percent == 9, progress -> {}),
          backup -> taken.put(number, backup));
    } else if (percent < 50) {
      shardOf(process, id)
          .filter(shard -> shard.supports(Feature.MENDS))
          .ifPresent(
              shard ->
                  shard
                      .read(statusOf(id))
                      .thenAccept(
                          page -> soon(process, () -> chooseMend(node, id, statusIn(page)))));
    } else {
      Trail.extend(process.system(), id);
    }
  }

  /**
   * Later events would not follow from the state that an undo brings back, so there must be none.
   */
  private void chooseMend(ActorNode<NodeId> node, String id, MendStatus status) {
    String type = Trail.typeOf(id);
    boolean isState = type.equals(Trail.STATE);
    boolean canUndo =
        isState
            ? status.getLast().hasState()
            : status.getLast().getDropFrom() == status.getNewest();
    if (type.equals(Trail.SPOILED)) {
      plan(
          node,
          id,
          status,
          Mend.dropSnapshots(type, Instant.ofEpochMilli(-status.getNewest())),
          Case.SNAPSHOTS_DROPPED);
    } else if (canUndo && choice.nextBoolean()) {
      plan(node, id, status, Mend.undo(type), Case.MEND_UNDONE);
    } else if (!taken.isEmpty() && (isState || choice.nextInt(3) == 0)) {
      plan(
          node,
          id,
          status,
          Mend.fromBackup(type, target(), taken.lastEntry().getValue().id()),
          isState ? Case.STATE_MENDED_FROM_BACKUP : Case.EVENTS_MENDED_FROM_BACKUP);
    } else {
      plan(
          node,
          id,
          status,
          Mend.toEvent(type, Math.max(0, status.getNewest() - choice.nextInt(1, 4))),
          Case.MENDED_TO_EVENT);
    }
  }

  /** Goes on only if the status has stayed, and so is the one on which the plan rests. */
  private void plan(ActorNode<NodeId> node, String id, MendStatus status, Mend mend, Case kind) {
    NodeProcess process = NodeProcess.of(node);
    ShardingAdmin admin = ShardingAdmin.get(process.system());
    whenDone(
        process,
        admin.planMend(mend, List.of(TransferAccount.entityIdOf(id)), progress -> {}),
        plan ->
            shardOf(process, id)
                .orElseThrow()
                .read(statusOf(id))
                .thenAccept(
                    page -> {
                      if (!plan.changes().isEmpty() && statusIn(page).equals(status)) {
                        soon(process, () -> carryOut(node, id, status, mend, plan, kind));
                      }
                    }));
  }

  private void carryOut(
      ActorNode<NodeId> node, String id, MendStatus status, Mend mend, Mend.Plan plan, Case kind) {
    NodeProcess process = NodeProcess.of(node);
    Attempt attempt = new Attempt(id, status.getNewest(), attempts.size());
    attempts.add(attempt);
    CompletableFuture<AdminResult<Mend.Result>> result =
        ShardingAdmin.get(process.system())
            .mend(mend, plan.versions(), progress -> {})
            .toCompletableFuture();
    whenDone(
        process,
        result,
        done -> {
          count(done.mended().isEmpty() ? Case.WRITTEN_SINCE_PLAN : kind);
          if (!done.mended().isEmpty()
              && KEPT.contains(id)
              && (kind != Case.MEND_UNDONE || status.getNewest() == 0)) {
            acknowledged.put(
                attempt,
                new MendAudit.Acknowledged(
                    id, status, plan.changes().get(0).after(), askedBackups));
          }
        });
    int percent = choice.nextInt(100);
    time()
        .after(
            choice.nextLong(1L << choice.nextInt(20, 29)),
            () -> {
              if (process.isOver() || !node.isRunning()) {
                return;
              }
              if (percent < 6 && !result.isDone()) {
                count(Case.NODE_KILLED_DURING_MEND);
                node.crash(Loss.SUFFIX);
                time().after(BURST.toNanos() / 2, node::restart);
              } else if (percent < 60) {
                Trail.extend(process.system(), id);
              }
            });
  }

  private <T> void whenDone(
      NodeProcess process, CompletionStage<AdminResult<T>> job, Consumer<T> next) {
    job.thenAccept(
        result -> {
          if (result instanceof AdminResult.Done<T> done) {
            soon(process, () -> next.accept(done.value()));
          }
        });
  }

  /** Runs a step outside any stage, which would swallow its failure. */
  private void soon(NodeProcess process, Runnable step) {
    time()
        .after(
            0,
            () -> {
              if (!process.isOver()) {
                step.run();
              }
            });
  }

  @Override
  void recover() {
    bringAllBack(operator);
    for (Outage outage : scenario.outages()) {
      Duration length = Collections.min(List.of(outage.length(), LONGEST_OUTAGE));
      loadWithin(BURST.plus(length).toNanos(), 80);
      pass(BURST);
      Runnable end = strike(outage);
      pass(length);
      end.run();
    }
    loadAndAudit(120);
    for (int i = 0; i < 3; i++) {
      new BusyMend(this, choice, Trail.SPOILED + "|" + (100 + i)).run();
    }
    scenario
        .shardsOfRestore()
        .ifPresent(
            shards -> {
              replaceCluster(shards);
              taken.clear();
              SteppedRestore.run(this, anyProcess(random()), target(), Integer.MAX_VALUE);
              loadAndAudit(40);
              count(Case.MENDS_RESTORED);
            });
  }

  private void loadAndAudit(int operations) {
    loadWithin(LONGEST_OUTAGE.toNanos(), operations);
    pass(LONGEST_OUTAGE);
    awaitLateRequests();
    pass(LONGEST_OUTAGE);
    all().forEach(ActorNode::restart);
    taken.put(++askedBackups, backups.take(target(), false));
    taken.forEach(this::checkBackup);
    checkView(contentOf(taken.lastEntry().getValue()));
    IDS.forEach(this::checkReplicas);
  }

  private void checkBackup(int number, Backup backup) {
    BackupContent content = contentOf(backup);
    KEPT.stream()
        .filter(id -> Trail.typeOf(id).equals(Trail.EVENTS))
        .forEach(id -> MendAudit.stateIn(content, id));
    acknowledged.forEach(
        (attempt, mend) -> {
          if (mend.backups() < number && !mayBeReplaced(attempt)) {
            MendAudit.requireHolds(content, mend);
            count(Case.MEND_FOUND_IN_BACKUP);
          }
        });
  }

  private boolean mayBeReplaced(Attempt attempt) {
    return Trail.typeOf(attempt.id()).equals(Trail.EVENTS)
        && attempts.stream()
            .skip(attempt.number() + 1L)
            .anyMatch(
                later -> later.id().equals(attempt.id()) && later.newest() == attempt.newest());
  }

  private void checkView(BackupContent content) {
    Map<String, String> rows = new TreeMap<>();
    answerOf(choice, process -> Views.get(process.system()).read(Trail.VIEW.all()))
        .rows()
        .forEach(row -> rows.put(row.entityType() + "|" + row.entityId(), row.value()));
    for (String id : KEPT) {
      String state = Trail.typeOf(id).equals(Trail.SPOILED) ? "" : MendAudit.stateIn(content, id);
      MendAudit.require(
          rows.getOrDefault(id, "").equals(state),
          "%s has the state '%s', and the view has %s".formatted(id, state, rows));
    }
  }

  /** The version in a status covers the keys of all snapshots. */
  private void checkReplicas(String id) {
    MendStatus status =
        statusIn(
            answerOf(choice, process -> shardOf(process, id).orElseThrow().read(statusOf(id))));
    MendAudit.require(
        status.getNewest() > 0
            || status.getState().getRevision() > 0
            || status.getLast().getMend() == 0,
        "the erased " + id + " has kept the data of a mend");
    for (ActorNode<NodeId> node : all()) {
      Page own =
          answerOf(
              choice,
              any -> shardOf(NodeProcess.of(node), id).orElseThrow().readHere(statusOf(id)));
      MendAudit.require(
          statusIn(own).equals(status), "the replica on " + node.id() + " differs in " + id);
    }
  }

  private BackupContent contentOf(Backup backup) {
    try {
      return BackupOperator.contentOf(target(), backup);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Shard> shardOf(NodeProcess process, String id) {
    return StoreNode.get(process.system()).shards().placedNow().map(shards -> shards.of(id));
  }

  private static Query statusOf(String id) {
    return Query.newBuilder()
        .setMendStatus(ReadMendStatus.newBuilder().setPersistenceId(id))
        .build();
  }

  private static MendStatus statusIn(Page page) {
    return Overlay.parse(page.getItems(0).getBytes().asReadOnlyByteBuffer(), MendStatus.parser());
  }
}
