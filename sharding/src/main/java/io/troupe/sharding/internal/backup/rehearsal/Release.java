package io.troupe.sharding.internal.backup.rehearsal;

import com.typesafe.config.Config;
import io.troupe.sharding.internal.base.IdPrefixes;
import io.troupe.sharding.internal.entity.once.DeclaredEffects;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * The configuration and the code of the application that is rehearsed.
 *
 * @param codes by the prefix of their persistence ids; empty for ids that are left out
 */
public record Release(
    Config config,
    ActorSystemSetup setup,
    Map<String, Optional<Code>> codes,
    Expectations expectations) {

  /**
   * The code for the ids with one prefix.
   *
   * @param behavior gets the rest of an id
   * @param type present for a type of entity
   */
  public record Code(
      BiFunction<ActorSystem<?>, String, Behavior<?>> behavior,
      Optional<EntityTypeKey<?>> type,
      Optional<DeclaredEffects> effects) {}

  public Release {
    codes = Map.copyOf(codes);
  }

  public static Release of(Config config) {
    return new Release(config, ActorSystemSetup.empty(), Map.of(), Expectations.NONE);
  }

  public Release withSetup(ActorSystemSetup other) {
    return new Release(config, other, codes, expectations);
  }

  public Release expecting(Expectations other) {
    return new Release(config, setup, codes, other);
  }

  /** Returns the type that a prefix stands for, or else the prefix. */
  static String nameOf(String prefix) {
    return prefix.endsWith("|") ? prefix.substring(0, prefix.length() - 1) : prefix;
  }

  public <M> Release withEntity(Entity<M, ?> entity, Optional<DeclaredEffects> effects) {
    EntityTypeKey<M> type = entity.typeKey();
    if (effects.isPresent() && !effects.get().typeKey().equals(type)) {
      throw new IllegalArgumentException(
          "%s cannot have the DurableEffects of %s: make them with its own key"
              .formatted(type, effects.get().typeKey()));
    }
    BiFunction<ActorSystem<?>, String, Behavior<?>> behavior =
        (system, id) ->
            Behaviors.<M>setup(actor ->
                entity.createBehavior().apply(new EntityContext<>(type, id, system.ignoreRef())));
    return with(type.name() + "|", Optional.of(new Code(behavior, Optional.of(type), effects)));
  }

  public Release withPrefix(String prefix, Function<String, ? extends Behavior<?>> behavior) {
    Objects.requireNonNull(behavior, "behavior");
    Code code =
        new Code((system, rest) -> behavior.apply(rest), Optional.empty(), Optional.empty());
    return with(prefix, Optional.of(code));
  }

  public Release withoutPrefix(String prefix) {
    return with(prefix, Optional.empty());
  }

  private Release with(String prefix, Optional<Code> code) {
    Map<String, Optional<Code>> more = new HashMap<>(codes);
    if (more.put(prefix, code) != null) {
      throw new IllegalArgumentException(
          "the ids that begin with \"%s\" were added or left out before: name them once"
              .formatted(prefix));
    }
    return new Release(config, setup, more, expectations);
  }

  Optional<String> prefixOf(String id) {
    return IdPrefixes.longest(codes.keySet(), id);
  }

  Optional<Code> codeOf(String prefix) {
    return codes.getOrDefault(prefix, Optional.empty());
  }

  Stream<Code> allCode() {
    return codes.values().stream().flatMap(Optional::stream);
  }
}
