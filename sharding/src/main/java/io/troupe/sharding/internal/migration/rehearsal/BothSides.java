package io.troupe.sharding.internal.migration.rehearsal;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.StateComparison;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Limit;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Stores;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.plugins.ReadOnlyStores;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Recovers an id from the source and from Troupe, and compares the states. The side that follows is
 * recovered first, so that the leading side has all its numbers.
 */
final class BothSides {
  enum Verdict {
    SAME,
    DIFFERENT,
    BEHIND,
    FAILED
  }

  /**
   * @param failures the number of sides that cannot recover the id
   * @param mayPass whether a change during the recoveries can be the cause
   */
  record Outcome(Verdict verdict, String finding, int failures, boolean mayPass) {
    Outcome(Verdict verdict, String finding) {
      this(verdict, finding, 0, false);
    }
  }

  /** The recoveries of an id, which have ended. */
  record Trial(
      String id, CompletableFuture<Recovered> follower, CompletableFuture<Recovered> leader) {
    boolean isAsStored() {
      return !leader.isCompletedExceptionally() && leader.join().storage().isEmpty();
    }
  }

  private final ActorSystem<?> system;
  private final RehearsalPlan plan;
  private final boolean sourceFollows;
  private final Function<String, CopySource> pluginsOf;
  private final Map<List<Optional<String>>, Stores> sources = new HashMap<>();
  private final Stores troupe;

  /** One side of an id, with the plugins of the source that have the id. */
  private record Side(String id, CopySource source, Stores stores) {}

  BothSides(
      ActorSystem<?> system,
      RehearsalPlan plan,
      Function<String, CopySource> pluginsOf,
      boolean sourceFollows) {
    this.system = system;
    this.plan = plan;
    this.sourceFollows = sourceFollows;
    this.pluginsOf = pluginsOf;
    storesOf(plan.source());
    ReadOnlyStores whole =
        ReadOnlyStores.ofCopy(system.classicSystem(), plan.source().snapshotStore().isPresent());
    this.troupe = plan.isOfAll() ? whole.acceptingCut(/* isRestored= */ false) : whole;
  }

  private Stores storesOf(CopySource source) {
    return sources.computeIfAbsent(
        List.of(source.journal(), source.snapshotStore(), source.stateStore()),
        _ -> new SourceStores(system.classicSystem(), source));
  }

  private Side sideOf(String id, boolean isLeader) {
    CopySource source = pluginsOf.apply(id);
    return new Side(id, source, isLeader == sourceFollows ? troupe : storesOf(source));
  }

  CompletionStage<Trial> begin(String id) {
    CompletableFuture<Recovered> first = recover(sideOf(id, /* isLeader= */ false), Limit.NONE);
    Side leader = sideOf(id, /* isLeader= */ true);
    CompletableFuture<Recovered> second =
        first.handle((_, _) -> id).thenCompose(_ -> recover(leader, Limit.NONE));
    return second.handle((_, _) -> new Trial(id, first, second));
  }

  private CompletableFuture<Recovered> recover(Side side, Limit limit) {
    return ReplicaHost.get(system)
        .pace()
        .runSmall(
            BackgroundWork.SEARCHES, () -> recoverNow(side.id, side.source, side.stores, limit))
        .toCompletableFuture();
  }

  private CompletionStage<Recovered> recoverNow(
      String id, CopySource source, Stores stores, Limit limit) {
    StoredRecovery stored = new StoredRecovery(system.classicSystem(), source, stores, limit);
    if (plan.lacksBehavior(id)) {
      return stored.run(id);
    }
    return TrialRecovery.run(system, id, () -> plan.behaviorOf(id), stores, limit)
        .exceptionallyCompose(failure ->
            plan.isOfAll()
                    && Results.causeOf(failure) instanceof TrialRecovery.UnfitBehaviorException
                ? stored.run(id)
                : CompletableFuture.failedStage(failure));
  }

  /** Blocks, and runs the user's comparisons. */
  Outcome judge(Trial trial) {
    List<String> failures = new ArrayList<>();
    for (boolean isSource : List.of(true, false)) {
      CompletableFuture<Recovered> side = isSource == sourceFollows ? trial.follower : trial.leader;
      side.handle((_, failure) -> Optional.ofNullable(failure).map(Results::causeOf))
          .join()
          .ifPresent(why -> failures.add((isSource ? "from the source: " : "from Troupe: ") + why));
    }
    if (!failures.isEmpty()) {
      String finding = "cannot be recovered " + String.join("; nor ", failures);
      return new Outcome(Verdict.FAILED, finding, failures.size(), failures.size() == 1);
    }
    Recovered following = trial.follower.join();
    Recovered leading = trial.leader.join();
    String numbers = numbersOf(following, leading);
    if (following.number() < leading.number() && !plan.isOfAll()) {
      return new Outcome(
          Verdict.BEHIND, numbers + ": copy again, and see whether the copy job refuses it");
    }
    Outcome now = compare(following, leading);
    boolean hasHistory = !following.isDurableState() && !leading.isDurableState();
    boolean isBusy =
        following.number() < leading.number()
            || (following.number() > leading.number()
                ? !hasHistory // a deletion resets the revision
                : now.verdict != Verdict.SAME && following.snapshot() < leading.snapshot());
    if (!plan.isOfAll() || !isBusy) {
      return now;
    }
    return Optional.of(trial.id)
        .filter(_ -> hasHistory && following.number() > 0)
        .flatMap(id -> compareEarlier(id, following, leading))
        .orElse(
            new Outcome(
                Verdict.BEHIND,
                numbers
                    + ", and no state that both sides have can be recovered: run `troupe migrate"
                    + " verify` while the entity is idle"));
  }

  /** Compares at the number of the side that follows; empty if the retention was faster. */
  private Optional<Outcome> compareEarlier(String id, Recovered following, Recovered leading) {
    Recovered earlier =
        recoverWhole(sideOf(id, /* isLeader= */ true), following, leading).orElse(null);
    if (earlier == null) {
      return Optional.empty();
    }
    Outcome outcome = compare(following, earlier);
    if (outcome.verdict == Verdict.SAME || earlier.snapshot() == following.snapshot()) {
      return Optional.of(outcome);
    }
    // An old snapshot need not be what today's event handler gives, so both sides must begin
    // alike. That can show a difference, but not that the follower's own snapshot is right.
    return recoverWhole(sideOf(id, /* isLeader= */ false), earlier, following)
        .filter(again -> again.snapshot() == earlier.snapshot())
        .map(again -> compare(again, earlier))
        .filter(again -> again.verdict != Verdict.SAME);
  }

  /**
   * Recovers a side no further than the other one; empty if events are missing that the side's
   * newest recovery has not missed.
   */
  private Optional<Recovered> recoverWhole(Side side, Recovered other, Recovered newest) {
    return Blocking.await(
            recover(side, new Limit(other.snapshot(), other.number()))
                .handle((recovered, _) -> Optional.ofNullable(recovered)))
        .filter(it -> it.missing() == 0 || haveSameEvents(it, newest));
  }

  private static boolean haveSameEvents(Recovered one, Recovered other) {
    return one.snapshot() == other.snapshot() && one.missing() == other.missing();
  }

  private Outcome compare(Recovered following, Recovered leading) {
    Recovered there = sourceFollows ? following : leading;
    Recovered here = sourceFollows ? leading : following;
    List<String> differences = new ArrayList<>();
    try {
      StateComparison.ofMove(plan.comparisons())
          .firstDifference(there.state(), here.state())
          .ifPresent(differences::add);
    } catch (RuntimeException | StackOverflowError failure) { // users' equals run here
      return new Outcome(Verdict.FAILED, "cannot be compared: " + Job.reasonOf(failure));
    }
    if (here.number() != there.number()) {
      differences.add(numbersOf(following, leading));
    }
    return differences.isEmpty()
        ? new Outcome(Verdict.SAME, "")
        : new Outcome(
            Verdict.DIFFERENT, String.join("; ", differences), 0, !haveSameEvents(there, here));
  }

  private String numbersOf(Recovered following, Recovered leading) {
    Recovered there = sourceFollows ? following : leading;
    return "its %s is %d in the source and %d in Troupe"
        .formatted(leading.unit(), there.number(), (sourceFollows ? leading : following).number());
  }
}
