package io.troupe.sharding.internal.migration.source;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.tables.Tables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.Offset;

/**
 * Tells what other plugins hold, which their journal and their stores cannot. All methods block,
 * and call their listeners on the caller's thread. They may give an id more than once.
 */
public interface SourceIndex extends AutoCloseable {
  /** The name of the {@link #feeds feed} that has all events of a journal. */
  String ALL_EVENTS = "";

  interface StateListener {
    /**
     * Takes the id of a durable state.
     *
     * @param tag empty if the state has none, or if this listing does not know it
     * @param timestamp 0 if unknown
     */
    void found(String id, String tag, long timestamp);
  }

  interface EventListener {
    /**
     * Takes an event with one of its tags.
     *
     * @param tag empty for an event without tags; one with several tags is given once for each
     */
    void found(String id, long number, String tag, Offset offset);
  }

  /** Returns the best index that these plugins have. */
  static SourceIndex of(ActorSystem system, CopySource source) {
    return of(system, source, new Tables(system, source));
  }

  /** Returns the best index that these plugins have. It closes their tables when it is closed. */
  static SourceIndex of(ActorSystem system, CopySource source, Tables tables) {
    OtherPlugins.check(system, source, tables::needsOnlySettings);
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

  /** Returns the sequences in which events can be scanned: tags, or {@link #ALL_EVENTS}. */
  List<String> feeds();

  /**
   * Scans the events of a feed after an offset.
   *
   * @return an offset up to which no further event will turn up
   */
  Offset scan(String feed, Offset after, EventListener each);

  /** Scans several feeds, each in its order, and returns what each scan returns. */
  default Map<String, Offset> scanAll(Map<String, Offset> after, EventListener each) {
    Map<String, Offset> ends = new HashMap<>();
    after.forEach((feed, start) -> ends.put(feed, scan(feed, start, each)));
    return ends;
  }

  /** Returns sentences that say what the listings so far may have missed. */
  List<String> warnings();

  @Override
  void close();
}
