package io.troupe.simulator.actors;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.ViewRow;
import io.troupe.sharding.Views;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.StoredViews;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Test;

/** Releases of an application whose view keeps its name and version, and changes its function. */
@Steps.Given(settings = "troupe.sharding.shards = 3")
class ChangedViewTest extends StoreSteps {
  private static final View<String> VIEW = View.of("words", String.class);
  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Word");
  private static final int ENTITIES = 12;

  private final AtomicInteger calls = new AtomicInteger();

  private final View.RowMaker<String, String> first =
      (word, rows) -> rows.put(ViewKey.of(word), counted("first"));

  private final View.RowMaker<String, String> second =
      (word, rows) -> rows.put(ViewKey.of(word), counted("second"));

  private String counted(String value) {
    calls.incrementAndGet();
    return value;
  }

  @Test
  void a_changed_function_makes_all_rows_again_when_all_nodes_have_it_and_only_then() {
    begin(VIEW);

    roll(VIEW, first, 0, 1, 2);
    roll(VIEW, second, 0, 0);
    world.pass(ofSeconds(15));
    assertThat(calls).as("rows made by the same code, or beside other code").hasValue(0);

    roll(VIEW, second, 1, 2);
    world.pass(ofSeconds(15));
    assertThat(valuesAt(0)).containsOnly("second");
    assertThat(calls).hasValue(ENTITIES);
  }

  @Test
  void a_function_that_captures_the_name_of_its_node_makes_all_rows_again() {
    begin(VIEW);

    for (int node = 0; node < 3; node++) {
      String name = "node-" + node;
      roll(VIEW, (word, rows) -> rows.put(ViewKey.of(word), name.substring(0, 4)), node);
    }
    world.pass(ofSeconds(15));

    assertThat(valuesAt(0)).containsOnly("node");
  }

  @Test
  void health_names_a_view_whose_leaders_have_different_functions_for_long() {
    begin(VIEW);

    roll(VIEW, second, 0);
    world.pass(ofMinutes(1));
    assertThat(findings()).isEmpty();

    world.pass(ofMinutes(10));
    assertThat(findings()).isNotEmpty().allMatch(it -> it.remedy().contains("withVersion"));

    roll(VIEW, second, 1, 2);
    world.pass(ofSeconds(15));
    assertThat(findings()).isEmpty();
  }

  private List<Finding> findings() {
    return world.admin(0).health().stream()
        .flatMap(health -> health.findings().stream())
        .filter(it -> it.code().equals("view-incomplete"))
        .toList();
  }

  @Test
  void a_rollback_replaces_the_rows_that_the_other_release_has_written() {
    begin(VIEW);
    roll(VIEW, second, 0);
    writeAll();
    assertThat(valuesAt(1)).containsOnly("first", "second");

    roll(VIEW, first, 0);
    world.pass(ofSeconds(15));

    assertThat(valuesAt(0)).containsOnly("first");
  }

  @Test
  void an_explicit_version_keeps_its_rows_until_the_view_has_none() {
    begin(VIEW.withVersion(1));

    roll(VIEW.withVersion(1), second, 0, 1, 2);
    world.pass(ofSeconds(15));
    assertThat(valuesAt(0)).containsOnly("first");

    roll(VIEW, second, 0, 1, 2); // the rows have no digest, as those of an earlier release
    world.pass(ofSeconds(15));
    assertThat(valuesAt(0)).containsOnly("second");
  }

  @Test
  void an_entity_for_which_the_new_function_throws_keeps_its_rows_and_is_named() {
    begin(VIEW);

    roll(
        VIEW,
        (word, rows) -> rows.put(ViewKey.of(word), word.equals("e3") ? word.substring(9) : "new"),
        0,
        1,
        2);
    world.pass(ofSeconds(15));

    assertThat(valuesAt(0)).containsOnly("first", "new").containsOnlyOnce("first");
    StoredViews.Summary summary =
        world.get(StoredViews.ofOpenStore(world.system(0)).orElseThrow().list()).getFirst();
    assertThat(summary.isReady()).isTrue();
    assertThat(summary.failure().orElse("")).contains("Word|e3");
  }

  private void begin(View<String> view) {
    IntStream.range(0, 3).forEach(node -> start(node, view, first));
    world.pass(ofSeconds(2));
    writeAll();
    calls.set(0);
  }

  private void writeAll() {
    for (int id = 0; id < ENTITIES; id++) {
      world.sharding(0).entityRefFor(TYPE, "e" + id).tell("e" + id);
    }
    world.pass(ofSeconds(3));
  }

  /** Requires after each restart that all nodes can read the whole view. */
  private void roll(View<String> view, View.RowMaker<String, String> function, int... nodes) {
    for (int node : nodes) {
      world.restartAfter(node, ofSeconds(3));
      start(node, view, function);
      world.pass(ofSeconds(3));
      world.awaitSpreadLeaders(0);
      IntStream.range(0, 3).forEach(this::valuesAt);
    }
  }

  private void start(int node, View<String> view, View.RowMaker<String, String> function) {
    world
        .sharding(node)
        .init(
            Entity.of(TYPE, it -> new Word(PersistenceId.of(TYPE.name(), it.getEntityId()))),
            DurableEffects.ofEvents(TYPE, String.class, String.class).view(view, function));
  }

  private List<String> valuesAt(int node) {
    List<ViewRow<String>> rows = world.get(Views.get(world.system(node)).read(VIEW.all())).rows();
    assertThat(rows).hasSize(ENTITIES);
    return rows.stream().map(ViewRow::value).toList();
  }

  static final class Word extends EventSourcedBehavior<String, String, String> {
    Word(PersistenceId id) {
      super(id);
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (_, word) -> Effect().persist(word);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (_, word) -> word;
    }
  }
}
