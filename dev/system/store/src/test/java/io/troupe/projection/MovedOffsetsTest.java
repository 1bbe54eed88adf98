package io.troupe.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import io.troupe.rig.Jobs;
import io.troupe.rig.Rig;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.ProjectionStatus.State;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Offsets in a backup and in an export. Both have the events 1 to 12, and two paused projections:
 * one by tag that has handled 1 to 4, and one in three slice ranges that has handled 1 to 8.
 */
@Tag("ci")
class MovedOffsetsTest {
  private static final String OTHER = "troupe.persistence.leveldb.journal";
  private static final String OTHER_STATES = "troupe.persistence.leveldb.durable-state";

  private static final Duration TIMEOUT = Waiting.PATIENCE;

  @TempDir private static Path files;

  private final Seen byTag = new Seen();
  private final Seen bySlices = new Seen();

  @BeforeAll
  static void fill(@TempDir Path directory) {
    MovedOffsetsTest old = new MovedOffsetsTest();
    try (Rig cluster = old.cluster(directory, otherJournal()).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      Cart.add(system, "tea", 1, 4);
      old.byTag.awaitOnce(1, 4);
      pause(system, "tea");
      Waiting.get(ProjectionWorkers.get(system).changeRanges("sliced", 3));
      Cart.add(system, "tea", 5, 8);
      old.bySlices.awaitOnce(1, 8);
      pause(system, "sliced");
      Cart.add(system, "tea", 9, 12);
      ShardingAdmin admin = ShardingAdmin.get(system);
      Jobs.done(admin.backup(files.resolve("backups").toUri(), true, progress -> {}));
      Jobs.done(admin.export(files.resolve("all.jsonl"), progress -> {}));
      var copied =
          Jobs.done(
              admin.copyTo(
                  Optional.of(OTHER), Optional.empty(), Optional.of(OTHER_STATES), progress -> {}));
      assertThat(copied.states()).as("offsets stay behind").isZero();
    }
  }

  private static String otherJournal() {
    return "troupe.persistence.leveldb.journal.dir = \"%s\"".formatted(files.resolve("other"));
  }

  private Rig.Builder cluster(Path directory, String settings) {
    return Rig.of(1, directory)
        .settings(ConfigFactory.parseResources("projection.conf"))
        .settings(settings)
        .onStart(Cart::init)
        .onStart(system -> {
          ProjectionWorkers workers = ProjectionWorkers.get(system);
          workers.init("tea", 1, number -> byTag.byTag(system, "tea"));
          workers.initBySlices("sliced", 2, range -> bySlices.bySlices(system, range, "tea"));
        });
  }

  private static void pause(ActorSystem<?> system, String name) {
    Waiting.get(new StoredProjections(system).slots(name)).forEach(it -> Waiting.get(it.pause()));
  }

  private void goOn(ActorSystem<?> system) {
    assertThat(Seen.await(system, "sliced", it -> it.state() == State.PAUSED)).hasSize(3);
    Cart.add(system, "tea", 13, 15);
    for (String name : new String[] {"tea", "sliced"}) {
      Waiting.get(new StoredProjections(system).slots(name))
          .forEach(it -> Waiting.get(it.resume()));
      Seen.awaitCaughtUp(system, name);
    }
    byTag.awaitOnce(5, 15);
    bySlices.awaitOnce(9, 15);
  }

  @Test
  void projections_go_on_after_a_restore_into_other_shards(@TempDir Path directory) {
    try (Rig cluster =
        cluster(directory, "troupe.sharding { shards = 5, bootstrap = command }").startUnready()) {
      ActorSystem<?> system = cluster.system("node-1");

      Jobs.done(
          ShardingAdmin.get(system).restore(files.resolve("backups").toUri(), progress -> {}));

      goOn(system);
    }
  }

  @Test
  void running_projections_go_on_after_an_import_that_is_repeated(@TempDir Path directory) {
    try (Rig cluster = cluster(directory, "troupe.sharding.shards = 5").start()) {
      ActorSystem<?> system = cluster.system("node-1");
      Seen.await(system, "tea", it -> it.state() == State.RUNNING);

      for (int run = 0; run < 2; run++) {
        var copied =
            Jobs.done(
                ShardingAdmin.get(system).importFrom(files.resolve("all.jsonl"), progress -> {}));
        assertThat(copied.refused()).isEmpty();
        assertThat(copied.warnings()).isEmpty();
      }

      goOn(system);
    }
  }

  @Test
  void projections_wait_for_an_import_that_was_interrupted_after_its_events(
      @TempDir Path directory) {
    try (Rig cluster = cluster(directory, "").start()) {
      Path file = files.resolve("all.jsonl");
      CompletableFuture<Boolean> hasEvents = new CompletableFuture<>();
      CompletableFuture<Boolean> isKilled = new CompletableFuture<>();
      ActorSystem<?> first = cluster.system("node-1");
      ShardingAdmin.get(first)
          .importFrom(
              file,
              progress -> {
                if (progress.step().startsWith("writing snapshots")) {
                  hasEvents.complete(true);
                  isKilled.join();
                }
              });
      Waiting.get(hasEvents);

      first.classicSystem().registerOnTermination(() -> isKilled.complete(true));
      cluster.kill("node-1");
      ActorSystem<?> system = cluster.start("node-1");
      Seen.await(system, "tea", it -> it.state() == State.IMPORTING);

      Jobs.done(ShardingAdmin.get(system).importFrom(file, progress -> {}));

      goOn(system);
    }
  }

  @Test
  void a_projection_starts_from_its_offset_in_a_journal_that_has_moved_in(@TempDir Path directory) {
    try (Rig cluster = cluster(directory, otherJournal()).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);
      CopySource source = CopySource.empty().withJournal(OTHER).withTags(List.of("tea"));
      Jobs.done(admin.copyFrom(source, progress -> {}));
      Offset offset = Waiting.get(admin.offsetsOfCopy(OTHER)).get("tea");
      ProjectionId id = ProjectionId.of("moved", "all");
      ProjectionWorkers workers = ProjectionWorkers.get(system);
      Seen moved = new Seen();

      assertThat(warningsOf(id, () -> Waiting.get(workers.startFrom(id, offset))))
          .singleElement()
          .asString()
          .contains("no rows have moved", "ProjectionWorkers.moveIn");
      workers.init(
          "moved",
          1,
          number ->
              ReplicatedProjection.atLeastOnce(id, Seen.tagged(system, "tea"), moved::handler));

      Seen.awaitCaughtUp(system, "moved");
      Cart.add(system, "tea", 13, 15);
      moved.awaitOnce(13, 15);
    }
  }

  private static List<String> warningsOf(ProjectionId id, Runnable work) {
    Logger log = (Logger) LoggerFactory.getLogger(ProjectionSlot.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.list = new CopyOnWriteArrayList<>();
    lines.start();
    log.addAppender(lines);
    try {
      work.run();
    } finally {
      log.detachAppender(lines);
    }
    return lines.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(line -> line.contains("projection " + id.name() + " "))
        .toList();
  }

  private record Row(String item, long total) {}

  private static CompletionStage<Done> moveIn(
      ActorSystem<?> system, Map<ProjectionId, Offset> offsets, Source<Row, ?> rows) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    return ProjectionWorkers.get(system)
        .moveIn(
            offsets,
            rows,
            Row::item,
            (row, key) ->
                sharding
                    .entityRefOnce(Item.TYPE, row.item(), key)
                    .<Done>ask(replyTo -> new Item.SetTotal(row.total(), replyTo), TIMEOUT));
  }

  private static void startTotals(ActorSystem<?> system, ProjectionId id) {
    Handler<EventEnvelope<Cart.Added>> count =
        Handler.fromFunction(it ->
            ReplicatedSharding.get(system)
                .entityRefOnce(Item.TYPE, it.event().item(), EventKeys.of(id.name(), it))
                .ask(replyTo -> new Item.Count(it.event().quantity(), replyTo), TIMEOUT));
    ProjectionWorkers.get(system)
        .init(
            id.name(),
            1,
            number ->
                ReplicatedProjection.atLeastOnce(id, Seen.tagged(system, "tea"), () -> count));
  }

  @Test
  void totals_go_on_from_their_rows_although_moves_fail_overlap_and_are_repeated(
      @TempDir Path directory) {
    try (Rig cluster = cluster(directory, otherJournal()).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      Item.init(system);
      ShardingAdmin admin = ShardingAdmin.get(system);
      CopySource source = CopySource.empty().withJournal(OTHER).withTags(List.of("tea"));
      Jobs.done(admin.copyFrom(source, progress -> {}));
      Offset offset = Waiting.get(admin.offsetsOfCopy(OTHER)).get("tea");
      ProjectionId id = ProjectionId.of("totals", "all");
      Map<ProjectionId, Offset> offsets = Map.of(id, offset);
      // The table has also counted events that are deleted.
      Source<Row, NotUsed> table = Source.from(List.of(new Row("tea", 1078), new Row("rum", 5)));
      Source<Row, NotUsed> away = Source.failed(new IllegalStateException("the table is away"));

      assertThatThrownBy(() -> Waiting.get(moveIn(system, offsets, away)))
          .hasMessageContaining("the table is away");
      startTotals(system, id);
      Cart.add(system, "tea", 13, 15);
      Seen.await(system, "totals", it -> it.state() == State.IMPORTING && it.lag().isPresent());

      CompletableFuture<Done> isReading = new CompletableFuture<>();
      CompletableFuture<Source<Row, NotUsed>> lateRows = new CompletableFuture<>();
      CompletionStage<Done> slowNode =
          moveIn(
              system,
              offsets,
              Source.completionStageSource(lateRows)
                  .mapMaterializedValue(it -> isReading.complete(Done.done())));
      Waiting.get(isReading);
      Runnable quickNode =
          () -> {
            Waiting.get(moveIn(system, offsets, table));
            Waiting.until("the total", () -> Item.total(system, "tea"), total -> total == 1120);
          };
      assertThat(warningsOf(id, quickNode)).isEmpty();
      lateRows.complete(table);
      Waiting.get(slowNode);
      Waiting.get(moveIn(system, offsets, away));

      assertThat(Item.total(system, "tea")).isEqualTo(1078 + 13 + 14 + 15);
      assertThat(Item.total(system, "rum")).isEqualTo(5);

      byTag.awaitOnce(1, 15);
      Map<ProjectionId, Offset> begun = Map.of(ProjectionId.of("tea", "all"), offset);
      assertThatThrownBy(() -> Waiting.get(moveIn(system, begun, table)))
          .hasMessageContaining("has begun without the rows");

      Object now = Seen.awaitCaughtUp(system, "tea").get(0).offset().orElseThrow();
      ProjectionWorkers workers = ProjectionWorkers.get(system);
      Seen mails = new Seen();
      Waiting.get(workers.moveInWithoutRows(Map.of(ProjectionId.of("mails", "0-1023"), now)));
      workers.initBySlices("mails", 1, range -> mails.bySlices(system, range, "tea"));
      Cart.add(system, "tea", 16, 17);
      mails.awaitOnce(16, 17);

      ProjectionId translated = ProjectionId.of("translated", "0-1023");
      assertThat(warningsOf(translated, () -> Waiting.get(workers.startFrom(translated, now))))
          .hasSize(1);
    }
  }

  @Test
  void an_import_skips_no_event_that_the_store_has_of_its_own(@TempDir Path directory) {
    try (Rig cluster = cluster(directory, "").start()) {
      ActorSystem<?> system = cluster.system("node-1");
      Seen.await(system, "tea", it -> it.state() == State.RUNNING);
      pause(system, "tea");
      Cart.add(system, "tea", 13, 13);

      var copied =
          Jobs.done(
              ShardingAdmin.get(system).importFrom(files.resolve("all.jsonl"), progress -> {}));
      Waiting.get(new StoredProjections(system).slot("tea", "all").resume());

      assertThat(copied.warnings())
          .singleElement()
          .asString()
          .contains("[sliced, tea] are left out");
      byTag.awaitOnce(1, 13);
      bySlices.awaitOnce(1, 13);
    }
  }

  @Test
  void an_import_skips_no_event_for_a_source_whose_query_is_unknown(@TempDir Path directory) {
    Path file = directory.resolve("hidden.jsonl");
    try (Rig old =
        Rig.of(1, directory.resolve("old"))
            .settings(ConfigFactory.parseResources("projection.conf"))
            .onStart(Cart::init)
            .start()) {
      ActorSystem<?> system = old.system("node-1");
      Cart.add(system, "tea", 1, 1);
      // An offset that is stored without a query, as that of an application's own source is.
      Offset offset = Offset.sequence(TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()));
      Waiting.get(ProjectionWorkers.get(system).startFrom(ProjectionId.of("tea", "all"), offset));
      Jobs.done(ShardingAdmin.get(system).export(file, progress -> {}));
    }
    try (Rig next =
        Rig.of(1, directory.resolve("next"))
            .settings(ConfigFactory.parseResources("projection.conf"))
            .onStart(Cart::init)
            .start()) {
      ActorSystem<?> system = next.system("node-1");
      Cart.add(system, "tea", 2, 2);

      var copied = Jobs.done(ShardingAdmin.get(system).importFrom(file, progress -> {}));
      ProjectionWorkers.get(system).init("tea", 1, number -> byTag.byTag(system, "tea"));

      assertThat(copied.warnings()).singleElement().asString().contains("[tea] are left out");
      byTag.awaitOnce(1, 2);
    }
  }
}
