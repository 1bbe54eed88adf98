package io.troupe.sharding.internal.entity.hosting;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.base.FailingEntities;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.pekko.FailedRecovery;
import io.troupe.sharding.internal.base.pekko.LoggedRecoveries;
import io.troupe.sharding.internal.base.pekko.RecoveryListener;
import io.troupe.sharding.spi.FailingEntity;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.ActorContext;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.Props;

/**
 * Keeps one host's entities on the node's list of {@link FailingEntities}, from a failed recovery
 * until they recover, their data is replaced, or the host ends. Belongs to the {@link HostActor}.
 */
final class RecoveryFailures {

  private static final Duration CHILD_INTERVAL = Duration.ofSeconds(1);

  /** The end of a recovery, on its way to the host's thread. It comes before the actor's end. */
  record Outcome(Runnable note)
      implements DeadLetterSuppression, NoSerializationVerificationNeeded {}

  private final String type;
  private final int shard;
  private final NodeRun run;
  private final FailingEntities failing;
  private final ActorContext context;
  private final ActorRef host;
  private final HostTasks tasks;
  private final EntityActors entities;
  private final EntityLease lease;
  private final LoggedRecoveries logged;
  private final Map<String, FailedRecovery> listed = new HashMap<>();

  /** For the listed entities that fail by a child, the path of that child. */
  private final Map<String, ActorPath> children = new HashMap<>();

  RecoveryFailures(
      String type,
      int shard,
      NodeRun run,
      ActorContext context,
      HostTasks tasks,
      EntityActors entities,
      EntityLease lease) {
    this.type = type;
    this.shard = shard;
    this.run = run;
    this.failing = run.measurements().failing();
    this.context = context;
    this.host = context.self();
    this.tasks = tasks;
    this.entities = entities;
    this.lease = lease;
    this.logged =
        new LoggedRecoveries(context, (actor, failure) -> post(() -> onLogged(actor, failure)));
  }

  /** Returns the listener for an entity that starts. */
  RecoveryListener listenerOf(String entityId, Props props) {
    logged.beforeStartOf(props);
    return new Listener(entityId, listed.containsKey(entityId));
  }

  private void post(Runnable note) {
    host.tell(new Outcome(note), ActorRef.noSender());
  }

  private void onLogged(ActorPath actor, FailedRecovery failure) {
    ActorPath entity = actor;
    while (!entity.parent().equals(host.path())) {
      entity = entity.parent();
    }
    String entityId = URLDecoder.decode(entity.name(), UTF_8);
    if (list(entityId, failure) && !entity.equals(actor)) {
      if (children.isEmpty()) {
        tasks.schedule(this, CHILD_INTERVAL, this::checkChildren);
      }
      children.put(entityId, actor);
    }
  }

  /** The mailbox of a child is not the host's, so nothing reports that the child has recovered. */
  private void checkChildren() {
    children.entrySet().stream()
        .filter(child -> logged.hasRecovered(child.getValue()))
        .map(Map.Entry::getKey)
        .toList()
        .forEach(this::remove);
    if (!children.isEmpty()) {
      tasks.schedule(this, CHILD_INTERVAL, this::checkChildren);
    }
  }

  /**
   * A supervisor that restarts an entity loses its stop message, and the host would wait in vain.
   */
  private void onFailed(String entityId, FailedRecovery failure) {
    list(entityId, failure);
    entities.stopIfPassivating(entityId, context::stop);
  }

  /** The actor's own log line about the same step says more. */
  private void onEnded(String entityId, FailedRecovery step) {
    if (!entities.isStopping(entityId) && !lease.hasEnded()) {
      FailedRecovery known = listed.get(entityId);
      list(entityId, known != null && known.position().equals(step.position()) ? known : step);
    }
  }

  private boolean list(String entityId, FailedRecovery failure) {
    FailingEntity entity =
        new FailingEntity(
            type,
            entityId,
            failure.persistenceId(),
            shard,
            failure.position().step().toString(),
            failure.position().number(),
            failure.cause(),
            run.currentMillis());
    boolean isListed = !entities.isOutdated(entityId) && failing.put(entity);
    if (isListed) {
      listed.put(entityId, failure);
    }
    return isListed;
  }

  /** Stops the failing entities that were sent their stop message, as they cannot obey it. */
  void stopPassivating() {
    listed.keySet().forEach(this::stopIfPassivating);
  }

  /** Does the same for one entity. */
  void stopIfPassivating(String entityId) {
    if (listed.containsKey(entityId) && !children.containsKey(entityId)) {
      entities.stopIfPassivating(entityId, context::stop);
    }
  }

  void remove(String entityId) {
    listed.remove(entityId);
    children.remove(entityId);
    failing.remove(type, entityId);
  }

  void removeAll() {
    List.copyOf(listed.keySet()).forEach(this::remove);
  }

  /** An entity that has never failed sends the host nothing. */
  private final class Listener implements RecoveryListener {
    private final String entityId;
    private boolean mayBeListed;

    private Listener(String entityId, boolean isListed) {
      this.entityId = entityId;
      this.mayBeListed = isListed;
    }

    @Override
    public void recovered() {
      if (mayBeListed) {
        mayBeListed = false;
        post(() -> remove(entityId));
      }
    }

    @Override
    public void failed(FailedRecovery failure) {
      mayBeListed = true;
      post(() -> onFailed(entityId, failure));
    }

    @Override
    public void endedDuring(FailedRecovery step) {
      post(() -> onEnded(entityId, step));
    }
  }
}
