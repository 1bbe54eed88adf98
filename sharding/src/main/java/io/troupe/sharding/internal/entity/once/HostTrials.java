package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.proto.rows.CommandKey;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/**
 * The {@link Trials} of a host's entities, which outlast their tickets. A command that finds no
 * room here is retried like any other. Guarded by the lock of its {@link Tickets}.
 */
final class HostTrials {
  static final int MAX_SUSPECTS = 8_192;
  static final int MAX_OF_ENTITY = 1_024;

  private final LongSupplier clock;
  private final Map<String, Trials> entities = new ConcurrentHashMap<>();

  /** Those that {@link #expire} has left, and all that were noted since. */
  private int suspects;

  HostTrials(LongSupplier clock) {
    this.clock = clock;
  }

  /** Needs no lock. */
  Optional<Trials> of(String entityId) {
    return Optional.ofNullable(entities.get(entityId));
  }

  boolean isEmpty() {
    return entities.isEmpty();
  }

  /** Returns an entity's trials, if they have room for a further suspect. */
  Optional<Trials> withRoom(String entityId) {
    if (suspects >= MAX_SUSPECTS || of(entityId).map(Trials::size).orElse(0) >= MAX_OF_ENTITY) {
      return Optional.empty();
    }
    suspects++;
    return Optional.of(entities.computeIfAbsent(entityId, id -> new Trials(clock)));
  }

  /** Forgets old suspects, and the entities that have none. */
  void expire(BiPredicate<String, CommandKey> hasTicket) {
    entities.forEach((id, trials) -> trials.expire(key -> hasTicket.test(id, key)));
    entities.values().removeIf(trials -> trials.size() == 0);
    suspects = entities.values().stream().mapToInt(Trials::size).sum();
  }
}
