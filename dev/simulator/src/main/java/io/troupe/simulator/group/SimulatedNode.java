package io.troupe.simulator.group;

import io.troupe.protocols.NodeId;
import io.troupe.simulator.Alarm;
import io.troupe.simulator.FaultyDisk;
import io.troupe.simulator.FaultyNode;
import io.troupe.simulator.Keeper;
import io.troupe.simulator.Loss;
import io.troupe.simulator.NodeClock;
import io.troupe.simulator.SimulatedJournal;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.WriteHooks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One node through all its lives: its process, its disk, its clock. Each start of the replica
 * begins a {@link Life}, in a new process or, after the journal failed, in the same one. A node
 * whose data are lost starts with an empty disk: the protocol must know it from the one that it was
 * (P5).
 *
 * <p>A subclass says what the protocol starts, and learns what the disk holds.
 *
 * @param <L> a life of the protocol's replica
 * @param <E> the events in the journal
 * @param <M> the messages between nodes
 */
public abstract class SimulatedNode<L extends Life<M>, E, M>
    implements FaultyNode, SimulatedJournal.Owner<E>, Alarm.Sleeper {
  private static final long ONE_HOUR_NANOS = Duration.ofHours(1).toNanos();

  /** The way to other nodes. */
  public interface Sender<M> {
    void send(NodeId from, int senderLife, NodeId to, M message);
  }

  private final World world;
  private final NodeId id;
  private final Sender<M> sender;
  private final SimulatedJournal<E> journal;
  private final NodeClock clock;
  private final Alarm alarm;
  private final Keeper keeper;
  private final WriteHooks hooks = new WriteHooks();
  private final Mailbox mailbox = new Mailbox();
  private @Nullable L current;
  private int incarnation;
  private int processes;
  private long lifeByClock = Duration.ofDays(30).toMillis();
  private boolean running;
  private boolean wiped;

  @SuppressWarnings("this-escape") // nothing calls back before the simulation starts
  protected SimulatedNode(World world, NodeId id, Sender<M> sender) {
    this.world = world;
    this.id = id;
    this.sender = sender;
    this.journal =
        new SimulatedJournal<>(
            world.time(),
            world.disk(),
            world.seed().stream("disk of " + id),
            world.shellBugs(),
            this);
    this.clock =
        new NodeClock(
            world.time(),
            world.seed().stream("clock of " + id).nextLong(1L << 40),
            this::clockChanged);
    this.alarm = new Alarm(world.time(), clock, id.value());
    this.keeper = new Keeper(world.time());
  }

  /** Begins a life with the events that the journal holds. */
  protected abstract L start(List<E> events);

  /** The node begins with an empty disk, as one that has promised nothing. */
  protected void startsWithAnEmptyDisk() {}

  public final World world() {
    return world;
  }

  public final NodeId id() {
    return id;
  }

  /** Returns whether a replica runs here. */
  public final boolean isUp() {
    return current != null;
  }

  /** Returns whether the node stays out because its data are damaged. */
  public final boolean isOut() {
    return !isUp() && !journal.refusesToBeRead().isEmpty();
  }

  /** Returns the present life, if there is one. */
  public final Optional<L> current() {
    return Optional.ofNullable(current);
  }

  /** Returns a number for the present life that grows with time. */
  public final long lifeByClock() {
    return lifeByClock;
  }

  public final boolean leads() {
    return current != null && current.leads();
  }

  /** Returns the number of the present life, or of the last one; counted from 1. */
  public final int incarnation() {
    return incarnation;
  }

  /** Returns how many processes have run here. */
  public final int processes() {
    return processes;
  }

  public final long nowNanos() {
    return clock.nowNanos();
  }

  /** Returns random numbers for {@code purpose}, others in each life. */
  public final RandomGenerator random(String purpose) {
    return world.seed().stream(purpose + " " + id + " in life " + incarnation);
  }

  public final void trace(String what, Object detail) {
    world.trace().record(id.value(), what, detail);
  }

  /** Lets the replica do {@code work}, now or after a pause, and never if it dies before. */
  public final void enqueue(Consumer<L> work) {
    mailbox.put(() -> now(work));
  }

  private void now(Consumer<L> work) {
    if (current != null) {
      work.accept(current);
    }
    if (isUp()) { // the work may have ended it
      alarm.set(this);
    }
  }

  final void receive(NodeId from, int senderLife, M message) {
    enqueue(living -> living.receive(from, senderLife, message));
  }

  /** Sends {@code message}, unless the replica has died of an earlier output of the same step. */
  public final void send(NodeId to, M message) {
    if (isUp()) {
      sender.send(id, incarnation, to, message);
    }
  }

  /** Plans {@code action}, unless this life ends before. */
  public final void inThisLife(long delayNanos, Runnable action) {
    int planned = incarnation;
    world
        .time()
        .after(
            delayNanos,
            () -> {
              if (isUp() && incarnation == planned) {
                action.run();
              }
            });
  }

  /**
   * Hands {@code events} to the disk. The node may die of it, see {@link #onWrite}.
   *
   * @param write the number that {@link Life#persisted} gets; grows in each life
   */
  public final void write(long write, List<E> events) {
    journal.append(write, events);
    events.forEach(hooks::run);
    if (!isUp()) {
      world.coverage().count(Sometimes.CRASHED_WHILE_WRITING);
    }
  }

  protected final SimulatedJournal<E> journal() {
    return journal;
  }

  @Override
  public void synced(long write) {
    enqueue(living -> living.persisted(write));
  }

  /** The replica stops, and its keeper starts it again later. */
  @Override
  public final void writeFailed(String why) {
    enqueue(living -> {
      trace("write failed", why);
      world.coverage().count(Sometimes.WRITE_FAILED);
      stopForAPause();
    });
  }

  /** Stops the replica while its process goes on, and starts it again later. */
  protected final void stopForAPause() {
    stopLife();
    keeper.startLater(() -> journal.whenSettled(this::startLife));
  }

  /** The replica stops, and does not start again in this process. */
  public final void failForGood(String why) {
    trace("failed", why);
    world.coverage().count(Sometimes.DAMAGE_REFUSED);
    stopLife();
  }

  /** The process starts with what the disk holds. */
  @Override
  public final void restart() {
    if (isUp()) {
      return;
    }
    crash(Loss.NOTHING);
    if (wiped) {
      wiped = false;
      trace("starts with an empty disk", "");
      startsWithAnEmptyDisk();
    }
    running = true;
    processes++;
    keeper.processStarted();
    startLife();
  }

  /** Begins with an empty disk if data are damaged. */
  public final void emptyDiskIfDamaged() {
    if (isOut()) {
      crash(Loss.EVERYTHING);
      wipe();
      restart();
    }
  }

  private void startLife() {
    journal.hideDamage();
    String refusal = journal.refusesToBeRead();
    if (!refusal.isEmpty()) {
      trace("refuses to start", refusal);
      world.coverage().count(Sometimes.DAMAGE_REFUSED);
      return;
    }
    incarnation++;
    lifeByClock =
        Math.max(
            lifeByClock + 1, Duration.ofDays(30).plusNanos(world.time().nowNanos()).toMillis());
    trace("start", "incarnation " + incarnation);
    current = start(List.copyOf(journal.events()));
    now(Life::begin);
  }

  private void stopLife() {
    L ended = current;
    current = null;
    if (ended != null) {
      ended.died();
    }
    alarm.off();
    mailbox.clear();
  }

  @Override
  public final void crash(Loss loss) {
    if (!running) {
      return;
    }
    running = false;
    keeper.processEnded();
    stopLife();
    int lost = journal.crash(loss);
    world.coverage().count(Sometimes.CRASHED);
    if (lost > 0) {
      world.coverage().count(Sometimes.UNSYNCED_WRITES_LOST);
    }
    trace("crash", lost + " writes lost");
  }

  @Override
  public final void wipe() {
    if (!running) {
      wiped = true;
      journal.wipe();
      wipeSnapshots();
      trace("wiped", "");
    }
  }

  @Override
  public final void onWrite(String eventKind, Runnable then) {
    hooks.add(eventKind, then);
  }

  /** Returns whether a process runs here and takes messages. */
  public final boolean answers() {
    return running && !mailbox.isPaused();
  }

  @Override
  public final void pause() {
    if (isUp() && !mailbox.isPaused()) {
      mailbox.pause();
      world.coverage().count(Sometimes.PAUSED);
      trace("pause", "");
    }
  }

  @Override
  public final void resume() {
    if (mailbox.isPaused()) {
      trace("resume", mailbox.size() + " inputs waited");
      mailbox.resume();
      now(living -> {});
    }
  }

  /** Ends all faults of this node, as far as they can end: what is lost stays lost. */
  public final void heal() {
    hooks.clear();
    journal.heal();
    mendSnapshots();
    clock.heal();
    resume();
    restart();
  }

  @Override
  public final FaultyDisk disk() {
    return journal;
  }

  @Override
  public final NodeClock clock() {
    return clock;
  }

  private void clockChanged() {
    if (isUp()) {
      alarm.setAnew(this);
    }
  }

  /** A clock cannot count to the end of time: for never, the replica is woken in an hour. */
  @Override
  public final long wakeAtNanos() {
    long never = clock.nowNanos() + ONE_HOUR_NANOS;
    return current == null ? never : Math.min(never, current.wakeAtNanos());
  }

  /** A node that is paused finds out when it runs again. */
  @Override
  public final void wake() {
    if (!mailbox.isPaused()) {
      now(Life::tick);
    }
  }

  /** Deletes all snapshots. A protocol without snapshots has nothing to do here or below. */
  protected void wipeSnapshots() {}

  @Override
  public void spoilSnapshots() {}

  @Override
  public void mendSnapshots() {}

  /** Only nodes of real actors are copied. */
  @Override
  public void copyDisk() {}

  @Override
  public void restoreCopy() {}

  @Override
  public void replaceLostDisk() {
    emptyDiskIfDamaged();
  }
}
