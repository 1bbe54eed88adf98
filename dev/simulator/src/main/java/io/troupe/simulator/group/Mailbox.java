package io.troupe.simulator.group;

import java.util.ArrayDeque;

/** Runs the work that a node is given: at once, or after the node's pause. */
final class Mailbox {
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private boolean paused;

  boolean isPaused() {
    return paused;
  }

  void put(Runnable work) {
    if (paused) {
      waiting.addLast(work);
    } else {
      work.run();
    }
  }

  void pause() {
    paused = true;
  }

  /** Ends the pause and runs what waits, until that leads to another pause. */
  void resume() {
    paused = false;
    while (!paused && !waiting.isEmpty()) {
      waiting.removeFirst().run();
    }
  }

  int size() {
    return waiting.size();
  }

  /** Drops all work that is still waiting, and ends the pause. */
  void clear() {
    waiting.clear();
    paused = false;
  }
}
