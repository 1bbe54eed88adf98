package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.machine.MachineCommand;
import io.troupe.protocols.Frame;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Those who wait for frames that this replica, as leader, has proposed; oldest first. */
final class PendingFrames {
  private final ArrayDeque<Pending> frames = new ArrayDeque<>();

  /** The time from proposal to commit of the newest frame that is committed. */
  private long newestNanos;

  /** The same of the quickest frame in this leadership. */
  private long quickestNanos = Long.MAX_VALUE;

  void add(long term, long firstIndex, List<Request.Write> requests, long nowNanos) {
    frames.add(new Pending(term, firstIndex, requests, nowNanos));
  }

  /** Returns the number of frames that are proposed and not committed. */
  int size() {
    return frames.size();
  }

  /** Returns how long the oldest of them has waited, or 0 if there is none. */
  long ageNanos(long nowNanos) {
    return frames.isEmpty() ? 0 : nowNanos - frames.element().addedNanos;
  }

  /**
   * Returns how much longer the newest committed frame took than the quickest. Nodes that are far
   * from each other do not count, so this is the time that frames wait for each other.
   */
  long queueingNanos() {
    return Math.max(0, newestNanos - quickestNanos);
  }

  /** Those who wait for the given frames, which are committed now. */
  List<MachineCommand.Waiting> take(List<Frame> committed, long nowNanos) {
    if (frames.isEmpty()) {
      return List.of();
    }
    List<MachineCommand.Waiting> waiting = new ArrayList<>();
    for (Frame frame : committed) {
      Pending next = frames.peek();
      if (next != null && next.firstIndex == frame.firstIndex() && next.term == frame.term()) {
        frames.remove();
        newestNanos = nowNanos - next.addedNanos;
        quickestNanos = Math.min(quickestNanos, newestNanos);
        if (!next.requests.isEmpty()) {
          long afterPreface = frame.lastIndex() + 1 - next.requests.size();
          waiting.add(new MachineCommand.Waiting(afterPreface, next.requests));
        }
      }
    }
    return List.copyOf(waiting);
  }

  /** Leadership is lost: whether these frames will be committed cannot be known here. */
  void giveUp(String why) {
    frames.forEach(frame -> frame.giveUp(why));
    frames.clear();
    newestNanos = 0;
    quickestNanos = Long.MAX_VALUE;
  }

  /**
   * Answers the frames whose first request was asked before {@code deadlineNanos}; they may still
   * be committed. A request that waited for a leader stands behind younger ones.
   */
  void expire(long deadlineNanos, String why) {
    for (Pending next : frames) {
      if (!next.requests.isEmpty() && next.requests.getFirst().askedNanos() - deadlineNanos <= 0) {
        next.giveUp(why);
      }
    }
  }

  private static final class Pending {
    private final long term;
    private final long firstIndex;
    private final long addedNanos;
    private List<Request.Write> requests;

    private Pending(long term, long firstIndex, List<Request.Write> requests, long addedNanos) {
      this.term = term;
      this.firstIndex = firstIndex;
      this.requests = requests;
      this.addedNanos = addedNanos;
    }

    private void giveUp(String why) {
      requests.forEach(request -> request.replyTo().unknown(why));
      requests = List.of();
    }
  }
}
