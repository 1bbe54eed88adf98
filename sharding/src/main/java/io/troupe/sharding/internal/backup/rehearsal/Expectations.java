package io.troupe.sharding.internal.backup.rehearsal;

import io.troupe.sharding.DurableCall;
import io.troupe.sharding.internal.base.StateComparison;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Says which differences between states a release is meant to have, and which calls it serves.
 *
 * @param comparisons the user's, in their order
 * @param withoutReplay the types and prefixes whose replays may differ from their snapshots
 * @param calls by their names; empty if the user has not said which calls the release serves
 */
public record Expectations(
    Map<Class<?>, BiPredicate<Object, Object>> comparisons,
    Set<String> withoutReplay,
    Optional<Map<String, DurableCall<?, ?>>> calls) {

  static final Expectations NONE = new Expectations(Map.of(), Set.of(), Optional.empty());

  public <T> Expectations withComparison(Class<T> type, BiPredicate<? super T, ? super T> areSame) {
    return new Expectations(StateComparison.with(comparisons, type, areSame), withoutReplay, calls);
  }

  public Expectations withoutReplay(String typeOrPrefix) {
    Set<String> more = new HashSet<>(withoutReplay);
    more.add(typeOrPrefix);
    return new Expectations(comparisons, Set.copyOf(more), calls);
  }

  public Expectations withCalls(List<DurableCall<?, ?>> served) {
    Map<String, DurableCall<?, ?>> more = new HashMap<>(calls.orElse(Map.of()));
    served.forEach(call -> more.put(call.name(), call));
    return new Expectations(comparisons, withoutReplay, Optional.of(Map.copyOf(more)));
  }

  boolean replays(String prefix) {
    return !withoutReplay.contains(prefix) && !withoutReplay.contains(Release.nameOf(prefix));
  }
}
