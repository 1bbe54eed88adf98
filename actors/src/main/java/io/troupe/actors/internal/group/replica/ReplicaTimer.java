package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.cycle.CyclePool;
import io.troupe.actors.internal.cycle.Step;
import io.troupe.actors.internal.group.Deadlines;
import io.troupe.actors.internal.group.ElectionStagger;
import io.troupe.actors.internal.group.FramePacer;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends the replica actor the messages that it asks of itself: a tick by a deadline, and a flush at
 * the end of the node's cycle or in a turn of its {@link FramePacer}.
 */
final class ReplicaTimer implements FramePacer.Proposer {
  /** The messages that were in the mailbox when {@link #flushSoon} was called have been handled. */
  record Flush() implements ReplicaCommand {}

  private final GroupContext context;
  private final Runnable flush;
  private final Deadlines.Alarm alarm;
  private final ElectionStagger stagger;
  private boolean isFlushAsked;
  private boolean isAlarmSet;
  private long alarmNanos;
  private long electionDelayNanos;

  ReplicaTimer(
      GroupContext context,
      ActorRef<ReplicaCommand> replica,
      Deadlines deadlines,
      ElectionStagger stagger) {
    this.context = context;
    this.flush = () -> replica.tell(new Flush());
    this.alarm = deadlines.newAlarm(() -> replica.tell(new ReplicaCommand.Tick()));
    this.stagger = stagger;
  }

  /** Asks for a {@link Flush}, so that requests which came together are served together. */
  void flushSoon() {
    if (!isFlushAsked) {
      isFlushAsked = true;
      CyclePool.at(Step.PROPOSE, flush);
    }
  }

  @Override
  public void onTurn() {
    flush.run();
  }

  void onFlush() {
    isFlushAsked = false;
  }

  /** Asks for a tick within a heartbeat interval, also if the group is at rest. */
  void wakeSoon() {
    wakeBy(context.now() + context.heartbeatIntervalNanos());
  }

  /** Sets the alarm again only when it is needed earlier: deadlines mostly move away. */
  void wakeBy(long dueNanos) {
    if (!isAlarmSet || alarmNanos - dueNanos > 0) {
      isAlarmSet = true;
      alarmNanos = dueNanos;
      alarm.set(dueNanos);
    }
  }

  void onTick() {
    isAlarmSet = false;
    electionDelayNanos = 0;
  }

  /** Takes a place in the node's {@link ElectionStagger}. */
  void delayElection() {
    electionDelayNanos = stagger.nextDelayNanos(context.now());
  }

  /** Returns the time by which the protocol's next tick is held back. */
  long electionDelayNanos() {
    return electionDelayNanos;
  }

  /** Ends that delay, and returns whether there was one. */
  boolean endElectionDelay() {
    boolean wasDelayed = electionDelayNanos > 0;
    electionDelayNanos = 0;
    return wasDelayed;
  }

  void cancel() {
    alarm.cancel();
  }
}
