package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.migration.tables.Database.Mode;
import java.util.List;
import java.util.stream.Stream;

/**
 * PostgreSQL 14 and later. All settings end with their transaction, as a pool like PgBouncer needs.
 * Triggers for each row are inherited by partitions, and also fire in a session that replicates.
 */
record PostgresDialect() implements Dialect {
  @Override
  public List<String> begin(Mode mode, int version) {
    String writer = "SET LOCAL troupe.worker = 'on'; SET LOCAL synchronous_commit = ";
    return List.of(
        "SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = '%ss'; %s%s"
            .formatted(
                mode == Mode.OPEN ? 0 : MAX_IDLE_SECONDS,
                version >= 17 ? "SET LOCAL transaction_timeout = 0; " : "",
                switch (mode) {
                  case READ, WRITE -> "";
                  case SNAPSHOT -> "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ";
                  case IN_ROUND -> writer + "off";
                  case OWN, OPEN ->
                      writer + "on; SET LOCAL lock_timeout = '" + MAX_LOCK_SECONDS + "s'";
                }));
  }

  @Override
  public String shareLock() {
    return " FOR SHARE";
  }

  /** The functions keep the search path, in which no temporary table may hide another. */
  @Override
  public List<String> create(Transaction transaction, Watched first) {
    String schemas =
        "SELECT quote_ident(s) FROM unnest(current_schemas(false) || 'pg_temp'::name) s";
    return List.of(
        "SET LOCAL search_path = " + String.join(", ", transaction.texts(schemas)),
        "CREATE TABLE IF NOT EXISTS %s (id BIGSERIAL PRIMARY KEY, persistence_id TEXT, sequence_number BIGINT)"
            .formatted(first.own(ChangeLog.CHANGES)),
        "CREATE SEQUENCE IF NOT EXISTS " + first.own(ChangeLog.REFUSALS));
  }

  @Override
  public List<String> note(Watched watched, String insert) {
    String body =
        "IF TG_OP = 'INSERT' THEN %1$s %2$s; ELSIF TG_OP = 'DELETE' THEN %1$s %3$s; ELSE %1$s %2$s UNION %3$s; END IF;"
            .formatted(insert, watched.forRow().apply("NEW"), watched.forRow().apply("OLD"));
    return trigger(watched, "INSERT OR UPDATE OR DELETE", "", body);
  }

  @Override
  public List<String> refuse(Watched offsets, String condition, String counter) {
    String body =
        "IF %s THEN PERFORM nextval(%s); RAISE EXCEPTION '%s'; END IF;"
            .formatted(condition, Table.literal(counter), OLD_OFFSET);
    return trigger(offsets, "INSERT OR UPDATE", " AND " + offsets.forRow().apply("NEW"), body);
  }

  private static List<String> trigger(Watched watched, String when, String condition, String body) {
    return List.of(
        ("CREATE OR REPLACE FUNCTION %s() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER"
                + " SET search_path FROM CURRENT AS $troupe$ BEGIN %s RETURN NULL; END $troupe$")
            .formatted(watched.own(""), body),
        ("CREATE OR REPLACE TRIGGER %s AFTER %s ON %s FOR EACH ROW WHEN"
             + " (current_setting('troupe.worker', true) IS DISTINCT FROM 'on'%s) EXECUTE FUNCTION"
             + " %s()")
            .formatted(watched.own(), when, watched.table(), condition, watched.own("")),
        "ALTER TABLE %s ENABLE ALWAYS TRIGGER %s".formatted(watched.table(), watched.own()));
  }

  /** Only a superuser can give an object to a user who may not create it in its schema. */
  @Override
  public List<String> grant(Transaction transaction, Watched first, List<Watched> all) {
    String user = transaction.texts("SELECT quote_ident(current_user)").getFirst();
    String closed =
        "SELECT DISTINCT relnamespace::regnamespace::text FROM pg_class, unnest(?) t WHERE oid ="
            + " to_regclass(t) AND NOT has_schema_privilege(relnamespace, 'CREATE')";
    List<String> schemas =
        transaction.texts(closed, (Object) all.stream().map(Watched::table).toArray(String[]::new));
    return Stream.of(
            schemas.stream().map(it -> "GRANT CREATE ON SCHEMA " + it + " TO " + user),
            Stream.concat(
                    Stream.of(ChangeLog.MARK, ChangeLog.CHANGES, ChangeLog.REFUSALS)
                        .map(it -> "TABLE " + first.own(it)),
                    all.stream().map(it -> "FUNCTION " + it.own("()")))
                .map(it -> "ALTER " + it + " OWNER TO " + user),
            schemas.stream().map(it -> "REVOKE CREATE ON SCHEMA " + it + " FROM " + user))
        .flatMap(it -> it)
        .toList();
  }

  @Override
  public List<String> drop(Watched watched) {
    return List.of("DROP FUNCTION IF EXISTS " + watched.own("()") + " CASCADE");
  }

  /**
   * A truncation gives a table or a partition another file, and a trigger that was off another
   * xmin.
   */
  @Override
  public String fingerprint(Transaction transaction, Watched watched) {
    String query =
        """
        SELECT md5(string_agg(c.relfilenode || ' ' || t.xmin, ',' ORDER BY c.oid))
        FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid WHERE t.tgname = ? AND t.tgfoid = to_regproc(?)
        HAVING bool_and(t.tgenabled = 'A') AND bool_or(c.oid = to_regclass(?))
        """;
    return String.join(
        "", transaction.texts(query, watched.own(), watched.own(""), watched.table()));
  }

  @Override
  public String fence(String changes) {
    return "ALTER TABLE %s ADD CONSTRAINT %s CHECK (false) NOT VALID".formatted(changes, FENCE);
  }

  @Override
  public boolean isFenced(Transaction transaction, Watched first) {
    String query = "SELECT 1 FROM pg_constraint WHERE conrelid = to_regclass(?) AND conname = ?";
    return transaction.number(query, first.own(ChangeLog.CHANGES), FENCE) > 0;
  }

  @Override
  public String countOf(String counter) {
    return "SELECT CASE WHEN is_called THEN last_value END FROM " + counter;
  }

  @Override
  public List<String> lockHolders(Transaction transaction, List<String> tables) {
    return transaction.texts(
        """
        SELECT DISTINCT concat('process ', a.pid, ' of ', a.usename, ' at ' || host(a.client_addr),
          ' (' || NULLIF(a.application_name, '') || ')', ' since ' || date_trunc('second', a.xact_start))
        FROM pg_locks l JOIN pg_stat_activity a ON a.pid = l.pid
        WHERE l.granted AND a.datname = current_database() AND l.relation IN (SELECT to_regclass(t) FROM unnest(?) t)
          AND COALESCE(a.xact_start < now() - interval '1 second', true) LIMIT 5
        """,
        (Object) tables.toArray(String[]::new));
  }
}
