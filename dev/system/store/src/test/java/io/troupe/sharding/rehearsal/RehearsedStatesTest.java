package io.troupe.sharding.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.ReleaseRehearsal;
import io.troupe.sharding.ReleaseRehearsal.Result;
import io.troupe.sharding.rehearsal.Diary.Command;
import io.troupe.sharding.rehearsal.Diary.Noted;
import io.troupe.sharding.rehearsal.Diary.Page;
import io.troupe.sharding.rehearsal.Diary.Struck;
import io.troupe.sharding.rehearsal.Diary.Text;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rehearsal writes the states of a release, and compares its replays with the snapshots. */
@Tag("ci")
class RehearsedStatesTest {
  private static final List<Noted> ABC = List.of(new Noted("a"), new Noted("b"), new Noted("c"));

  private final DiaryBackup backup;

  RehearsedStatesTest(@TempDir Path directory) throws IOException {
    this.backup = new DiaryBackup(directory);
  }

  /** Its serializer writes it, and lacks the constructor with which to read it. */
  record Unreadable(Text last) implements Text {
    @Override
    public String text() {
      return last.text();
    }
  }

  /** Stands for Jackson's annotation, which is known by its name. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface JsonIgnore {}

  /** Has no equals, and only its text is written. */
  static final class Forgetful implements Text {
    private final String text;
    @JsonIgnore private String cache = "";
    private transient int reads;
    private int count;

    Forgetful(String text) {
      this.text = text;
    }

    @Override
    public String text() {
      return text;
    }

    static Forgetful of(String text, int count) {
      Forgetful state = new Forgetful(text);
      state.cache = state.text + state.cache;
      state.reads++;
      state.count += count;
      return state;
    }
  }

  /** Has no equals and no serializer. */
  private static final class Plain {
    private final String text;

    private Plain(String text) {
      this.text = text;
    }
  }

  private enum Snapshots {
    NEVER,
    BY_RETENTION,
    AS_PAGES
  }

  private static Behavior<Command> entity(
      String id, Snapshots snapshots, Function<Text, Object> stateAfter) {
    return new EventSourcedBehavior<Command, Text, Object>(PersistenceId.ofUniqueId(id)) {
      @Override
      public Object emptyState() {
        return "";
      }

      @Override
      public CommandHandler<Command, Text, Object> commandHandler() {
        return (state, command) -> Effect().none();
      }

      @Override
      public EventHandler<Object, Text> eventHandler() {
        return (state, event) -> stateAfter.apply(event);
      }

      @Override
      public RetentionCriteria retentionCriteria() {
        return snapshots == Snapshots.BY_RETENTION
            ? RetentionCriteria.snapshotEvery(100, 1)
            : RetentionCriteria.disabled();
      }

      @Override
      public SnapshotAdapter<Object> snapshotAdapter() {
        return snapshots != Snapshots.AS_PAGES
            ? super.snapshotAdapter()
            : adapter(state -> new Page(((Plain) state).text), page -> new Plain(page.text()));
      }
    };
  }

  private static SnapshotAdapter<Object> adapter(
      Function<Object, Object> write, Function<Page, Object> read) {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(Object state) {
        return write.apply(state);
      }

      @Override
      public Object fromJournal(Object stored) {
        return read.apply((Page) stored);
      }
    };
  }

  private static Behavior<Command> durable(String id) {
    return new DurableStateBehavior<Command, Object>(PersistenceId.of("Durable", id)) {
      @Override
      public Object emptyState() {
        return "";
      }

      @Override
      public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Command, Object>
          commandHandler() {
        return (state, command) -> Effect().none();
      }

      @Override
      public SnapshotAdapter<Object> snapshotAdapter() {
        return adapter(state -> state, Unreadable::new);
      }
    };
  }

  private ReleaseRehearsal rehearsal() throws IOException {
    return ReleaseRehearsal.of(backup.complete(), Diary.config(""));
  }

  private static ReleaseRehearsal withType(
      ReleaseRehearsal rehearsal, String type, Snapshots snapshots, Function<Text, Object> state) {
    return rehearsal.withPrefix(type + "|", id -> entity(type + "|" + id, snapshots, state));
  }

  private static Map<String, String> causesById(Result result) {
    Map<String, String> causes = new TreeMap<>();
    result
        .findings()
        .forEach(it -> it.ids().forEach(id -> causes.put(id, it.kind() + " " + it.cause())));
    return causes;
  }

  @Test
  void a_state_that_does_not_survive_its_serializer_is_named() throws IOException {
    for (String type : List.of("Retained", "Lossy", "Unbound", "Seldom")) {
      backup.events(type + "|a", 0, ABC);
    }
    backup.snapshot("Seldom|saved", 9, new Page(""));
    backup.state("Durable|a", new Page("a"));
    ReleaseRehearsal all = rehearsal().withPrefix("Durable|", RehearsedStatesTest::durable);
    all = withType(all, "Retained", Snapshots.BY_RETENTION, Unreadable::new);
    all = withType(all, "Seldom", Snapshots.NEVER, Unreadable::new);
    all = withType(all, "Lossy", Snapshots.BY_RETENTION, it -> Forgetful.of(it.text(), 3));
    all = withType(all, "Unbound", Snapshots.BY_RETENTION, it -> new Plain(it.text()));

    Map<String, String> causes = causesById(all.run(step -> {}));

    assertThat(causes)
        .containsOnlyKeys("Retained|a", "Seldom|a", "Durable|a", "Lossy|a", "Unbound|a");
    assertThat(List.of(causes.get("Retained|a"), causes.get("Seldom|a"), causes.get("Durable|a")))
        .allMatch(it -> it.startsWith("RECOVERY STATE: the state that the release writes"))
        .allMatch(it -> it.contains("NoSuchMethodException"));
    assertThat(causes.get("Lossy|a"))
        .isEqualTo(
            "RECOVERY STATE: state.count is 3 before it is written and 0 when it is read back");
    assertThat(causes.get("Unbound|a")).startsWith("RECOVERY STATE: its state cannot be written");
  }

  @Test
  void states_without_equals_caches_and_types_without_snapshots_raise_no_alarm()
      throws IOException {
    for (String type : List.of("Cached", "Adapted", "Unbound", "Never")) {
      backup.events(type + "|a", 0, ABC);
    }
    backup.snapshot("Adapted|a", 2, new Page("b"));
    ReleaseRehearsal all = rehearsal();
    all = withType(all, "Cached", Snapshots.BY_RETENTION, it -> Forgetful.of(it.text(), 0));
    all = withType(all, "Adapted", Snapshots.AS_PAGES, it -> new Plain(it.text()));
    all = withType(all, "Unbound", Snapshots.NEVER, it -> new Plain(it.text()));
    all = withType(all, "Never", Snapshots.NEVER, Unreadable::new);

    Result result = all.run(step -> {});

    assertThat(result.findings()).isEmpty();
    assertThat(result.warnings()).singleElement().asString().contains("first snapshot", "Never|a");
  }

  private static Behavior<Command> backwards(String id) {
    return Diary.create(id, (page, event) -> new Page(event.text() + page.text()));
  }

  @Test
  void a_changed_event_handler_is_named_wherever_events_lead_to_a_snapshot() throws IOException {
    backup.events("Diary|whole", 0, ABC);
    backup.snapshot("Diary|whole", 2, new Page("ab"));
    backup.events("Diary|retained", 5, ABC);
    backup.snapshot("Diary|retained", 2, new Page("?"));
    backup.snapshot("Diary|retained", 5, new Page("old "));
    backup.snapshot("Diary|retained", 8, new Page("old abc"));
    backup.events("Diary|purged", 5, ABC);
    backup.snapshot("Diary|purged", 6, new Page("old a"));
    backup.events("Diary|mended", 0, ABC);
    backup.snapshot("Diary|mended", 1, new Page("a"));
    backup.snapshot("Diary|mended", 3, new Page("good"), 3);
    backup.events("Diary|mended long ago", 0, ABC);
    backup.snapshot("Diary|mended long ago", 1, new Page("good "), 1);
    backup.snapshot("Diary|mended long ago", 3, new Page("good bc"), 1);
    ReleaseRehearsal rehearsal = rehearsal();
    ReleaseRehearsal changed = rehearsal.withPrefix("Diary|", RehearsedStatesTest::backwards);

    Result result = changed.run(step -> {});

    assertThat(causesById(result))
        .containsOnlyKeys("Diary|whole", "Diary|retained", "Diary|mended long ago")
        .allSatisfy((id, cause) ->
            assertThat(cause)
                .matches("RECOVERY REPLAY: state.text is .* in its snapshot and .* in a replay"));
    assertThat(rehearsal.withEntity(Diary.ENTITY).run(step -> {}).toString())
        .contains("passes")
        .hasLineCount(1);
    assertThat(changed.withoutReplay("Diary").run(step -> {}).passes()).isTrue();
    assertThat(
            changed
                .withComparison(Page.class, (a, b) -> a.text().length() == b.text().length())
                .run(step -> {})
                .passes())
        .isTrue();
    assertThatThrownBy(() -> changed.withoutReplay("Dairy").run(step -> {}))
        .hasMessageContaining("was not added");
  }

  @Test
  void an_old_event_without_a_handler_is_a_warning_as_its_entity_does_not_need_it()
      throws IOException {
    backup.events("Diary|anna", 0, List.of(new Struck("a")));
    backup.snapshot("Diary|anna", 1, new Page("a"));
    EventHandler<Page, Text> onlyNotes = (page, event) -> new Page(((Noted) event).text());

    Result result =
        rehearsal().withPrefix("Diary|", id -> Diary.create(id, onlyNotes)).run(step -> {});

    assertThat(result.passes()).isTrue();
    assertThat(result.warnings()).singleElement().asString().contains("Not compared", "Diary|anna");
  }

  @Test
  void all_ids_of_the_findings_are_written_by_kind_and_type(@TempDir Path files)
      throws IOException {
    List<String> lines = new ArrayList<>(List.of("persistence_id"));
    for (int number = 0; number < 300; number++) {
      String id = "Diary|\"" + number + "\", +%";
      backup.events(id, 0, ABC);
      backup.snapshot(id, 3, new Page("abc"));
      lines.add('"' + id.replace("\"", "\"\"") + '"');
    }
    backup.events("Diary|good", 0, ABC);
    backup.snapshot("Diary|broken", 1, new Page("needs a lost jar"));
    ReleaseRehearsal rehearsal =
        rehearsal().withPrefix("Diary|", RehearsedStatesTest::backwards).withIdFiles(files);

    rehearsal.run(step -> {});

    assertThat(files.toFile().list()).containsOnly("REPLAY-Diary.csv", "RECOVERY-Diary.csv");
    assertThat(Files.readAllLines(files.resolve("REPLAY-Diary.csv")))
        .containsExactlyInAnyOrderElementsOf(lines);
    assertThat(files.resolve("RECOVERY-Diary.csv")).hasContent("persistence_id\n\"Diary|broken\"");
    assertThatThrownBy(() -> rehearsal.run(step -> {})).hasMessageContaining("is not empty");
  }
}
