package io.troupe.simulator.actors;

import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.simulator.actors.EventHistory.Event;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.jspecify.annotations.Nullable;

/**
 * A projection: reads the events of a tag from its last offset on, each time at any node, and by a
 * live and a current query in turns. It must get the events of each persistence id once and in
 * order (I34).
 */
final class TagReader implements StoreClient {
  private static final Duration LIVE_TIME = Duration.ofSeconds(5);

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final Map<String, EventHistory> histories;
  private final Map<String, Long> seen = new HashMap<>();
  private Offset offset = Offset.noOffset();
  private @Nullable NodeProcess busyAt;
  private long successes;
  private boolean isLive;

  /**
   * @param histories of those who write tagged events, by persistence id
   */
  TagReader(StoreSimulation world, Map<String, EventHistory> histories, RandomGenerator random) {
    this.world = world;
    this.histories = histories;
    this.random = random;
  }

  @Override
  public String name() {
    return "the projection";
  }

  @Override
  public long successes() {
    return successes;
  }

  @Override
  public void relocate() {}

  /** Returns whether it has got all events that are known to be stored. */
  boolean hasAll() {
    return histories.entrySet().stream()
        .allMatch(each -> seen.getOrDefault(each.getKey(), 0L) >= each.getValue().highest());
  }

  @Override
  public void step() {
    if ((busyAt != null && !busyAt.isOver()) || random.nextInt(4) > 0) {
      return;
    }
    NodeProcess process = world.anyProcess(random);
    busyAt = process;
    ReplicatedReadJournal queries =
        PersistenceQuery.get(process.system())
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
    isLive = !isLive;
    (isLive
            ? queries.eventsByTag(TypedWriter.TAG, offset).takeWithin(LIVE_TIME)
            : queries.currentEventsByTag(TypedWriter.TAG, offset))
        .runForeach(event -> onEvent(process, event), process.system())
        // Without an executor, a stage that comes from Scala would take a thread of its own.
        .whenCompleteAsync(
            (done, failure) -> {
              if (!process.isOver()) {
                busyAt = null;
                successes += failure == null && !isLive ? 1 : 0;
              }
            },
            Runnable::run);
  }

  private void onEvent(NodeProcess process, EventEnvelope event) {
    if (process.isOver()) {
      return;
    }
    String id = event.persistenceId();
    long last = seen.getOrDefault(id, 0L);
    EventHistory history = histories.get(id);
    if (history == null || event.sequenceNr() != last + 1) {
      world.fail("I34", "event " + event.sequenceNr() + " of " + id + " comes after " + last);
      return;
    }
    history.stored(new Event(event.sequenceNr(), Payloads.idIn((String) event.event(), world)));
    seen.put(id, event.sequenceNr());
    offset = event.offset();
    world.count(StoreCase.EVENT_PROJECTED);
  }
}
