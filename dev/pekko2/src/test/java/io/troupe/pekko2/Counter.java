package io.troupe.pekko2;

import io.troupe.testkit.multijvm.Waiting;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** Counts its commands. It is plain Pekko, and tags each event by the state that it leads to. */
final class Counter extends EventSourcedBehavior<Counter.Count, String, Integer> {
  static final EntityTypeKey<Count> TYPE = EntityTypeKey.create(Count.class, "Counter");

  static final String SWITCHED =
      """
      include required("troupe-switch")
      troupe.sharding { shards = 2, replicas = 1 }
      """;

  record Count(ActorRef<Integer> replyTo) {}

  private Counter(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  static void init(ActorSystem<?> system) {
    ClusterSharding.get(system).init(Entity.of(TYPE, it -> new Counter(it.getEntityId())));
  }

  static int count(ActorSystem<?> system, String id) {
    return Waiting.get(
        ClusterSharding.get(system).entityRefFor(TYPE, id).ask(Count::new, Waiting.PATIENCE));
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Count, String, Integer> commandHandler() {
    return (_, count) -> Effect().persist("counted").thenReply(count.replyTo(), now -> now);
  }

  @Override
  public EventHandler<Integer, String> eventHandler() {
    return (state, _) -> state + 1;
  }

  @Override
  public Set<String> tagsFor(Integer state, String event) {
    return Set.of("at-" + state);
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(2, 1);
  }
}
