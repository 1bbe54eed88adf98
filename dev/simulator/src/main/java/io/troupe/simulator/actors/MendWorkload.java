package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Mend;
import io.troupe.sharding.Views;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadMendStatus;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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

/**
 * Operators mend {@link Trail}s through any node, beside writes, snapshots, backups and erasures. A
 * mend must be whole or absent, the same on all replicas, and in each later backup (I62).
 */
final class MendWorkload implements Workload {
  /** Something that must happen sometimes in a suite of these runs (L4). */
  enum Case {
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
          "trail|1",
          "trail|2",
          "trail|3",
          "trail|4",
          "track|5",
          "track|6",
          "spoiled|7",
          "spoiled|8");
  private static final List<String> ERASED = List.of("trail|9", "track|10");
  private static final List<String> IDS = Stream.concat(KEPT.stream(), ERASED.stream()).toList();
  private static final long DOWN_NANOS = Duration.ofSeconds(1).toNanos();

  /** A mend that was sent, and so may have replaced another mend at the same event. */
  private record Attempt(String id, long newest, int number) {}

  /**
   * @param to the event whose state the mend must bring back; 0 if it names none
   */
  private record Order(String id, MendStatus status, Mend mend, Case kind, long to) {}

  private final StoreSimulation world;
  private final Erasures erasures;
  private final URI target;
  private final RandomGenerator choice;
  private final List<Attempt> attempts = new ArrayList<>();
  private final Map<Attempt, MendAudit.Acknowledged> acknowledged = new LinkedHashMap<>();

  /** By the order in which they were asked for. */
  private final NavigableMap<Integer, Backup> taken = new TreeMap<>();

  private int askedBackups;

  MendWorkload(StoreSimulation world) {
    this.world = world;
    this.erasures = new Erasures(world, Case.ERASED_BESIDE_MENDS);
    this.choice = world.stream("mends");
    this.target = world.path("mends").toUri();
  }

  @Override
  public void start(Boot boot) {
    Trail.init(boot.system(), world::nextId);
  }

  @Override
  public boolean rewinds() {
    return false;
  }

  @Override
  public void load(Duration length, int bursts) {
    world.spread(choice, length, 30L * bursts, this::operate);
  }

  private void operate(NodeProcess process) {
    ActorNode<NodeId> node = world.node(process.node());
    String id = IDS.get(choice.nextInt(IDS.size()));
    int percent = choice.nextInt(100);

    if (percent < 3) {
      erasures.begin(process, ERASED.get(percent % 2));
    } else if (percent < 10) {
      int number = ++askedBackups;
      whenDone(
          process,
          process.admin().backup(target, percent == 9, progress -> {}),
          backup -> taken.put(number, backup));
    } else if (percent < 50) {
      withStatus(process, id, status -> plan(node, choose(id, status)));
    } else {
      Trail.extend(process.system(), id);
    }
  }

  /**
   * Later events would not follow from the state that an undo brings back, so there must be none.
   */
  private Order choose(String id, MendStatus status) {
    String type = Trail.typeOf(id);
    boolean isState = type.equals(Trail.STATE);
    boolean canUndo =
        isState
            ? status.getLast().hasState()
            : status.getLast().getDropFrom() == status.getNewest();
    if (type.equals(Trail.SPOILED)) {
      Mend drop = Mend.dropSnapshots(type, Instant.ofEpochMilli(-status.getNewest()));
      return new Order(id, status, drop, Case.SNAPSHOTS_DROPPED, 0);
    } else if (canUndo && choice.nextBoolean()) {
      return new Order(id, status, Mend.undo(type), Case.MEND_UNDONE, 0);
    } else if (!taken.isEmpty() && (isState || choice.nextInt(3) == 0)) {
      Mend back = Mend.fromBackup(type, target, taken.lastEntry().getValue().id()).keepingTimers();
      Case kind = isState ? Case.STATE_MENDED_FROM_BACKUP : Case.EVENTS_MENDED_FROM_BACKUP;
      return new Order(id, status, back, kind, 0);
    }
    long to = Math.max(0, status.getNewest() - choice.nextInt(1, 4));
    return new Order(id, status, Mend.toEvent(type, to).keepingTimers(), Case.MENDED_TO_EVENT, to);
  }

  private void plan(ActorNode<NodeId> node, Order order) {
    NodeProcess at = NodeProcess.of(node);
    List<String> ids = List.of(Ledger.entityIdOf(order.id));
    whenDone(
        at,
        at.admin().planMend(order.mend, ids, progress -> {}),
        plan -> withStatus(at, order.id, now -> carryOut(node, order, plan, now)));
  }

  private void withStatus(NodeProcess at, String id, Consumer<MendStatus> next) {
    shardOf(at, id)
        .map(shard -> shard.read(statusOf(id)))
        .ifPresent(read -> read.thenAccept(page -> soon(at, () -> next.accept(statusIn(page)))));
  }

  /** Goes on only if the status has stayed, and so is the one on which the plan rests. */
  private void carryOut(ActorNode<NodeId> node, Order order, Mend.Plan plan, MendStatus status) {
    if (plan.changes().isEmpty() || !status.equals(order.status)) {
      return;
    }
    String id = order.id;
    String state = plan.changes().get(0).after();
    long to =
        attempts.stream().anyMatch(it -> it.id.equals(id) && it.newest == order.to) ? 0 : order.to;
    NodeProcess process = NodeProcess.of(node);
    Attempt attempt = new Attempt(id, status.getNewest(), attempts.size());
    attempts.add(attempt);
    CompletableFuture<AdminResult<Mend.Result>> result =
        process.admin().mend(order.mend, plan.versions(), progress -> {}).toCompletableFuture();
    whenDone(
        process,
        result,
        done -> {
          world.count(done.mended().isEmpty() ? Case.WRITTEN_SINCE_PLAN : order.kind);
          if (!done.mended().isEmpty()
              && KEPT.contains(id)
              && (order.kind != Case.MEND_UNDONE || status.getNewest() == 0)) {
            onAcknowledged(
                attempt, new MendAudit.Acknowledged(id, status, state, to, askedBackups));
          }
        });
    int percent = choice.nextInt(100);
    world.after(
        choice.nextLong(1L << choice.nextInt(20, 29)),
        () -> {
          if (process.isOver() || !node.isRunning()) {
            return;
          }
          if (percent < 6 && world.loadNanosLeft() > DOWN_NANOS && !result.isDone()) {
            world.count(Case.NODE_KILLED_DURING_MEND);
            world.kill(node);
            world.after(DOWN_NANOS, node::restart);
          } else if (percent < 60) {
            Trail.extend(process.system(), id);
          }
        });
  }

  /** G10: the store has a mend when the mend is called done. */
  private void onAcknowledged(Attempt attempt, MendAudit.Acknowledged mend) {
    acknowledged.put(attempt, mend);
    world
        .evidence()
        .findings()
        .require(
            mayBeReplaced(attempt)
                || MendAudit.holds(BackupContent.of(world.evidence().store().now()), mend),
            "G10",
            "the mend of %s to '%s' is done, and the store lacks it",
            mend.id(),
            mend.state());
  }

  private <T> void whenDone(
      NodeProcess process, CompletionStage<AdminResult<T>> job, Consumer<T> next) {
    job.thenAccept(result -> {
      if (result instanceof AdminResult.Done<T> done) {
        soon(process, () -> next.accept(done.value()));
      }
    });
  }

  /** Runs a step outside any stage, which would swallow its failure. */
  private void soon(NodeProcess process, Runnable step) {
    world.after(
        0,
        () -> {
          if (!process.isOver()) {
            step.run();
          }
        });
  }

  @Override
  public void exercise() {
    load(Duration.ofSeconds(10), 4);
    world.pass(Duration.ofSeconds(15));
    new BusyMend(world, choice, Trail.SPOILED + "|100").run();
  }

  /** A mend holds its entity for up to ten seconds. */
  @Override
  public void rest() {
    world.pass(Duration.ofSeconds(12));
  }

  @Override
  public void restored(long backupNanos) {
    taken.clear();
    world.count(Case.MENDS_RESTORED);
  }

  @Override
  public void audit() {
    taken.put(++askedBackups, world.backups().take(target, false));
    taken.forEach(this::checkBackup);
    checkView(world.backups().contentOf(target, taken.lastEntry().getValue()));
    IDS.forEach(this::checkReplicas);
  }

  private void checkBackup(int number, Backup backup) {
    BackupContent content = world.backups().contentOf(target, backup);
    KEPT.stream()
        .filter(id -> Trail.typeOf(id).equals(Trail.EVENTS))
        .forEach(id -> MendAudit.stateIn(content, id));
    acknowledged.forEach((attempt, mend) -> {
      if (mend.backups() < number && !mayBeReplaced(attempt)) {
        MendAudit.requireHolds(content, mend);
        world.count(Case.MEND_FOUND_IN_BACKUP);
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
    world
        .answerOf(choice, process -> Views.get(process.system()).read(Trail.VIEW.all()))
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
            world.answerOf(
                choice, process -> shardOf(process, id).orElseThrow().read(statusOf(id))));
    MendAudit.require(
        status.getNewest() > 0
            || status.getState().getRevision() > 0
            || status.getLast().getMend() == 0,
        "the erased " + id + " has kept the data of a mend");
    for (ActorNode<NodeId> node : world.all()) {
      Page own =
          world.answerOf(
              choice,
              any -> shardOf(NodeProcess.of(node), id).orElseThrow().readHere(statusOf(id)));
      MendAudit.require(
          statusIn(own).equals(status), "the replica on " + node.id() + " differs in " + id);
    }
  }

  private static Optional<Shard> shardOf(NodeProcess process, String id) {
    return process.shards().map(shards -> shards.of(id));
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
