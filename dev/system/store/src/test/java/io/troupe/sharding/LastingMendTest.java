package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.Notebook;
import io.troupe.rig.samples.Notebook.Write;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.HoldEntity;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.spi.FailingEntity;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.DeleteSnapshotsFailure;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mends that meet later releases, busy entities, sends and timers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class LastingMendTest {
  private static final Mend TO_FIRST = Mend.toEvent("diary", 1);

  private final Diaries diaries = new Diaries();
  private final MendedBooks books = new MendedBooks();
  private Path directory;
  private Rig cluster;
  private MendingNode node;

  @BeforeAll
  void start(@TempDir Path temporary) {
    directory = temporary;
    cluster = describe("first", "").start();
    node = new MendingNode(cluster.system("node-1"));
  }

  private Rig.Builder describe(String name, String settings) {
    return Rig.of(1, directory.resolve(name))
        .settings("troupe.sharding.snapshot-store.snapshot-is-optional = on\n" + settings)
        .onStart(system -> {
          diaries.init(system);
          books.init(system);
        });
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private String write(String id, String... lines) {
    Stream.of(lines).forEach(line -> node.ask(Diaries.TYPE, id, line));
    return node.ask(Diaries.TYPE, id, "");
  }

  /** Leaves the state "ad", with a mend at event 3. */
  private void writeAndMend(String id) {
    write(id, "a", "b", "c");
    node.mend(TO_FIRST, id);
    assertThat(write(id, "d")).isEqualTo("ad");
  }

  /** Starts an entity again, and returns why it cannot recover; empty if it can. */
  private Optional<FailingEntity> restart(MendingNode on, String id) {
    int before = diaries.recoveries.getOrDefault(id, 0);
    Waiting.until(
        "its recovery has ended",
        () -> {
          ReplicatedSharding.get(on.system())
              .entityRefFor(Diaries.TYPE, id)
              .tell(new Write(Diaries.STOP, on.system().ignoreRef()));
          return diaries.recoveries.getOrDefault(id, 0) > before || listed(on, id).isPresent();
        });
    return listed(on, id);
  }

  private static Optional<FailingEntity> listed(MendingNode on, String id) {
    return StoreNode.get(on.system()).run().measurements().failing().all().stream()
        .filter(it -> it.id().equals(id))
        .findFirst();
  }

  private void assertFailsForItsMend(MendingNode on, String id) {
    assertThat(restart(on, id))
        .hasValueSatisfying(it -> assertThat(it.cause()).contains("was repaired at event 3"));
  }

  @Test
  void a_release_that_cannot_read_an_optional_snapshot_fails_the_entity_until_a_repeat() {
    writeAndMend("optional");
    for (String state : List.of("ad", "ade")) {
      diaries.renameState("optional");
      assertFailsForItsMend(node, "optional");

      Mend.Change change = node.mend(TO_FIRST, "optional");

      assertThat(change.after()).isEqualTo(state);
      assertThat(change.notes().get(0)).contains("events 2 to 3");
      assertThat(write("optional", "e")).isEqualTo(state + "e");
    }
  }

  @Test
  void a_release_that_ignores_snapshots_fails_the_entity_until_an_undo() {
    writeAndMend("ignoring");
    diaries.ignoringSnapshots.add("ignoring");

    assertFailsForItsMend(node, "ignoring");

    assertThat(node.refusal(TO_FIRST, "ignoring")).contains("ignores some or all snapshots");
    assertThat(node.mend(Mend.undo("diary"), "ignoring").after()).isEqualTo("abcd");
    assertThat(write("ignoring")).isEqualTo("abcd");
  }

  @Test
  void a_mend_whose_snapshot_is_unreadable_is_made_again_and_never_counts_as_unchanged() {
    writeAndMend("adapted");
    diaries.renameState("adapted");
    assertThat(restart(node, "adapted")).isPresent();

    assertThat(node.plan(Mend.dropSnapshots("diary", Instant.EPOCH), "adapted").refused())
        .hasEntrySatisfying("adapted", why -> assertThat(why).contains("repeat that repair"));
    node.mend(TO_FIRST, "adapted");

    assertThat(write("adapted")).isEqualTo("ad");
    assertThat(node.plan(TO_FIRST, "adapted").unchanged()).containsOnlyKeys("adapted");
  }

  @Test
  void a_rewind_to_an_unreadable_snapshot_replays_the_events_before_it() {
    for (String id : List.of("old-optional", "old-adapted")) {
      write(id, "a", "s", "b");
      diaries.renameState(id);

      assertThat(node.mend(Mend.toEvent("diary", 2), id).after()).isEqualTo("as");
    }
  }

  @Test
  void wrong_snapshots_are_dropped_after_retention_has_deleted_the_snapshot_of_a_mend() {
    String id = "retained";
    write(id, "a", "b", "!");
    node.mend(Mend.toEvent("diary", 2), id);
    diaries.shouting.add(id);
    write(id, "c", "s", "d");
    Waiting.until("it has a snapshot", () -> node.snapshots("diary|" + id).contains(5L));
    node.deleteSnapshots("diary|" + id, 4);
    diaries.shouting.remove(id);
    Mend drop = Mend.dropSnapshots("diary", Instant.EPOCH);

    assertThat(node.mend(drop, id).after()).isEqualTo("abcsd");

    assertThat(write(id)).isEqualTo("abcsd");
    assertThat(node.plan(drop, id).unchanged()).containsOnlyKeys(id);
    assertThat(node.mend(Mend.undo("diary"), id).after()).isEqualTo("abCSd");
    assertThat(node.mend(drop, id).after()).isEqualTo("abcsd");
    assertThat(node.mend(Mend.toEvent("diary", 4), id).after()).isEqualTo("abc");
  }

  /** Writes two good lines and a bad one in each round, and takes the bad one back. */
  private void mendInRounds(String id, int rounds) {
    for (int round = 0; round < rounds; round++) {
      write(id, "a", "b", "X");
      node.mend(Mend.toEvent("diary", 3L * round + 2), id);
    }
  }

  @Test
  void a_later_mend_brings_back_no_event_of_an_earlier_one() {
    mendInRounds("thrice", 3);
    assertThat(write("thrice")).isEqualTo("ababab");
    node.deleteSnapshots("diary|thrice", 8);

    node.mend(Mend.toEvent("diary", 4), "thrice");

    assertThat(write("thrice")).isEqualTo("aba");
    assertThat(node.refusal(Mend.toEvent("diary", 7), "thrice")).contains("events 5 to 9", "undo");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void the_repeat_of_any_mend_gives_the_state_from_before_a_renaming(int event) {
    String id = "twice-" + event;
    mendInRounds(id, 2);
    write(id, "c");
    diaries.renameState(id);

    node.mend(Mend.toEvent("diary", event), id);

    assertThat(write(id)).isEqualTo("ababc");
    assertThat(node.plan(Mend.toEvent("diary", 7 - event), id).unchanged()).containsOnlyKeys(id);
  }

  @Test
  void the_plan_asks_for_the_events_that_mends_without_a_list_have_taken_back() throws IOException {
    Path file = directory.resolve("without-list.jsonl");
    try (Rig old = describe("old", "").start()) {
      MendingNode other = new MendingNode(old.system("node-1"));
      for (int to : List.of(1, 3)) {
        Stream.of("a", "X").forEach(line -> other.ask(Diaries.TYPE, "unlisted", line));
        other.mend(Mend.toEvent("diary", to), "unlisted");
      }
      done(other.admin().export(file, progress -> {}));
    }
    String listed = Files.readString(file);
    assertThat(listed).contains("\"mends\":");
    Files.writeString(file, listed.replaceAll(",\"mends\":\\[[^]]*]", ""));
    done(node.admin().importFrom(file, progress -> {}));
    write("unlisted", "b");
    diaries.renameState("unlisted");

    for (int to = 0; to <= 5; to++) {
      assertThat(node.refusal(Mend.toEvent("diary", to), "unlisted")).contains("--taken-back");
    }
    assertThat(node.refusal(TO_FIRST.withTakenBack("2"), "unlisted")).contains("end at event 4");
    assertThat(node.mend(TO_FIRST.withTakenBack("2,4"), "unlisted").after()).isEqualTo("aab");
    diaries.renameState("unlisted");
    node.mend(Mend.toEvent("diary", 3), "unlisted");
    assertThat(write("unlisted")).isEqualTo("aab");
  }

  @Test
  void a_backup_brings_back_no_event_that_a_mend_has_taken_back() {
    write("saved", "a", "X");
    URI target = directory.resolve("bad").toUri();
    done(node.admin().backup(target, false, progress -> {}));
    node.mend(TO_FIRST, "saved");

    assertThat(node.refusal(Mend.fromBackup("diary", target, Instant.MAX), "saved"))
        .contains("events 2 to 2", "undo");
  }

  @Test
  void a_search_of_a_type_without_entities_finds_none() {
    ReplicatedSharding sharding = ReplicatedSharding.get(node.system());
    sharding.init(
        Entity.of(
            EntityTypeKey.create(Write.class, "numbered"),
            it -> new Notebook("numbered|" + Long.parseLong(it.getEntityId()))));
    sharding.init(
        Entity.of(
            EntityTypeKey.create(Write.class, "unique"),
            it -> new Notebook("unique|" + UUID.fromString(it.getEntityId()))));

    for (String type : List.of("numbered", "unique", "numbered")) {
      assertThat(done(node.admin().findFailing(type, Optional.empty(), it -> {})).tried()).isZero();
    }
  }

  @Test
  void an_import_of_a_later_snapshot_must_have_the_mend() {
    List<String> ids = List.of("unmended", "otherwise", "alike");
    Path early = directory.resolve("early.jsonl");
    Path late = directory.resolve("late.jsonl");
    try (Rig source = describe("source", "").start()) {
      MendingNode there = new MendingNode(source.system("node-1"));
      ids.forEach(id -> there.write(id, "abc"));
      done(there.admin().export(early, it -> {}));
      there.mend(Mend.toEvent("account", 2), "otherwise");
      there.mend(Mend.toEvent("account", 1), "alike");
      ids.forEach(id -> there.write(id, "def"));
      done(there.admin().export(late, it -> {}));
    }
    done(node.admin().importFrom(early, it -> {}));
    ids.forEach(id -> node.mend(Mend.toEvent("account", 1), id));

    var copied = done(node.admin().importFrom(late, it -> {}));

    assertThat(ids).map(node::read).containsExactly("a", "a", "adef");
    assertThat(copied.refused().toString()).contains("unmended", "otherwise", "was repaired here");
  }

  private static final class InMemory extends EventSourcedBehavior<Write, String, String> {
    InMemory(String id) {
      super(PersistenceId.ofUniqueId(id));
    }

    @Override
    public String journalPluginId() {
      return "pekko.persistence.journal.inmem";
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Write, String, String> commandHandler() {
      return (state, command) -> Effect().none();
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }
  }

  @Test
  void a_search_that_could_try_no_entity_is_refused() {
    EntityTypeKey<Write> type = EntityTypeKey.create(Write.class, "dashed");
    ReplicatedSharding.get(node.system())
        .init(Entity.of(type, it -> new Notebook("dashed-" + it.getEntityId())));
    node.ask(type, "anna", "a");

    assertThat(get(node.admin().findFailing("dashed", Optional.empty(), it -> {})))
        .isInstanceOf(AdminResult.Refused.class)
        .asString()
        .contains("dashed|ID");
    ReplicatedSharding.get(node.system())
        .init(
            Entity.of(
                EntityTypeKey.create(Write.class, "elsewhere"),
                it -> new InMemory("elsewhere|" + it.getEntityId())));
    assertThat(get(node.admin().findFailing("elsewhere", Optional.empty(), it -> {})))
        .asString()
        .contains("Refused", "journal.inmem");
  }

  @Test
  void the_last_snapshot_with_a_mend_cannot_be_deleted() {
    writeAndMend("deleting");

    Object answer = node.deleteSnapshots("diary|deleting", Long.MAX_VALUE);

    assertThat(answer).isInstanceOf(DeleteSnapshotsFailure.class).asString().contains("repair");
    assertThat(node.snapshots("diary|deleting")).containsExactly(3L);
  }

  @Test
  @Tag("full")
  void the_repeat_of_a_mend_that_an_import_has_brought_takes_no_good_event_back() {
    Path early = directory.resolve("once.jsonl");
    Path late = directory.resolve("twice.jsonl");
    try (Rig source = describe("mending", "").start()) {
      MendingNode there = new MendingNode(source.system("node-1"));
      there.write("brought", "abc");
      done(there.admin().export(early, it -> {}));
      there.mend(Mend.toEvent("account", 1), "brought");
      there.write("brought", "def");
      there.mend(Mend.toEvent("account", 5), "brought");
      there.write("brought", "gh");
      done(there.admin().export(late, it -> {}));
    }
    done(node.admin().importFrom(early, it -> {}));
    node.mend(Mend.toEvent("account", 1), "brought");
    assertThat(done(node.admin().importFrom(late, it -> {})).refused()).isEmpty();

    for (int to : List.of(5, 1)) {
      assertThat(node.plan(Mend.toEvent("account", to), "brought").unchanged())
          .hasEntrySatisfying("brought", why -> assertThat(why).contains("To go back once more"));
    }
    assertThat(node.read("brought")).isEqualTo("adegh");
    assertThat(node.mend(Mend.toEvent("account", 6), "brought").after()).isEqualTo("ade");
  }

  @Test
  void a_restored_or_imported_mend_counts_as_made_is_not_skipped_and_can_be_made_again() {
    writeAndMend("restored");
    URI target = directory.resolve("backups").toUri();
    done(node.admin().backup(target, false, progress -> {}));
    writeAndMend("imported");
    Path file = directory.resolve("export.jsonl");
    done(node.admin().export(file, "diary", "imported", progress -> {}));

    try (Rig second = describe("second", "troupe.sharding.bootstrap = command").startUnready()) {
      MendingNode other = new MendingNode(second.system("node-1"));
      done(other.admin().restore(target, progress -> {}));
      done(other.admin().importFrom(file, progress -> {}));
      for (String id : List.of("restored", "imported")) {
        assertThat(other.plan(TO_FIRST, id).unchanged()).containsOnlyKeys(id);
        diaries.renameState(id);

        assertFailsForItsMend(other, id);

        other.mend(TO_FIRST, id);
        assertThat(other.ask(Diaries.TYPE, id, "")).isEqualTo("ad");
      }
    }
  }

  @Test
  void a_mend_is_refused_while_a_timer_of_the_events_that_it_takes_back_waits() {
    write("ticking", "set good P1D", "set bad P1D");

    String refusal = node.refusal(TO_FIRST, "ticking");

    assertThat(refusal).contains("timer bad", "--keep-timers").doesNotContain("good");
    long number = Long.parseLong(refusal.replaceFirst(".*number (\\d+).*", "$1"));
    done(node.admin().dropDelivery("diary", "ticking", number));
    assertThat(node.mend(TO_FIRST, "ticking").notes()).anyMatch(it -> it.contains("good still"));
  }

  @Test
  void a_mend_is_also_refused_for_a_timer_to_which_an_import_has_given_a_new_number()
      throws IOException {
    Path file = directory.resolve("ticking.jsonl");
    write("moved", "a", "set bad P1D");
    done(node.admin().export(file, "diary", "moved", it -> {}));
    String renamed = "arrived";
    Files.writeString(file, Files.readString(file).replace("diary|moved", "diary|" + renamed));
    done(node.admin().allowingCalls().importFrom(file, it -> {}));

    assertThat(node.refusal(TO_FIRST, renamed)).contains("timer bad");
    assertThat(node.mend(TO_FIRST.keepingTimers(), renamed).after()).isEqualTo("a");
  }

  @Test
  void the_plan_names_the_timers_and_the_delivered_sends_that_a_rewind_leaves_inconsistent() {
    write("effects", "set hold P1D", "set soon PT1S", "cancel hold", "set later P1D", "!");
    write("effects", "send diary bob", "send absent x");
    Waiting.until(
        "one timer has fired, and one send has arrived",
        () ->
            get(node.reader("diary|effects").deliveries(Optional.empty(), 9)).items().size() == 2);
    diaries.strict.add("effects");

    List<String> notes =
        node.plan(Mend.toEvent("diary", 2).keepingTimers(), "effects").changes().get(0).notes();

    assertThat(notes)
        .anyMatch(it -> it.matches("event \\d has cancelled its timer hold.*"))
        .anyMatch(it -> it.matches("event \\d has set its timer later, which still waits.*"))
        .anyMatch(it -> it.matches("its timer soon was due after event 2, and has fired.*"))
        .anyMatch(it ->
            it.matches("event \\d has sent to diary\\|bob, and that outbox message has arrived.*"))
        .anyMatch(it ->
            it.matches("event \\d has sent to absent\\|x, and that outbox message still waits.*"));
  }

  @Test
  void the_plan_of_a_mend_from_a_backup_compares_the_timers_with_that_backup() {
    write("backed-up", "set kept P1D", "set hold P1D");
    URI target = directory.resolve("timers").toUri();
    done(node.admin().backup(target, false, progress -> {}));
    long hold =
        get(node.reader("diary|backed-up").deliveries(Optional.empty(), 1)).items().get(0).number();
    done(node.admin().dropDelivery("diary", "backed-up", hold));
    write("backed-up", "set later P1D");

    Mend back = Mend.fromBackup("diary", target, Instant.MAX);
    assertThat(node.refusal(back, "backed-up")).contains("timer later").doesNotContain("kept");
    Mend.Plan plan = node.plan(back.keepingTimers(), "backed-up");

    assertThat(plan.changes().get(0).notes())
        .anyMatch(it -> it.startsWith("its timer hold has fired or was cancelled since the backup"))
        .anyMatch(it -> it.startsWith("event 3 has set its timer later"))
        .noneMatch(it -> it.contains("kept") && !it.contains("with the number"));
  }

  @Test
  void a_search_finds_each_failing_entity_and_starts_none() {
    List<String> ids = List.of("fine", "Smith, John", "sought-adapted", "sought-optional");
    ids.forEach(id -> Stream.of("a", "!", "b").forEach(it -> node.ask(Diaries.SEARCHED, id, it)));
    for (String id : ids.subList(2, 4)) {
      node.mend(Mend.toEvent("searched", 1), id);
      diaries.renameState(id);
    }
    diaries.strict.add("Smith, John");
    List<Progress> reports = new CopyOnWriteArrayList<>();

    Mend.Findings found =
        done(node.admin().findFailing("searched", Optional.empty(), reports::add));

    assertThat(found.failing()).containsOnlyKeys(ids.subList(1, 4));
    assertThat(found.failing().get("Smith, John")).contains("at event 2", "unknown currency");
    assertThat(found.failing().get("sought-optional")).contains("was repaired at event 3");
    assertThat(found.next()).isEmpty();
    assertThat(reports).containsExactly(new Progress("trying entities", 4, 0));
    assertThat(ids).map(diaries.recoveries::get).containsOnly(1);
    assertThat(get(node.admin().findFailing(MendedBooks.CLASSIC, Optional.empty(), it -> {})))
        .isInstanceOf(AdminResult.Refused.class);
  }

  /** So it is after a deployment. Without that word, the mend of each entity waits for seconds. */
  @Test
  void a_shard_whose_entities_have_had_no_message_says_that_one_rests() {
    ReplicatedSharding.get(node.system())
        .init(Entity.of(EntityTypeKey.create(Write.class, "asleep"), it -> Behaviors.empty()));
    String id = "asleep|anna";
    Shard shard = get(StoreNode.get(node.system()).shards().open()).of(id);
    Command.Builder begin = Command.newBuilder();
    begin.getHoldEntityBuilder().setPersistenceId(id).setHold(7).setStep(HoldEntity.Step.BEGIN);
    Query.Builder status = Query.newBuilder();
    status.getMendStatusBuilder().setPersistenceId(id);

    Waiting.until(
        "it rests",
        () -> {
          if (shard.link().entityHolds().of(id).isEmpty()) {
            get(shard.write(begin.build()));
          }
          ByteBuffer answer =
              get(shard.read(status.build())).getItems(0).getBytes().asReadOnlyByteBuffer();
          return Overlay.parse(answer, MendStatus.parser()).getStoppedFor() == 7;
        });
  }

  /** Keeps some commands on their way to an entity, and returns the lines that were sent. */
  private String writeUntil(CompletableFuture<?> end, String id) {
    StringBuilder sent = new StringBuilder();
    List<CompletionStage<String>> replies = new ArrayList<>();
    while (!end.isDone()) {
      String line = "x" + replies.size();
      sent.append(line);
      replies.add(
          ReplicatedSharding.get(node.system())
              .entityRefFor(MendedBooks.EVENTS, id)
              .ask(replyTo -> new Write(line, replyTo), Waiting.PATIENCE));
      get(replies.get(Math.max(0, replies.size() - 5)));
    }
    replies.forEach(Waiting::get);
    return sent.toString();
  }

  @Test
  void a_busy_entity_loses_its_wrong_snapshots_and_no_command() {
    books.withBug.add("busy");
    node.write("busy", "ab");
    books.withBug.remove("busy");
    Mend mend = Mend.dropSnapshots("account", Instant.EPOCH);

    CompletableFuture<Mend.Result> result =
        CompletableFuture.supplyAsync(
            () -> {
              Mend.Plan plan = node.plan(mend, "busy");
              node.ask(MendedBooks.EVENTS, "busy", "-");
              return done(node.admin().mend(mend, plan.versions(), progress -> {}));
            },
            task -> new Thread(task).start());
    String sent = writeUntil(result, "busy");

    assertThat(get(result).mended()).as("%s", get(result)).containsExactly("busy");
    assertThat(node.read("busy").replace("-", "")).isEqualTo("ab" + sent);
  }

  /**
   * The deletion stands for one that the entity's retention has begun before the entity stopped.
   */
  @Test
  void a_deletion_that_arrives_while_the_entity_rests_does_not_refuse_its_mend() {
    String id = "diary|tidy";
    write("tidy", "a", "s", "s", "b");
    Waiting.until("it has both snapshots", () -> node.snapshots(id).size() == 2);
    Mend.Plan plan = node.plan(TO_FIRST, "tidy");
    Shard shard = get(StoreNode.get(node.system()).shards().open()).of(id);
    // The first deletion makes the mend plan again at rest, and the second outdates that plan.
    diaries.onCreation.put(
        "tidy",
        () -> node.deleteSnapshots(id, shard.link().entityHolds().of(id).isEmpty() ? 2 : 3));

    Mend.Result result =
        done(node.admin().mend(TO_FIRST.evenIfWritten(), plan.versions(), it -> {}));

    diaries.onCreation.clear();
    assertThat(result.mended()).as("%s", result).containsExactly("tidy");
    assertThat(node.snapshots(id)).containsExactly(4L);
    assertThat(write("tidy")).isEqualTo("a");
  }

  @Test
  void a_busy_entity_is_rewound_only_on_the_word_that_it_may_lose_its_latest_writes() {
    node.write("rewound", "ab");
    Mend mend = Mend.toEvent("account", 1);
    Mend.Plan plan = node.plan(mend, "rewound");
    node.write("rewound", "c");
    assertThat(done(node.admin().mend(mend, plan.versions(), progress -> {})).refused())
        .hasEntrySatisfying("rewound", why -> assertThat(why).contains("--even-if-written"));

    CompletableFuture<AdminResult<Mend.Result>> result =
        node.admin().mend(mend.evenIfWritten(), plan.versions(), it -> {}).toCompletableFuture();
    String sent = writeUntil(result, "rewound");

    assertThat(done(result).mended()).as("%s", get(result)).containsExactly("rewound");
    assertThat(node.read("rewound")).matches("a(x\\d+)*");
    assertThat(sent).endsWith(node.read("rewound").substring(1));
  }
}
