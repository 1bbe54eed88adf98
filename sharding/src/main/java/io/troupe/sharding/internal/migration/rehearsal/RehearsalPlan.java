package io.troupe.sharding.internal.migration.rehearsal;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.IdPrefixes;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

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
  /** Stands for the behaviors that are not known. */
  private static final Function<String, Behavior<?>> UNKNOWN = id -> Behaviors.empty();

  public RehearsalPlan {
    behaviors = Map.copyOf(behaviors);
    comparisons = Collections.unmodifiableMap(new LinkedHashMap<>(comparisons));
  }

  /**
   * Returns a plan for all ids. An id that no type's behavior recovers is compared as it is stored.
   *
   * @param types the entity types, by their names; a classic one has no behavior
   */
  public static RehearsalPlan ofAll(
      CopySource source, Map<String, Optional<Function<String, Behavior<?>>>> types) {
    Map<String, Function<String, ? extends Behavior<?>>> behaviors =
        new HashMap<>(Map.of("", UNKNOWN));
    types.forEach((type, behavior) -> behaviors.put(type + "|", behavior.orElse(UNKNOWN)));
    return new RehearsalPlan(source, behaviors, Map.of(), Long.MAX_VALUE, 0);
  }

  boolean isOfAll() {
    return UNKNOWN.equals(behaviors.get(""));
  }

  boolean lacksBehavior(String id) {
    return UNKNOWN.equals(behaviors.get(prefixOf(id).orElseThrow()));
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
