package io.troupe.sharding;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;

/**
 * Copies the events of an application from its present journal to the replicated one, with their
 * sequence numbers, timestamps and metadata. A repeated copy job takes only the events that are
 * new. So the application can run during the first copy job, and must stop only for the last. Its
 * entities must not write on Troupe before the last copy job has ended.
 *
 * <p>{@link ShardingAdmin#copyFrom} does the same work, and also copies snapshots, durable states
 * and the places of projections. This class reads the journal behind the read journal.
 *
 * <pre>{@code
 * EventCopy.run(system, oldReadJournal, event -> Set.of());
 * }</pre>
 */
public final class EventCopy {
  private EventCopy() {}

  /**
   * The result of a copy job, an export or an import. What was at the destination before is not
   * counted, except in {@code ids}.
   *
   * @param ids how many persistence ids have or had events
   * @param events how many events were copied now
   * @param snapshots how many snapshots were copied now
   * @param states how many durable states were copied now
   * @param refused the ids that cannot be copied in full, and why
   * @param sends how many outbox messages were copied now
   * @param timers how many durable timers were copied now
   * @param keys how many idempotency keys were copied now
   * @param warnings sentences that say which outbox messages, timers and keys were left out, and
   *     why
   */
  public record Copied(
      long ids,
      long events,
      long snapshots,
      long states,
      SortedMap<String, String> refused,
      long sends,
      long timers,
      long keys,
      List<String> warnings) {
    public Copied {
      refused = Collections.unmodifiableSortedMap(new TreeMap<>(refused));
      warnings = List.copyOf(warnings);
    }

    /** Makes the result of a copy job that takes events alone. */
    public Copied(long ids, long events, SortedMap<String, String> refused) {
      this(ids, events, 0, 0, refused, 0, 0, 0, List.of());
    }
  }

  /**
   * Copies everything that {@code from} has and the replicated journal lacks. An id whose events
   * cannot be read or stored is listed as refused. Fails if either journal does; what was copied
   * before stays, and a repeated call continues from there.
   *
   * @param from the read journal of the present plugin
   * @param tags gives each event its tags, as the application does; a read journal does not return
   *     tags
   */
  public static <J extends CurrentPersistenceIdsQuery & CurrentEventsByPersistenceIdQuery>
      CompletionStage<Copied> run(
          ActorSystem<?> system, J from, Function<Object, Set<String>> tags) {
    requireNonNull(system, "system");
    requireNonNull(from, "from");
    requireNonNull(tags, "tags");
    return ShardingAdmin.get(system).copyEvents(from, tags).thenApply(EventCopy::valueOf);
  }

  private static Copied valueOf(AdminResult<Copied> result) {
    return switch (result) {
      case AdminResult.Done<Copied> done -> done.value();
      case AdminResult.Refused<Copied> refused ->
          throw new IllegalStateException(refused.message());
      case AdminResult.Unknown<Copied> unknown ->
          throw new IllegalStateException(unknown.message());
    };
  }
}
