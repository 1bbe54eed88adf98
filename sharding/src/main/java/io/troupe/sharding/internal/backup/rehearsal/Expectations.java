package io.troupe.sharding.internal.backup.rehearsal;

import io.troupe.sharding.internal.common.StateComparison;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Says which differences between states a release is meant to have.
 *
 * @param comparisons the user's, in their order
 * @param withoutReplay the types and prefixes whose replays may differ from their snapshots
 */
public record Expectations(
    Map<Class<?>, BiPredicate<Object, Object>> comparisons, Set<String> withoutReplay) {

  static final Expectations NONE = new Expectations(Map.of(), Set.of());

  public <T> Expectations withComparison(Class<T> type, BiPredicate<? super T, ? super T> areSame) {
    return new Expectations(StateComparison.with(comparisons, type, areSame), withoutReplay);
  }

  public Expectations withoutReplay(String typeOrPrefix) {
    Set<String> more = new HashSet<>(withoutReplay);
    more.add(typeOrPrefix);
    return new Expectations(comparisons, Set.copyOf(more));
  }

  boolean replays(String prefix) {
    return !withoutReplay.contains(prefix) && !withoutReplay.contains(Release.nameOf(prefix));
  }
}
