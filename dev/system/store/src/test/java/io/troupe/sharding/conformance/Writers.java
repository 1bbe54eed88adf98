package io.troupe.sharding.conformance;

import io.troupe.rig.samples.Note;
import io.troupe.testkit.multijvm.Waiting;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Entities in all shards that keep them busy: each persists an event, and names its node. */
final class Writers extends Note {
  private static final EntityTypeKey<Write> TYPE = EntityTypeKey.create(Write.class, "Writer");
  private static final int ENTITIES = 16;

  private final String node;

  private Writers(String id, String node) {
    super(PersistenceId.of(TYPE.name(), id));
    this.node = node;
  }

  static Entity<Write, ?> entity() {
    return Entity.of(
        TYPE,
        entity ->
            Behaviors.setup(context ->
                new Writers(entity.getEntityId(), context.getSystem().address().toString())));
  }

  /** Has every entity write once, and returns their nodes. */
  static List<String> writeOnce(ClusterSharding sharding) {
    List<CompletionStage<String>> asked =
        IntStream.range(0, ENTITIES)
            .mapToObj(id ->
                sharding
                    .entityRefFor(TYPE, "w" + id)
                    .<String>ask(replyTo -> new Write("write", replyTo), Run.TIMEOUT))
            .toList();
    return asked.stream().map(Waiting::get).toList();
  }

  @Override
  protected List<String> eventsOf(String text) {
    return List.of(node);
  }
}
