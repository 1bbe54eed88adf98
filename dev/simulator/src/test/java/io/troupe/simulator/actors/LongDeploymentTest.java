package io.troupe.simulator.actors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.ReadKeptViews;
import io.troupe.sharding.internal.shard.client.Shard;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two releases run side by side for longer than a shard keeps a view that its leader lacks. */
@Steps.Given(settings = "troupe.sharding { shards = 3, views.drop-after = 10s }")
@Tag("full")
class LongDeploymentTest extends StoreSteps {
  private static final View<String> VIEW = View.of("words", String.class);
  private static final EntityTypeKey<String> KEPT = EntityTypeKey.create(String.class, "Kept");
  private static final EntityTypeKey<String> REMOVED = EntityTypeKey.create(String.class, "Gone");
  private static final int ENTITIES = 12;

  @Test
  void a_view_keeps_the_rows_of_a_removed_type_until_no_leader_has_the_type() {
    for (int node = 0; node < 3; node++) {
      start(node, KEPT);
      start(node, REMOVED);
    }
    for (int id = 0; id < ENTITIES; id++) {
      world.sharding(0).entityRefFor(REMOVED, "e" + id).tell("word");
    }
    world.pass(ofSeconds(5));

    restartWithoutType(1);
    world.awaitSpreadLeaders(0);
    world.pass(ofSeconds(25));
    assertThat(rowsAt(0)).isEqualTo(ENTITIES);
    assertThat(rowsAt(1)).isEqualTo(ENTITIES);

    restartWithoutType(0);
    restartWithoutType(2);
    world.pass(ofSeconds(25));
    assertThat(rowsAt(0)).isZero();
    Query.Builder kept = Query.newBuilder().setKeptViews(ReadKeptViews.getDefaultInstance());
    for (Shard shard : world.shardsAt(0)) {
      assertThat(world.get(shard.readRows(kept)).getKeptViews().getViewsList())
          .extracting(KeptView::getType)
          .containsExactly(KEPT.name());
    }
  }

  private void restartWithoutType(int node) {
    world.restartAfter(node, ofSeconds(3));
    start(node, KEPT);
    world.pass(ofSeconds(3));
  }

  private void start(int node, EntityTypeKey<String> type) {
    world
        .sharding(node)
        .init(
            Entity.of(type, it -> new Word(PersistenceId.of(type.name(), it.getEntityId()))),
            DurableEffects.ofEvents(type, String.class, String.class)
                .view(VIEW, (word, rows) -> rows.put(ViewKey.of(word), word)));
  }

  private int rowsAt(int node) {
    return world.get(Views.get(world.system(node)).read(VIEW.all())).rows().size();
  }

  private static final class Word extends EventSourcedBehavior<String, String, String> {
    Word(PersistenceId id) {
      super(id);
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, word) -> Effect().persist(word);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, word) -> word;
    }
  }
}
