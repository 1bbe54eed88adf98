package io.troupe.actors.internal.transport.history;

import io.troupe.actors.internal.transport.history.Disputes.Dispute;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.HistoryNews;
import io.troupe.actors.internal.wire.RunHistory;
import io.troupe.actors.spi.OldCopies;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part in noticing old copies of data directories, its own too. It drives {@link
 * Histories} for the gateway and the replicas, and stores them in the background. Peers hear of a
 * count of this node only when that count is durable. Thread-safe; only {@link #close} blocks.
 */
public final class StaleDiskDetector implements OldCopies {
  private static final Logger LOG = LoggerFactory.getLogger(StaleDiskDetector.class);

  /** Counts are stored at most so often. News is stored at once. */
  private static final long STORE_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The parts that a witness works with.
   *
   * @param directory the id of this node's data directory
   * @param writer may block
   */
  public record Setup(
      NodeId self,
      UUID directory,
      long incarnation,
      Path file,
      Surroundings surroundings,
      Executor writer) {}

  private final Setup setup;
  private final HistoryFile file;
  private final Histories histories;
  private final Set<GroupId> setAside = new ConcurrentSkipListSet<>();
  private volatile Disputes disputes = Disputes.NONE;
  private volatile long firstLogName;

  /** Whether a replica has stored a vote or an entry that no count stands for yet. */
  private volatile boolean isUncounted;

  /** The incarnation up to which this node is settled once that is stored. */
  private long settling;

  private long storedChanges;
  private long storedEdition;
  private long storedNanos;
  private boolean isUrgent;
  private boolean isStoring;
  private boolean hasFailed;
  private long settlements;

  /** Whether the groups of the replicas that are set aside have gone on for good. */
  private volatile boolean isCopyAdmitted;

  /** Learns whether the next write of the file has succeeded. */
  private CompletableFuture<Boolean> nextStore = new CompletableFuture<>();

  /** Reads what the last run has stored. */
  public StaleDiskDetector(Setup setup) throws IOException {
    this.setup = setup;
    this.file = new HistoryFile(setup.file());
    HistoryFile.Content stored = file.read();
    RunHistory own = new RunHistory(setup.self(), setup.directory(), 0, false, List.of(), 0);
    List<RunHistory> others = new ArrayList<>();
    for (RunHistory history : stored.histories()) {
      if (history.directory().equals(setup.directory())) {
        own = history;
      } else {
        others.add(history);
      }
    }
    this.histories = new Histories(own.startedAs(setup.incarnation()), others, this::giveUpLogs);
    this.firstLogName = stored.firstLogName();
    this.storedEdition = histories.table().edition();
    this.storedNanos = setup.surroundings().nanoTime();
    setAside.addAll(stored.setAside());
    this.isCopyAdmitted = file.isCopyAdmitted();
  }

  /** Begins an exchange with the sender of a hello, which is no guest. */
  public synchronized Exchange meet(Hello hello) {
    Exchange exchange = histories.meet(hello.node(), hello.directory(), hello.incarnation());
    publish();
    return exchange;
  }

  /** Returns the histories for {@link Clones}. */
  public synchronized List<RunHistory> historiesForHello() {
    return histories.table().forHello();
  }

  /** Returns what an envelope to a peer must carry. Call it after its items were made. */
  public synchronized HistoryNews newsFor(Exchange peer) {
    return histories.table().newsFor(peer);
  }

  /** Takes the news of an envelope, and returns whether its Raft messages may be delivered. */
  public synchronized boolean receive(Exchange from, HistoryNews news) {
    boolean isAgreed = histories.receive(from, news);
    publish();
    storeIfDue();
    return isAgreed;
  }

  private void publish() {
    if (histories.settlements() > settlements && !setAside.isEmpty()) {
      isCopyAdmitted = true;
    }
    settlements = histories.settlements();
    Disputes before = disputes;
    if (histories.disputes().equals(before)) {
      return;
    }
    disputes = histories.disputes();
    for (Dispute dispute : disputes.all()) {
      if (before.all().stream().noneMatch(it -> it.describe().equals(dispute.describe()))) {
        setup.surroundings().oldCopyFound(dispute.copy());
        if (dispute.fork().isLate()) {
          Problem problem = dispute.describe();
          LOG.error("node {}: {}; {}", setup.self(), problem.summary(), problem.remedy());
        }
      }
    }
  }

  /** This node is an old copy, and has not voted yet: from now on its logs count as lost. */
  private void giveUpLogs(Fork fork) {
    if (fork.end() > settling) {
      settling = fork.end();
      long now = setup.surroundings().currentTimeMillis();
      firstLogName = Math.max(Math.max(firstLogName, settling + 1), now) + 1;
      isUncounted = true; // so that the same copy is noticed if it is put back again
      isUrgent = true;
      LOG.error(
          "node {} was started on a stale disk: a peer remembers votes or writes that its data"
              + " directory lacks. Nothing is deleted, but its replicas count in no majority."
              + " Follow `troupe status`; see \"A stale disk\" in docs/operate/recovery.md",
          setup.self());
    }
  }

  /**
   * Returns the lowest name that a log on this node may have. It is 0 unless the directory was ever
   * found to be an old copy. A replica must start again when it changes.
   */
  public long firstLogName() {
    return firstLogName;
  }

  /**
   * Notes that a replica stores a vote or an entry. Call it before the write begins, and again when
   * it is durable, so that a copy which lacks the write also lacks a count.
   */
  public void takePart() {
    if (!isUncounted) {
      count();
    }
  }

  private synchronized void count() {
    isUncounted = true;
    RunHistory own = histories.table().own();
    // Until peers hear of the new names, they would take this for a vote under the old ones.
    if (!own.takesPart() && settling <= own.settled()) {
      histories.put(own.takingPart());
      publish();
      storeIfDue();
    }
  }

  /** Returns whether a replica with these voters must be {@linkplain #setAside set aside}. */
  public boolean isOutvotedAmong(List<NodeId> voters) {
    return disputes.isOutvotedAmong(voters);
  }

  /** Keeps a group's replica from starting on this directory, until the copy is rejected. */
  public synchronized void setAside(GroupId group) {
    isUrgent |= setAside.add(group);
    storeIfDue();
  }

  public boolean isSetAside(GroupId group) {
    return setAside.contains(group);
  }

  /** Has the changes stored if it is time for that. Call it with each beat. */
  public synchronized void storeIfDue() {
    boolean isChanged = isUrgent || isUncounted || histories.changes() > storedChanges;
    if (isStoring || !isChanged) {
      return;
    }
    boolean isNews = isUrgent || histories.table().edition() > storedEdition;
    if ((isNews && !hasFailed) || setup.surroundings().nanoTime() - storedNanos >= STORE_NANOS) {
      isStoring = true;
      setup.writer().execute(this::store);
    }
  }

  private void store() {
    RunHistory next;
    HistoryFile.Content content;
    CompletableFuture<Boolean> outcome;
    boolean counts;
    synchronized (this) {
      outcome = nextStore;
      nextStore = new CompletableFuture<>();
      RunHistory own = histories.table().own();
      counts = isUncounted;
      next = own.withCount(own.count() + (counts ? 1 : 0)).settledUpTo(settling);
      List<RunHistory> all = new ArrayList<>(histories.table().all());
      all.set(all.indexOf(own), next);
      content = new HistoryFile.Content(firstLogName, List.copyOf(setAside), all);
      isUncounted = false;
      isUrgent = false;
      storedChanges = histories.changes();
      storedEdition = histories.table().edition();
    }
    boolean isDurable = file.write(content, isCopyAdmitted);
    onStored(next, counts, isDurable);
    outcome.complete(isDurable);
  }

  private synchronized void onStored(RunHistory own, boolean hasCounted, boolean isDurable) {
    isStoring = false;
    hasFailed = !isDurable;
    storedNanos = setup.surroundings().nanoTime();
    if (isDurable) {
      long changes = histories.changes();
      long edition = histories.table().edition();
      histories.put(histories.table().own().merged(own));
      // That change is in the file already.
      storedChanges += histories.changes() - changes;
      storedEdition += histories.table().edition() - edition;
      publish();
    } else {
      isUrgent = true;
      if (hasCounted) {
        isUncounted = true;
      }
    }
  }

  @Override
  public List<Problem> problems() {
    List<Problem> lines =
        new ArrayList<>(disputes.all().stream().map(Dispute::describe).distinct().toList());
    if (hasSetAsideReplicas()) {
      lines.add(
          new Problem(
              Kind.REPLICAS_SET_ASIDE,
              setup.self(),
              "node %s has set %d replicas aside, which may hold acknowledged writes that their groups have lost"
                  .formatted(setup.self(), setAside.size()),
              "keep its data directory, and see \"A stale disk\" in"
                  + " docs/operate/recovery.md"));
    }
    return lines;
  }

  @Override
  public boolean hasSetAsideReplicas() {
    return !setAside.isEmpty();
  }

  @Override
  public synchronized boolean accept(NodeId node) {
    boolean wasDisputed = histories.accept(node);
    publish();
    storeIfDue();
    return wasDisputed;
  }

  @Override
  public synchronized CompletionStage<Optional<String>> reject(Predicate<NodeId> isReachable) {
    Optional<String> refusal = whyNotReject(isReachable);
    if (refusal.isPresent()) {
      return CompletableFuture.completedStage(refusal);
    }
    disputes.onSideOfCopy().forEach(histories::forget);
    publish();
    setAside.clear();
    isUrgent = true;
    CompletionStage<Boolean> stored = nextStore;
    storeIfDue();
    return stored.thenApply(isDurable -> {
      if (!isDurable) {
        throw new IllegalStateException(setup.file() + " cannot be written: check the disk");
      }
      return Optional.empty();
    });
  }

  private Optional<String> whyNotReject(Predicate<NodeId> isReachable) {
    List<NodeId> running = disputes.onSideOfCopy().stream().filter(isReachable).toList();
    if (!running.isEmpty()) {
      return Optional.of(
          "the nodes "
              + running
              + " have gone on from the stale disk, and still run: stop them first");
    } else if (setAside.isEmpty() && disputes.onSideOfCopy().isEmpty()) {
      return Optional.of(
          "node "
              + setup.self()
              + " has set no replicas aside, and has detected no stale disk: ask a node that"
              + " `troupe status` names");
    } else if (isCopyAdmitted) {
      return Optional.of(
          "a stale disk was admitted after node "
              + setup.self()
              + " had set its replicas aside: keep its data directory, and replace its disk");
    }
    return Optional.empty();
  }

  /** Returns when no write is under way, and none will begin. */
  public void close() {
    file.close();
  }
}
