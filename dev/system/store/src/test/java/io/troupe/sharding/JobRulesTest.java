package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules that hold for every kind of job of {@link ShardingAdmin}. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("ci")
class JobRulesTest {
  private static final String NODE = "node-1";
  private static final String BUSY = "is running on node node-1: wait for its end";
  private static final String STOPPED = "node node-1 has stopped";
  private static final String AWAITS_RESTORE = "troupe.sharding.bootstrap = command";
  private static final String SNAPSHOTS = "pekko.persistence.snapshot-store.local";
  private static final String APART_FROM_CONSENSUS = ".*(troupe-job|sharding.plugin-dispatcher).*";
  private static final String PARTIAL_EXPORT = "glob:**.partial";
  private static final Path EXPORT =
      Path.of("../../../sharding/src/test/resources/golden/export-1.jsonl");
  private static final Consumer<Progress> UNSEEN = progress -> {};

  private enum Kind {
    IMPORT,
    EXPORT,
    COPY,
    BACKUP,
    ERASE,
    RESTORE,
    DRAIN,
    ADMIT,
    REPLACE,
    RECOVER
  }

  @TempDir private static Path directory;

  /** Has data. The last test stops it. */
  private static Rig store;

  @BeforeAll
  static void fillAndBackUp() {
    store = oneNode("store", SNAPSHOTS + ".dir = \"" + directory.resolve("snapshots") + '"');
    store.awaitReady();
    assertDone(start(Kind.IMPORT, store, UNSEEN));
    assertDone(start(Kind.BACKUP, store, UNSEEN));
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"IMPORT", "EXPORT", "COPY", "BACKUP", "RESTORE"})
  void a_job_keeps_out_a_second_of_its_kind_and_goes_on_if_its_consumer_throws(Kind kind) {
    try (Rig empty = kind == Kind.RESTORE ? oneNode("restored", AWAITS_RESTORE) : null;
        RudeConsumer consumer = new RudeConsumer()) {
      Rig node = empty == null ? store : empty;
      CompletionStage<? extends AdminResult<?>> first = consumer.hold(kind, node);

      assertRefused(start(kind, node, UNSEEN), BUSY);
      consumer.letGo();

      assertDone(first);
      assertThat(consumer.threads).allMatch(name -> name.matches(APART_FROM_CONSENSUS));
    }
  }

  /** Scala and Kotlin can throw this exception from a {@link Consumer}. */
  @ParameterizedTest
  @EnumSource(names = {"IMPORT", "EXPORT", "COPY", "BACKUP", "RESTORE"})
  void a_job_goes_on_if_its_consumer_throws_an_interrupted_exception(Kind kind) {
    try (Rig empty = kind == Kind.RESTORE ? oneNode("refilled", AWAITS_RESTORE) : null) {
      Rig node = empty == null ? store : empty;

      assertDone(start(kind, node, progress -> throwUndeclared(new InterruptedException())));
    }
  }

  @SuppressWarnings("unchecked")
  private static <E extends Exception> void throwUndeclared(Exception exception) throws E {
    throw (E) exception;
  }

  /** The entity does not exist, so these erasures ask its shard, but wait for no scrub. */
  @Test
  void erasures_run_side_by_side_and_go_on_if_their_consumer_throws() {
    try (RudeConsumer consumer = new RudeConsumer()) {
      CompletionStage<? extends AdminResult<?>> first = consumer.hold(Kind.ERASE, store);

      assertRefused(start(Kind.ERASE, store, UNSEEN), "nothing is stored");
      consumer.letGo();

      assertRefused(first, "nothing is stored");
      assertThat(consumer.threads).allMatch(name -> name.matches(APART_FROM_CONSENSUS));
    }
  }

  @Test
  void a_verification_goes_on_if_its_consumer_throws() throws IOException {
    RudeConsumer consumer = new RudeConsumer();
    consumer.letGo();

    assertThat(Backups.verify(target(), consumer)).isEmpty();
    assertThat(consumer.threads).isNotEmpty();
  }

  /**
   * The second founding node never starts, so each job waits for the placement. Changes of members
   * have no consumer of progress.
   */
  @Test
  void changes_of_members_run_side_by_side_and_no_job_begins_on_a_stopped_node() {
    try (Rig node = oneNode("alone", "troupe.sharding.founding-nodes = [node-1, node-2]")) {
      ShardingAdmin admin = ShardingAdmin.get(node.system(NODE));
      List<CompletionStage<? extends AdminResult<?>>> jobs = new ArrayList<>();
      for (Kind kind : List.of(Kind.DRAIN, Kind.ADMIT, Kind.REPLACE, Kind.RECOVER)) {
        jobs.add(start(kind, admin, UNSEEN));
        jobs.add(start(kind, admin, UNSEEN));
      }
      jobs.add(start(Kind.COPY, admin, UNSEEN));
      assertRefused(start(Kind.EXPORT, admin, UNSEEN), BUSY);
      assertRefused(start(Kind.IMPORT, admin, UNSEEN), BUSY);

      node.stop(NODE);

      jobs.forEach(JobRulesTest::assertEndedWithItsNode);
      for (Kind kind : Kind.values()) {
        assertRefused(start(kind, admin, UNSEEN), STOPPED);
      }
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void a_job_ends_with_its_node_even_if_its_consumer_blocks() {
    try (Rig empty = oneNode("unrestored", AWAITS_RESTORE);
        RudeConsumer consumer = new RudeConsumer()) {
      List<CompletionStage<? extends AdminResult<?>>> jobs =
          List.of(
              consumer.hold(Kind.BACKUP, store),
              consumer.hold(Kind.ERASE, store),
              consumer.hold(Kind.EXPORT, store),
              consumer.hold(Kind.RESTORE, empty),
              start(Kind.IMPORT, empty, UNSEEN)); // waits for the restore
      assertThat(directory).isDirectoryContaining(PARTIAL_EXPORT);

      store.stop(NODE);
      empty.stop(NODE);

      jobs.forEach(JobRulesTest::assertEndedWithItsNode);
      assertThat(directory).isDirectoryNotContaining(PARTIAL_EXPORT);
    }
  }

  /** Blocks until it is let go, and then throws at each report. */
  private static final class RudeConsumer implements Consumer<Progress>, AutoCloseable {
    private final Set<String> threads = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Boolean> isLetGo = new CompletableFuture<>();

    /** Starts a job, and returns when that job is blocked in this consumer. */
    CompletionStage<? extends AdminResult<?>> hold(Kind kind, Rig node) {
      CompletableFuture<Object> reported = new CompletableFuture<>();
      Consumer<Progress> noting = reported::complete;
      CompletionStage<? extends AdminResult<?>> job = start(kind, node, noting.andThen(this));
      job.thenAccept(reported::complete);
      assertThat(get(reported)).isInstanceOf(Progress.class);
      return job;
    }

    @Override
    public void accept(Progress progress) {
      threads.add(Thread.currentThread().getName());
      isLetGo.join();
      throw new AssertionError("thrown on purpose");
    }

    void letGo() {
      isLetGo.complete(true);
    }

    @Override
    public void close() {
      letGo();
    }
  }

  private static Rig oneNode(String name, String settings) {
    return Rig.of(1, directory.resolve(name)).settings(settings).startUnready();
  }

  private static URI target() {
    return directory.resolve("backups").toUri();
  }

  private static CompletionStage<? extends AdminResult<?>> start(
      Kind kind, Rig node, Consumer<Progress> progress) {
    return start(kind, ShardingAdmin.get(node.system(NODE)), progress);
  }

  private static CompletionStage<? extends AdminResult<?>> start(
      Kind kind, ShardingAdmin admin, Consumer<Progress> progress) {
    NodeId self = admin.self();
    Optional<String> journal = Optional.of("pekko.persistence.journal.inmem");
    return switch (kind) {
      case IMPORT -> admin.importFrom(EXPORT, progress);
      case EXPORT -> admin.export(directory.resolve("export-" + UUID.randomUUID()), progress);
      case COPY -> admin.copyTo(journal, Optional.of(SNAPSHOTS), Optional.empty(), progress);
      case BACKUP -> admin.backup(target(), true, progress);
      case ERASE -> admin.erase("Echo", "nobody", progress);
      case RESTORE -> admin.restore(target(), progress);
      case DRAIN -> admin.drain(self);
      case ADMIT -> admin.admit(self);
      case REPLACE -> admin.replace(self);
      case RECOVER -> admin.recover(List.of(self));
    };
  }

  private static void assertDone(CompletionStage<? extends AdminResult<?>> job) {
    assertThat(get(job)).isInstanceOf(AdminResult.Done.class);
  }

  private static void assertRefused(CompletionStage<? extends AdminResult<?>> job, String why) {
    assertThat(get(job)).isInstanceOf(AdminResult.Refused.class).asString().contains(why);
  }

  private static void assertEndedWithItsNode(CompletionStage<? extends AdminResult<?>> job) {
    assertThat(get(job)).isInstanceOf(AdminResult.Unknown.class).asString().contains(STOPPED);
  }
}
