package io.troupe.bench.events;

import java.io.IOException;

/** The tables of {@code pekko-persistence-jdbc}, filled by SQL as the plugin would fill them. */
final class OldJournal {
  static final String TAG = "accounts";

  private static final int JACKSON_JSON = 31;
  private static final int NOTE_LENGTH = 64;

  /** About 100 bytes as JSON. It names its own place, so that it can be checked. */
  public record Booked(int entity, long number, String note) {}

  private final Postgres database;
  private final int entities;

  private long sequenceNr;

  private OldJournal(Postgres database, int entities) {
    this.database = database;
    this.entities = entities;
  }

  /** Creates the tables, in which the entities have taken turns to write their events. */
  static OldJournal filled(Postgres database, int entities, int eventsEach) throws IOException {
    database.createJournalTables();
    OldJournal journal = new OldJournal(database, entities);
    for (int event = 0; event < eventsEach; event++) {
      journal.addEventToEach();
    }
    database.execute("vacuum analyze");
    database.execute("checkpoint");
    return journal;
  }

  static String persistenceId(int entity) {
    return "Account|" + entity;
  }

  void addDurableStates(int count) {
    database.execute(
        """
        insert into durable_state (persistence_id, revision, state_payload, state_serial_id,
            state_serial_manifest, state_timestamp)
        select 'Profile|' || entity, 1, convert_to(json_build_object('entity', entity, 'number', 1,
            'note', md5(random()::text) || md5(random()::text))::text, 'UTF8'), %d, '%s', %d
        from generate_series(1, %d) entity
        """
            .formatted(JACKSON_JSON, Booked.class.getName(), System.currentTimeMillis(), count));
    database.execute("vacuum analyze durable_state");
  }

  private void addEventToEach() {
    sequenceNr++;
    database.execute(
        """
        with added as (
          insert into event_journal (persistence_id, sequence_number, writer, write_timestamp,
            adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
          select 'Account|' || entity, %1$d, md5(entity::text)::uuid, %2$d, '', %3$d, '%4$s',
            convert_to(json_build_object('entity', entity, 'number', %1$d,
              'note', rpad(md5(random()::text), %7$d, md5(random()::text)))::text, 'UTF8')
          from generate_series(0, %5$d) entity
          returning ordering)
        insert into event_tag select ordering, '%6$s' from added
        """
            .formatted(
                sequenceNr,
                System.currentTimeMillis(),
                JACKSON_JSON,
                Booked.class.getName(),
                entities - 1,
                TAG,
                NOTE_LENGTH));
  }
}
