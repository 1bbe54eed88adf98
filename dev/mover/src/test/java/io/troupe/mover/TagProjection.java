package io.troupe.mover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.troupe.mover.Histories.Written;
import io.troupe.mover.Ledgers.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;

/** Reads the events of one tag after its stored offset, as a projection does, and keeps them. */
final class TagProjection {
  private final String tag;
  private final List<EventEnvelope> seen = new ArrayList<>();
  private Offset offset = Offset.noOffset();

  TagProjection(String tag) {
    this.tag = tag;
  }

  String tag() {
    return tag;
  }

  void setOffset(Offset stored) {
    offset = stored;
  }

  void catchUp(LedgerNode node) {
    for (EventEnvelope event : node.currentEvents(tag, offset)) {
      seen.add(event);
      offset = event.offset();
    }
  }

  /** Catches up, and checks that a live query from the same offset begins with the same events. */
  void catchUpLive(LedgerNode node) {
    Offset before = offset;
    int known = seen.size();
    catchUp(node);
    List<EventEnvelope> current = seen.subList(known, seen.size());
    if (current.stream().noneMatch(it -> Kind.of(it.persistenceId()) == Kind.RETAINED)) {
      assertEquals(current, node.liveEvents(tag, before, current.size()), tag);
    } else {
      // A retention may delete some of them meanwhile.
      assertTrue(current.containsAll(node.liveEvents(tag, before, 1)), tag);
    }
  }

  /**
   * Checks that it has seen each event once, and those of an id in their order. It may have missed
   * only events that the node no longer has.
   */
  void assertHasSeenOnce(List<Written> written, LedgerNode node, String when) {
    Map<String, Integer> counts = count(seen);
    Map<String, Integer> stored = count(node.currentEvents(tag, Offset.noOffset()));
    Map<String, Integer> expected = new TreeMap<>();
    for (Written event : written) {
      Kind kind = Kind.of(event.id());
      String name = event.id() + " " + event.sequenceNr();
      boolean isMissed =
          kind.deletesEvents() && !counts.containsKey(name) && !stored.containsKey(name);
      if (kind.tagsOf(event.amount()).contains(tag) && !isMissed) {
        expected.put(name, kind == Kind.CLASSIC_HALVES ? 2 : 1);
      }
    }
    assertEquals(Map.of(), differences(expected, counts), "the tag " + tag + ", " + when);
    Map<String, Long> last = new HashMap<>();
    for (EventEnvelope event : seen) {
      Long before = last.put(event.persistenceId(), event.sequenceNr());
      assertTrue(before == null || before <= event.sequenceNr(), event + " is late, " + when);
    }
  }

  private static Map<String, Integer> count(List<EventEnvelope> events) {
    Map<String, Integer> counts = new TreeMap<>();
    events.forEach(it -> counts.merge(it.persistenceId() + " " + it.sequenceNr(), 1, Integer::sum));
    return counts;
  }

  private static Map<String, String> differences(
      Map<String, Integer> expected, Map<String, Integer> seen) {
    Map<String, String> differences = new TreeMap<>();
    for (Map<String, Integer> side : List.of(expected, seen)) {
      for (String name : side.keySet()) {
        int times = seen.getOrDefault(name, 0);
        if (times != expected.getOrDefault(name, 0)) {
          differences.put(name, "seen " + times + " times");
        }
      }
    }
    return differences;
  }
}
