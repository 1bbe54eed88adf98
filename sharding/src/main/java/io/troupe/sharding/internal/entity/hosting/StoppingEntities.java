package io.troupe.sharding.internal.entity.hosting;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.OverdueStops;
import io.troupe.sharding.internal.base.pekko.StopSignal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.ActorContext;
import org.apache.pekko.actor.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after the entities of one host from their stop message to their end. An entity that its
 * supervisor restarts forgets the default stop signal, so the signal is repeated. A stop message of
 * the application may have effects, and is sent only once. Belongs to the {@link HostActor}.
 */
final class StoppingEntities {
  private static final Logger LOG = LoggerFactory.getLogger(StoppingEntities.class);

  static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /**
   * The pause between two signals is this part of the wait so far. So an entity that takes no
   * messages collects fewer than 100 signals in a year.
   */
  private static final int PAUSES_PER_WAIT = 4;

  private static final int MAX_LOGGED_IDS = 20;

  private static final class Stopping {
    private final ActorRef actor;
    private final boolean repeatsSignal;
    private final long sinceNanos;
    private long repeatAfterNanos = CHECK_INTERVAL.toNanos();
    private boolean isOverdue;
    private boolean isForced;

    private Stopping(ActorRef actor, boolean repeatsSignal, long sinceNanos) {
      this.actor = actor;
      this.repeatsSignal = repeatsSignal;
      this.sinceNanos = sinceNanos;
    }
  }

  private final String type;
  private final ActorContext host;
  private final LongSupplier clock;
  private final OverdueStops overdue;
  private final Runnable checkSoon;
  private final Map<String, Stopping> entities = new LinkedHashMap<>();

  /**
   * @param checkSoon has the host call {@link #check} within {@link #CHECK_INTERVAL}
   */
  StoppingEntities(String type, NodeRun run, ActorContext host, Runnable checkSoon) {
    this.type = type;
    this.host = host;
    this.clock = run.clock();
    this.overdue = run.measurements().overdueStops();
    this.checkSoon = checkSoon;
  }

  /** Sends an entity its stop message. Call it once for an actor. */
  void begin(String entityId, ActorRef actor, Object stopMessage) {
    actor.tell(stopMessage, host.self());
    entities.put(
        entityId, new Stopping(actor, StopSignal.MESSAGE.equals(stopMessage), clock.getAsLong()));
    checkSoon.run();
  }

  /** Forgets an entity whose actor has ended, for whatever reason. */
  void ended(String entityId) {
    Stopping entity = entities.remove(entityId);
    if (entity != null && entity.isOverdue) {
      overdue.remove(type);
    }
  }

  /**
   * Repeats the signals that are due, and reports the entities that have become overdue.
   *
   * @param timeout after which an entity is stopped by force
   */
  void check(Optional<Duration> timeout) {
    long nowNanos = clock.getAsLong();
    long timeoutNanos = timeout.map(Duration::toNanos).orElse(Long.MAX_VALUE);
    List<String> forced = new ArrayList<>();
    List<String> late = new ArrayList<>();
    entities.forEach((entityId, entity) -> {
      long waitedNanos = nowNanos - entity.sinceNanos;
      if (!entity.isForced && waitedNanos >= timeoutNanos) {
        entity.isForced = true;
        host.stop(entity.actor);
        forced.add(entityId);
      } else if (!entity.isOverdue && waitedNanos >= OverdueStops.AFTER.toNanos()) {
        entity.isOverdue = true;
        overdue.add(type);
        late.add(entityId);
      } else if (entity.repeatsSignal && waitedNanos >= entity.repeatAfterNanos) {
        entity.repeatAfterNanos = waitedNanos + waitedNanos / PAUSES_PER_WAIT;
        entity.actor.tell(StopSignal.MESSAGE, host.self());
      }
    });
    warn(forced, "are stopped by force, after troupe.sharding.entities.passivation-timeout");
    warn(late, "have not stopped a minute after their stop message, and get no messages");
    if (!entities.isEmpty()) {
      checkSoon.run();
    }
  }

  private void warn(List<String> entityIds, String what) {
    if (!entityIds.isEmpty()) {
      LOG.warn(
          "{} entities of type {} {}: {}{}",
          entityIds.size(),
          Printable.of(type),
          what,
          entityIds.stream().limit(MAX_LOGGED_IDS).map(Printable::of).toList(),
          entityIds.size() > MAX_LOGGED_IDS ? " and others" : "");
    }
  }
}
