package io.troupe.sharding.internal.migration.source;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.tables.EventTable.PlaceListener;
import io.troupe.sharding.internal.migration.tables.Tables;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.apache.pekko.actor.ActorSystem;

/**
 * Tells what other plugins hold, which their journal and their stores cannot. All methods block,
 * and call their listeners on the caller's thread. They may give an id more than once.
 */
public interface SourceIndex {

  interface StateListener {
    /**
     * Takes the id of a durable state.
     *
     * @param tag empty if the state has none, or if this listing does not know it
     * @param timestamp 0 if unknown
     */
    void found(String id, String tag, long timestamp);
  }

  /** Returns the best index that these plugins have. */
  static SourceIndex of(ActorSystem system, CopySource source, Tables tables) {
    OtherPlugins.check(
        system, source, (id, kind) -> tables.needsOnlySettings(id, kind, Tables.Use.READING));
    return new JdbcIndex(tables, source, new QueryIndex(system, source));
  }

  /**
   * Lists the ids that have or had events, each with its highest sequence number. The number is 0
   * if the listing does not know it, or if the id's first events are gone.
   */
  void listEvents(ObjLongConsumer<String> each);

  /** Lists the ids that have snapshots, or returns false if that is not possible. */
  boolean listSnapshots(Consumer<String> each);

  void listStates(StateListener each);

  /** Returns whether any id has events or a durable state. */
  default boolean hasAnyId() {
    boolean[] found = {false};
    listEvents((id, highest) -> found[0] = true);
    if (!found[0]) {
      listStates((id, tag, timestamp) -> found[0] = true);
    }
    return found[0];
  }

  /** Returns whether the listings give the tags of all events and states without being told any. */
  boolean knowsTags();

  /** Returns whether an id that is not listed may be read all the same. */
  boolean findsUnlistedIds();

  /**
   * Scans the places of the events, those of each tag in their order, or returns false if it
   * cannot.
   *
   * @param after an ordering of JDBC's tables; other sources give all events
   */
  boolean scan(long after, PlaceListener each);

  /** Returns sentences that say what the listings so far may have missed. */
  List<String> warnings();
}
