package io.troupe.sharding.conformance;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.samples.EventScript;
import io.troupe.testing.LeveldbJni;
import java.io.Serializable;
import java.util.List;
import java.util.Set;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Queries on a journal with an id of its own, whose adapter splits each event. Pekko's in-memory
 * journal has no queries, so Troupe is compared with Pekko's LevelDB journal.
 */
@EnabledIf(LeveldbJni.LOADS)
class QueryTest extends Cases {
  private static final String QUERY = "bank.query";

  record Transfer(String tag, int number) implements Serializable {}

  /** Tags a transfer, and reads a debit and a credit for it. */
  public static final class Split implements EventAdapter {
    @Override
    public String manifest(Object event) {
      return "";
    }

    @Override
    public Object toJournal(Object event) {
      return new Tagged(event, Set.of(((Transfer) event).tag()));
    }

    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      int number = ((Transfer) event).number();
      return EventSeq.create("debit " + number, "credit " + number);
    }
  }

  /** Notes each event that it handles, and stops when it has persisted its first command. */
  private static Behavior<List<Object>> transfers(Run run, Observations handled) {
    return EventScript.<List<Object>, Object, String>from("")
        .onCommand((effect, state, events) -> effect.persist(events).thenStop())
        .onEvent((state, event) -> {
          handled.add(event);
          return state;
        })
        .journal("bank.journal")
        .storedAs(PersistenceId.ofUniqueId(run.typeName()));
  }

  /** Starts the run's account, has it persist the events, and returns all that it has handled. */
  private static List<Object> runAccount(Run run, List<Object> events) {
    Observations handled = new Observations();
    ActorRef<List<Object>> account =
        run.system()
            .systemActorOf(
                transfers(run, handled), run.typeName() + "-" + events.size(), Props.empty());
    account.tell(events);
    run.probe().expectTerminated(account);
    return handled.rest();
  }

  private static void writeTwoTransfers(Run run) {
    runAccount(run, List.of(new Transfer(run.typeName(), 1), new Transfer(run.typeName(), 2)));
  }

  private static List<EventEnvelope> all(Run run, Source<EventEnvelope, NotUsed> query) {
    return get(query.runWith(Sink.seq(), run.system()));
  }

  private static List<Object> events(List<EventEnvelope> envelopes) {
    return envelopes.stream().map(EventEnvelope::event).toList();
  }

  private static List<Object> queryAndRecover(Run run) {
    writeTwoTransfers(run);
    CurrentEventsByPersistenceIdQuery query =
        PersistenceQuery.get(run.system())
            .getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, QUERY);
    List<Object> queried =
        events(all(run, query.currentEventsByPersistenceId(run.typeName(), 0, Long.MAX_VALUE)));
    assertThat(queried).hasSize(4).isEqualTo(runAccount(run, List.of()));
    return queried;
  }

  @Case
  Object a_query_gives_what_a_recovery_from_its_write_plugin_gives(Run run) {
    return queryAndRecover(run);
  }

  @Case(soak = true)
  Object a_query_gives_what_a_recovery_from_the_default_journal_gives(Run shared) {
    return shared.onOwnNodes(
        "pekko.persistence.journal.plugin = bank.journal, bank.query.write-plugin = \"\"",
        QueryTest::queryAndRecover);
  }

  private static List<EventEnvelope> byTag(Run run, Offset after) {
    return all(
        run,
        PersistenceQuery.get(run.system())
            .getReadJournalFor(CurrentEventsByTagQuery.class, QUERY)
            .currentEventsByTag(run.typeName(), after));
  }

  /** Pekko's journal gives all parts one offset, and so loses the credit. */
  @Case
  Object only_troupe_resumes_inside_a_split_event_without_a_gap(Run run) {
    writeTwoTransfers(run);
    List<EventEnvelope> parts = byTag(run, Offset.noOffset());
    List<Object> afterDebit = events(byTag(run, parts.get(0).offset()));
    List<Object> afterCredit = events(byTag(run, parts.get(1).offset()));

    assertThat(afterDebit).isEqualTo(run.isTroupe() ? events(parts) : afterCredit);
    return List.of(events(parts), afterCredit, events(byTag(run, parts.get(3).offset())));
  }
}
