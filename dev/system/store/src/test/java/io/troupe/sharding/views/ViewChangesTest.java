package io.troupe.sharding.views;

import static io.troupe.rig.Jobs.done;
import static io.troupe.sharding.views.ViewsTest.UNSEEN;
import static io.troupe.sharding.views.ViewsTest.all;
import static io.troupe.sharding.views.ViewsTest.ask;
import static io.troupe.sharding.views.ViewsTest.failureOf;
import static io.troupe.sharding.views.ViewsTest.start;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Note.Write;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.ViewNotReadyException;
import io.troupe.sharding.Views;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.StoredViews;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Views on nodes that declare different types, and across releases. */
@Tag("ci")
class ViewChangesTest {

  private static final View<Integer> VIEW = View.of("words", Integer.class);

  @TempDir private Path directory;

  private Rig.Builder oneNode(String name, String settings) {
    return Rig.of(1, directory.resolve(name)).settings(settings);
  }

  @Test
  void a_front_end_gets_the_rows_of_all_types_whichever_it_starts() {
    try (Rig cluster = oneNode("store", "").start()) {
      ActorSystem<?> node = cluster.system("node-1");
      get(ask(node, start(node, "One", VIEW), "1", "one"));
      get(ask(node, start(node, "Two", VIEW), "2", "two"));
      assertThat(all(node, VIEW.all())).containsExactly("one:1", "two:2");
      ActorSystem<?> front = cluster.start("front", NodeSettings.GUEST);

      start(front, "One", VIEW);
      assertThat(all(front, VIEW.all().limit(1))).containsExactly("one:1", "two:2");

      start(front, "Added", VIEW);
      assertThat(all(front, VIEW.all())).containsExactly("one:1", "two:2");
      get(Views.get(front).whenReady(VIEW, UNSEEN));
    }
  }

  @Test
  @Tag("full")
  void a_view_stays_readable_while_one_node_of_three_adds_a_type() {
    try (Rig cluster = Rig.of(3, directory).onStart(on -> start(on, "One", VIEW)).start()) {

      ActorSystem<?> node = cluster.system("node-1");
      get(ask(node, EntityTypeKey.create(Write.class, "One"), "1", "one"));
      get(Views.get(node).whenReady(VIEW, UNSEEN));

      for (ActorSystem<?> upgraded : cluster.systems()) {
        start(upgraded, "Added", VIEW);
        cluster.systems().forEach(on -> assertThat(all(on, VIEW.all())).containsExactly("one:1"));
        assertThat(get(StoredViews.ofOpenStore(node).orElseThrow().list()))
            .singleElement()
            .matches(StoredViews.Summary::isReady);
      }
    }
  }

  @Test
  @Tag("full")
  void a_type_leaves_a_view_long_before_its_rows_are_dropped_and_can_come_back() {
    try (Rig cluster = oneNode("store", "troupe.sharding.views.drop-after = 40s").start()) {
      ActorSystem<?> first = cluster.system("node-1");
      get(ask(first, start(first, "One", VIEW), "1", "one"));
      get(ask(first, start(first, "Two", VIEW), "2", "two"));
      get(Views.get(first).whenReady(VIEW, UNSEEN));
      cluster.stop("node-1");

      ActorSystem<?> second = cluster.startUnready("node-1");
      start(second, "One", VIEW);
      get(ask(second, start(second, "Two", effects -> effects), "2", "unseen"));
      assertThat(all(second, VIEW.all())).containsExactly("one:1");
      cluster.stop("node-1");

      ActorSystem<?> third = cluster.startUnready("node-1");
      List.of("One", "Two").forEach(type -> start(third, type, VIEW));
      assertThat(all(third, VIEW.all())).containsExactly("one:1", "unseen:2");
      untilAsserted(() ->
          assertThat(get(StoredViews.ofOpenStore(third).orElseThrow().list()))
              .flatMap(StoredViews.Summary::types)
              .containsExactly("One", "Two"));
    }
  }

  @Test
  @Tag("full")
  void a_view_stays_readable_through_a_release_that_declares_both_versions() {
    View<Integer> second = VIEW.withVersion(2);
    View.RowMaker<Object, Integer> plain = (text, rows) -> rows.put(ViewKey.of(text), 1);
    View.RowMaker<Object, Integer> changed = (text, rows) -> rows.put(ViewKey.of(text + "!"), 2);
    try (Rig cluster = Rig.of(3, directory).start()) {
      cluster.systems().forEach(on -> start(on, "One", it -> it.view(VIEW, plain)));
      get(Views.get(cluster.system("node-1")).whenReady(VIEW, UNSEEN));

      roll(cluster, it -> it.view(VIEW, plain).view(second, changed), VIEW, "");
      get(Views.get(cluster.system("node-1")).whenReady(second, UNSEEN));
      roll(cluster, it -> it.view(second, changed), second, "!");
    }
  }

  /** After each restart, writes to some entities, and requires their rows on all nodes. */
  private static void roll(
      Rig cluster,
      UnaryOperator<DurableEffects<Write, Void, Object>> release,
      View<Integer> view,
      String suffix) {
    List<String> ids = List.of("a", "b", "c", "d", "e", "f");
    for (String name : cluster.nodes()) {
      cluster.stop(name);
      ActorSystem<?> node = cluster.startUnready(name);
      EntityTypeKey<Write> type = start(node, "One", release);
      ids.forEach(id -> get(ask(node, type, id, name)));
      List<String> rows = ids.stream().map(id -> name + suffix + ":" + id).toList();
      cluster.systems().forEach(on -> assertThat(all(on, view.all())).isEqualTo(rows));
    }
  }

  private String localSnapshots(String name) {
    return """
    pekko.persistence.snapshot-store.plugin = pekko.persistence.snapshot-store.local
    pekko.persistence.snapshot-store.local.dir = "%s"
    """
        .formatted(directory.resolve(name));
  }

  @Test
  @Tag("full")
  void a_build_reads_snapshots_of_another_plugin_and_refuses_a_restore_that_lacks_them() {
    URI backups = directory.resolve("backups").toUri();
    try (Rig cluster = oneNode("store", localSnapshots("snapshots")).start()) {
      ActorSystem<?> first = cluster.system("node-1");
      EntityTypeKey<Write> type = start(first, "Counted", effects -> effects);
      IntStream.range(0, 35).forEach(i -> get(ask(first, type, "a", "add")));
      EntityReader history = EntityReader.of(first, "Counted|a").orElseThrow();
      until("events are deleted", () -> get(history.events(1, 35)).items().size() < 35);
      cluster.stop("node-1");

      ActorSystem<?> second = cluster.startUnready("node-1");
      start(second, "Counted", VIEW);
      assertThat(all(second, VIEW.all())).containsExactly("35:a");
      done(ShardingAdmin.get(second).backup(backups, true, UNSEEN));
    }
    try (Rig cluster =
        oneNode("restored", localSnapshots("none") + "troupe.sharding.bootstrap = command")
            .startUnready()) {
      ActorSystem<?> node = cluster.system("node-1");
      start(node, "Counted", VIEW);
      done(ShardingAdmin.get(node).restore(backups, UNSEEN));

      assertThat(failureOf(Views.get(node).read(VIEW.all())))
          .isInstanceOf(ViewNotReadyException.class)
          .hasMessageContainingAll("Counted|a", "are deleted, and no snapshot");
    }
  }
}
