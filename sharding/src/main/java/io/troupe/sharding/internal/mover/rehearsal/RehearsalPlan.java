package io.troupe.sharding.internal.mover.rehearsal;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.common.IdPrefixes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The source, the behaviors and the options of a rehearsal.
 *
 * @param behaviors by the prefix of their persistence ids; each gets the rest of an id
 * @param comparisons in the order in which they are tried
 * @param idsOfEach the most ids that are tried for one prefix
 * @param seed chooses these ids
 */
public record RehearsalPlan(
    CopySource source,
    Map<String, Function<String, ? extends Behavior<?>>> behaviors,
    Map<Class<?>, BiPredicate<Object, Object>> comparisons,
    long idsOfEach,
    long seed) {
  public RehearsalPlan {
    behaviors = Map.copyOf(behaviors);
    comparisons = Collections.unmodifiableMap(new LinkedHashMap<>(comparisons));
  }

  Optional<String> prefixOf(String id) {
    return IdPrefixes.longest(behaviors.keySet(), id);
  }

  /** Runs the user's code that makes the behavior of an id, which must have a prefix. */
  Behavior<?> behaviorOf(String id) {
    String prefix = prefixOf(id).orElseThrow();
    return Optional.ofNullable(behaviors.get(prefix))
        .orElseThrow()
        .apply(id.substring(prefix.length()));
  }
}
