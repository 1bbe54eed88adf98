package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.shard.client.HostTerm;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.ActorPath;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds persistence ids that are made of the names of an entity's ancestors. In Cluster Sharding
 * those are the shard id and the type name, and here they are not. Thread-safe.
 */
final class IdsFromPaths {
  private static final Logger LOG = LoggerFactory.getLogger(IdsFromPaths.class);

  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /**
   * Checks the id of an actor that recovers. Warns of the first that has the name of the region.
   *
   * @throws IllegalArgumentException if the id would be another one after a failover
   */
  void check(String persistenceId, ActorPath actor) {
    if (HostTerm.isPartOf(persistenceId, actor)) {
      throw Names.refused(
          "persistence id",
          persistenceId,
          "contains the name of the entity's parent, which changes with each leader of its shard,"
              + " so the entity would not find its data again: make the id of the type and the"
              + " entity's id");
    }
    if (persistenceId.contains("troupe-region-")
        && HostTerm.of(actor).isPresent()
        && !hasWarned.getAndSet(true)) {
      LOG.warn(
          "The persistence id {} contains the name of the entity's region, which in Cluster"
              + " Sharding is that of the type alone. Such an entity does not find events that were"
              + " copied from there: if it has any, make the id of the type's name",
          Printable.of(persistenceId));
    }
  }
}
