package io.troupe.simulator.raft;

import io.troupe.simulator.Coverage;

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
}
