package io.troupe.sharding.internal.data.source;

import com.typesafe.config.Config;
import io.troupe.sharding.CopySource;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;

/**
 * The index that the tables of {@code pekko-persistence-jdbc} give. The plugin's queries leave out
 * ids whose events are all deleted and states without a tag, and cannot list tags. What another
 * plugin, or another DAO, holds is left to another index.
 */
final class JdbcIndex implements SourceIndex {
  private static final String EVENTS = "event_journal";
  private static final String TAGS = "event_tag";
  private static final String SNAPSHOTS = "snapshot";
  private static final String STATES = "durable_state";
  private static final long ORDERINGS_IN_PAGE = 50_000;

  /** A gap among the orderings may be a transaction that is still open, for so long. */
  private static final Duration MAX_TRANSACTION = Duration.ofMinutes(5);

  private final ActorSystem system;
  private final SourceIndex others;
  private final CopySource source;
  private final Map<String, JdbcTables> open = new HashMap<>();

  JdbcIndex(ActorSystem system, CopySource source, SourceIndex others) {
    this.system = system;
    this.others = others;
    this.source = source;
  }

  private Optional<String> journal() {
    return source.journal().filter(id -> is(id, "dao", "journal.dao.DefaultJournalDao"));
  }

  private Optional<String> snapshots() {
    return source.snapshotStore().filter(id -> is(id, "dao", "snapshot.dao.DefaultSnapshotDao"));
  }

  private Optional<String> states() {
    return source.stateStore().filter(id -> is(id, "class", "state.JdbcDurableStateStoreProvider"));
  }

  private boolean is(String pluginId, String key, String className) {
    Config plugin = system.settings().config().getConfig(pluginId);
    return plugin.hasPath(key) && plugin.getString(key).equals(JdbcTables.PACKAGE + className);
  }

  private JdbcTables tables(String pluginId) {
    return open.computeIfAbsent(pluginId, id -> new JdbcTables(system, id));
  }

  private void listSnapshots(String pluginId, Consumer<String> each) {
    JdbcTables sql = tables(pluginId);
    sql.query(
        "SELECT DISTINCT %s FROM %s"
            .formatted(sql.column(SNAPSHOTS, "persistenceId"), sql.table(SNAPSHOTS)),
        row -> each.accept(row.getString(1)));
  }

  @Override
  public void listEvents(ObjLongConsumer<String> each) {
    if (journal().isEmpty()) {
      others.listEvents(each);
      return;
    }
    JdbcTables sql = tables(journal().get());
    sql.query(
        "SELECT %1$s, MIN(%2$s), MAX(%2$s) FROM %3$s GROUP BY %1$s"
            .formatted(
                sql.column(EVENTS, "persistenceId"),
                sql.column(EVENTS, "sequenceNumber"),
                sql.table(EVENTS)),
        row -> each.accept(row.getString(1), row.getLong(2) == 1 ? row.getLong(3) : 0));
  }

  @Override
  public boolean listSnapshots(Consumer<String> each) {
    snapshots().ifPresent(id -> listSnapshots(id, each));
    return snapshots().isPresent() || others.listSnapshots(each);
  }

  @Override
  public void listStates(StateListener each) {
    if (states().isEmpty()) {
      others.listStates(each);
      return;
    }
    JdbcTables sql = tables(states().get());
    sql.query(
        "SELECT %s, %s, %s FROM %s"
            .formatted(
                sql.column(STATES, "persistenceId"),
                sql.column(STATES, "tag"),
                sql.column(STATES, "stateTimestamp"),
                sql.table(STATES)),
        row -> each.found(row.getString(1), textIn(row, 2), row.getLong(3)));
  }

  private static String textIn(ResultSet row, int column) throws SQLException {
    return Objects.requireNonNullElse(row.getString(column), "");
  }

  @Override
  public boolean knowsTags() {
    return journal().equals(source.journal()) && states().equals(source.stateStore());
  }

  @Override
  public boolean findsUnlistedIds() {
    return true;
  }

  @Override
  public List<String> feeds() {
    return journal().isPresent() ? List.of(ALL_EVENTS) : others.feeds();
  }

  @Override
  public Offset scan(String feed, Offset after, EventListener each) {
    if (journal().isEmpty()) {
      return others.scan(feed, after, each);
    }
    JdbcTables sql = tables(journal().get());
    long from = after instanceof Sequence sequence ? sequence.value() : 0;
    long settled = System.currentTimeMillis() - MAX_TRANSACTION.toMillis();
    long[] last = {from};
    long[] complete = {from};
    long end = extreme(sql, "MAX", from);
    for (long next = extreme(sql, "MIN", from); next > 0 && next <= end; ) {
      long to = Math.min(end, next + ORDERINGS_IN_PAGE);
      sql.query(
          eventsBetween(sql, next, to),
          row -> {
            long ordering = row.getLong(1);
            boolean isNext = complete[0] == last[0] && ordering <= last[0] + 1;
            complete[0] = isNext || row.getLong(4) < settled ? ordering : complete[0];
            last[0] = ordering;
            String tag = row.getBoolean(5) ? "" : textIn(row, 6); // none if it is deleted
            each.found(row.getString(2), row.getLong(3), tag, Offset.sequence(ordering));
          });
      next = extreme(sql, "MIN", to);
    }
    return Offset.sequence(complete[0]);
  }

  /** Returns the least or the greatest ordering beyond one; 0 if there is none. */
  private static long extreme(JdbcTables sql, String function, long after) {
    long[] found = {0};
    String ordering = sql.column(EVENTS, "ordering");
    sql.query(
        "SELECT %s(%s) FROM %s WHERE %s > %s"
            .formatted(function, ordering, sql.table(EVENTS), ordering, after),
        row -> found[0] = row.getLong(1));
    return found[0];
  }

  /** Both bounds are inclusive. Up to version 1.1 of the plugin, a tag names only the ordering. */
  private static String eventsBetween(JdbcTables sql, long from, long to) {
    UnaryOperator<String> event = key -> "e." + sql.column(EVENTS, key);
    UnaryOperator<String> tag = key -> "t." + sql.column(TAGS, key);
    String legacy = TAGS + ".legacy-tag-key";
    String between = " BETWEEN " + from + " AND " + to;
    String join =
        !sql.has(legacy) || Set.of("true", "on", "yes").contains(sql.setting(legacy))
            ? "%1$s = %2$s AND %1$s%3$s"
                .formatted(tag.apply("eventId"), event.apply("ordering"), between)
            : Stream.of("persistenceId", "sequenceNumber")
                .map(key -> tag.apply(key) + " = " + event.apply(key))
                .collect(Collectors.joining(" AND "));
    String columns =
        Stream.of("ordering", "persistenceId", "sequenceNumber", "writeTimestamp", "deleted")
            .map(event)
            .collect(Collectors.joining(", "));
    return "SELECT %s, %s FROM %s e LEFT JOIN %s t ON %s WHERE %s%s ORDER BY 1"
        .formatted(
            columns,
            tag.apply("tag"),
            sql.table(EVENTS),
            sql.table(TAGS),
            join,
            event.apply("ordering"),
            between);
  }

  @Override
  public Map<String, Offset> scanAll(Map<String, Offset> after, EventListener each) {
    return journal().isEmpty()
        ? others.scanAll(after, each)
        : SourceIndex.super.scanAll(after, each);
  }

  @Override
  public List<String> warnings() {
    return others.warnings();
  }

  @Override
  public void close() {
    open.values().forEach(JdbcTables::close);
  }
}
