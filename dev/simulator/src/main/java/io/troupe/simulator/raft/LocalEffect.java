package io.troupe.simulator.raft;

import io.troupe.simulator.Coverage;
import java.util.List;
import java.util.stream.Stream;

/** Something that {@link LocalFaults} must cause sometimes in a suite (L4). */
enum LocalEffect {
  LEADER_STOPPED,
  LEADER_SUSPECTED,
  CATCH_UP_DELAYED,
  STARTED_WITHOUT_STATE,
  LED_WITHOUT_STATE,
  STATE_SENT_ON_REQUEST;

  void countIn(Coverage coverage) {
    coverage.count(name(), 1);
  }

  /** Returns those that never happened. */
  static List<LocalEffect> missingIn(Coverage coverage) {
    return Stream.of(values()).filter(effect -> coverage.of(effect.name()) == 0).toList();
  }
}
