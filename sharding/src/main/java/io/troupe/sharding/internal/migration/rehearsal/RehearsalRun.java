package io.troupe.sharding.internal.migration.rehearsal;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.Progress;
import io.troupe.sharding.Rehearsal;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.rehearsal.BothSides.Outcome;
import io.troupe.sharding.internal.migration.rehearsal.BothSides.Trial;
import io.troupe.sharding.internal.migration.rehearsal.BothSides.Verdict;
import io.troupe.sharding.internal.migration.source.SourceIndex;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/** One rehearsal. It blocks the job's thread, on which it also compares the states. */
public final class RehearsalRun {
  /** Each takes one of the node's permits for recoveries, of which Pekko has 50 by default. */
  private static final int IDS_AT_ONCE = 16;

  private static final int MAX_FINDINGS_OF_KIND = 1_000;

  /** A migration keeps its findings in its record. */
  private static final int MAX_KEPT_FINDINGS_OF_KIND = 33;

  private static final int MAX_FINDING_CHARS = 1_000;

  /** With so many, a store is probably away, and each further id would wait for its timeout. */
  private static final int MAX_FAILURES_IN_ROW = 100;

  private static final int IDS_IN_REPORT = 100;
  private static final int MAX_TYPES = 100;

  /** A finding that a change can explain is checked again, when a round has copied the change. */
  private static final int MAX_RETRIES = 2;

  private static final Duration PAUSE = Duration.ofMillis(1500);

  /** Once so many ids are different or failed, no further one is worth the pauses. */
  private static final int ENOUGH_FINDINGS = 3;

  private static final String NO_TYPES =
      "these ids are stored alike, but the node that verifies has no entity type: verify again when"
          + " the application has called init. If it has no sharded entities, cut over with"
          + " --unverified";

  private final ActorSystem<?> system;
  private final RehearsalPlan plan;
  private final Job job;
  private final boolean copiesBytes;
  private final TypeFilter types;
  private final BothSides sides;
  private final Queue<CompletionStage<Trial>> running = new ArrayDeque<>();
  private final Map<Verdict, Long> counts = new EnumMap<>(Verdict.class);
  private final SortedMap<String, String> findings = new TreeMap<>();
  private final Set<String> unknownTypes = new TreeSet<>();
  private final Set<String> unreadableTypes = new TreeSet<>();
  private long asStored;
  private long busy;
  private long listed;
  private long total;
  private long done;
  private int failuresInRow;

  /**
   * @param pluginsOf gives the plugins of the source that have an id, and may block
   * @param sourceFollows whether the source gets its data from the store, and so may be behind
   * @param copiesBytes whether a migration's rounds compare the stored bytes of all ids, which then
   *     decides for an id whose states cannot be compared
   * @throws IllegalArgumentException if the plan cannot be carried out
   */
  public RehearsalRun(
      ActorSystem<?> system,
      RehearsalPlan plan,
      Function<String, CopySource> pluginsOf,
      Job job,
      boolean sourceFollows,
      boolean copiesBytes) {
    if (plan.behaviors().isEmpty()) {
      throw new IllegalArgumentException("it has no behavior: add one with Rehearsal.withType");
    }
    this.system = system;
    this.plan = plan;
    this.job = job;
    this.copiesBytes = copiesBytes;
    this.types = new TypeFilter(plan.source());
    this.sides = new BothSides(system, plan, pluginsOf, sourceFollows);
  }

  public Rehearsal.Result run() throws IOException {
    try (ChosenIds ids = new ChosenIds(plan, ScratchSpace.read(system.settings().config()))) {
      job.report(new Progress("listing ids", 0, 0));
      Consumer<String> add = id -> add(ids, id);
      List<String> warnings =
          new ArrayList<>(
              SourceIndex.listIds(system.classicSystem(), plan.source(), add.andThen(types::meet)));
      types.requireAllMet();
      listStoredIds(plan.source(), add);
      total = ids.choose();
      warnings.addAll(ids.warnings(types));
      report();
      ids.drain(this::begin);
      while (!running.isEmpty()) {
        endOldest();
      }
      report();
      if (asStored > 0) {
        warnings.add(
            "%d of the ids belong to no typed entity: the snapshots and events that their recoveries get were compared"
                .formatted(asStored));
      }
      if (busy > 0) {
        warnings.add(
            "%d of the ids were in use, had no state that both sides could recover, and were compared as bytes"
                .formatted(busy));
      }
      if (!unreadableTypes.isEmpty()) {
        warnings.add(
            "Neither side can read ids of these types, which have no behavior, so they were"
                + " compared as bytes: "
                + String.join(", ", unreadableTypes));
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
      store.eventIds().forEach(each);
    }
    if (source.stateStore().isPresent()) {
      store.stateIds().forEach(each);
    }
  }

  private void report() {
    job.report(new Progress("comparing entities", done, total));
  }

  private void begin(String id) {
    while (running.size() >= Math.clamp(MAX_FAILURES_IN_ROW - failuresInRow, 1, IDS_AT_ONCE)) {
      endOldest();
    }
    if (failuresInRow < MAX_FAILURES_IN_ROW) {
      running.add(sides.begin(id));
    }
  }

  private void endOldest() {
    Trial trial = Blocking.await(running.remove());
    String id = trial.id();
    Outcome outcome = confirmed(id, sides.judge(trial));
    Verdict verdict = outcome.verdict();
    String finding = outcome.finding();
    String type = id.split("\\|", 2)[0];
    boolean isUnknown = plan.isOfAll() && plan.prefixOf(id).orElseThrow().isEmpty();
    asStored += trial.isAsStored() ? 1 : 0;
    if (copiesBytes && isUnknown && outcome.failures() == 2) {
      verdict = Verdict.SAME;
      addBounded(unreadableTypes, type);
    } else if (copiesBytes && verdict == Verdict.BEHIND) {
      verdict = Verdict.SAME;
      busy++;
    }
    failuresInRow = verdict == Verdict.FAILED && outcome.failures() > 0 ? failuresInRow + 1 : 0;
    if (isUnknown && id.indexOf('|') > 0) {
      addBounded(unknownTypes, type);
      if (plan.behaviors().size() == 1 && verdict == Verdict.SAME) { // init is yet to come
        verdict = Verdict.FAILED;
        id = type + "|";
        finding = NO_TYPES;
      }
    }
    int most = plan.isOfAll() ? MAX_KEPT_FINDINGS_OF_KIND : MAX_FINDINGS_OF_KIND;
    if (counts.merge(verdict, 1L, Long::sum) <= most && verdict != Verdict.SAME) {
      findings.put(id, finding.substring(0, Math.min(finding.length(), MAX_FINDING_CHARS)));
    }
    if (++done % IDS_IN_REPORT == 0 && done < total) {
      report();
    }
  }

  private static void addBounded(Set<String> types, String type) {
    if (types.size() < MAX_TYPES) {
      types.add(type);
    }
  }

  private Outcome confirmed(String id, Outcome first) {
    Outcome outcome = first;
    boolean mayWait =
        plan.isOfAll() && count(Verdict.DIFFERENT) + count(Verdict.FAILED) < ENOUGH_FINDINGS;
    for (int retries = 0; mayWait && outcome.mayPass() && retries < MAX_RETRIES; retries++) {
      try {
        Thread.sleep(PAUSE);
      } catch (InterruptedException _) {
        throw Blocking.interrupted();
      }
      outcome = sides.judge(Blocking.await(sides.begin(id)));
    }
    return outcome;
  }

  /** Returns up to 100 types of the ids {@code TYPE|ID} that the plan does not name, sorted. */
  public List<String> unknownTypes() {
    return List.copyOf(unknownTypes);
  }

  private long count(Verdict verdict) {
    return counts.getOrDefault(verdict, 0L);
  }
}
