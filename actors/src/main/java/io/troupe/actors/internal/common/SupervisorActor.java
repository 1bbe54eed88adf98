package io.troupe.actors.internal.common;

import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Keeps the actors running that do a node's part in all its groups, synods and registers. One that
 * the journal failed starts anew after a {@link RestartPause}, and reads its journal back. One
 * whose failure would repeat itself stays stopped, which is logged once. The others go on: they
 * share no memory.
 *
 * <p>Who waits for messages that were in the mailbox of an actor when it stopped is answered by the
 * {@link DeadLetterActor}.
 */
public final class SupervisorActor extends AbstractBehavior<SupervisorCommand> {
  private static final Logger LOG = LoggerFactory.getLogger(SupervisorActor.class);

  /** Of the failures after which an actor starts again, one in so long is logged as an error. */
  private static final long QUIET_NANOS = Duration.ofSeconds(10).toNanos();

  /** One of the actors. Its methods are called by the supervisor and return at once. */
  public interface Child {
    /** Returns what the actor is in its group, synod or registers, as {@code replica}. */
    String name();

    /** Starts the actor as a child of the supervisor, under {@code actorName}. */
    ActorRef<?> start(ActorContext<?> supervisor, String actorName);

    /** The actor has stopped, and may start again. */
    void stopped();

    /** The actor stops and will not start again in this process. */
    void failed(String what, Throwable cause);
  }

  /** The parts that were started under one id. */
  private static final class Started {
    private final String id;
    private final List<Kept> parts = new ArrayList<>(1);

    /** Those who have asked to end the parts, and wait until all have stopped. */
    private final List<CompletableFuture<Done>> ends = new ArrayList<>(0);

    private Started(String id) {
      this.id = id;
    }

    private boolean isEnding() {
      return !ends.isEmpty();
    }
  }

  /** A part and how it fares. */
  private static final class Kept {
    private final Started owner;
    private final Child part;
    private final String name;
    private final RestartPause pause = new RestartPause();
    private @Nullable ActorRef<?> actor;
    private long startedNanos;
    private boolean hasFailed;

    private Kept(Started owner, Child part) {
      this.owner = owner;
      this.part = part;
      this.name = owner.id.replace(' ', '-') + ":" + part.name();
    }
  }

  /** Something outside an actor ended it; there is no more to say than why. */
  private static final class StoppedFromOutside extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final NodeId self;
  private final LongSupplier nanoTime;
  private final TimerScheduler<SupervisorCommand> timers;
  private final Map<String, Started> byId = new LinkedHashMap<>();
  private final Map<String, Kept> byName = new LinkedHashMap<>();
  private @Nullable String whyStopped;
  private boolean hasLogged;
  private long loggedNanos;

  private SupervisorActor(
      ActorContext<SupervisorCommand> context,
      TimerScheduler<SupervisorCommand> timers,
      NodeId self,
      LongSupplier nanoTime) {
    super(context);
    this.timers = timers;
    this.self = self;
    this.nanoTime = nanoTime;
  }

  public static Behavior<SupervisorCommand> create(NodeId self, LongSupplier nanoTime) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new SupervisorActor(context, timers, self, nanoTime)));
  }

  @Override
  public Receive<SupervisorCommand> createReceive() {
    return newReceiveBuilder()
        .onMessage(SupervisorCommand.Start.class, this::onStart)
        .onMessage(SupervisorCommand.End.class, this::onEnd)
        .onMessage(SupervisorCommand.Failed.class, this::onFailed)
        .onMessage(SupervisorCommand.Restart.class, this::onRestart)
        .onMessage(SupervisorCommand.Stop.class, this::onStop)
        .onSignal(Terminated.class, this::onTerminated)
        .build();
  }

  private Behavior<SupervisorCommand> onStart(SupervisorCommand.Start start) {
    Started started = new Started(start.id());
    if (byId.putIfAbsent(start.id(), started) != null) {
      LOG.error("{} is started twice on node {}; the second start is ignored", start.id(), self);
      return this;
    }
    start.parts().forEach(part -> started.parts.add(new Kept(started, part)));
    for (Kept kept : started.parts) {
      byName.put(kept.name, kept);
      if (whyStopped == null) {
        start(kept);
      } else {
        giveUp(kept, whyStopped, new StoppedFromOutside());
      }
    }
    return this;
  }

  private void start(Kept kept) {
    kept.actor = kept.part.start(getContext(), kept.name);
    kept.startedNanos = nanoTime.getAsLong();
    getContext().watch(kept.actor);
  }

  private void stop(Kept kept) {
    timers.cancel(kept.name);
    if (kept.actor != null) {
      getContext().stop(kept.actor);
    }
  }

  private Behavior<SupervisorCommand> onEnd(SupervisorCommand.End end) {
    Started started = byId.get(end.id());
    if (started == null) {
      end.done().complete(Done.getInstance());
    } else {
      started.ends.add(end.done());
      started.parts.forEach(this::stop);
      forgetIfEnded(started);
    }
    return this;
  }

  private void forgetIfEnded(Started started) {
    if (started.parts.stream().allMatch(kept -> kept.actor == null)) {
      byId.remove(started.id);
      started.parts.forEach(kept -> byName.remove(kept.name));
      started.ends.forEach(end -> end.complete(Done.getInstance()));
    }
  }

  private Behavior<SupervisorCommand> onRestart(SupervisorCommand.Restart message) {
    start(named(message.name()));
    return this;
  }

  private Behavior<SupervisorCommand> onFailed(SupervisorCommand.Failed failure) {
    Kept kept = byName.get(failure.actor().path().name());
    if (kept == null || kept.owner.isEnding()) {
      return this;
    }
    if (failure.isFinal()) {
      timers.cancel(kept.name);
      giveUp(kept, failure.what(), failure.cause());
    } else {
      // A disk that fails stops all actors of the node, again and again.
      long now = nanoTime.getAsLong();
      boolean isNews = !hasLogged || now - loggedNanos >= QUIET_NANOS;
      hasLogged = true;
      loggedNanos = isNews ? now : loggedNanos;
      LOG.atLevel(isNews ? Level.ERROR : Level.DEBUG)
          .setCause(failure.cause())
          .log(
              "{}: {}; the {} starts again from its journal after a pause",
              kept.owner.id,
              failure.what(),
              kept.part.name());
    }
    return this;
  }

  private Behavior<SupervisorCommand> onStop(SupervisorCommand.Stop stop) {
    whyStopped = stop.why();
    for (Kept kept : byName.values()) {
      giveUp(kept, stop.why(), new StoppedFromOutside());
      stop(kept);
    }
    return this;
  }

  private void giveUp(Kept kept, String why, Throwable cause) {
    if (!kept.hasFailed) {
      kept.hasFailed = true;
      String id = kept.owner.id;
      String who = kept.owner.parts.size() == 1 ? id : "the " + kept.part.name() + " of " + id;
      String what = who + " stops on node " + self + ": " + why;
      if (cause instanceof StoppedFromOutside) {
        LOG.error(what);
      } else {
        what += " (" + cause + ")";
        boolean isBroken = cause instanceof BrokenReplicaException;
        String advice = isBroken ? "" : ". Nothing is lost; mend the cause and restart the node.";
        LOG.error("{}{}", what, advice, cause);
      }
      kept.part.failed(what, cause);
    }
  }

  private Behavior<SupervisorCommand> onTerminated(Terminated terminated) {
    Kept kept = named(terminated.getRef().path().name());
    kept.actor = null;
    if (kept.owner.isEnding()) {
      forgetIfEnded(kept.owner);
      return this;
    }
    kept.part.stopped();
    if (!kept.hasFailed) {
      Duration pause = kept.pause.after(Duration.ofNanos(nanoTime.getAsLong() - kept.startedNanos));
      LOG.debug(
          "{}: the {} starts again in {} s", kept.owner.id, kept.part.name(), pause.toSeconds());
      timers.startSingleTimer(kept.name, new SupervisorCommand.Restart(kept.name), pause);
    }
    return this;
  }

  private Kept named(String name) {
    return Objects.requireNonNull(byName.get(name), () -> "no actor is kept as " + name);
  }
}
