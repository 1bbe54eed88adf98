package io.troupe.sharding.rehearsal;

import static io.troupe.sharding.rehearsal.ReleaseRehearsalTest.noting;
import static io.troupe.sharding.rehearsal.ReleaseRehearsalTest.without;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.Config;
import io.troupe.rig.samples.StateScript;
import io.troupe.sharding.Backups;
import io.troupe.sharding.ReleaseRehearsal;
import io.troupe.sharding.ReleaseRehearsal.Finding;
import io.troupe.sharding.ReleaseRehearsal.Kind;
import io.troupe.sharding.ReleaseRehearsal.Result;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.rehearsal.Diary.Command;
import io.troupe.sharding.rehearsal.Diary.Noted;
import io.troupe.sharding.rehearsal.Diary.Page;
import io.troupe.sharding.rehearsal.Diary.Planned;
import io.troupe.sharding.rehearsal.Diary.Remind;
import io.troupe.sharding.rehearsal.Diary.Struck;
import io.troupe.sharding.rehearsal.Diary.Text;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases are rehearsed against backups that are made for one case each. */
@Tag("full")
class UnusualDataTest {
  private static final Noted A = new Noted("a");

  private final Path directory;
  private final DiaryBackup backup;

  UnusualDataTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.backup = new DiaryBackup(directory);
  }

  private ReleaseRehearsal rehearsal(String settings) throws IOException {
    return ReleaseRehearsal.of(backup.complete(), Diary.config(settings));
  }

  private static Map<String, String> causesById(Result result) {
    Map<String, String> causes = new HashMap<>();
    result.findings().forEach(it -> it.ids().forEach(id -> causes.put(id, it.toString())));
    return causes;
  }

  @Test
  void a_removed_class_is_found_behind_a_snapshot() throws IOException {
    backup.events("Diary|anna", 0, List.of(new Struck("x"), new Struck("y"), A));
    backup.snapshot("Diary|anna", 2, new Page("saved "));
    List<String> states = new ArrayList<>();
    ReleaseRehearsal rehearsal =
        rehearsal("").withSetup(without(Struck.class)).withEntity(Diary.ENTITY, noting(states));

    assertThat(rehearsal.run(step -> {}).findings())
        .extracting(Finding::kind, Finding::count)
        .containsExactly(tuple(Kind.OLD_EVENT, 2L));
    assertThat(states).containsExactly("saved a");
    assertThat(rehearsal.withoutOldEvents().run(step -> {}).passes()).isTrue();
  }

  @Test
  void an_optional_snapshot_may_be_unreadable_unless_the_events_cannot_replace_it()
      throws IOException {
    backup.events("Diary|mended", 0, List.of(A, A));
    backup.snapshot("Diary|mended", 2, new Page("a"), 1);
    backup.events("Diary|whole", 0, List.of(A, A));
    backup.events("Diary|shortened", 1, List.of(A));
    backup.events("Diary|bare", 1, List.of());
    for (String id : List.of("whole", "shortened", "bare")) {
      backup.snapshot("Diary|" + id, 1, new Page("a"));
    }

    Result result =
        rehearsal("troupe.sharding.snapshot-store.snapshot-is-optional = true")
            .withSetup(without(Page.class))
            .withEntity(Diary.ENTITY)
            .run(step -> {});

    Map<String, String> causes = causesById(result);
    assertThat(causes.remove("Diary|whole"))
        .startsWith("RECOVERY Diary (1): STATE:")
        .contains("the release writes");
    assertThat(causes.remove("Diary|mended")).contains("repaired at event 1");
    assertThat(causes)
        .containsOnlyKeys("Diary|shortened", "Diary|bare")
        .allSatisfy((id, cause) -> assertThat(cause).contains("events 1 to 1 are deleted"));
  }

  @Test
  void an_entity_that_cannot_have_the_effects_of_the_release_is_named() throws IOException {
    backup.events("Diary|anna", 0, List.of(A));
    backup.events("Diary|" + "x".repeat(RowLimits.MAX_NAME_BYTES), 0, List.of(A));

    Result result = rehearsal("").withEntity(Diary.ENTITY, Diary.EFFECTS).run(step -> {});

    assertThat(result.findings()).extracting(Finding::count).containsExactly(1L);
    assertThat(result.toString()).contains("cannot have DurableEffects", "use a shorter one");
  }

  private static Behavior<Command> motto(String id) {
    return StateScript.<Command, Page>from(new Page(""))
        .storedAs(PersistenceId.ofUniqueId("motto-" + id));
  }

  @Test
  void each_way_to_fail_is_named_and_costs_only_its_entity() throws IOException {
    Page lost = new Page("needs a lost jar");
    backup.events("Diary|event", 0, List.of(A, lost));
    backup.snapshot("Diary|snapshot", 4, lost);
    backup.state("motto-state", lost);
    backup.state("Diary|durable", new Page(""));
    backup.events("motto-sourced", 0, List.of(A));
    backup.timer("Diary|timer", A);
    backup.reply("Diary|reply", DiaryBackup.MILLIS + 1, lost);
    backup.state("unknown", A);
    backup.reply("Diary|expired", DiaryBackup.MILLIS - 1, lost);
    backup.state("motto-good", new Page(""));
    backup.events("Emptied|anna", 3, List.of());
    backup.events("/sharding/CartShard/1", 0, List.of(lost));

    Result result =
        rehearsal("")
            .withEntity(Diary.ENTITY, Diary.EFFECTS)
            .withPrefix("motto-", UnusualDataTest::motto)
            .run(step -> {});

    Map<String, String> expected =
        Map.of(
            "Diary|event", "NoClassDefFoundError: org/example/Money",
            "Diary|snapshot", "NoClassDefFoundError: org/example/Money",
            "motto-state", "the state (manifest",
            "Diary|durable", "its behavior reads events",
            "motto-sourced", "its behavior reads a durable state",
            "Diary|timer", "Diary$Noted, and the type Diary takes only",
            "Diary|reply", "a stored reply",
            "unknown", "withoutPrefix");
    assertThat(causesById(result))
        .containsOnlyKeys(expected.keySet())
        .allSatisfy((id, cause) -> assertThat(cause).contains(expected.get(id)));
  }

  @Test
  void the_report_is_bounded_and_a_frequent_failure_hides_no_rare_one() throws IOException {
    for (int id = 0; id < 300; id++) {
      backup.events("Diary|" + id, 0, List.of(new Struck(id + "\n".repeat(2_000))));
      backup.state("Type" + id + "|a", A);
    }
    backup.events("Diary|rare", 0, List.of(new Planned("")));
    EventHandler<Page, Text> failing =
        (page, event) -> {
          throw new IllegalStateException(event.getClass().getName() + " " + event.text());
        };

    Result result =
        rehearsal("").withPrefix("Diary|", id -> Diary.create(id, failing)).run(step -> {});

    assertThat(result.findings())
        .filteredOn(it -> it.kind() == Kind.RECOVERY)
        .allMatch(it -> it.cause().length() <= 1_000 && it.cause().contains("UnusualDataTest.java"))
        .extracting(Finding::count, it -> it.ids().size())
        .containsExactly(tuple(300L, 10), tuple(1L, 1));
    assertThat(result.findings().stream().mapToLong(Finding::count).sum()).isEqualTo(601);
    assertThat(result.toString()).hasLineCount(1 + 101 + 2);
  }

  @Test
  void a_seed_chooses_the_sample_and_all_timers_are_read() throws IOException {
    for (int id = 0; id < 100; id++) {
      backup.events("Diary|" + id, 0, List.of(new Noted("" + id)));
      backup.timer("Diary|" + id, new Remind(""));
    }
    List<String> states = new ArrayList<>();
    ReleaseRehearsal rehearsal = rehearsal("").withEntity(Diary.ENTITY, noting(states));

    for (long seed : List.of(1L, 1L, 2L)) {
      assertThat(rehearsal.withSample(5, seed).run(step -> {}).toString())
          .contains(
              "passes", "Entities: 5, outbox messages: 0, timers: 100", "Tried 5 of the 100 ids");
    }

    assertThat(states.subList(0, 5))
        .isEqualTo(states.subList(5, 10))
        .isNotEqualTo(states.subList(10, 15));
  }

  /** A journal's adapter that counts the events on their way to the entity. */
  public static final class Counting implements ReadEventAdapter {
    private static final AtomicInteger UNDER_WAY = new AtomicInteger();

    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      UNDER_WAY.incrementAndGet();
      return EventSeq.single(event);
    }
  }

  @Test
  void a_long_history_passes_the_adapters_in_order_and_a_page_at_a_time() throws IOException {
    backup.events(
        "Diary|long", 0, IntStream.range(0, 20_000).mapToObj(it -> new Noted("" + it)).toList());
    AtomicInteger handled = new AtomicInteger();
    EventHandler<Page, Text> checking =
        (page, event) -> {
          assertThat(event.text()).isEqualTo("" + handled.getAndIncrement());
          assertThat(Counting.UNDER_WAY.getAndDecrement()).isBetween(1, 1_000);
          return page;
        };
    String adapter =
        "troupe.sharding.journal { event-adapters.a = \"%s\", event-adapter-bindings { \"%s\" = a } }"
            .formatted(Counting.class.getName(), Noted.class.getName());

    Result result =
        rehearsal(adapter).withPrefix("Diary|", id -> Diary.create(id, checking)).run(step -> {});

    assertThat(result.findings()).isEmpty();
    assertThat(handled).hasValue(20_000);
  }

  @Test
  void an_encrypted_backup_needs_the_key_file_of_the_configuration(@TempDir Path vault)
      throws IOException {
    Path keyFile = vault.resolve("keys");
    Backups.createKeyFile(keyFile);
    DiaryBackup encrypted = new DiaryBackup(vault, Optional.of(keyFile));
    encrypted.events("Diary|anna", 0, List.of(A));
    URI target = encrypted.complete();
    Config withKey = Diary.config("troupe.sharding.backup.key-file = \"" + keyFile + "\"");

    assertThat(
            ReleaseRehearsal.of(target, withKey).withEntity(Diary.ENTITY).run(step -> {}).passes())
        .isTrue();
    assertThatThrownBy(() ->
            ReleaseRehearsal.of(target, Diary.config("")).withEntity(Diary.ENTITY).run(step -> {}))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("troupe.sharding.backup.key-file");
  }

  @Test
  void a_backup_without_entities_proves_nothing() throws IOException {
    assertThat(rehearsal("").withEntity(Diary.ENTITY).run(step -> {}).passes()).isFalse();
  }

  @Test
  void a_damaged_piece_is_named_and_no_temporary_file_is_left(@TempDir Path scratch)
      throws IOException {
    backup.events("Diary|anna", 0, List.of(A));
    ReleaseRehearsal rehearsal =
        rehearsal("troupe.sharding.scratch-dir = \"" + scratch + "\"").withEntity(Diary.ENTITY);
    Path piece;
    try (Stream<Path> files = Files.walk(directory)) {
      piece = files.filter(it -> it.toString().endsWith(".piece")).findAny().orElseThrow();
    }
    byte[] bytes = Files.readAllBytes(piece);
    bytes[bytes.length / 2] ^= 1;
    Files.write(piece, bytes);

    assertThatThrownBy(() -> rehearsal.run(step -> {}))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(piece.getFileName().toString());
    assertThat(scratch).isEmptyDirectory();
  }
}
