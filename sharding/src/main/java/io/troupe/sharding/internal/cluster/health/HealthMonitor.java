package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.Group;
import io.troupe.actors.spi.Contact;
import io.troupe.actors.spi.OldCopies;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.LastResult;
import io.troupe.sharding.internal.base.ProblemSources;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Origin;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Question;
import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.NodeHealth;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's view of the store's health, and answers the questions about it. It surveys the
 * nodes each second while anything changes or is wrong, and otherwise every five. Thread-safe.
 */
public final class HealthMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int INTERVALS_AT_REST = 5;

  /** A node that starts waits so long for leaders, other nodes and its entity types. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Without a tick for so long, the node's dispatcher or scheduler is stuck. */
  private static final Duration STUCK = Duration.ofSeconds(60);

  private static final int MAX_PROBLEMS = 16;
  private static final int MAX_PROBLEM_CHARS = 1000;

  /**
   * The facts of this node. They are read on any thread, and must not block.
   *
   * @param run the random id of this run of the node
   * @param begunShards gives the shards that are known to have begun by now, once there is a
   *     placement
   * @param lacksRing whether it is known to have no replica of the ring group
   * @param refillsStates whether its settings have a damaged state filled again
   * @param isRefilling whether its state was damaged, and is not complete again yet
   * @param isDamaged whether anything is wrong with the shards' database
   * @param isWhole whether the state of a shard is sound nevertheless
   * @param whyNotStarted the work that it does before it starts any replica
   * @param bootstrapWaitsFor a store, a command, other founders or a Pekko Cluster
   * @param whyClosed why the application cannot use the store yet, as before a restore
   */
  public record Setup(
      long run,
      Supplier<Optional<Placement>> placement,
      Supplier<IntPredicate> begunShards,
      BooleanSupplier lacksRing,
      boolean refillsStates,
      BooleanSupplier isRefilling,
      BooleanSupplier isDamaged,
      IntPredicate isWhole,
      Supplier<List<String>> whyNotStarted,
      Supplier<List<String>> bootstrapWaitsFor,
      Supplier<List<String>> whyClosed,
      LeaderQuota quota) {}

  /**
   * @param hasBegun as it was known before {@code now} was taken: a shard is empty until it begins
   */
  private record View(Survey now, Optional<Survey> earlier, IntPredicate hasBegun) {}

  private record Problems(List<Finding> findings, long nanos) {}

  private final Setup setup;
  private final LastResult<Placement, Survey> noSurvey = new LastResult<>(Survey::none);
  private final LastResult<Placement, List<NodeId>> nodesOf = new LastResult<>(Survey::nodesOf);
  private final LastResult<Survey, Boolean> areGroupsAtRest =
      new LastResult<>(last -> last.groups().stream().allMatch(group -> isAtRest(last, group)));
  private final ProblemSources ownProblems = new ProblemSources();
  private final ReplicaHost host;
  private final NodeId self;
  private final LongSupplier clock;
  private final Steps steps;
  private final Surveyor surveyor;
  private final ArteryCheck artery;
  private final SurvivorLists survivors;
  private final File directory;
  private final Supplier<List<String>> endedActors;

  /** Used by one tick at a time, as are the next three. */
  private final RecentSurveys recent = new RecentSurveys();

  private int idleTicks;
  private long waitsSinceNanos;
  private boolean wasEverReady;

  private volatile @Nullable View view;
  private volatile @Nullable Verdicts verdicts;
  private volatile @Nullable Problems reportedProblems;
  private volatile Consumer<Survey> surveyWatcher = survey -> {};
  private volatile boolean fillsLostDisks;
  private volatile long tickNanos;
  private volatile boolean hasNews;
  private volatile boolean isReady;
  private volatile @Nullable String failure;
  private volatile @Nullable Phase shutdownPhase;
  private volatile Collection<String> entityTypes = List.of();

  /** The things that this node waits for after its start; empty for good once they have come. */
  private volatile List<String> awaited = List.of("this node is starting");

  public HealthMonitor(ActorSystem<?> system, Setup setup) {
    this.setup = setup;
    this.host = ReplicaHost.get(system);
    this.self = host.self().orElseThrow();
    this.clock = host.surroundings()::nanoTime;
    this.directory = host.directory("").toFile();
    this.endedActors = () -> SystemActors.ended(system);
    this.steps = Steps.of(system);
    this.surveyor = new Surveyor(setup.run(), host, steps, this::report, this::onQuestion);
    this.artery = new ArteryCheck(host, surveyor.notes());
    this.survivors = new SurvivorLists(self, surveyor, clock);
    this.tickNanos = clock.getAsLong();
    this.waitsSinceNanos = tickNanos;
  }

  /** Begins to answer other nodes, and to ask them. Call it once. */
  public void start(ActorSystem<?> system) {
    ownProblems.add("Artery", () -> artery.problems(knownNodes()));
    ownProblems.add(
        "stale disks",
        () -> host.oldCopies().problems().stream().map(HealthMonitor::finding).toList());
    ownProblems.add(
        "duplicate ids", () -> host.duplicates().stream().map(DuplicateCheck::finding).toList());
    ownProblems.add(
        "the snapshot transfers",
        () -> host.copyProgress().map(CopyCheck::findingOf).stream().toList());
    surveyor.listen(system);
    // TLS goes by the system's clock, also where a test has a clock of its own.
    ownProblems.add(
        "the connections", () -> ConnectionCheck.findings(self, host.connections(), Instant.now()));
    tickLater();
  }

  /** Takes a view of the names of the entity types that may run on this node. */
  public void watchEntityTypes(Collection<String> names) {
    entityTypes = names;
  }

  /** Takes note if a group of the store stops for good on this node. Call it once for each. */
  public void watch(Group<?, ?, ?> group) {
    group.failure().whenComplete((never, cause) -> failure = "group " + group.id());
  }

  /** Sets who gets each routine survey, one at a time. The watcher must not block. */
  public void watchSurveys(Consumer<Survey> watcher) {
    surveyWatcher = watcher;
  }

  /** Sets whether the store may fill a lost disk by itself. */
  public void setFillsLostDisks(boolean fillsLostDisks) {
    this.fillsLostDisks = fillsLostDisks;
  }

  /** Returns the registry by which other parts add problems to this node's health. */
  public ProblemSources problems() {
    return ownProblems;
  }

  /** Returns what is degraded, as this node sees it; empty before it knows where the shards are. */
  public Optional<Health> now() {
    return setup.placement().get().map(this::of);
  }

  /** Returns whether this node's shutdown has begun, and does not wait for any group. */
  public boolean mayEndAtAnyMoment() {
    return shutdownPhase == Phase.STOPPING;
  }

  /** Sets the phase that this node reports, once its shutdown has begun. */
  public void setShutdownPhase(Phase phase) {
    shutdownPhase = phase;
  }

  public Surveyor surveyor() {
    return surveyor;
  }

  public LeaderQuota quota() {
    return setup.quota();
  }

  public Notes notes() {
    return surveyor.notes();
  }

  public SurvivorLists survivorLists() {
    return survivors;
  }

  /** Returns false if the ActorSystem has ended. */
  private boolean tickLater() {
    return !steps
        .atMost(INTERVAL, new CompletableFuture<>())
        .thenRun(this::tick)
        .isCompletedExceptionally();
  }

  private void tick() {
    tickNanos = clock.getAsLong();
    CompletableFuture.completedStage(null)
        .thenCompose(begun -> surveyIfDue())
        .whenComplete((done, failed) -> {
          if (tickLater() && failed != null) {
            LOG.warn("node {}: the health of the store could not be checked", self, failed);
          }
        });
  }

  private CompletionStage<Void> surveyIfDue() {
    artery.tick(knownNodes());
    Optional<Placement> placement = setup.placement().get();
    if (placement.filter(Placement::isCurrent).isEmpty()) {
      waitsSinceNanos = tickNanos;
    }
    if (placement.isEmpty() || (isAtRest(placement.get()) && ++idleTicks < INTERVALS_AT_REST)) {
      return CompletableFuture.completedStage(null);
    }
    idleTicks = 0;
    hasNews = false;
    if (!awaited.isEmpty()) {
      artery.ask(knownNodes());
    }
    Survey last = recent.newest().orElseGet(() -> noSurvey.apply(placement.get()));
    IntPredicate hasBegun = setup.begunShards().get();
    return surveyor
        .askRoutinely(nodesOf.apply(placement.get()))
        .thenAccept(reports -> onSurvey(last.next(placement.get(), reports), hasBegun));
  }

  /** Returns whether the last survey found all as it shall be, and nothing has changed since. */
  private boolean isAtRest(Placement placement) {
    Survey last = recent.newest().orElse(null);
    return last != null
        && !hasNews
        && last.placement().equals(placement)
        && nodesOf.apply(placement).stream()
            .allMatch(node -> host.isReachable(node) == last.report(node).isPresent())
        && last.reports().stream().allMatch(it -> it.phase() == Phase.READY && !it.isDamaged())
        && last.reports().stream().allMatch(it -> it.leaderQuota().isEmpty())
        && areGroupsAtRest.apply(last);
  }

  private static boolean isAtRest(Survey last, GroupView group) {
    return !group.isLeaderless()
        && group.holders().stream().allMatch(node -> last.trouble(group, node).isEmpty());
  }

  /** A node may restart between two ticks, and one that reserves a stop may be stopping. */
  private void onQuestion(Question question) {
    Origin origin = question.origin();
    View known = view;
    if (question.reserve().isPresent()
        || (known != null
            && known
                .now()
                .report(origin.node())
                .filter(it -> it.run() != origin.run())
                .isPresent())) {
      hasNews = true;
    }
  }

  private void onSurvey(Survey now, IntPredicate hasBegun) {
    Survey before = recent.newest().orElse(now);
    recent.add(now, clock.getAsLong());
    view = new View(now, recent.earlier(), hasBegun);
    if (!awaited.isEmpty() && now.placement().isCurrent()) {
      boolean isPatient = clock.getAsLong() - waitsSinceNanos < PATIENCE.toNanos();
      awaited =
          ReadinessCheck.ofStart(self, now, before, host::isReachable, artery::isProven, isPatient);
    }
    isReady = readiness().isYes();
    if (isReady && !wasEverReady) {
      wasEverReady = true;
      LOG.info("node {} is ready", self);
    }
    surveyWatcher.accept(now);
  }

  private List<NodeId> knownNodes() {
    return setup.placement().get().map(nodesOf).orElse(List.of());
  }

  private NodeReport report(
      List<NodeReport.Stop> reserved,
      SortedMap<GroupId, ReplicaReport> replicas,
      boolean isRoutine) {
    boolean isDamaged = setup.isDamaged().getAsBoolean();
    return new NodeReport(
        self,
        setup.run(),
        phase(),
        isDamaged,
        isDamaged ? wholeShards() : List.of(),
        new NodeReport.Disk(directory.getUsableSpace(), directory.getTotalSpace()),
        knownNodes().stream().filter(node -> !host.isReachable(node)).toList(),
        entityTypes.stream().sorted().toList(),
        reserved,
        problemsToReport(isRoutine).stream()
            .sorted(Comparator.comparing(Finding::severity))
            .limit(MAX_PROBLEMS)
            .map(HealthMonitor::forReport)
            .toList(),
        survivors.shown(),
        setup.lacksRing().getAsBoolean(),
        setup.quota().at(clock.getAsLong(), awaited.isEmpty()),
        replicas);
  }

  private static Finding finding(OldCopies.Problem problem) {
    return FindingCode.valueOf(problem.kind().name())
        .of(List.of(problem.node()), problem.summary(), problem.remedy());
  }

  private static Finding forReport(Finding own) {
    return new Finding(
        own.code(), own.severity(), own.nodes(), shortened(own.summary()), shortened(own.remedy()));
  }

  private static String shortened(String text) {
    return text.substring(0, Math.min(text.length(), MAX_PROBLEM_CHARS));
  }

  /**
   * Some sources go over all shards. The findings are for people, and no decision rests on them.
   */
  private List<Finding> problemsToReport(boolean isRoutine) {
    Problems known = reportedProblems;
    long now = clock.getAsLong();
    if (known == null || !isRoutine || now - known.nanos() >= INTERVAL.toNanos()) {
      known = new Problems(ownProblems.now(), now);
      reportedProblems = known;
    }
    return known.findings();
  }

  private List<Integer> wholeShards() {
    int shards = setup.placement().get().map(now -> now.table().keys().shards()).orElse(0);
    return IntStream.range(0, shards).filter(setup.isWhole()).boxed().toList();
  }

  /**
   * Asks the other nodes now, and returns the shards of which one of them has a whole state.
   *
   * @param logStarts by shard, see {@link StateEvidence#isConfirmed}
   */
  public CompletionStage<Set<Integer>> confirmedStates(Map<Integer, Long> logStarts) {
    return surveyor
        .survey(setup.placement().get().orElseThrow(), Surveyor.TIMEOUT)
        .thenApply(survey -> new StateEvidence(self, survey))
        .thenApply(evidence ->
            logStarts.entrySet().stream()
                .filter(start -> evidence.isConfirmed(start.getKey(), start.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
  }

  private Phase phase() {
    Phase ending = shutdownPhase;
    if (ending != null) {
      return ending;
    } else if (!awaited.isEmpty()) {
      return Phase.STARTING;
    }
    return isReady ? Phase.READY : Phase.NOT_READY;
  }

  /** Returns whether this node's shutdown has begun. */
  public boolean isStopping() {
    return shutdownPhase != null;
  }

  private HealthCheck check(Placement placement) {
    View known = view;
    return check(known == null ? noSurvey.apply(placement) : known.now().with(placement), known);
  }

  /** Compares a new survey with the earlier ones. */
  public HealthCheck check(Survey now) {
    return check(now, view);
  }

  private HealthCheck check(Survey now, @Nullable View known) {
    IntPredicate hasBegun = known == null ? shard -> false : known.hasBegun();
    Survey earlier =
        Optional.ofNullable(known)
            .flatMap(View::earlier)
            .orElseGet(() -> noSurvey.apply(now.placement()));
    return new HealthCheck(
        self,
        now,
        earlier,
        host::isReachable,
        this::isRefusing,
        hasBegun,
        new SelfRepairs.Enabled(fillsLostDisks, setup.refillsStates()));
  }

  private boolean isRefusing(NodeId node) {
    return host.contactWith(node) == Contact.REFUSING;
  }

  private Verdicts verdicts(Placement placement) {
    HealthCheck facts = check(placement);
    Set<NodeId> peers = host.reachablePeers().keySet();
    Set<NodeId> refusing =
        nodesOf.apply(placement).stream().filter(this::isRefusing).collect(Collectors.toSet());
    Verdicts known = verdicts;
    if (known == null || !known.holdFor(facts.now(), facts.earlier(), peers, refusing)) {
      known = new Verdicts(facts, peers, refusing);
      verdicts = known;
    }
    return known;
  }

  /** Returns the nodes with replicas on which their groups cannot rely, by the last reports. */
  public Set<NodeId> nodesNotCounting() {
    return setup.placement().get().map(now -> verdicts(now).notCounting()).orElse(Set.of());
  }

  /**
   * Returns whether all nodes that this one hears have reported that they hear the same nodes. The
   * nodes are surveyed each second for as long as this is asked.
   */
  public boolean areLinksWhole() {
    surveySoon();
    return setup
        .placement()
        .get()
        .filter(now -> new PartitionDetector(check(now)).areWhole())
        .isPresent();
  }

  /** Returns what is degraded in a placement, by the last reports. */
  public Health of(Placement placement) {
    return verdicts(placement).health(setup.isRefilling().getAsBoolean(), ownProblems.now());
  }

  /** Returns the nodes of the store, by the last reports; none before they are known. */
  public List<NodeHealth> nodes() {
    return setup.placement().get().map(now -> check(now).nodes()).orElse(List.of());
  }

  /** Returns the size of the shards' database on this node. Blocks. */
  public long storedBytes() {
    File[] files = host.directory("shards").resolve("db").toFile().listFiles();
    return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
  }

  /** Returns the reachable nodes of the store, by the last reports. */
  public Map<NodeId, Candidate> candidates() {
    Optional<Survey> last = Optional.ofNullable(view).map(View::now);
    Map<NodeId, Candidate> candidates = new TreeMap<>();
    for (NodeId node : knownNodes()) {
      if (node.equals(self)) {
        candidates.put(node, new Candidate(Set.copyOf(entityTypes), _ -> true));
      } else if (host.isReachable(node)) {
        candidates.put(
            node, last.flatMap(it -> it.report(node)).map(Candidate::of).orElse(Candidate.SILENT));
      }
    }
    return candidates;
  }

  /** Has the nodes surveyed within a second, also if the store is at rest. */
  public void surveySoon() {
    hasNews = true;
  }

  public HealthAnswer readiness() {
    Optional<Placement> placement = setup.placement().get().filter(Placement::isCurrent);
    List<String> broken =
        host.asDuplicate()
            .map(it -> List.of(DuplicateCheck.finding(it).line()))
            .orElseGet(this::whyBroken);
    if (isStopping()) {
      return HealthAnswer.unless(List.of("node " + self + " is stopping"));
    } else if (!broken.isEmpty()) {
      return HealthAnswer.unless(broken);
    } else if (placement.isEmpty()) {
      return HealthAnswer.unless(List.of(notPlaced()));
    }
    List<String> closed = setup.whyClosed().get();
    List<String> open = closed.isEmpty() ? awaited : closed;
    return HealthAnswer.unless(open.isEmpty() ? verdicts(placement.get()).whyNotReady() : open);
  }

  private List<String> whyBroken() {
    return isStopping()
        ? List.of()
        : endedActors.get().stream()
            .map(path -> "the actor " + path + " has ended: see the log, and restart the node")
            .toList();
  }

  private String notPlaced() {
    List<String> work =
        Stream.concat(
                setup.whyNotStarted().get().stream(), setup.bootstrapWaitsFor().get().stream())
            .toList();
    if (!work.isEmpty()) {
      return String.join("; ", work);
    }
    return ("node %s has not heard from the group ring: the cluster is not bootstrapped yet, or"
            + " most of its nodes are stopped or cut off")
        .formatted(self);
  }

  /** One failed group is no reason for a restart: it may fail again, and on all nodes. */
  public HealthAnswer liveness() {
    View known = view;
    String failed = failure;
    List<String> ended = whyBroken();
    if (!ended.isEmpty()) {
      return HealthAnswer.unless(ended);
    } else if (clock.getAsLong() - tickNanos > STUCK.toNanos()) {
      return HealthAnswer.unless(
          List.of("troupe.sharding.dispatcher is stuck: take a thread dump, and restart the node"));
    } else if (failed != null
        && !host.oldCopies().hasSetAsideReplicas() // a restart would not start them
        && host.asDuplicate().isEmpty() // a restart might let it take the holder's place
        && known != null
        && known.now().report(self).filter(own -> own.replicas().isEmpty()).isPresent()) {
      return HealthAnswer.unless(
          List.of(failed + " has stopped for good, and no replica runs: see the log, and restart"));
    }
    return HealthAnswer.unless(List.of());
  }

  /**
   * Finds out whether a node may stop.
   *
   * @param readPlacement asks the ring group; called only once this node knows a placement
   */
  public CompletionStage<HealthAnswer> canStop(
      NodeId node, Supplier<CompletionStage<Placement>> readPlacement) {
    return setup.placement().get().isEmpty()
        ? CompletableFuture.completedStage(HealthAnswer.unless(List.of(notPlaced())))
        : new StopQuestion(node, surveyor, steps).ask(self, readPlacement.get());
  }
}
