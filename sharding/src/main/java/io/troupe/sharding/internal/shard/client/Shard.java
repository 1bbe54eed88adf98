package io.troupe.sharding.internal.shard.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.Outcome;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.Pace;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.restore.ReadLoadStatus;
import io.troupe.sharding.internal.proto.store.ChangedTopics;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Erase;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.PassOffset;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.ReadChanges;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.OffsetClock;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.Scheduler;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContextExecutor;

/**
 * One shard as its users on this node see it. Requests are held while the shard has no leader: they
 * are tried again until they have an outcome, which does no harm because every command counts once.
 * What is too large for one message goes and comes in pieces. Thread-safe.
 */
public final class Shard {
  /** The longest persistence id or tag, in bytes of UTF-8: with it, a query fits into a message. */
  public static final int MAX_ID_BYTES = 120 << 10;

  /** Finds nothing, and so only says which offset the shard has passed. */
  private static final Query NO_EVENTS =
      Query.newBuilder()
          .setByOffset(ReadByOffset.newBuilder().setAfter(Long.MAX_VALUE - 1).setTo(Long.MAX_VALUE))
          .build();

  /**
   * The parts that all shards of a node share.
   *
   * @param run the random id of this run of the ActorSystem
   * @param uploadBytes bounds the writes that are larger than a message
   * @param largeReads bounds the reads that are
   * @param executor one that the application cannot block
   */
  public record Shared(
      NodeId self,
      long run,
      StoreSettings settings,
      Semaphore uploadBytes,
      ConcurrencyLimit largeReads,
      Activity activity,
      Pace pace,
      ShortNodes shortNodes,
      Compatibility compatibility,
      LongSupplier clock,
      OffsetClock offsetClock,
      Scheduler scheduler,
      ExecutionContextExecutor executor) {
    /** Returns the same parts for shards whose requests are no load on the node or its disk. */
    public Shared withOwnActivity() {
      return new Shared(
          self,
          run,
          settings,
          uploadBytes,
          largeReads,
          new Activity(),
          pace,
          new ShortNodes(clock, node -> true),
          compatibility,
          clock,
          offsetClock,
          scheduler,
          executor);
    }

    void schedule(Duration delay, Runnable task) {
      scheduler.scheduleOnce(delay, task, executor);
    }
  }

  private final int number;
  private final HostedGroup<Command, Query, Reply> group;
  private final ReplicaLink link;
  private final Shared shared;
  private final Retries retries;
  private final ShardWrites commands;
  private final ShardHandOver handOver;
  private final LongAdder reads = new LongAdder();
  private final LongAdder writes = new LongAdder();
  private volatile boolean isHere;
  private volatile boolean isReplicaStopped;
  private volatile List<NodeId> nodes;
  private volatile @Nullable NodeId leader;

  public Shard(
      int number,
      HostedGroup<Command, Query, Reply> group,
      List<NodeId> nodes,
      ReplicaLink link,
      BeginRecords begun,
      Shared shared) {
    this.number = number;
    this.group = group;
    this.nodes = nodes;
    this.isHere = nodes.contains(shared.self());
    this.link = link;
    this.shared = shared;
    this.retries =
        new Retries(
            number,
            shared.settings().holdTimeout(),
            shared.clock(),
            shared.scheduler(),
            shared.executor());
    this.commands = new ShardWrites(number, group, retries, begun, shared);
    this.handOver = new ShardHandOver(group, shared::schedule);
    group.watchLeader(now -> leader = now.leader().orElse(null));
  }

  /** Returns whether an id takes more than {@link #MAX_ID_BYTES}. */
  public static boolean isTooLong(String id) {
    return id.length() > MAX_ID_BYTES / 3 && id.getBytes(UTF_8).length > MAX_ID_BYTES;
  }

  /** Returns its number, from 0. */
  public int number() {
    return number;
  }

  /** Returns the group that keeps the shard. */
  public HostedGroup<Command, Query, Reply> group() {
    return group;
  }

  /** Returns what stops the shard's entities on this node before another node leads. */
  public ShardHandOver handOver() {
    return handOver;
  }

  /** Returns the link to this node's replica, which is silent if there is none. */
  public ReplicaLink link() {
    return link;
  }

  /** Returns what gives this node's background work its turns. */
  public Pace pace() {
    return shared.pace();
  }

  /** Returns how many pages and changes this node has asked for. */
  public long readCount() {
    return reads.sum();
  }

  /** Returns how many commands this node has sent. */
  public long writeCount() {
    return writes.sum();
  }

  /**
   * Returns how many commands have failed without an answer. Such a one may still take effect,
   * until the shard has got a later one.
   */
  public long givenUpCount() {
    return commands.givenUpCount();
  }

  /** Runs a task after a delay, where the application cannot block it. */
  public void schedule(Duration delay, Runnable task) {
    shared.schedule(delay, task);
  }

  /** Returns whether all nodes understand a feature. */
  public boolean supports(Feature feature) {
    return shared.compatibility().supports(feature);
  }

  /**
   * Answers a query about rows, which reflects every write that was acknowledged before this call.
   */
  public CompletionStage<Reply> readRows(Query.Builder query) {
    Query built = query.build();
    reads.increment();
    return retries.untilAnswered(() -> group.read(built));
  }

  /** Answers a query about rows from this node's replica, which may lack the newest writes. */
  public CompletionStage<Reply> readRowsHere(Query.Builder query) {
    Query built = query.build();
    reads.increment();
    return retries.untilAnswered(() -> group.readLocal(built));
  }

  /**
   * Has a command carried out, at most once. Fails with {@link JournalException.Overloaded} if it
   * is too large or the disks lack room for it, and with {@link JournalException.Unavailable} if it
   * had no answer in time. Then it may be carried out or not, but never after a later command from
   * this node.
   */
  public CompletionStage<Reply> write(Command command) {
    ShardWrites.Staged staged = new ShardWrites.Staged();
    write(command, staged);
    return staged.result();
  }

  /** Does the same as {@link #write(Command)}, without a future. */
  public void write(Command command, WriteCallback callback) {
    Optional<JournalException> refusal = shared.shortNodes().refusal(command, number, nodes);
    if (refusal.isPresent()) {
      callback.onFailure(refusal.get());
      return;
    }
    writes.increment();
    commands.write(command, callback);
  }

  /**
   * Returns a page that reflects every write that was acknowledged before this call. Fails with
   * {@link JournalException.NotContiguous} if whoever asks has a successor.
   */
  public CompletionStage<Page> read(Query query) {
    return page(query, group::read);
  }

  /**
   * Reads as {@link #read(Query)} does, but fails once nobody waits any more. So a large item that
   * is not needed makes room for others.
   */
  public CompletionStage<Page> read(Query query, BooleanSupplier isAbandoned) {
    return page(
        query,
        next ->
            isAbandoned.getAsBoolean()
                ? CompletableFuture.failedFuture(
                    new CancellationException("the actor has given up this recovery"))
                : group.read(next));
  }

  /** Other nodes hold the shard from now on. */
  public void place(List<NodeId> now) {
    nodes = now;
    isHere = now.contains(shared.self());
  }

  /** Says whether this node's replica has stopped for good, so that only others can answer. */
  public void setReplicaStopped(boolean isStopped) {
    isReplicaStopped = isStopped;
  }

  /** Returns the node that shall lead the shard. */
  public NodeId preferredLeader() {
    return nodes.get(0);
  }

  /** Returns the node that leads the shard, if this node knows it. */
  public Optional<NodeId> leader() {
    return Optional.ofNullable(leader);
  }

  /** Returns the nodes that hold the shard. */
  public List<NodeId> nodes() {
    return nodes;
  }

  /** Returns whether this node has a whole replica of the shard that has not stopped for good. */
  public boolean isHere() {
    return isHere && !isReplicaStopped;
  }

  /** Makes a request that changes nothing, by which a node without a replica learns who leads. */
  public CompletionStage<Reply> findLeader() {
    return newest("", 0);
  }

  /**
   * Returns a page of what this node has, if it has a replica, which may lack the newest writes.
   */
  public CompletionStage<Page> readHere(Query query) {
    return page(query, next -> isHere() ? group.readLocalUnlessBehind(next) : group.read(next));
  }

  /** Returns a reader of pages that reflect every write that was acknowledged before its first. */
  public Function<Query, CompletionStage<Page>> newReader() {
    ReadSession session = new ReadSession(group, this::isHere);
    return query -> page(query, session::read);
  }

  /** Returns the command for one step of the erasure of a persistence id. */
  public Command.Builder erasureOf(String id) {
    return Command.newBuilder()
        .setErase(Erase.newBuilder().setPersistenceId(id).setDeliveriesFirst(true));
  }

  /**
   * Returns the number of the newest event of a persistence id, deleted or not.
   *
   * @param claim by which the persistent actor that asks has taken over the id: the answer is a
   *     refusal if another one has since then; 0 for others
   */
  public CompletionStage<Reply> newest(String persistenceId, long claim) {
    return newest(ReadNewest.newBuilder().setPersistenceId(persistenceId).setClaim(claim));
  }

  /** Does the same for any such query. */
  public CompletionStage<Reply> newest(ReadNewest.Builder which) {
    Query query = Query.newBuilder().setNewest(which).build();
    return retries.untilAnswered(() -> group.read(query));
  }

  /**
   * Returns what was written after an offset.
   *
   * @param mayBeStale whether this node's replica may answer as it is
   */
  public CompletionStage<ChangedTopics> changesAfter(long offset, boolean mayBeStale) {
    reads.increment();
    Query query = Query.newBuilder().setChanges(ReadChanges.newBuilder().setAfter(offset)).build();
    return retries
        .untilAnswered(
            () -> mayBeStale && isHere() ? group.readLocalUnlessBehind(query) : group.read(query))
        .thenApply(Reply::getChanges);
  }

  /** Returns an offset that no write exceeds that was acknowledged before this call. */
  public CompletionStage<Long> passedOffset() {
    return read(NO_EVENTS).thenApply(Page::getCompleteTo);
  }

  /** Completes when the shard has answered a read. Gives up once nobody waits any more. */
  public CompletionStage<?> answers(BooleanSupplier isAbandoned) {
    return read(NO_EVENTS, isAbandoned);
  }

  /** Returns how far a restore of this shard is. */
  public CompletionStage<LoadStatus> loadStatus() {
    Query query = Query.newBuilder().setLoadStatus(ReadLoadStatus.getDefaultInstance()).build();
    return retries.untilAnswered(() -> group.read(query)).thenApply(Reply::getLoadStatus);
  }

  /** Has a step of a restore carried out if it fits, and returns the status after it. */
  public CompletionStage<LoadStatus> load(Load step) {
    return write(Command.newBuilder().setLoad(step).build()).thenApply(Reply::getLoadStatus);
  }

  /** Has all later writes get offsets beyond this one. */
  public CompletionStage<?> pass(long offset) {
    return write(
        Command.newBuilder().setPassOffset(PassOffset.newBuilder().setOffset(offset)).build());
  }

  /**
   * Does the same as {@link #pass}, and lets the leader promise the offsets of the next seconds.
   *
   * @param clock in microseconds since 1970
   */
  public CompletionStage<?> passAndReserve(long offset, long clock) {
    PassOffset.Builder pass = PassOffset.newBuilder().setOffset(offset).setReserveAt(clock);
    return write(Command.newBuilder().setPassOffset(pass).build());
  }

  private CompletionStage<Page> page(
      Query query, Function<Query, CompletionStage<Outcome<Reply>>> read) {
    reads.increment();
    return new PageRead(
            query, next -> retries.untilAnswered(() -> read.apply(next)), shared.largeReads())
        .whole();
  }
}
