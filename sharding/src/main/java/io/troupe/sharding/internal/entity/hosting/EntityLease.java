package io.troupe.sharding.internal.entity.hosting;

import io.troupe.actors.LeaderConfirmation;
import io.troupe.sharding.internal.base.pekko.GatedMailbox;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the entities of one host take messages only while this node is certain to be the only leader
 * of their shard (I30). Each entity's mailbox asks before every message, so a node that wakes from
 * a pause handles none.
 *
 * <p>The shard's lease goes on for as long as a majority of its nodes support this one. This class
 * knows only the end that it was last told. When an entity has a message after that, it asks this
 * node's replica for the present end, which takes no message to another node. It asks on the
 * entity's thread, as the host may be blocked by that entity's bounded mailbox. Thread-safe.
 */
final class EntityLease implements GatedMailbox.Gate {
  private static final Logger LOG = LoggerFactory.getLogger(EntityLease.class);

  /** After so many confirmations in a row without a lease, the nodes' settings must differ. */
  private static final int MAX_WITHOUT_LEASE = 500;

  /**
   * The source of a lease.
   *
   * @param name of the entities, for the log
   * @param isNeeded whether leaders have leases; if not, entities run until {@link #end}
   * @param claim asks this node's replica until when it is the only leader
   * @param later runs a task after a short pause
   */
  record Setup(
      String name,
      boolean isNeeded,
      LongSupplier clock,
      Supplier<CompletionStage<LeaderConfirmation>> claim,
      Executor later) {}

  private final Setup setup;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile long untilNanos = Long.MIN_VALUE;
  private volatile boolean endsWithLeadership;

  // Guarded by this.
  private List<Runnable> waiting = new ArrayList<>();
  private boolean isClaiming;
  private int withoutLease;
  private boolean hasWarnedOfUngated;

  EntityLease(Setup setup) {
    this.setup = setup;
  }

  @Override
  public boolean isOpen() {
    return !ended.isDone() && (!setup.isNeeded() || setup.clock().getAsLong() < untilNanos);
  }

  @Override
  public void whenOpen(Runnable resume) {
    synchronized (this) {
      waiting.add(resume);
      if (isClaiming) {
        return;
      }
      isClaiming = true;
    }
    claim();
  }

  private void claim() {
    if (ended.isDone()) {
      resumeAll();
    } else {
      setup
          .claim()
          .get()
          .whenComplete(
              (answer, failure) -> onClaimed(failure == null ? answer : LeaderConfirmation.NO));
    }
  }

  private void onClaimed(LeaderConfirmation answer) {
    if (extend(answer)) {
      resumeAll();
    } else if (endsWithLeadership && !answer.leads()) {
      end();
    } else {
      setup.later().execute(this::claim);
    }
  }

  private void resumeAll() {
    List<Runnable> resumed;
    synchronized (this) {
      resumed = waiting;
      waiting = new ArrayList<>();
      isClaiming = false;
    }
    resumed.forEach(Runnable::run);
  }

  /** Takes the lease that came with a confirmation. Returns whether entities may run now. */
  synchronized boolean extend(LeaderConfirmation answer) {
    if (answer.leads()) {
      untilNanos = answer.aloneUntilNanos();
    }
    boolean mayRun = answer.leads() && isOpen();
    withoutLease = answer.leads() && !mayRun ? withoutLease + 1 : 0;
    if (withoutLease == MAX_WITHOUT_LEASE) {
      LOG.warn(
          "{} wait, because this node leads their shard but gets no lease:"
              + " troupe.sharding.raft.leases must be the same on all nodes",
          setup.name());
    }
    return mayRun;
  }

  /** Warns, once, that an entity does not ask this gate. */
  synchronized void warnOfUngatedEntity() {
    if (setup.isNeeded() && !hasWarnedOfUngated) {
      hasWarnedOfUngated = true;
      LOG.warn(
          "{} are routers, or run on a dispatcher that has no threads. Their timers do not wait for"
              + " the shard's lease, and may briefly run on two nodes in a failover",
          setup.name());
    }
  }

  /**
   * Ends the lease as soon as the replica denies that it leads. Until this call, a denial may come
   * from an overload, and is waited out.
   */
  void endWithLeadership() {
    endsWithLeadership = true;
  }

  /** Lets no entity take a message again, and stops those that have one. */
  void end() {
    ended.complete(null);
    resumeAll();
  }

  @Override
  public boolean hasEnded() {
    return ended.isDone();
  }

  /** Runs {@code task} when the lease has ended, on the thread that ends it. */
  void whenEnded(Runnable task) {
    ended.minimalCompletionStage().thenRun(task);
  }
}
