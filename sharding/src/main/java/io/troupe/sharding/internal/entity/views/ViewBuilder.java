package io.troupe.sharding.internal.entity.views;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Feature;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.views.DropView;
import io.troupe.sharding.internal.proto.views.KeepViews;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.RebuildRows;
import io.troupe.sharding.internal.proto.views.RowsOfEntity;
import io.troupe.sharding.internal.proto.views.RowsOfView;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.views.ViewRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;

/**
 * Builds and drops the views of one shard in one term of this node as its leader. All progress is
 * stored in the shard, so the next leader goes on. It takes one step at a time, and does nothing
 * while all views are ready and have no stale rows.
 */
final class ViewBuilder implements LeaderWork.Duty {
  private static final Logger LOG = LoggerFactory.getLogger(ViewBuilder.class);

  private static final int ENTITIES_IN_STEP = 64;

  /** A command has at most so many bytes of rows, and those of one entity more. */
  private static final int BYTES_IN_COMMAND = 64 << 10;

  private static final Backoff PAUSES = new Backoff(Duration.ofMillis(100), Duration.ofMinutes(1));
  private static final Duration LASTING_FAILURE = Duration.ofSeconds(3);

  /** The time between two attempts for the entities that are left out or stale. */
  private static final Duration RETRY_LEFT_OUT = Duration.ofMinutes(1);

  /** Nothing tells a builder when the compatibility level rises. */
  private static final Duration BETWEEN_LOOKS_AT_LEVEL = Duration.ofSeconds(5);

  /** A node may take so long between the starts of two types of a view. */
  private static final Duration BETWEEN_TYPES = Duration.ofSeconds(30);

  /**
   * The parts that the builders of a node share.
   *
   * @param types those that this node has started with views, by name
   * @param dropAfter how long this node must lead a shard before it drops a view that it lacks
   * @param lastStartNanos when the last of the types was started
   * @param findings is told how the views of the shards stand
   */
  record Setup(
      Steps steps,
      ViewReads reads,
      Map<String, RecoveredRows> types,
      Duration dropAfter,
      LongSupplier lastStartNanos,
      ViewFindings findings) {

    /** Returns from when on this node is taken to have started all types of its views. */
    long allStartedNanos() {
      return lastStartNanos.getAsLong()
          + Math.min(dropAfter.toNanos() / 20, BETWEEN_TYPES.toNanos());
    }
  }

  /** A pass through the marked entities of one view. */
  private static final class Pass {
    private ByteString from = ByteString.EMPTY;
    private boolean hasFailed;
    private int failedPasses;
    private long notBeforeNanos;
    private long leftOutNotBeforeNanos;

    /** The view's left-out entities when the pauses after failures last began anew. */
    private long leftOut;

    /** The view's stale entities at the last look. */
    private long stale;

    private Pass(long nowNanos) {
      this.notBeforeNanos = nowNanos;
      this.leftOutNotBeforeNanos = nowNanos;
    }

    /** The entity that has failed may be left out by now, and then delays no other. */
    private long dueNanos(KeptView view, long nowNanos) {
      if (leftOut < view.getLeftOut() || stale < view.getStale()) {
        leftOutNotBeforeNanos = nowNanos;
      }
      stale = view.getStale();
      if (leftOut != view.getLeftOut()) {
        leftOut = view.getLeftOut();
        failedPasses = 0;
        hasFailed = false;
        notBeforeNanos = nowNanos;
      }
      return ViewRecords.isReady(view) ? leftOutNotBeforeNanos : notBeforeNanos;
    }
  }

  private final Shard shard;
  private final Setup setup;
  private final LeaderWork.Lead lead;
  private final Map<Integer, Pass> passes = new HashMap<>();

  /** For the views that have stale rows, by their numbers. */
  private final Map<Integer, LeaderAgreement> agreements = new HashMap<>();

  /** The last time that another shard named the type of a withdrawn view, by its number. */
  private final Map<Integer, Long> lastReadNanos = new HashMap<>();

  private int knownTypes;
  private boolean sendsDigests;
  private int turn;
  private int failedSteps;
  private boolean isStepping;
  private boolean mayHaveWork;

  /** When work that waits is due, or a step that has failed is tried again. */
  private OptionalLong dueNanos = OptionalLong.empty();

  ViewBuilder(LeaderWork.Lead lead, Setup setup) {
    this.lead = lead;
    this.shard = lead.shard();
    this.setup = setup;
    shard.link().watchViews(() -> lead.execute(() -> mayHaveWork = true));
  }

  @Override
  public void end() {
    shard.link().watchViews(() -> {});
    setup.findings().forget(shard.number());
  }

  @Override
  public void advance() {
    if (isStepping) {
      return;
    }
    long waitNanos =
        dueNanos.isPresent() ? dueNanos.getAsLong() - setup.steps().nowNanos() : Long.MAX_VALUE;
    boolean hasNews =
        mayHaveWork
            || knownTypes != setup.types().size()
            || (knownTypes > 0 && sendsDigests != shard.supports(Feature.VIEW_DIGESTS));
    if (waitNanos <= 0 || (failedSteps == 0 && hasNews)) {
      beginStep();
    } else if (dueNanos.isPresent()) {
      lead.wakeWithin(waitNanos);
    }
    if (knownTypes > 0 && !sendsDigests) {
      lead.wakeWithin(BETWEEN_LOOKS_AT_LEVEL.toNanos());
    }
  }

  private void beginStep() {
    isStepping = true;
    mayHaveWork = false;
    knownTypes = setup.types().size();
    sendsDigests = shard.supports(Feature.VIEW_DIGESTS);
    dueNanos = OptionalLong.empty();
    lead.whenDone(
        ViewReads.keptBy(shard).thenComposeAsync(this::step, lead),
        hasWorked -> {
          isStepping = false;
          failedSteps = 0;
          mayHaveWork |= hasWorked;
        },
        this::pauseAfter);
  }

  /** A step may fail in any failover, so only a failure that lasts is worth a warning. */
  private void pauseAfter(Throwable failure) {
    isStepping = false;
    Duration pause = PAUSES.pause(++failedSteps);
    if (pause.compareTo(LASTING_FAILURE) > 0) {
      LOG.warn(
          "the views of shard {} cannot be built or dropped, which is tried again in {} s: {}",
          shard.number(),
          pause.toSeconds(),
          Printable.of(failure.toString()));
    }
    wakeAfter(pause.toNanos());
  }

  /**
   * The kinds of work take turns, so that none waits for a long build. Returns whether there was
   * any.
   */
  private CompletionStage<Boolean> step(KeptViews kept) {
    long now = setup.steps().nowNanos();
    setup.findings().note(shard.number(), kept, this::isOverdue);
    List<Supplier<CompletionStage<?>>> work = new ArrayList<>();
    long sleepNanos = Long.MAX_VALUE;
    for (RecoveredRows type : setup.types().values()) {
      List<String> unlisted = unlisted(type.views(), kept);
      if (!unlisted.isEmpty()) {
        work.add(() -> write(Command.newBuilder().setKeepViews(keep(type.views(), unlisted))));
      }
    }
    passes.keySet().retainAll(numbersOf(kept, it -> ViewRecords.marksOf(it) > 0));
    agreements.keySet().retainAll(numbersOf(kept, ViewRecords::hasStaleRows));
    for (KeptView view : kept.getViewsList()) {
      RecoveredRows type = setup.types().get(view.getType());
      long waitNanos = Long.MAX_VALUE;
      if (view.getIsDropped() || type == null || !type.views().names().contains(view.getName())) {
        boolean withdraws = goesOnWithoutType(view);
        waitNanos = (withdraws ? setup.allStartedNanos() : dropNanos(view, now)) - now;
        if (waitNanos <= 0) {
          work.add(() -> withdraws ? withdraw(view) : dropUnlessRead(view));
        }
      } else if (isDueForNewFunction(view, type.views()) && !agreementOn(view, now).isReached()) {
        waitNanos = agreementOn(view, now).nextCheckNanos() - now;
        if (waitNanos <= 0) {
          work.add(() -> checkAgreement(view, agreementOn(view, now)));
        }
      } else if (isDueForNewFunction(view, type.views()) && ViewRecords.needsStaleMarks(view)) {
        KeepViews.Builder keep = keep(type.views(), List.of(view.getName())).setMarksStale(true);
        work.add(() -> write(Command.newBuilder().setKeepViews(keep)));
      } else if (ViewRecords.marksOf(view) > 0
          && !view.hasNextId()
          && hasOwnFunction(view, type.views())) {
        Pass pass = passes.computeIfAbsent(view.getNumber(), number -> new Pass(now));
        waitNanos = pass.dueNanos(view, now) - now;
        if (waitNanos <= 0) {
          work.add(() -> rebuild(view, type, pass));
        }
      }
      sleepNanos = Math.min(sleepNanos, waitNanos);
    }
    if (work.isEmpty()) {
      wakeAfter(sleepNanos);
      return CompletableFuture.completedStage(false);
    }
    return work.get(Math.floorMod(turn++, work.size())).get().thenApply(done -> true);
  }

  private static List<Integer> numbersOf(KeptViews kept, Predicate<KeptView> which) {
    return kept.getViewsList().stream().filter(which).map(KeptView::getNumber).toList();
  }

  private KeepViews.Builder keep(TypeViews type, List<String> views) {
    return KeepViews.newBuilder()
        .setType(type.type())
        .addAllViews(views)
        .addAllFunctions(sendsDigests ? views.stream().map(type::digestOf).toList() : List.of())
        .setChecksIds(true)
        .setLeavesOutLongIds(true);
  }

  /** Returns whether the shard knows this leader's function, as far as the level allows. */
  private boolean hasOwnFunction(KeptView view, TypeViews type) {
    return !sendsDigests || view.getLeaderFunction() == type.digestOf(view.getName());
  }

  /** Entities that close the view come before those that are only stale. */
  private boolean isDueForNewFunction(KeptView view, TypeViews type) {
    return sendsDigests
        && hasOwnFunction(view, type)
        && ViewRecords.isReady(view)
        && ViewRecords.hasStaleRows(view);
  }

  private LeaderAgreement agreementOn(KeptView view, long nowNanos) {
    return agreements.computeIfAbsent(view.getNumber(), _ -> new LeaderAgreement(nowNanos));
  }

  private boolean isOverdue(KeptView view) {
    LeaderAgreement agreement = agreements.get(view.getNumber());
    return agreement != null && agreement.isOverdue() && ViewRecords.hasStaleRows(view);
  }

  private CompletionStage<?> checkAgreement(KeptView view, LeaderAgreement agreement) {
    return setup
        .reads()
        .kept()
        .thenAcceptAsync(all -> agreement.check(view, all, setup.steps().nowNanos()), lead);
  }

  /**
   * Returns the views that the shard does not keep, has withdrawn, knows with another leader's
   * function, or whose entities it has not all marked and checked.
   */
  private List<String> unlisted(TypeViews type, KeptViews kept) {
    List<String> names = new ArrayList<>(type.names());
    for (KeptView view : kept.getViewsList()) {
      if (view.getType().equals(type.type())
          && !view.getIsDropped()
          && !view.getIsWithdrawn()
          && !view.hasNextId()
          && view.getIsChecked()
          && view.getLeavesOutLongIds()
          && names.contains(view.getName())
          && hasOwnFunction(view, type)) {
        names.remove(view.getName());
      }
    }
    return names;
  }

  /** Returns whether readers are told of a type, although this node has the view without it. */
  private boolean goesOnWithoutType(KeptView view) {
    return !view.getIsDropped()
        && !view.getIsWithdrawn()
        && setup.types().values().stream()
            .anyMatch(other -> other.views().names().contains(view.getName()));
  }

  private CompletionStage<?> withdraw(KeptView view) {
    return write(
        Command.newBuilder()
            .setKeepViews(
                KeepViews.newBuilder().setType(view.getType()).addWithdrawn(view.getName())));
  }

  private void wakeAfter(long nanos) {
    if (nanos != Long.MAX_VALUE) {
      dueNanos =
          OptionalLong.of(setup.steps().nowNanos() + Math.min(nanos, PAUSES.longest().toNanos()));
    }
  }

  private long dropNanos(KeptView view, long nowNanos) {
    return view.getIsDropped()
        ? nowNanos
        : lastReadNanos.getOrDefault(view.getNumber(), lead.sinceNanos())
            + setup.dropAfter().toNanos();
  }

  /** While any shard names a type to readers, they need the type's rows from all shards. */
  private CompletionStage<?> dropUnlessRead(KeptView view) {
    if (view.getIsDropped() || !view.getIsWithdrawn()) {
      return drop(view);
    }
    return setup
        .reads()
        .kept()
        .thenApply(ViewState::typesByView)
        .thenComposeAsync(
            named -> {
              if (!named.getOrDefault(view.getName(), Set.of()).contains(view.getType())) {
                return drop(view).thenApply(dropped -> Done.getInstance());
              }
              lastReadNanos.put(view.getNumber(), setup.steps().nowNanos());
              return CompletableFuture.completedStage(Done.getInstance());
            },
            lead);
  }

  private CompletionStage<?> drop(KeptView view) {
    lastReadNanos.remove(view.getNumber());
    if (!view.getIsDropped()) {
      LOG.info(
          "shard {} drops the view {} of type {}, as this node has not started the type with it",
          shard.number(),
          view.getName(),
          Printable.of(view.getType()));
    }
    return write(
        Command.newBuilder().setDropView(DropView.newBuilder().setNumber(view.getNumber())));
  }

  private CompletionStage<?> rebuild(KeptView view, RecoveredRows type, Pass pass) {
    ByteString from = pass.from;
    Supplier<CompletionStage<Listing>> marks =
        () -> ViewReads.marked(shard, view, from, ENTITIES_IN_STEP);
    return marks
        .get()
        .thenComposeAsync(
            marked -> {
              List<CompletableFuture<RowsOfEntity>> rows =
                  marked.getRowsList().stream()
                      .filter(entity -> closesView(entity) || ViewRecords.isReady(view))
                      .map(entity -> type.of(entity, shard).toCompletableFuture())
                      .toList();
              return CompletableFuture.allOf(rows.toArray(CompletableFuture<?>[]::new))
                  .thenApply(all -> rows.stream().map(CompletableFuture::join).toList())
                  .thenCompose(made ->
                      marks
                          .get()
                          .thenCompose(
                              now -> store(stillMarked(made, view, now), marked.getLastMark()))
                          .thenRunAsync(() -> goOn(pass, view, marked, made), lead));
            },
            setup.steps().executor());
  }

  private static boolean closesView(KeyedValue marked) {
    return !marked.getIsLeftOut() && !marked.getIsStale();
  }

  /** An entity may be erased while its rows are made, and must not get into the log again. */
  private static List<RowsOfEntity> stillMarked(
      List<RowsOfEntity> made, KeptView view, Listing marks) {
    Set<String> ids =
        marks.getRowsList().stream()
            .map(id -> view.getType() + "|" + id.getKey().toStringUtf8())
            .collect(Collectors.toSet());
    return made.stream().filter(entity -> ids.contains(entity.getPersistenceId())).toList();
  }

  private CompletionStage<?> store(List<RowsOfEntity> entities, long lastMark) {
    if (entities.isEmpty()) {
      return CompletableFuture.completedStage(Done.getInstance());
    }
    int count = 0;
    for (long bytes = 0; count < entities.size() && bytes < BYTES_IN_COMMAND; count++) {
      bytes += entities.get(count).getSerializedSize();
    }
    List<RowsOfEntity> rest = entities.subList(count, entities.size());
    RebuildRows.Builder rows =
        RebuildRows.newBuilder()
            .setLastMark(lastMark)
            .setNamesLongIds(true)
            .setKeepsLeftOut(true)
            .addAllEntities(entities.subList(0, count));
    return write(Command.newBuilder().setRebuildRows(rows))
        .thenCompose(done -> store(rest, lastMark));
  }

  /** After a pass in which rows could not be made, the next one waits, and longer each time. */
  private void goOn(Pass pass, KeptView view, Listing marked, List<RowsOfEntity> made) {
    for (RowsOfEntity entity : made) {
      for (RowsOfView rows : entity.getViewsList()) {
        if (!pass.hasFailed
            && !ViewRecords.isReady(view)
            && rows.getView().equals(view.getName())
            && !rows.getFailure().isEmpty()) {
          pass.hasFailed = true;
          LOG.warn(
              "the view {} cannot be read until the rows of {} can be made, which is tried again:"
                  + " {}",
              view.getName(),
              Printable.of(ViewLimits.shortened(entity.getPersistenceId())),
              Printable.of(rows.getFailure()));
        }
      }
    }
    pass.from = marked.hasCompleteTo() ? ViewKeys.after(marked.getCompleteTo()) : ByteString.EMPTY;
    if (!marked.hasCompleteTo()) {
      pass.failedPasses = pass.hasFailed ? pass.failedPasses + 1 : 0;
      pass.notBeforeNanos = setup.steps().nowNanos() + PAUSES.pause(pass.failedPasses).toNanos();
      pass.hasFailed = false;
      if (ViewRecords.isReady(view)) {
        pass.leftOutNotBeforeNanos = setup.steps().nowNanos() + RETRY_LEFT_OUT.toNanos();
      }
    }
  }

  private CompletionStage<Done> write(Command.Builder command) {
    return shard
        .pace()
        .run(BackgroundWork.VIEWS, () -> shard.write(command.build()))
        .thenApply(Results::done);
  }
}
