package io.troupe.actors.internal.common;

import io.troupe.persistence.JournalException;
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

/**
 * Supervises the actors of all groups, synods and registers of a node. One whose journal failed
 * starts again after a {@link RestartPause}, and reads its journal back. One whose failure would
 * repeat itself stays stopped, which is logged once. The others go on: they share no memory.
 *
 * <p>Callers whose messages were in the mailbox of an actor when it stopped are answered by the
 * {@link DeadLetterActor}.
 */
public final class SupervisorActor extends AbstractBehavior<SupervisorCommand> {
  private static final Logger LOG = LoggerFactory.getLogger(SupervisorActor.class);

  /** A failure that leads to a restart is logged as an error at most once in this time. */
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

  /** The children that were started under one id. */
  private static final class Started {
    private final String id;
    private final List<Supervised> children = new ArrayList<>(1);

    /** Those who have asked to end the children, and wait until all have stopped. */
    private final List<CompletableFuture<Done>> ends = new ArrayList<>(0);

    private Started(String id) {
      this.id = id;
    }

    private boolean isEnding() {
      return !ends.isEmpty();
    }
  }

  /** A child and its state. */
  private static final class Supervised {
    private final Started owner;
    private final Child child;
    private final String name;
    private final RestartPause pause = new RestartPause();
    private @Nullable ActorRef<?> actor;
    private long startedNanos;
    private boolean hasFailed;

    private Supervised(Started owner, Child child) {
      this.owner = owner;
      this.child = child;
      this.name = owner.id.replace(' ', '-') + ":" + child.name();
    }
  }

  /** Something outside an actor ended it; there is no more to say than why. */
  public static final class StoppedFromOutside extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final NodeId self;
  private final LongSupplier nanoTime;
  private final TimerScheduler<SupervisorCommand> timers;
  private final Map<String, Started> byId = new LinkedHashMap<>();
  private final Map<String, Supervised> byName = new LinkedHashMap<>();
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
    return Behaviors.setup(context ->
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
    start.children().forEach(child -> started.children.add(new Supervised(started, child)));
    for (Supervised supervised : started.children) {
      byName.put(supervised.name, supervised);
      if (whyStopped == null) {
        start(supervised);
      } else {
        giveUp(supervised, whyStopped, new StoppedFromOutside());
      }
    }
    return this;
  }

  private void start(Supervised supervised) {
    supervised.actor = supervised.child.start(getContext(), supervised.name);
    supervised.startedNanos = nanoTime.getAsLong();
    getContext().watch(supervised.actor);
  }

  private void stop(Supervised supervised) {
    timers.cancel(supervised.name);
    if (supervised.actor != null) {
      getContext().stop(supervised.actor);
    }
  }

  private Behavior<SupervisorCommand> onEnd(SupervisorCommand.End end) {
    Started started = byId.get(end.id());
    if (started == null) {
      end.done().complete(Done.getInstance());
    } else {
      started.ends.add(end.done());
      started.children.forEach(this::stop);
      forgetIfEnded(started);
    }
    return this;
  }

  private void forgetIfEnded(Started started) {
    if (started.children.stream().allMatch(supervised -> supervised.actor == null)) {
      byId.remove(started.id);
      started.children.forEach(supervised -> byName.remove(supervised.name));
      started.ends.forEach(end -> end.complete(Done.getInstance()));
    }
  }

  private Behavior<SupervisorCommand> onRestart(SupervisorCommand.Restart message) {
    start(named(message.name()));
    return this;
  }

  private Behavior<SupervisorCommand> onFailed(SupervisorCommand.Failed failure) {
    Supervised supervised = byName.get(failure.actor().path().name());
    if (supervised == null || supervised.owner.isEnding()) {
      return this;
    }
    if (failure.isFinal()) {
      timers.cancel(supervised.name);
      giveUp(supervised, failure.what(), failure.cause());
    } else {
      // A disk that fails stops all actors of the node, again and again.
      long now = nanoTime.getAsLong();
      boolean isNews = !hasLogged || now - loggedNanos >= QUIET_NANOS;
      hasLogged = true;
      loggedNanos = isNews ? now : loggedNanos;
      String line =
          "%s: %s; the %s starts again from its journal after a pause"
              .formatted(supervised.owner.id, failure.what(), supervised.child.name());
      if (isNews) {
        LOG.error(line, failure.cause());
      } else {
        LOG.debug(line, failure.cause());
      }
    }
    return this;
  }

  private Behavior<SupervisorCommand> onStop(SupervisorCommand.Stop stop) {
    whyStopped = stop.why();
    for (Supervised supervised : byName.values()) {
      giveUp(supervised, stop.why(), new StoppedFromOutside());
      stop(supervised);
    }
    return this;
  }

  private void giveUp(Supervised supervised, String why, Throwable cause) {
    if (!supervised.hasFailed) {
      supervised.hasFailed = true;
      String id = supervised.owner.id;
      String who =
          supervised.owner.children.size() == 1
              ? id
              : "the " + supervised.child.name() + " of " + id;
      String what = who + " stops on node " + self + ": " + why;
      if (cause instanceof StoppedFromOutside) {
        LOG.error(what);
      } else {
        what += " (" + cause + ")";
        boolean mayHaveLostData =
            cause instanceof BrokenReplicaException || cause instanceof JournalException.Damaged;
        String advice =
            mayHaveLostData ? "" : ". Nothing is lost; fix the cause and restart the node.";
        LOG.error("{}{}", what, advice, cause);
      }
      supervised.child.failed(what, cause);
    }
  }

  private Behavior<SupervisorCommand> onTerminated(Terminated terminated) {
    Supervised supervised = named(terminated.getRef().path().name());
    supervised.actor = null;
    if (supervised.owner.isEnding()) {
      forgetIfEnded(supervised.owner);
      return this;
    }
    supervised.child.stopped();
    if (!supervised.hasFailed) {
      Duration pause =
          supervised.pause.after(Duration.ofNanos(nanoTime.getAsLong() - supervised.startedNanos));
      LOG.debug(
          "{}: the {} starts again in {} s",
          supervised.owner.id,
          supervised.child.name(),
          pause.toSeconds());
      timers.startSingleTimer(
          supervised.name, new SupervisorCommand.Restart(supervised.name), pause);
    }
    return this;
  }

  private Supervised named(String name) {
    return Objects.requireNonNull(byName.get(name), () -> "no actor is supervised as " + name);
  }
}
