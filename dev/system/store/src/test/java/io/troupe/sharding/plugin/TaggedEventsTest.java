package io.troupe.sharding.plugin;

import static io.troupe.persistence.contract.Streams.payloads;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.persistence.contract.Streams;
import io.troupe.persistence.contract.Streams.Live;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events by tag over all shards. */
@Tag("ci")
class TaggedEventsTest extends OnJournal {
  private static final int IDS = 40;

  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }

  private ReplicatedReadJournal queries() {
    return PersistenceQuery.get(journal.system())
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  private Live<EventEnvelope> live(Offset from) {
    Source<EventEnvelope, NotUsed> events = queries().eventsByTag(id, from);
    return new Live<>(events, journal.system());
  }

  private void writeRound(int number) {
    IntStream.range(0, IDS).forEach(i -> journal.writeTagged(id + "-" + i, number, id));
  }

  @Test
  void a_live_query_goes_on_behind_each_stored_offset_after_a_restart() {
    writeRound(1);
    List<EventEnvelope> before = live(Offset.noOffset()).take(IDS);

    restart();
    writeRound(2);

    List<EventEnvelope> all = live(Offset.noOffset()).take(2 * IDS);
    assertThat(all.subList(0, IDS)).isEqualTo(before);
    assertThat(payloads(all)).doesNotHaveDuplicates();
    for (int i = 0; i < IDS; i++) {
      assertThat(live(before.get(i).offset()).take(2 * IDS - 1 - i))
          .isEqualTo(all.subList(i + 1, 2 * IDS));
    }
  }

  @Test
  void events_behind_thousands_of_deleted_ones_are_found() {
    journal.writeTagged(id + "-a", 1, id);
    String last = id + "-b-5001";
    Object[] thousand = Collections.nCopies(1_000, new Tagged("x", Set.of(id))).toArray();
    for (int from = 1; from <= 5_000; from += thousand.length) {
      journal.write(JournalDriver.atomic(id + "-b", WRITER, from, thousand));
    }
    journal.delete(id + "-b", 5_000);
    journal.writeTagged(id + "-b", 5_001, id);

    assertThat(payloads(live(Offset.noOffset()).take(2))).containsExactly(id + "-a-1", last);
    assertThat(
            payloads(
                Streams.all(queries().currentEventsByTag(id, Offset.noOffset()), journal.system())))
        .containsExactly(id + "-a-1", last);
  }

  /** So it ends, however much is written meanwhile. */
  @Test
  void a_query_of_what_is_there_leaves_out_what_is_written_after_it_began() {
    writeRound(1);
    Live<EventEnvelope> events =
        new Live<>(queries().currentEventsByTag(id, Offset.noOffset()), journal.system());
    events.take(1);

    writeRound(2);

    events.take(IDS - 1);
    assertThat(Streams.get(events.next())).isEmpty();
  }
}
