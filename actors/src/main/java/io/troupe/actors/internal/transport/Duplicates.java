package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.spi.Duplicate;
import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The processes that have the id of another node, and whether this process is one. Only the gateway
 * changes it; any thread reads.
 *
 * <p>A restart at another address looks like a duplicate at first. So a process counts as one only
 * if it says so, or if the holder of its id has answered a beat that was sent seconds after the
 * process first greeted. No late message of a holder that has ended can do that.
 */
public final class Duplicates {
  /** The time for which a node may run beside its successor. */
  private static final long OVERLAP_NANOS = Duration.ofSeconds(5).toNanos();

  /** A duplicate that runs is heard in every seek interval. */
  private static final long FORGET_NANOS = Duration.ofSeconds(10).toNanos();

  /** Further processes are not named. */
  private static final int MAX_RUNS = 1_000;

  private static final class Run {
    private final NodeId node;
    private final long incarnation;
    private long heardNanos;
    private boolean hasStopped;

    /** Null until the run counts as a duplicate. */
    private @Nullable String holderAddress;

    /** The holder that is being watched, and since when. */
    private @Nullable Peer watched;

    private long watchedSinceNanos;

    /** The holder's answer to a later beat than this one is the evidence. */
    private long beat;

    private Run(Hello hello) {
      this.node = hello.node();
      this.incarnation = hello.incarnation();
    }

    private boolean hasSent(Hello hello) {
      return node.equals(hello.node()) && incarnation == hello.incarnation();
    }
  }

  private final LongSupplier nanoTime;
  private final Map<String, Run> byAddress = new TreeMap<>();
  private volatile @Nullable Duplicate own;

  public Duplicates(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns this process, if it has stopped as a duplicate. */
  public Optional<Duplicate> own() {
    return Optional.ofNullable(own);
  }

  void setOwn(Duplicate duplicate) {
    own = duplicate;
  }

  /** Returns the other processes that count as duplicates, and were heard in the last seconds. */
  public synchronized List<Duplicate> others() {
    forgetSilent();
    return byAddress.entrySet().stream()
        .flatMap(it ->
            Optional.ofNullable(it.getValue().holderAddress)
                .map(holder -> new Duplicate(it.getValue().node, it.getKey(), holder))
                .stream())
        .toList();
  }

  /** Notes that the sender of a hello has this node's id, and must give way. */
  synchronized void onMet(Hello hello, String ownAddress) {
    heard(hello).holderAddress = ownAddress;
  }

  /** Notes that the sender of a hello has stopped as a duplicate. */
  synchronized void onStopped(Hello hello, String holderAddress) {
    Run run = heard(hello);
    run.hasStopped = true;
    run.holderAddress = holderAddress;
  }

  /** Returns whether the sender of a hello has stopped. The hello may be older than the stop. */
  synchronized boolean hasStopped(Hello hello) {
    Run run = byAddress.get(hello.address());
    return run != null && run.hasSent(hello) && run.hasStopped;
  }

  /** Takes a hello with a peer's id from another address. Returns whether it is a duplicate's. */
  synchronized boolean runsBeside(Hello hello, Peer holder) {
    Run run = heard(hello);
    if (!holder.equals(run.watched)) {
      run.watched = holder;
      run.watchedSinceNanos = run.heardNanos;
      run.beat = Long.MAX_VALUE;
    } else if (holder.answeredBeat() > run.beat) {
      run.holderAddress = holder.address();
    } else if (run.heardNanos - run.watchedSinceNanos >= OVERLAP_NANOS) {
      run.beat = Math.min(run.beat, holder.sentBeat());
    }
    return run.holderAddress != null;
  }

  /** The process at an address has become a peer. */
  synchronized void forget(String address) {
    byAddress.remove(address);
  }

  private Run heard(Hello hello) {
    forgetSilent();
    Run known = byAddress.get(hello.address());
    Run run = known != null && known.hasSent(hello) ? known : new Run(hello);
    run.heardNanos = nanoTime.getAsLong();
    if (known != null || byAddress.size() < MAX_RUNS) {
      byAddress.put(hello.address(), run);
    }
    return run;
  }

  private void forgetSilent() {
    long now = nanoTime.getAsLong();
    byAddress.values().removeIf(run -> now - run.heardNanos > FORGET_NANOS);
  }
}
