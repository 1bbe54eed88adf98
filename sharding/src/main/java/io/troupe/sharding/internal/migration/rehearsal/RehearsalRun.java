package io.troupe.sharding.internal.migration.rehearsal;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.Progress;
import io.troupe.sharding.Rehearsal;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.StateComparison;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.source.SourceIds;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.plugins.ReadOnlyStores;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** One rehearsal. It blocks the job's thread, on which it also compares the states. */
public final class RehearsalRun {
  /** Each takes two of the node's permits for recoveries, of which Pekko has 50 by default. */
  private static final int IDS_AT_ONCE = 8;

  private static final int MAX_FINDINGS_OF_KIND = 1_000;
  private static final int MAX_FINDING_CHARS = 1_000;

  /** With so many, a store is probably away, and each further id would wait for its timeout. */
  private static final int MAX_FAILURES_IN_ROW = 100;

  private static final int IDS_IN_REPORT = 100;
  private static final int MAX_TYPES = 100;

  private static final String COPY_AGAIN = ": copy again, and see whether the copy refuses it";

  private enum Verdict {
    SAME,
    DIFFERENT,
    BEHIND,
    FAILED
  }

  private record Trial(
      String id, CompletableFuture<Recovered> source, CompletableFuture<Recovered> troupe) {}

  private final ActorSystem<?> system;
  private final RehearsalPlan plan;
  private final Job job;
  private final boolean sourceFollows;
  private final LongAdder asStored = new LongAdder();
  private final TypeFilter types;
  private final SourceStores source;
  private final ReadOnlyStores troupe;
  private final Queue<Trial> running = new ArrayDeque<>();
  private final Map<Verdict, Long> counts = new EnumMap<>(Verdict.class);
  private final SortedMap<String, String> findings = new TreeMap<>();
  private final Map<String, Long> sameWithoutBehavior = new HashMap<>();
  private long listed;
  private long total;
  private long done;
  private int failuresInRow;

  /**
   * @param sourceFollows whether the source gets its data from the store, and so may be behind
   * @throws IllegalArgumentException if the plan cannot be carried out
   */
  public RehearsalRun(ActorSystem<?> system, RehearsalPlan plan, Job job, boolean sourceFollows) {
    if (plan.behaviors().isEmpty()) {
      throw new IllegalArgumentException("it has no behavior: add one with Rehearsal.withType");
    }
    this.system = system;
    this.plan = plan;
    this.job = job;
    this.sourceFollows = sourceFollows;
    this.types = new TypeFilter(plan.source());
    this.source = new SourceStores(system.classicSystem(), plan.source());
    this.troupe =
        ReadOnlyStores.ofCopy(system.classicSystem(), plan.source().snapshotStore().isPresent());
  }

  public Rehearsal.Result run() throws IOException {
    try (ChosenIds ids = new ChosenIds(plan, ScratchSpace.read(system.settings().config()))) {
      job.report(new Progress("listing ids", 0, 0));
      List<String> warnings =
          new ArrayList<>(
              SourceIds.list(
                  system.classicSystem(),
                  plan.source(),
                  id -> {
                    types.meet(id);
                    add(ids, id);
                  }));
      types.requireAllMet();
      listStoredIds(plan.source(), id -> add(ids, id));
      total = ids.choose();
      warnings.addAll(ids.warnings(types));
      report();
      ids.drain(this::begin);
      while (!running.isEmpty()) {
        endOldest();
      }
      report();
      if (asStored.sum() > 0) {
        warnings.add(
            "%d of the ids belong to no typed entity: the snapshots and events that their recoveries get were compared"
                .formatted(asStored.sum()));
      }
      if (done < total) {
        warnings.add(
            "The rehearsal has ended after %d failures in a row, and has not tried %d of the ids"
                .formatted(MAX_FAILURES_IN_ROW, total - done));
      }
      return new Rehearsal.Result(
          count(Verdict.SAME),
          count(Verdict.DIFFERENT),
          count(Verdict.BEHIND),
          count(Verdict.FAILED),
          ids.withoutBehavior(),
          findings,
          warnings);
    }
  }

  private void add(ChosenIds ids, String id) {
    if (types.includes(id)) {
      ids.add(id);
    }
    if (++listed % (100 * IDS_IN_REPORT) == 0) {
      job.report(new Progress("listing ids", listed, 0));
    }
  }

  /** Lists Troupe's ids of the kinds of data that a source has, on this thread. */
  private void listStoredIds(CopySource source, Consumer<String> each) {
    StoreRecords store = new StoreRecords(Blocking.await(StoreNode.get(system).shards().placed()));
    if (source.journal().isPresent()) {
      store.listEvents(each);
    }
    if (source.stateStore().isPresent()) {
      store.listStates(each);
    }
  }

  private void report() {
    job.report(new Progress("comparing entities", done, total));
  }

  private void begin(String id) {
    if (running.size() == IDS_AT_ONCE) {
      endOldest();
    }
    if (failuresInRow < MAX_FAILURES_IN_ROW) {
      running.add(new Trial(id, recover(id, source), recover(id, troupe)));
    }
  }

  private CompletableFuture<Recovered> recover(String id, TrialRecovery.Stores stores) {
    return ReplicaHost.get(system)
        .pace()
        .runSmall(BackgroundWork.SEARCHES, () -> recoverNow(id, stores))
        .toCompletableFuture();
  }

  private CompletionStage<Recovered> recoverNow(String id, TrialRecovery.Stores stores) {
    if (lacksBehavior(id)) {
      return recoverStored(id, stores);
    }
    return TrialRecovery.run(system, id, () -> plan.behaviorOf(id), stores)
        .exceptionallyCompose(failure ->
            plan.isOfAll()
                    && Results.causeOf(failure) instanceof TrialRecovery.UnfitBehaviorException
                ? recoverStored(id, stores)
                : CompletableFuture.failedStage(failure));
  }

  private boolean lacksBehavior(String id) {
    return plan.isOfAll() && plan.prefixOf(id).orElseThrow().isEmpty();
  }

  private CompletionStage<Recovered> recoverStored(String id, TrialRecovery.Stores stores) {
    asStored.add(stores.equals(source) ? 1 : 0);
    return new StoredRecovery(system.classicSystem(), plan.source(), stores).run(id);
  }

  private void endOldest() {
    Trial trial = running.remove();
    Blocking.await(CompletableFuture.allOf(trial.source(), trial.troupe()).handle((a, b) -> true));
    List<String> failures = new ArrayList<>();
    failureOf(trial.source()).ifPresent(why -> failures.add("from the source: " + why));
    failureOf(trial.troupe()).ifPresent(why -> failures.add("from Troupe: " + why));
    if (failures.isEmpty()) {
      failuresInRow = 0;
      compare(trial.id(), trial.source().join(), trial.troupe().join());
    } else {
      failuresInRow++;
      note(Verdict.FAILED, trial.id(), "cannot be recovered " + String.join("; nor ", failures));
    }
    if (++done % IDS_IN_REPORT == 0 && done < total) {
      report();
    }
  }

  private static Optional<String> failureOf(CompletableFuture<Recovered> ended) {
    try {
      ended.join();
      return Optional.empty();
    } catch (CompletionException failure) {
      return Optional.of(Results.causeOf(failure).toString());
    }
  }

  private void compare(String id, Recovered there, Recovered here) {
    String numbers =
        "its %s is %d in the source and %d in Troupe"
            .formatted(there.unit(), there.number(), here.number());
    if (here.number() < there.number() || (sourceFollows && here.number() > there.number())) {
      note(Verdict.BEHIND, id, numbers + COPY_AGAIN);
      return;
    }
    List<String> differences = new ArrayList<>();
    try {
      StateComparison.ofMove(plan.comparisons())
          .firstDifference(there.state(), here.state())
          .ifPresent(differences::add);
    } catch (RuntimeException | StackOverflowError failure) { // users' equals run here
      note(Verdict.FAILED, id, "cannot be compared: " + Job.reasonOf(failure));
      return;
    }
    if (here.number() != there.number()) {
      differences.add(numbers);
    }
    note(
        differences.isEmpty() ? Verdict.SAME : Verdict.DIFFERENT,
        id,
        String.join("; ", differences));
  }

  private void note(Verdict verdict, String id, String finding) {
    String type = id.substring(0, Math.max(0, id.indexOf('|')));
    if (!type.isEmpty()
        && lacksBehavior(id)
        && (sameWithoutBehavior.size() < MAX_TYPES || sameWithoutBehavior.containsKey(type))) {
      sameWithoutBehavior.merge(type, verdict == Verdict.SAME ? 1L : 0L, Long::sum);
    }
    if (counts.merge(verdict, 1L, Long::sum) <= MAX_FINDINGS_OF_KIND && verdict != Verdict.SAME) {
      findings.put(id, finding.substring(0, Math.min(finding.length(), MAX_FINDING_CHARS)));
    }
  }

  /**
   * Returns up to 100 types of the ids {@code TYPE|ID} for which the plan had no behavior, each
   * with the number of its ids that were the same.
   */
  public Map<String, Long> sameWithoutBehavior() {
    return Map.copyOf(sameWithoutBehavior);
  }

  /** Returns whether a finding is that of an id that is behind. */
  public static boolean saysBehind(String finding) {
    return finding.endsWith(COPY_AGAIN);
  }

  private long count(Verdict verdict) {
    return counts.getOrDefault(verdict, 0L);
  }
}
