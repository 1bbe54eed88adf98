package io.troupe.simulator.actors;

import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.simulator.Loss;
import io.troupe.simulator.actors.Outages.Outage;
import io.troupe.simulator.actors.evidence.ReferenceStore;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One run of the whole store, with the {@link Ingredient}s that its seed has drawn. The {@link
 * Workload}s meet short faults and moving shards, then outages, a rolling update, a dead node and a
 * restore. After each of these, all clients must be served (L2). Answers are compared with the
 * {@link Model} as they come, and the store is audited at rest.
 */
class StoreSimulation extends OutageWorld {
  private static final Duration BURST = Duration.ofMillis(1_500);

  private final StoreScenario scenario;
  private final boolean hasLeases;
  private final Model model = new Model(this);
  private final ShardOperator operator;
  private final Evidence evidence = checkEvidence();
  private final ShardChecks checks = new ShardChecks(this);
  private final Ledgers ledgers;
  private final BackupFiles backups;
  private final List<Workload> workloads = new ArrayList<>();
  private final Map<Integer, Integer> limits = new HashMap<>();

  /** The nodes whose process has started before the rolling update. */
  private final Set<NodeId> outdated = new HashSet<>();

  private List<Workload> active = workloads;
  private boolean isUpdating;
  private boolean isResting;
  private boolean hasHadFaults;
  private long loadEndNanos;
  private long lastId;

  StoreSimulation(StoreScenario scenario, Optional<Appendable> traceSink) {
    super(scenario.setup(), traceSink);
    this.scenario = scenario;
    this.hasLeases = scenario.hasLeases();
    this.operator = new ShardOperator(this, scenario.first(), stream("operator"));
    this.ledgers = new Ledgers(this);
    this.backups = new BackupFiles(this);
    this.hasHadFaults = !scenario.first().isCalm();
    add(Ingredient.LATE_TYPES, ApplicationFaults::new);
    add(Ingredient.REGISTERS, RegisterWorkload::new);
    add(Ingredient.PLUGINS, PluginWorkload::new);
    add(Ingredient.TRANSFERS, TransferWorkload::new);
    add(Ingredient.CALLS, CallWorkload::new);
    add(Ingredient.VIEWS, ViewWorkload::new);
    add(Ingredient.LEDGERS, world -> ledgers); // after those that have a chapter
    add(Ingredient.QUERIES, QueryWorkload::new);
    add(Ingredient.FAN_IN, FanIn::new);
    add(Ingredient.LEASES, LeaseClients::new);
    add(Ingredient.PROJECTIONS, ProjectedTotals::new);
    add(Ingredient.MENDS, MendWorkload::new);
    add(Ingredient.BAD_RELEASE, BadRelease::new);
    add(Ingredient.RESIDENTS, Residents::new);
    add(Ingredient.BACKUPS, BackupOperator::new);
    add(Ingredient.OLD_MESSAGES, OldMessages::new);
    watchStore(scenario.first().settings().getInt("troupe.sharding.shards"));
  }

  private void watchStore(int shards) {
    evidence.watchStore(
        new ReferenceStore.Setup(
            shards,
            this::limit,
            StoredRows.KEY_RETENTION,
            evidence.clocks(),
            this::latestTimeOfDayMillis),
        commit -> workloads.forEach(it -> it.committed(commit)));
  }

  private void add(Ingredient ingredient, Function<StoreSimulation, Workload> workload) {
    if (has(ingredient)) {
      workloads.add(workload.apply(this));
    }
  }

  @Override
  NodeId start(NodeId node, ActorSystem<?> system) {
    Boot boot = new Boot(node(node), node(node).lives(), system, new ArrayList<>());
    workloads.forEach(it -> it.start(boot));
    StoreNode.get(system);
    outdated.remove(node);
    return node;
  }

  @Override
  void begin() {
    loadEndNanos = scenario.first().horizonNanos();
    workloads.forEach(it -> it.begin(Duration.ofNanos(loadEndNanos)));
    if (has(Ingredient.REPLICA_CHANGES)) {
      operator.keepChangingReplicas(loadEndNanos);
    }
    if (scenario.first().moves()) {
      operator.keepDraining(loadEndNanos);
    }
    RandomGenerator choice = stream("update");
    if (has(Ingredient.UPGRADE) && choice.nextBoolean()) {
      all()
          .forEach(it ->
              time()
                  .after(
                      choice.nextLong(loadEndNanos / 3, loadEndNanos * 3 / 4), () -> update(it)));
    }
  }

  @Override
  void recover() {
    Placements placements = new Placements(this, operator);
    placements.bringAllBack();
    settle();
    scenario.outages().forEach(this::undergo);
    awaitLateRequests();
    if (has(Ingredient.UPGRADE) || (has(Ingredient.RELEASES) && has(Ingredient.VIEWS))) {
      finishUpdate();
    }
    placements.awaitRest();
    if (has(Ingredient.RESTORE) && (has(Ingredient.MENDS) || has(Ingredient.BAD_RELEASE))) {
      backups.take(path("restore").toUri(), false); // the mends are then restored from an increment
    }
    workloads.forEach(Workload::exercise);
    if (has(Ingredient.DEAD_NODE)) {
      ActorNode<NodeId> dead = node(anyProcess(random()).node());
      burst();
      kill(dead);
      endLoad();
      settle();
      dead.restart();
    }
    if (has(Ingredient.RESTORE)) {
      restore();
    }
    audit();
    if (has(Ingredient.EXPIRY)) {
      noteFault(); // the clocks leap over the quiet time, which ends leases as a pause does
      new StoredRows(this).requireExpiry();
    }
  }

  /** L2: the clients are served again. */
  void settle() {
    active.forEach(Workload::settle);
  }

  void load(Duration length) {
    loadEndNanos = Math.max(loadEndNanos, time().nowNanos() + length.toNanos());
    active.forEach(it -> it.load(length, 1));
  }

  /** Returns in the middle of a burst of operations. */
  void burst() {
    load(BURST);
    pass(BURST.multipliedBy(2).dividedBy(3));
  }

  void endLoad() {
    pass(Duration.ofNanos(Math.max(0, loadEndNanos - time().nowNanos())));
  }

  private void undergo(Outage outage) {
    if (has(Ingredient.RESTORE)) {
      backups.take(path("restore").toUri(), false);
    }
    noteFault();
    burst();
    workloads.forEach(it -> it.meet(outage));
    pass(outage.delay());
    Runnable end = strike(outage);
    load(outage.length());
    if (outage.outlastsReceipts()) {
      pass(Duration.ofSeconds(15));
      passMinutes(outage.length().minusSeconds(15).toMinutes());
      new StoredRows(this).countLongWaits(outage);
    }
    endLoad();
    new ServiceCheck(this).requireRefusalIfFull(outage);
    end.run();
    new ServiceCheck(this).run();
    settle();
  }

  private void update(ActorNode<NodeId> node) {
    if (!isUpdating) {
      isUpdating = true;
      outdated.addAll(nodes());
      configureAll("troupe.compatibility.max-level = newest");
    }
    if (node.isRunning() && outdated.contains(node.id())) {
      kill(node);
      time().after(BURST.toNanos() / 4, node::restart);
    }
  }

  private void finishUpdate() {
    while (!isUpdating || !outdated.isEmpty()) {
      burst();
      all().stream()
          .filter(it -> !isUpdating || outdated.contains(it.id()))
          .findFirst()
          .ifPresent(this::update);
      pass(BURST);
    }
    await("the level does not rise", this::isAtNewestLevel);
    settle();
  }

  /** Each replica has steps of its own, and another node may lose its power before one of them. */
  private boolean restore(NodeProcess at, URI source, int loads) {
    RandomGenerator choice = stream("faults of a restore " + loads);
    ActorNode<?> victim = anyNode(choice);
    int[] stepsToFault = {victim.id().equals(at.node()) ? -1 : choice.nextInt(40)};
    return SteppedRestore.run(
        this,
        at,
        source,
        BackupChoice.newest(),
        (int) Math.min(Integer.MAX_VALUE, 3L * loads),
        (shard, step) -> {
          evidence.store().loadBesideLog(shard, step);
          if (stepsToFault[0]-- == 0) {
            victim.crash(Loss.EVERYTHING);
            pass(Duration.ofMillis(choice.nextInt(3_000)));
            victim.restart();
          }
        });
  }

  /** Restores a chain that was taken under load. The restoring node may die halfway. */
  private void restore() {
    URI target = path("restore").toUri();
    workloads.stream().filter(it -> !it.rewinds()).forEach(Workload::rest);
    active = workloads.stream().filter(Workload::rewinds).toList();
    burst();
    backups.take(target, false);
    burst();
    backups.rotateKey();
    long backupNanos = time().nowNanos();
    BackupContent content = backups.contentOf(target, backups.take(target, false));
    audit();
    noteFault();
    RandomGenerator choice = stream("restore");
    int shards = List.of(2, 3, 5).get(choice.nextInt(3));
    ReferenceStore old = evidence.store();
    replaceCluster(shards, () -> watchStore(shards));
    evidence.store().offsets().follow(old.offsets());
    if (has(Ingredient.WRONG_TIME)) {
      setAllClocks(Duration.ofMinutes(-5)); // or offsets and tokens would grow with the time alone
    }
    checks.forget();
    model.restored(content);
    workloads.forEach(it -> it.restored(backupNanos));
    NodeProcess first = anyProcess(choice);

    if (!restore(first, target, choice.nextInt(4 * shards))) {
      count(StoreCase.RESTORE_RESUMED);
      if (choice.nextBoolean()) {
        kill(node(first.node()));
      }
      pass(Duration.ofSeconds(2)); // the calls that are loaded so far must wait
      node(first.node()).restart();
      restore(anyProcess(choice), target, Integer.MAX_VALUE);
    }
    backups.requireState("the restored backup", content, evidence.store().restored());
    countIf(
        replicas().anyMatch(it -> it.link().deliveries().sends() > 0),
        TransferCase.RESTORED_WAITING_SEND);
    countIf(
        replicas().anyMatch(it -> it.link().deliveries().timers() > 0),
        TransferCase.RESTORED_WAITING_TIMER);
    countIf(
        shards != scenario.first().settings().getInt("troupe.sharding.shards"),
        StoreCase.RESTORED_INTO_OTHER_SHARDS);
    BackupContent restored =
        backups.contentOf(path("restored").toUri(), backups.take(path("restored").toUri(), true));
    expect(
        "I36",
        "the comparison of a restored store with its backup",
        restored.differences(content).stream().filter(id -> restored.endsAs(content, id)).toList(),
        List.of());
    expect(
        "I36",
        "the list of erased ids that a restore brings back",
        model.revived(content, restored),
        List.of());
    active = workloads;
    burst();
    if (has(Ingredient.WRONG_TIME)) {
      settle();
      setAllClocks(Duration.ZERO);
    }
  }

  private void setAllClocks(Duration error) {
    IntStream.range(0, nodes().size()).forEach(node -> setTimeOfDayError(node, error));
  }

  private void audit() {
    endLoad();
    isResting = true;
    settle();
    active.forEach(Workload::rest);
    new StoredRows(this).drain();
    workloads.forEach(Workload::audit);
    checks.audit();
    checks.auditMetrics();
    new ServiceCheck(this).requireNoneStopped();
    awaitNone("health still says", this::complaints);
    isResting = false;
  }

  @Override
  void renew(ActorNode<NodeId> node) {
    operator.renew(node.id());
  }

  @Override
  void committed(GroupId group, NodeId node, List<Frame> frames) {
    checks.committed(NodeProcess.of(node(node)), group, frames);
  }

  /** I15: a log gives up only the entries whose effects are durable in the shard's state. */
  @Override
  void compacted(GroupId group, NodeId node, LogEvent.LogCompacted cut) {
    if (group.value().startsWith("shard-")) {
      int shard = Integer.parseInt(group.value().substring("shard-".length()));
      SimulatedStates disk = node(node).stateDisk();
      if (disk.appliedIndex(shard) > 0 && disk.durableIndex(shard) < cut.snapshot().index()) {
        fail("I15", node + " has " + cut + " in " + group + " at " + disk.durableIndex(shard));
      }
    }
  }

  @Override
  Duration batchInterval(NodeId node, Duration usual) {
    return drawBatchInterval(node, usual);
  }

  /** Half of the limits are small, and the same on all nodes. */
  @Override
  int limit(int usual) {
    return !has(Ingredient.SMALL_LIMITS)
        ? usual
        : limits.computeIfAbsent(
            usual,
            any -> {
              RandomGenerator choice = stream("limit " + usual);
              return choice.nextBoolean() ? usual : choice.nextInt(4, 8);
            });
  }

  @Override
  Optional<RandomGenerator> orderOfTurns(NodeId node, int life) {
    return Optional.of(stream("turns of " + node + " " + life))
        .filter(it -> has(Ingredient.SHUFFLED_TURNS));
  }

  @Override
  Optional<Surroundings.Volume> volumeOf(NodeId node) {
    return super.volumeOf(node).filter(it -> has(Ingredient.FULL_DISKS));
  }

  @Override
  boolean startsCold() {
    return has(Ingredient.COLD_STARTS);
  }

  final boolean has(Ingredient ingredient) {
    return scenario.ingredients().contains(ingredient);
  }

  StoreScenario scenario() {
    return scenario;
  }

  Model model() {
    return model;
  }

  Evidence evidence() {
    return evidence;
  }

  /** G4: an entity takes a message. */
  void takesMessage(Boot boot, ActorRef<?> entity) {
    HostTerm host = HostTerm.of(entity.path()).orElseThrow();
    runsOnLeader(boot, host, entity.path().name());
  }

  /** G4: something begins that only the one leader of a shard may do. */
  void runsOnLeader(Boot boot, HostTerm host, Object what) {
    if (hasLeases && !boot.isOver()) {
      evidence
          .groups()
          .requireLease(new GroupId("shard-" + host.shard()), boot.node(), host.term(), what);
    }
  }

  BackupFiles backups() {
    return backups;
  }

  Ledgers ledgers() {
    return ledgers;
  }

  /** Returns a number that was not used before in this run. */
  long nextId() {
    return ++lastId;
  }

  /** Returns whether a process that starts now has the application's last release. */
  boolean startsLastRelease() {
    return isUpdating || !has(Ingredient.RELEASES);
  }

  /** While true, the application behaves: each whim may put a send off by another minute. */
  boolean isResting() {
    return isResting;
  }

  /** Returns for how long workloads may still cause faults of their own. */
  long loadNanosLeft() {
    return loadEndNanos - time().nowNanos();
  }

  void noteFault() {
    hasHadFaults = true;
  }

  void kill(ActorNode<?> node) {
    noteFault();
    node.crash(Loss.SUFFIX);
  }

  /** L7: something has happened that only a fault can explain. */
  void requireFault(String what) {
    if (!hasHadFaults) {
      fail("L7", what + ", without any fault");
    }
  }

  /** L7, L17: checks the failure of a read for which nobody waits. */
  void watch(NodeProcess at, CompletionStage<?> read) {
    read.whenComplete((done, failure) -> {
      if (failure != null && !at.isOver()) {
        requireNoDefect(failure);
        requireFault("a read fails with " + failure);
      }
    });
  }

  /** I33: no key and no value has a text that was erased. */
  void requireOnNoDisk(String text) {
    Predicate<byte[]> hasText = it -> new String(it, StandardCharsets.UTF_8).contains(text);
    all().stream()
        .flatMap(node -> node.states().entrySet().stream())
        .filter(it -> hasText.test(it.getKey()) || hasText.test(it.getValue()))
        .forEach(it -> fail("I33", "a disk still has the erased " + text));
  }

  /** A write of a client was acknowledged. */
  void written(NodeProcess process, String persistenceId) {
    successes().add();
    countIf(process.lacksReplicaOf(persistenceId), StoreCase.WRITTEN_WITHOUT_REPLICA);
    countIf(hasWrongTimeOfDay(process.node()), StoreCase.WRITTEN_WITH_WRONG_CLOCK);
  }
}
