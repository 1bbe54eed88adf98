package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.views.ReadEntities;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns, once for each type, of projections that read an entity type which no node has started and
 * of which the store has no entity. Such a type is probably misspelt. Thread-safe.
 */
public final class UnknownTypes implements Extension {
  private static final Logger LOG = LoggerFactory.getLogger(UnknownTypes.class);

  /** The time that an application has to start its types after its projections. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final int MAX_TYPES = 1_000;

  private static final ExtensionId<UnknownTypes> ID =
      new ExtensionId<>() {
        @Override
        public UnknownTypes createExtension(ActorSystem<?> system) {
          return new UnknownTypes(StoreNode.get(system), Steps.of(system));
        }
      };

  private final StoreNode node;
  private final Steps steps;
  private final Set<String> checked = ConcurrentHashMap.newKeySet();

  private UnknownTypes(StoreNode node, Steps steps) {
    this.node = node;
    this.steps = steps;
  }

  public static UnknownTypes get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Looks for a type after a while. Returns at once. */
  public void check(Slot reader, String type) {
    if (checked.size() < MAX_TYPES && checked.add(type)) {
      steps
          .pause(PATIENCE)
          .thenCompose(later -> isKnown(type))
          .whenComplete((isKnown, failure) -> {
            if (failure != null) {
              checked.remove(type); // the worker's next start looks again
            } else if (!isKnown) {
              warn(reader, type);
            }
          });
    }
  }

  /** Persistent actors that are no entities have types too, so the shards are asked. */
  private CompletionStage<Boolean> isKnown(String type) {
    if (started().contains(type)) {
      return CompletableFuture.completedStage(true);
    }
    return node.shards()
        .open()
        .thenCompose(open -> Stages.all(open.all().stream().map(shard -> hasEntity(shard, type))))
        .thenApply(answers -> answers.contains(true));
  }

  private static CompletionStage<Boolean> hasEntity(Shard shard, String type) {
    ReadEntities.Builder first = ReadEntities.newBuilder().setType(type).setLimit(1);
    return shard
        .readRows(Query.newBuilder().setEntities(first))
        .thenApply(it -> it.getListing().getRowsCount() > 0 || it.getListing().hasCompleteTo());
  }

  private Set<String> started() {
    return node.health().candidates().values().stream()
        .flatMap(candidate -> candidate.types().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void warn(Slot reader, String type) {
    LOG.warn(
        "The {} reads the entity type {}, which no node has started, and of which the store has no"
            + " entity. Check the spelling: the type is the part of a persistence id before the |."
            + " The nodes have started {}",
        reader,
        Printable.of(type),
        started().stream().map(Printable::of).toList());
  }
}
