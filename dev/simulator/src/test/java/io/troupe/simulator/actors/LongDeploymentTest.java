package io.troupe.simulator.actors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.ReadKeptViews;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.Loss;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two releases run side by side for longer than a shard keeps a view that its leader lacks. */
@Tag("ci")
class LongDeploymentTest {
  private static final String SETTINGS = "troupe.sharding { shards = 3, views.drop-after = 10s }";
  private static final View<String> VIEW = View.of("words", String.class);
  private static final EntityTypeKey<String> KEPT = EntityTypeKey.create(String.class, "Kept");
  private static final EntityTypeKey<String> REMOVED = EntityTypeKey.create(String.class, "Gone");
  private static final int ENTITIES = 12;

  @Test
  void a_view_keeps_the_rows_of_a_removed_type_until_no_leader_has_the_type() {
    new StoreWorld(3, "ring", SETTINGS, entity -> Behaviors.ignore(), LongDeploymentTest::deploy)
        .run();
  }

  private static void deploy(StoreWorld world) {
    for (int node = 0; node < 3; node++) {
      start(world, node, KEPT);
      start(world, node, REMOVED);
    }
    for (int id = 0; id < ENTITIES; id++) {
      ReplicatedSharding.get(world.life(0).system()).entityRefFor(REMOVED, "e" + id).tell("word");
    }
    world.pass(ofSeconds(5));

    restartWithoutType(world, 1);
    world.await("the leaders are not spread", () -> world.areLeadersSpread(0));
    world.pass(ofSeconds(25));
    assertThat(rowsAt(world, 0)).isEqualTo(ENTITIES);
    assertThat(rowsAt(world, 1)).isEqualTo(ENTITIES);

    restartWithoutType(world, 0);
    restartWithoutType(world, 2);
    world.pass(ofSeconds(25));
    assertThat(rowsAt(world, 0)).isZero();
    Query.Builder kept = Query.newBuilder().setKeptViews(ReadKeptViews.getDefaultInstance());
    for (Shard shard : world.shardsAt(0)) {
      assertThat(resultOf(world, shard.readRows(kept)).getKeptViews().getViewsList())
          .extracting(KeptView::getType)
          .containsExactly(KEPT.name());
    }
  }

  private static void restartWithoutType(StoreWorld world, int node) {
    world.all().get(node).crash(Loss.NOTHING);
    world.pass(ofSeconds(3));
    world.all().get(node).restart();
    start(world, node, KEPT);
    world.pass(ofSeconds(3));
  }

  private static void start(StoreWorld world, int node, EntityTypeKey<String> type) {
    ReplicatedSharding.get(world.life(node).system())
        .init(
            Entity.of(type, it -> new Word(PersistenceId.of(type.name(), it.getEntityId()))),
            DurableEffects.ofEvents(type, String.class, String.class)
                .view(VIEW, (word, rows) -> rows.put(ViewKey.of(word), word)));
  }

  private static int rowsAt(StoreWorld world, int node) {
    return resultOf(world, Views.get(world.life(node).system()).read(VIEW.all())).rows().size();
  }

  private static <T> T resultOf(StoreWorld world, CompletionStage<T> read) {
    CompletableFuture<T> result = read.toCompletableFuture();
    world.await("a read has no answer", result::isDone);
    return result.join();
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
