package io.troupe.simulator.actors;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.ViewPage;
import io.troupe.sharding.ViewRow;
import io.troupe.sharding.Views;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.actors.ChangedViewTest.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.Test;

/** The first node reads pages, for which it asks each other leader's node once. */
@Steps.Given(settings = "troupe.sharding.shards = 7")
class ViewBatchesTest extends StoreSteps {
  private static final String PATH = "/system/troupe-views";
  private static final View<String> VIEW = View.of("words", String.class).withVersion(1);
  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Word");
  private static final int ENTITIES = 20;

  private final List<Parcel> parcels = new ArrayList<>();

  @Override
  void prepare() {
    IntStream.range(0, world.all().size()).forEach(this::start);
    world.pass(ofSeconds(2));
    world.awaitSpreadLeaders(0);
    writeAll("old");
    world.lose(parcel -> parcel.isFor(PATH) && !parcels.add(parcel));
  }

  @Test
  void a_page_takes_one_question_and_one_answer_for_each_other_node() {
    assertThat(shardsThatAPageAsksItself()).isEqualTo(shardsLedByTheFirstNode());
    assertThat(parcels).hasSize(2 * 2);
  }

  @Test
  @Given(settings = "troupe.compatibility.max-level = 7")
  void below_level_8_a_page_asks_each_shard() {
    assertThat(shardsThatAPageAsksItself()).isEqualTo(7);
    assertThat(parcels).isEmpty();
  }

  @Test
  void a_page_is_whole_if_all_questions_are_lost() {
    world.lose(parcel -> parcel.isFor(PATH));

    assertThat(shardsThatAPageAsksItself()).isEqualTo(7);
  }

  @Test
  void rows_that_do_not_fit_into_an_answer_are_read_from_their_shards() {
    String large = "x".repeat(30_000);
    writeAll(large);

    assertWhole(read(), large);
    assertThat(parcels).hasSize(2 * 2).allMatch(it -> it.sizeBytes() < 129 << 10);
  }

  @Test
  void a_page_is_whole_if_a_node_dies_with_its_question() {
    CompletableFuture<ViewPage<String>> page = read();
    world.kill(1);

    assertWhole(page, "old");
  }

  @Test
  void a_late_answer_to_an_earlier_run_of_the_node_gives_no_old_rows() {
    world.restartAfter(0, ofSeconds(3));
    startAndSettle(0);
    parcels.clear();
    assertWhole(read(), "old");
    List<Parcel> late = List.copyOf(parcels);
    world.restartAfter(0, ofSeconds(3));
    startAndSettle(0);
    writeAll("new");

    world.lose(parcel -> parcel.isFor(PATH));
    CompletableFuture<ViewPage<String>> page = read();
    world.pass(ofMillis(10));
    late.forEach(parcel -> parcel.deliverTo(world.system(0)));

    assertWhole(page, "new");
  }

  private long shardsThatAPageAsksItself() {
    List<Long> before = world.shardsAt(0).stream().map(Shard::readCount).toList();
    assertWhole(read(), "old");
    return world.shardsAt(0).stream()
        .filter(it -> it.readCount() > before.get(it.number()))
        .count();
  }

  private long shardsLedByTheFirstNode() {
    return world.shardsAt(0).stream()
        .filter(it -> it.preferredLeader().equals(world.nodes().getFirst()))
        .count();
  }

  private CompletableFuture<ViewPage<String>> read() {
    return Views.get(world.system(0)).read(VIEW.all().limit(ENTITIES)).toCompletableFuture();
  }

  private void assertWhole(CompletableFuture<ViewPage<String>> page, String value) {
    assertThat(world.get(page).rows())
        .extracting(ViewRow::value)
        .hasSize(ENTITIES)
        .containsOnly(value);
  }

  private void writeAll(String value) {
    for (int id = 0; id < ENTITIES; id++) {
      world.sharding(0).entityRefFor(TYPE, "e" + id).tell(value);
    }
    world.pass(ofSeconds(3));
  }

  private void startAndSettle(int node) {
    start(node);
    world.pass(ofSeconds(3));
    world.awaitSpreadLeaders(node);
  }

  private void start(int node) {
    world
        .sharding(node)
        .init(
            Entity.of(TYPE, it -> new Word(PersistenceId.of(TYPE.name(), it.getEntityId()))),
            DurableEffects.ofEvents(TYPE, String.class, String.class)
                .view(VIEW, (word, rows) -> rows.put(ViewKey.of("all"), word)));
  }
}
