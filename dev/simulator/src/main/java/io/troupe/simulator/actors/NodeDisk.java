package io.troupe.simulator.actors;

import io.troupe.simulator.DiskProfile;
import io.troupe.simulator.FaultyDisk;
import io.troupe.simulator.Loss;
import io.troupe.simulator.SimulatedJournal;
import io.troupe.simulator.VirtualTime;
import io.troupe.simulator.WriteHooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The disk of a simulated node: its journal, and the states of its groups. It outlives the node's
 * processes.
 *
 * <p>A slow or full disk is so for all. A sync that fails, and a record that is damaged or lost,
 * concern one persistent actor.
 */
final class NodeDisk implements FaultyDisk {
  private final VirtualTime time;
  private final DiskProfile profile;
  private final RandomGenerator random;
  private final WriteHooks hooks = new WriteHooks();
  private final Map<String, DiskLog> logs = new TreeMap<>();
  private final SimulatedStates states;
  private Function<String, DiskLog.Watcher> watchers = id -> new DiskLog.Watcher() {};
  private boolean isHealed;
  private boolean isFull;
  private long slowNanos;

  NodeDisk(VirtualTime time, DiskProfile profile, RandomGenerator random) {
    this.time = time;
    this.profile = profile;
    this.random = random;
    this.states = new SimulatedStates(time, random);
  }

  /** Returns what a persistent actor has in the journal. */
  DiskLog of(String persistenceId) {
    return logs.computeIfAbsent(persistenceId, this::newLog);
  }

  /** Gives each log a watcher, by its persistence id. Call it before the node first starts. */
  void watch(Function<String, DiskLog.Watcher> watcherOfLog) {
    watchers = watcherOfLog;
  }

  private DiskLog newLog(String id) {
    DiskLog log =
        new DiskLog(time, isHealed ? DiskProfile.FAST : profile, random, hooks, watchers.apply(id));
    log.journal().slowDown(slowNanos);
    if (isFull) {
      log.journal().fill();
    }
    return log;
  }

  /** Returns the states of the node's groups. */
  SimulatedStates states() {
    return states;
  }

  WriteHooks hooks() {
    return hooks;
  }

  private void forEach(Consumer<SimulatedJournal<?>> change) {
    logs.values().forEach(log -> change.accept(log.journal()));
  }

  private void forOne(int place, Consumer<SimulatedJournal<?>> change) {
    List<DiskLog> all = new ArrayList<>(logs.values());
    if (!all.isEmpty()) {
      change.accept(all.get(Math.floorMod(place, all.size())).journal());
    }
  }

  @Override
  public void slowDown(long extraNanos) {
    slowNanos = extraNanos;
    forEach(journal -> journal.slowDown(extraNanos));
  }

  @Override
  public void fill() {
    isFull = true;
    forEach(SimulatedJournal::fill);
  }

  @Override
  public void free() {
    isFull = false;
    forEach(SimulatedJournal::free);
  }

  @Override
  public void failNextSync() {
    forOne((int) time.step(), SimulatedJournal::failNextSync);
  }

  @Override
  public void corrupt(int place) {
    forOne(place, journal -> journal.corrupt(place));
  }

  @Override
  public void mend() {
    forEach(SimulatedJournal::mend);
  }

  @Override
  public void loseNextWrite() {
    forOne((int) time.step(), SimulatedJournal::loseNextWrite);
  }

  /** Ends all faults of the disk. Missing records stay missing. */
  void heal() {
    isHealed = true;
    isFull = false;
    slowNanos = 0;
    hooks.clear();
    forEach(SimulatedJournal::heal);
  }

  /** Returns whether records cannot be read, or are missing. */
  boolean isDamaged() {
    return logs.values().stream().anyMatch(log -> log.journal().isDamaged());
  }

  /** Returns whether the present process had a reason to stop a replica for good. */
  boolean hasRefusedToBeRead() {
    return logs.values().stream().anyMatch(DiskLog::hasRefusedToBeRead);
  }

  /** All that was written is gone. */
  void wipe() {
    logs.values().forEach(DiskLog::wipe);
    states.wipe();
  }

  /** Returns what brings back all that is durable now. */
  Runnable copy() {
    Map<String, Runnable> copies = new TreeMap<>();
    logs.forEach((id, log) -> copies.put(id, log.copy()));
    Runnable oldStates = states.copy();
    return () -> {
      copies.values().forEach(Runnable::run);
      oldStates.run();
    };
  }

  /**
   * The process has ended: nobody waits any more.
   *
   * @return how many writes to the journal were lost
   */
  int crash(Loss loss) {
    hooks.clear();
    states.crash(loss);
    return logs.values().stream().mapToInt(log -> log.crash(loss)).sum();
  }
}
