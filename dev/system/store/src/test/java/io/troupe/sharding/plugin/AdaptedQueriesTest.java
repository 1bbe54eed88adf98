package io.troupe.sharding.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries on a journal with an id of its own, whose adapter splits each event. */
class AdaptedQueriesTest {
  private static final String ID = "Account|a";
  private static final List<String> PARTS =
      List.of("debit a-1", "credit a-1", "debit a-2", "credit a-2");
  private static JournalDriver journal;

  private record Part(Object event, Offset offset) {}

  /** Reads a debit and a credit for each event. */
  public static final class Split implements EventAdapter {
    @Override
    public String manifest(Object event) {
      return "";
    }

    @Override
    public Object toJournal(Object event) {
      return event;
    }

    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return EventSeq.create("debit " + event, "credit " + event);
    }
  }

  @BeforeAll
  static void write(@TempDir Path directory) {
    journal =
        new JournalDriver(
            ConfigFactory.parseString(
                    """
                    pekko.persistence.journal.plugin = bank.journal
                    bank.journal = ${troupe.sharding.journal} {
                      shares-data = on
                      event-adapters.split = "%s"
                      event-adapter-bindings { "java.lang.String" = split }
                    }
                    plain = ${troupe.sharding.query} { write-plugin = troupe.sharding.journal }
                    misspelt = ${troupe.sharding.query} { write-plugin = bank.jornal }
                    """
                        .formatted(Split.class.getName()))
                .withFallback(NodeSettings.alone(directory))
                .withFallback(ConfigFactory.load())
                .resolve());
    journal.write(ID, "11111111-2222-3333-4444-555555555555", 1, 2);
  }

  @AfterAll
  static void close() {
    journal.close();
  }

  private static ReplicatedReadJournal query(String id) {
    return PersistenceQuery.get(journal.system())
        .getReadJournalFor(ReplicatedReadJournal.class, id);
  }

  private static <T> List<T> all(Source<T, NotUsed> source) {
    return source.runWith(Sink.seq(), journal.system()).toCompletableFuture().join();
  }

  private static List<Object> byId(String query) {
    return all(query(query).currentEventsByPersistenceId(ID, 0, 9).map(EventEnvelope::event));
  }

  @Test
  void a_query_has_the_adapters_of_the_default_journal() {
    assertThat(byId(ReplicatedReadJournal.IDENTIFIER)).isEqualTo(PARTS);
  }

  @Test
  void a_query_has_the_adapters_of_the_journal_that_it_names() {
    assertThat(byId("plain")).containsExactly("a-1", "a-2");
  }

  @Test
  void a_write_plugin_that_is_no_journal_is_refused() {
    assertThatThrownBy(() -> query("misspelt")).hasStackTraceContaining("write-plugin");
  }

  @Test
  void a_query_by_slices_resumes_from_each_part_without_a_gap() {
    Function<Offset, Source<Part, NotUsed>> after =
        offset ->
            query(ReplicatedReadJournal.IDENTIFIER)
                .<String>currentEventsBySlices("Account", 0, 1023, offset)
                .map(it -> new Part(it.getEvent(), it.offset()));
    List<Part> parts = all(after.apply(Offset.noOffset()));
    assertThat(parts).map(Part::event).isEqualTo(PARTS);
    assertThat(parts)
        .map(part -> all(after.apply(part.offset())))
        .containsExactly(parts, parts.subList(2, 4), parts.subList(2, 4), List.of());
  }
}
