package io.troupe.simulator.actors;

import io.troupe.actors.spi.Stages;
import io.troupe.projection.EventKeys;
import io.troupe.projection.ProjectionWorkers;
import io.troupe.projection.ReplicatedProjection;
import io.troupe.projection.SliceRange;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.ProjectionStatus;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.simulator.InvariantViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.javadsl.SourceProvider;

/**
 * Two projections of the source {@link Tally}s, whose slice ranges an operator changes. Each event
 * has an amount of its own. One projection adds it to a total, which must get each event once
 * (I60). The other is at most once, and its handler must get no event twice (I61).
 */
final class ProjectedTotals implements Workload {
  private static final String TOTALS = "totals";
  private static final String AT_MOST_ONCE = "at-most-once";
  private static final List<String> SOURCES =
      List.of("anna", "ben", "carla", "dora", "emil", "finn");
  private static final List<String> TOTAL_IDS = List.of("even", "odd");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * An erasure takes a source's keys too, so an ask that is under way may store its amount again.
   */
  private record Event(long amount, long sequenceNr, long timestamp) {
    Event(EventEnvelope<Long> event) {
      this(event.getEvent(), event.sequenceNr(), event.timestamp());
    }
  }

  private final StoreSimulation world;
  private final RandomGenerator random;

  /** The source of each amount. */
  private final List<String> sent = new ArrayList<>();

  /** The amounts that may be in a total and in no source. */
  private final Set<Long> erased = new HashSet<>();

  private final Set<Event> handled = new HashSet<>();
  private final Set<Event> handledAtMostOnce = new HashSet<>();
  private final Map<String, Long> highestHandled = new HashMap<>();
  private boolean hasErased;
  private boolean isRestored;
  private String difference = "";

  ProjectedTotals(StoreSimulation world) {
    this.world = world;
    this.random = world.stream("totals");
  }

  @Override
  public void start(Boot boot) {
    ActorSystem<?> system = boot.system();
    Tally.init(system);
    ProjectionWorkers workers = ProjectionWorkers.get(system);
    workers.initBySlices(
        TOTALS,
        2,
        range ->
            ReplicatedProjection.atLeastOnce(
                range.id(),
                events(system, range),
                () -> Handler.fromFunction(it -> count(system, it))));
    workers.initBySlices(
        AT_MOST_ONCE,
        1,
        range ->
            ReplicatedProjection.atMostOnce(
                range.id(),
                events(system, range),
                () -> Handler.fromFunction(it -> note(it, boot::isOver))));
  }

  private static SourceProvider<Offset, EventEnvelope<Long>> events(
      ActorSystem<?> system, SliceRange range) {
    return EventSourcedProvider.eventsBySlices(
        system, ReplicatedReadJournal.IDENTIFIER, Tally.SOURCE.name(), range.min(), range.max());
  }

  private CompletionStage<Done> count(ActorSystem<?> system, EventEnvelope<Long> event) {
    long amount = event.getEvent();
    long highest = highestHandled.getOrDefault(event.persistenceId(), 0L);
    if (event.sequenceNr() > highest + 1) {
      world.fail(
          "I60",
          "a handler gets event %d of %s after event %d"
              .formatted(event.sequenceNr(), event.persistenceId(), highest));
    }
    highestHandled.merge(event.persistenceId(), event.sequenceNr(), Math::max);
    world.countIf(!handled.add(new Event(event)), ProjectionCase.EVENT_HANDLED_AGAIN);
    return ReplicatedSharding.get(system)
        .entityRefOnce(Tally.TOTAL, TOTAL_IDS.get((int) (amount % 2)), EventKeys.of(TOTALS, event))
        .<String>ask(replyTo -> Tally.add(amount, replyTo), TIMEOUT)
        // Without an executor, a stage that comes from Scala would take a thread of its own.
        .thenApplyAsync(reply -> Done.getInstance(), Runnable::run);
  }

  private CompletionStage<Done> note(EventEnvelope<Long> event, BooleanSupplier isOver) {
    if (!isOver.getAsBoolean() && !handledAtMostOnce.add(new Event(event))) {
      world.fail("I61", "a handler that is at most once gets " + event.getEvent() + " again");
    }
    world.count(ProjectionCase.HANDLED_AT_MOST_ONCE);
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  /** Adds some amounts at random times, and now and then changes the ranges. */
  @Override
  public void load(Duration length, int bursts) {
    world.spread(random, length, 12L * bursts, this::add);
    world.spread(random, length, bursts, this::changeRanges);
  }

  private void add(NodeProcess process) {
    long amount = sent.size();
    String source = SOURCES.get(random.nextInt(SOURCES.size()));
    sent.add(source);
    process
        .sharding()
        .entityRefOnce(Tally.SOURCE, source)
        .<String>ask(replyTo -> Tally.add(amount, replyTo), TIMEOUT);
  }

  private void changeRanges(NodeProcess process) {
    ProjectionWorkers.get(process.system())
        .changeRanges(random.nextBoolean() ? TOTALS : AT_MOST_ONCE, random.nextInt(1, 5))
        .thenRun(() -> world.count(ProjectionCase.RANGES_CHANGED));
  }

  /** The erasure comes before the outages, if there are any. */
  @Override
  public void settle() {
    if (!world.scenario().outages().isEmpty()) {
      eraseOnce();
    }
  }

  /** Erases a source, whose later events get the same sequence numbers again. */
  private void eraseOnce() {
    if (hasErased) {
      return;
    }
    hasErased = true;
    String source = SOURCES.get(random.nextInt(SOURCES.size()));
    var result =
        world.anyProcess(random).admin().erase(Tally.SOURCE.name(), source, progress -> {});
    world.countIf(world.get(result) instanceof AdminResult.Done, ProjectionCase.SOURCE_ERASED);
    for (int amount = 0; amount < sent.size(); amount++) {
      if (sent.get(amount).equals(source)) {
        erased.add((long) amount);
      }
    }
  }

  @Override
  public void exercise() {
    eraseOnce();
    world.burst();
    world.endLoad();
    pauseAndResume();
  }

  /** I60: a paused projection handles nothing, and its lag counts exactly the events that wait. */
  private void pauseAndResume() {
    world.pass(Duration.ofSeconds(6)); // a change of the ranges may be under way
    rest();
    awaitLag(0);
    withEachSlot(ProjectionSlot::pause);
    int before = handled.size();
    world.spread(random, Duration.ofMillis(200), 5, this::add);
    awaitLag(5);
    world.pass(Duration.ofSeconds(1));
    world.expect("I60", "the count of a paused handler", handled.size(), before);
    withEachSlot(ProjectionSlot::resume);
    // Each of up to four workers may miss one of the five events in a hand-over.
    world.insist(
        () -> {},
        () -> handledAtMostOnce.stream().anyMatch(it -> it.amount() >= sent.size() - 5),
        () -> "the handler that is at most once gets no new event");
  }

  private void withEachSlot(Function<ProjectionSlot, CompletionStage<Done>> step) {
    world.answerOf(
        random,
        at ->
            new StoredProjections(at.system())
                .slots(TOTALS)
                .thenCompose(all -> Stages.all(all.stream().map(step))));
  }

  /** A lag counts one page of each shard, and says if more may wait. */
  private void awaitLag(long events) {
    world.awaitNone(
        "the lag of " + events + " events is",
        () -> {
          List<ProjectionStatus.Lag> lags = lags();
          long sum = lags.stream().mapToLong(ProjectionStatus.Lag::waiting).sum();
          boolean isCutOff =
              sum < events && lags.stream().anyMatch(it -> it.hasMore() && it.waiting() > 0);
          return sum == events || isCutOff ? List.of() : List.of(lags);
        });
  }

  private List<ProjectionStatus.Lag> lags() {
    return world.answerOf(random, at -> new StoredProjections(at.system()).statusOfAll()).stream()
        .filter(it -> it.name().equals(TOTALS))
        .flatMap(it -> it.lag().stream())
        .toList();
  }

  /** The offsets have gone back to those of the backup. */
  @Override
  public void restored(long backupNanos) {
    isRestored = true;
    handledAtMostOnce.clear();
  }

  /** Lets the projection catch up (L2), and compares the totals with the sources. */
  @Override
  public void rest() {
    for (int second = 0; !matches(); second++) {
      if (second == 90) {
        throw new InvariantViolation("I60", "the totals do not match (" + difference + ")");
      }
      world.pass(Duration.ofSeconds(1));
    }
    world.count(
        isRestored ? ProjectionCase.TOTALS_MATCHED_AFTER_RESTORE : ProjectionCase.TOTALS_MATCHED);
  }

  private List<Long> read(EntityTypeKey<Booking.Asked> type, List<String> ids) {
    List<Long> amounts = new ArrayList<>();
    for (String id : ids) {
      String reply =
          world.answerOf(
              random, at -> at.sharding().entityRefFor(type, id).<String>ask(Tally::read, TIMEOUT));
      amounts.addAll(Tally.amountsIn(reply));
    }
    return amounts;
  }

  private boolean matches() {
    Set<Long> counted = new TreeSet<>();
    Set<Long> countedAgain = new HashSet<>();
    for (long amount : read(Tally.TOTAL, TOTAL_IDS)) {
      if (!counted.add(amount)
          && !(wasStoredAgainAfterErasure(amount) && countedAgain.add(amount))) {
        throw new InvariantViolation("I60", "a total has counted " + amount + " twice");
      }
    }
    List<Long> stored = read(Tally.SOURCE, SOURCES);
    List<Long> missing = stored.stream().filter(it -> !counted.contains(it)).toList();
    List<Long> invented =
        counted.stream().filter(it -> !stored.contains(it) && !erased.contains(it)).toList();
    difference = "not counted: " + missing + "; in no source: " + invented;
    return missing.isEmpty() && invented.isEmpty();
  }

  private boolean wasStoredAgainAfterErasure(long amount) {
    return erased.contains(amount)
        && handled.stream().filter(it -> it.amount() == amount).count() > 1;
  }
}
