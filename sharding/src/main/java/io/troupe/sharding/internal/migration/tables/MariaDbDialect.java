package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.migration.tables.Database.Mode;
import java.util.List;
import java.util.stream.Stream;

/** MariaDB 10.6 and later. Each statement that changes a schema commits by itself. */
record MariaDbDialect() implements Dialect {
  private static final List<String> OPERATIONS = List.of("insert", "update", "delete");

  /** An empty table with a foreign key refuses a TRUNCATE, which no trigger sees. */
  private static final String NO_TRUNCATION = "_no_truncate";

  @Override
  public List<String> begin(Mode mode, int version) {
    boolean isOwn = mode == Mode.OWN || mode == Mode.OPEN;
    return List.of(
        ("SET SESSION max_statement_time = 0, idle_transaction_timeout = %s, lock_wait_timeout ="
                + " %s, tx_isolation = 'REPEATABLE-READ', @troupe_worker = %s")
            .formatted(
                mode == Mode.OPEN ? 0 : MAX_IDLE_SECONDS,
                isOwn ? MAX_LOCK_SECONDS : "DEFAULT",
                isOwn || mode == Mode.IN_ROUND ? 1 : "NULL"),
        "START TRANSACTION");
  }

  @Override
  public String shareLock() {
    return " LOCK IN SHARE MODE";
  }

  @Override
  public List<String> create(Transaction transaction, Watched first) {
    return List.of(
        "CREATE TABLE IF NOT EXISTS %s (id SERIAL, persistence_id TEXT CHARACTER SET utf8mb4, sequence_number BIGINT)"
            .formatted(first.own(ChangeLog.CHANGES)),
        "CREATE SEQUENCE IF NOT EXISTS " + first.own(ChangeLog.REFUSALS) + " NOCACHE");
  }

  @Override
  public List<String> note(Watched watched, String insert) {
    String ofNew = insert + " " + watched.forRow().apply("NEW") + ";";
    String ofOld = insert + " " + watched.forRow().apply("OLD") + ";";
    return List.of(
        "CREATE TABLE IF NOT EXISTS %1$s (FOREIGN KEY (%2$s) REFERENCES %3$s (%2$s)) SELECT %2$s FROM %3$s WHERE FALSE"
            .formatted(watched.own(NO_TRUNCATION), watched.key(), watched.table()),
        trigger(watched, "insert", "TRUE", ofNew),
        trigger(watched, "update", "TRUE", ofOld + " " + ofNew),
        trigger(watched, "delete", "TRUE", ofOld));
  }

  @Override
  public List<String> refuse(Watched offsets, String condition, String counter) {
    String both = offsets.forRow().apply("NEW") + " AND " + condition;
    String body =
        "DO NEXTVAL(%s); SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = '%s';"
            .formatted(counter, OLD_OFFSET);
    return List.of(
        trigger(offsets, "insert", both, body),
        trigger(offsets, "update", both, body),
        trigger(offsets, "delete", "FALSE", "DO 0;"));
  }

  private static String trigger(Watched watched, String operation, String condition, String body) {
    String trigger =
        "CREATE OR REPLACE TRIGGER %s AFTER %s ON %s FOR EACH ROW IF @troupe_worker IS NULL AND %s THEN %s END IF"
            .formatted(watched.own("_" + operation), operation, watched.table(), condition, body);
    return "EXECUTE IMMEDIATE " + Table.literal(trigger); // so that a client does not split it
  }

  @Override
  public List<String> grant(Transaction transaction, Watched first, List<Watched> all) {
    String user =
        transaction
            .texts(
                "SELECT CONCAT(QUOTE(SUBSTRING_INDEX(CURRENT_USER, '@', 1)), '@',"
                    + " QUOTE(SUBSTRING_INDEX(CURRENT_USER, '@', -1)))")
            .getFirst();
    return Stream.concat(
            Stream.of(ChangeLog.MARK, ChangeLog.CHANGES, ChangeLog.REFUSALS)
                .map(it -> "ALL ON " + first.own(it)),
            all.stream()
                .flatMap(it ->
                    Stream.of(
                        "TRIGGER ON " + it.table(), "CREATE, DROP ON " + it.own(NO_TRUNCATION))))
        .map(it -> "GRANT " + it + " TO " + user)
        .toList();
  }

  @Override
  public List<String> drop(Watched watched) {
    return Stream.concat(
            OPERATIONS.stream().map(it -> "DROP TRIGGER IF EXISTS " + watched.own("_" + it)),
            Stream.of("DROP TABLE IF EXISTS " + watched.own(NO_TRUNCATION)))
        .toList();
  }

  @Override
  public String fingerprint(Transaction transaction, Watched watched) {
    String query =
        """
        SELECT MD5(GROUP_CONCAT(CREATED ORDER BY TRIGGER_NAME)) FROM information_schema.TRIGGERS
        WHERE EVENT_OBJECT_SCHEMA = COALESCE(NULLIF(?, ''), DATABASE()) AND EVENT_OBJECT_TABLE = ?
          AND POSITION(? IN TRIGGER_NAME) = 1 HAVING COUNT(*) = 3
        """;
    return String.join(
        "",
        transaction.texts(query, plain(watched.schema()), plain(watched.name()), watched.own()));
  }

  private static String plain(String quoted) {
    return quoted.replaceAll("^`|`[.]?$", "").replace("``", "`");
  }

  @Override
  public String fence(String changes) {
    return "SET STATEMENT check_constraint_checks = 0 FOR ALTER TABLE %s ADD CONSTRAINT %s CHECK (sequence_number < 0 AND sequence_number > 0)"
        .formatted(changes, FENCE);
  }

  @Override
  public boolean isFenced(Transaction transaction, Watched first) {
    String query =
        """
        SELECT 1 FROM information_schema.CHECK_CONSTRAINTS
        WHERE CONSTRAINT_SCHEMA = COALESCE(NULLIF(?, ''), DATABASE()) AND TABLE_NAME = ?
        """;
    return transaction.number(query, plain(first.schema()), first.own() + ChangeLog.CHANGES) > 0;
  }

  @Override
  public String countOf(String counter) {
    return "SELECT next_not_cached_value - 1 FROM " + counter;
  }

  @Override
  public List<String> lockHolders(Transaction transaction, List<String> tables) {
    return transaction.texts(
        """
        SELECT CONCAT('connection ', p.ID, ' of ', p.USER, ' at ', p.HOST, ' since ', t.trx_started)
        FROM information_schema.INNODB_TRX t JOIN information_schema.PROCESSLIST p ON p.ID = t.trx_mysql_thread_id
        WHERE t.trx_started < NOW() - INTERVAL 1 SECOND LIMIT 5
        """);
  }
}
