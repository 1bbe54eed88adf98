package io.troupe.sharding;

import io.troupe.sharding.internal.base.StateComparison;
import io.troupe.sharding.internal.migration.rehearsal.RehearsalPlan;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Says which entities {@link ShardingAdmin#rehearse} recovers from both stores, and with which
 * behaviors. Immutable.
 *
 * <pre>{@code
 * Rehearsal rehearsal = Rehearsal.of(database).withType("Account", Account::create);
 * }</pre>
 *
 * <p>A behavior is an {@code EventSourcedBehavior} or a {@code DurableStateBehavior}, which may be
 * inside {@code Behaviors.setup}, {@code withTimers}, supervisors and interceptors. Its command
 * handler, signal handler and retention are left out. <b>Its constructor, its event handler and the
 * code in {@code setup} do run</b>, once for each store, and must not change anything.
 */
public final class Rehearsal {
  /**
   * The result of a rehearsal. Each persistence id that was tried is in one of the first four
   * counts.
   *
   * @param same ids with the same state, and the same sequence number or revision
   * @param different ids that differ, and are not behind
   * @param behind ids with a lower sequence number or revision in Troupe than in the source. Their
   *     states are not compared
   * @param failed ids that could not be recovered from one of the stores, or not be compared
   * @param withoutBehavior ids in either store for which no behavior was given
   * @param findings what is wrong, by persistence id: for at most 1,000 ids each that are
   *     different, behind and failed. It shows values from the states
   * @param warnings sentences that say what was left out
   */
  public record Result(
      long same,
      long different,
      long behind,
      long failed,
      long withoutBehavior,
      SortedMap<String, String> findings,
      List<String> warnings) {
    public Result {
      findings = Collections.unmodifiableSortedMap(new TreeMap<>(findings));
      warnings = List.copyOf(warnings);
    }

    /**
     * Returns whether at least one id was tried, and all that were tried are the same. Ids without
     * a behavior are not tried.
     */
    public boolean allSame() {
      return same > 0 && different + behind + failed == 0;
    }
  }

  private final RehearsalPlan plan;

  private Rehearsal(RehearsalPlan plan) {
    this.plan = plan;
  }

  /**
   * Returns a rehearsal of all entities of a source, or of the {@linkplain CopySource#withTypes
   * types that it chooses}. It needs at least one behavior.
   */
  public static Rehearsal of(CopySource source) {
    return new Rehearsal(
        new RehearsalPlan(
            Objects.requireNonNull(source, "source"), Map.of(), Map.of(), Long.MAX_VALUE, 0));
  }

  /**
   * Adds the entities whose persistence id is {@code type|entityId}.
   *
   * @param behavior gets the entity's id, and makes a new behavior at each call, on any thread
   */
  public Rehearsal withType(String type, Function<String, ? extends Behavior<?>> behavior) {
    return withPrefix(Objects.requireNonNull(type, "type") + "|", behavior);
  }

  /**
   * Adds the entities whose persistence id begins with a text, which may be empty. An id belongs to
   * the longest prefix that it has.
   *
   * @param behavior gets the rest of the id, and makes a new behavior at each call, on any thread
   * @throws IllegalArgumentException if the prefix has a behavior already
   */
  public Rehearsal withPrefix(String prefix, Function<String, ? extends Behavior<?>> behavior) {
    Map<String, Function<String, ? extends Behavior<?>>> more = new HashMap<>(plan.behaviors());
    if (more.put(prefix, behavior) != null) {
      throw new IllegalArgumentException(
          "the ids that begin with \"%s\" have a behavior already: give only one"
              .formatted(prefix));
    }
    return new Rehearsal(
        new RehearsalPlan(plan.source(), more, plan.comparisons(), plan.idsOfEach(), plan.seed()));
  }

  /**
   * Tries only a sample of each type or prefix. The same seed chooses the same sample from the same
   * ids.
   *
   * @param idsOfEachType at least 1
   */
  public Rehearsal withSample(int idsOfEachType, long seed) {
    return new Rehearsal(
        new RehearsalPlan(
            plan.source(),
            plan.behaviors(),
            plan.comparisons(),
            requireSample(idsOfEachType),
            seed));
  }

  static int requireSample(int ids) {
    if (ids < 1) {
      throw new IllegalArgumentException(
          "a sample of %d ids proves nothing: take at least 1".formatted(ids));
    }
    return ids;
  }

  /**
   * Decides whether two values of a class are the same, wherever they are in a state. If several
   * classes fit, the one that was added first decides. Other values are the same if {@code equals}
   * says so, or if all their elements or fields are the same.
   *
   * @param areSame gets the source's value, and then Troupe's
   */
  public <T> Rehearsal withComparison(Class<T> type, BiPredicate<? super T, ? super T> areSame) {
    Map<Class<?>, BiPredicate<Object, Object>> more =
        StateComparison.with(plan.comparisons(), type, areSame);
    return new Rehearsal(
        new RehearsalPlan(plan.source(), plan.behaviors(), more, plan.idsOfEach(), plan.seed()));
  }

  RehearsalPlan plan() {
    return plan;
  }
}
