package io.troupe.sharding.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.Config;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ReleaseRehearsal;
import io.troupe.sharding.ReleaseRehearsal.Finding;
import io.troupe.sharding.ReleaseRehearsal.Kind;
import io.troupe.sharding.ReleaseRehearsal.Result;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.rehearsal.Diary.Command;
import io.troupe.sharding.rehearsal.Diary.Invite;
import io.troupe.sharding.rehearsal.Diary.Noted;
import io.troupe.sharding.rehearsal.Diary.Page;
import io.troupe.sharding.rehearsal.Diary.Planned;
import io.troupe.sharding.rehearsal.Diary.Remind;
import io.troupe.sharding.rehearsal.Diary.Shared;
import io.troupe.sharding.rehearsal.Diary.Struck;
import io.troupe.sharding.rehearsal.Diary.Text;
import io.troupe.sharding.rehearsal.Diary.Thanks;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases are rehearsed against a chain that a node has written. The node has stopped. */
@Tag("full")
class ReleaseRehearsalTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private static Path directory;
  private static URI target;
  private static Backup full;

  @BeforeAll
  static void backUp() throws IOException {
    target = Files.createDirectory(directory.resolve("backups")).toUri();
    ActorSystem<?> node = startNode("");
    try {
      write(node, "anna", new Noted("a"), new Planned("b"));
      write(node, "bert", new Planned("c"));
      write(node, "erased", new Struck("secret"), new Planned("secret"));
      ShardingAdmin admin = ShardingAdmin.get(node);
      full = done(admin.backup(target, true, step -> {}));
      write(node, "anna", new Shared("carl"));
      write(node, "bert", new Struck("d"));
      done(admin.erase("Diary", "erased", step -> {}));
      assertThat(done(admin.backup(target, false, step -> {})).isFull()).isFalse();
    } finally {
      stop(node);
    }
  }

  private static ActorSystem<?> startNode(String settings) {
    Config config =
        Diary.config("pekko.actor.provider = local, troupe.sharding.shards = 2\n" + settings);
    ActorSystem<?> node = ActorSystem.create(Behaviors.empty(), "diaries", config);
    ReplicatedSharding.get(node).init(Diary.ENTITY, Diary.EFFECTS);
    return node;
  }

  private static void stop(ActorSystem<?> node) {
    node.terminate();
    node.getWhenTerminated().toCompletableFuture().join();
  }

  private static void write(ActorSystem<?> node, String id, Text... events) {
    for (Text event : events) {
      ReplicatedSharding.get(node)
          .entityRefOnce(Diary.TYPE, id, event.toString())
          .<Thanks>ask(replyTo -> new Diary.Write(event, replyTo), TIMEOUT)
          .toCompletableFuture()
          .join();
    }
  }

  private static <T> T done(CompletionStage<AdminResult<T>> stage) {
    AdminResult<T> result = stage.toCompletableFuture().join();
    assertThat(result).isInstanceOf(AdminResult.Done.class);
    return ((AdminResult.Done<T>) result).value();
  }

  /** Returns the setup of a release that does not have some classes. */
  static ActorSystemSetup without(Class<?>... gone) {
    ClassLoader loader =
        new ClassLoader(Diary.class.getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (Arrays.stream(gone).anyMatch(it -> it.getName().equals(name))) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }
        };
    return ActorSystemSetup.create(BootstrapSetup.create().withClassloader(loader));
  }

  /** Returns the diaries' effects with a view that notes each recovered state. */
  static DurableEffects<Command, Text, Page> noting(List<String> states) {
    return Diary.EFFECTS.view(Diary.PAGES, (page, rows) -> states.add(page.text()));
  }

  private static ReleaseRehearsal rehearsal(String settings) {
    return ReleaseRehearsal.of(target, Diary.config(settings));
  }

  @Test
  void a_good_release_passes_with_the_data_of_the_chosen_backup() throws IOException {
    List<String> states = new ArrayList<>();
    List<Progress> steps = new ArrayList<>();
    ReleaseRehearsal rehearsal = rehearsal("").withEntity(Diary.ENTITY, noting(states));

    Result newest = rehearsal.run(steps::add);

    assertThat(newest.passes()).as("%s", newest).isTrue();
    assertThat(newest.toString())
        .endsWith("Entities: 2, outbox messages: 1, timers: 1, replies: 5");
    assertThat(states).containsExactlyInAnyOrder("abcarl", "cd");
    assertThat(steps)
        .map(Progress::step)
        .startsWith("loading records")
        .endsWith("checking records");
    assertThat(steps).last().matches(it -> it.done() > 0 && it.done() == it.total());
    assertThat(rehearsal.withBackup(full.id()).run(step -> {}))
        .as("without the entity that the later backup knows as erased")
        .isEqualTo(new Result(full, 2, 0, 2, 3, List.of(), List.of()));
  }

  @Test
  void an_encrypted_backup_is_read_with_the_key_file_of_the_configuration() throws IOException {
    Path keys = directory.resolve("keys.json");
    Backups.createKeyFile(keys);
    URI encrypted = directory.resolve("encrypted").toUri();
    try (BackupTarget from = Targets.open(target);
        BackupTarget to = Targets.open(encrypted, Optional.of(keys))) {
      for (BackupTarget.Entry object : from.list("")) {
        to.create(object.name(), Files.readAllBytes(Path.of(target).resolve(object.name())));
      }
    }
    Config config = Diary.config("troupe.sharding.backup.key-file = \"" + keys + "\"");

    Result result =
        ReleaseRehearsal.of(encrypted, config)
            .withEntity(Diary.ENTITY, Diary.EFFECTS)
            .run(step -> {});

    assertThat(result.passes()).as("%s", result).isTrue();
  }

  @Test
  void it_names_a_removed_event_renamed_commands_and_replies_and_a_view_that_throws()
      throws IOException {
    Result result =
        rehearsal("")
            .withSetup(without(Struck.class, Remind.class, Invite.class, Thanks.class))
            .withEntity(
                Diary.ENTITY,
                Diary.EFFECTS.view(
                    Diary.PAGES,
                    (page, rows) -> rows.put(ViewKey.of(Long.parseLong(page.text())), page)))
            .run(step -> {});

    assertThat(result.passes()).isFalse();
    assertThat(result.findings())
        .extracting(Finding::kind, Finding::count, it -> Set.copyOf(it.ids()))
        .containsExactly(
            tuple(Kind.RECOVERY, 1L, Set.of("Diary|bert")),
            tuple(Kind.SEND, 1L, Set.of("Diary|anna")),
            tuple(Kind.TIMER, 1L, Set.of("Diary|anna")),
            tuple(Kind.REPLY, 5L, Set.of("Diary|anna", "Diary|bert")),
            tuple(Kind.VIEW, 1L, Set.of("Diary|anna")));
    assertThat(result.findings())
        .map(Finding::cause)
        .satisfiesExactly(
            it -> assertThat(it).startsWith("event 2 ").contains("Diary$Struck"),
            it -> assertThat(it).contains("an outbox message to Diary|carl", "Diary$Invite"),
            it -> assertThat(it).contains("the timer plan", "Diary$Remind"),
            it -> assertThat(it).contains("Diary$Thanks"),
            it ->
                assertThat(it).contains("view pages", "NumberFormat", "ReleaseRehearsalTest.java"));
  }

  @Test
  void a_type_that_the_release_lacks_fails_and_its_sends_and_timers_even_if_it_is_left_out()
      throws IOException {
    ReleaseRehearsal renamed = rehearsal("").withPrefix("Journal|", Diary::create);

    assertThat(renamed.run(step -> {}).findings())
        .extracting(Finding::kind, Finding::type, Finding::count)
        .containsExactly(
            tuple(Kind.TYPE, "Diary", 2L),
            tuple(Kind.SEND, "Diary", 1L),
            tuple(Kind.TIMER, "Diary", 1L));
    Result leftOut = renamed.withoutType("Diary").run(step -> {});
    assertThat(leftOut.findings()).map(Finding::kind).containsExactly(Kind.SEND, Kind.TIMER);
    assertThat(leftOut.warnings())
        .containsExactly(
            "Tried 0 of the 2 ids that begin with \"Diary|\"",
            "The backup has no id that begins with \"Journal|\"");
  }

  /** Stands for Cluster Bootstrap, and for a database's plugin. */
  public static final class Outside {
    private static final AtomicInteger STARTS = new AtomicInteger();

    public Outside() {
      STARTS.incrementAndGet();
    }
  }

  @Test
  void the_configuration_of_production_reaches_no_node_and_no_directory(@TempDir Path production)
      throws IOException {
    Set<ActorSystem<?>> systems = ConcurrentHashMap.newKeySet();
    Entity<Command, ?> talkative =
        Entity.of(
            Diary.TYPE,
            it ->
                Behaviors.setup(context -> {
                  systems.add(context.getSystem());
                  ReplicatedSharding sharding = ReplicatedSharding.get(context.getSystem());
                  sharding.entityRefFor(Diary.TYPE, "carl").tell(new Invite("now"));
                  ClusterSharding.get(context.getSystem())
                      .entityRefFor(Diary.TYPE, "carl")
                      .tell(new Invite("now"));
                  sharding.entityRefOnce(Diary.TYPE, "carl").ask(to -> new Invite("now"), TIMEOUT);
                  return Diary.create(it.getEntityId());
                }));
    try (ServerSocketChannel seed = ServerSocketChannel.open()) {
      seed.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
      String settings =
          """
          include required("troupe-switch")
          pekko.actor.provider = cluster
          pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %1$s }
          pekko.cluster.seed-nodes = ["pekko://troupe-rehearsal@127.0.0.1:%1$s"]
          pekko { extensions = ["%3$s"], library-extensions = ["%3$s"] }
          pekko.persistence.journal { plugin = database, auto-start-journals = [database] }
          database.class = "%3$s"
          pekko.persistence.snapshot-store.local.dir = "%2$s/snapshots"
          troupe.sharding.switch.replaces = -pekko.persistence.snapshot-store.local
          troupe { node-id = node-1, data-dir = "%2$s/data", log.journal-plugin-id = database }
          troupe.gateway.contact-points = ["pekko://troupe-rehearsal@127.0.0.1:%1$s"]
          troupe.sharding { founding-nodes = [node-1, node-2, node-3], scratch-dir = "%2$s" }
          troupe.sharding.backup.target = "file://%2$s/backups"
          """
              .formatted(seed.socket().getLocalPort(), production, Outside.class.getName());

      Result result = rehearsal(settings).withEntity(talkative, Diary.EFFECTS).run(step -> {});

      assertThat(result.passes()).as("%s", result).isTrue();
      assertThat(seed.accept()).isNull();
    }
    assertThat(Outside.STARTS).hasValue(0);
    assertThat(production).isEmptyDirectory();
    assertThat(systems)
        .singleElement()
        .matches(it -> it.address().hasLocalScope() && it.whenTerminated().isCompleted());
  }

  @Test
  void temporary_files_are_private_and_an_interrupt_removes_them(@TempDir Path scratch) {
    List<String> modes = new ArrayList<>();
    ReleaseRehearsal rehearsal =
        rehearsal("troupe.sharding.scratch-dir = \"" + scratch + "\"").withEntity(Diary.ENTITY);

    assertThatThrownBy(() ->
            rehearsal.run(step -> {
              if (step.step().equals("checking records")) {
                modes.addAll(modesIn(scratch));
                Thread.currentThread().interrupt();
              }
            }))
        .isInstanceOf(InterruptedIOException.class);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(modes).containsExactly("rwx------");
    assertThat(scratch).isEmptyDirectory();
  }

  private static List<String> modesIn(Path scratch) {
    List<String> modes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(scratch)) {
      for (Path file : files.skip(1).toList()) {
        modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return modes;
  }

  @Test
  void wrong_input_is_refused(@TempDir Path empty) {
    ReleaseRehearsal diaries = rehearsal("").withEntity(Diary.ENTITY);

    assertThatThrownBy(() -> rehearsal("").run(step -> {})).hasMessageContaining("withEntity");
    assertThatThrownBy(() -> diaries.withoutType("Diary")).hasMessageContaining("name them once");
    assertThatThrownBy(() -> diaries.withSample(0, 1)).hasMessageContaining("at least 1");
    assertThatThrownBy(() -> diaries.withBackup("1-1.9").run(step -> {}))
        .hasMessageContaining("no backup with the id");
    assertThatThrownBy(() ->
            ReleaseRehearsal.of(empty.toUri(), Diary.config(""))
                .withEntity(Diary.ENTITY)
                .run(step -> {}))
        .hasMessageEndingWith("has no backup");
  }
}
