package io.troupe.bench.events;

import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.EmptyStore;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.OpenLoop;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.testkit.multijvm.Waiting;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.apache.pekko.actor.typed.ActorRef;

/** One node of {@link SizeBenchmark}. A request begins with a {@link Step}. */
final class SizeMain implements ForkedJvm.Program {
  /** The requests, with the words that follow them. */
  enum Step {
    /** Is answered at once. */
    STARTED,
    /** Is answered when this node is ready, and all replicas of the cluster count. */
    WHOLE,
    /** FROM TO: stores these old entities. */
    FILL,
    /** COUNT: gives each shard so many replicas, once as many nodes have joined. */
    GROW,
    /** PER_SECOND SECONDS: writes to old entities in an open loop. */
    WRITE,
    /** PER_SECOND: writes to old entities until {@link #END}, slower if the store needs that. */
    BEGIN,
    /** EVENTS: ends those writes when there have been so many. */
    END,
    /** COUNT: wakes so many old entities, one after the other. */
    WAKE,
    HEAP,
    /** Is answered when the engine has no merge to do. */
    MERGED,
    /** NODE: has the node filled that has lost its disk. */
    REPLACE,
    ERASE,
    /** Is answered when this node's files have all that is committed. */
    FLUSH,

    /** URI: takes a full backup. */
    BACK_UP,

    /** Is answered when this node, which waits for a restore, knows where the shards are. */
    PLACED,

    /** URI: restores the backup. */
    RESTORE,

    /** Gives the number of the events that {@link #FILL} has stored. */
    COUNT,

    /** Gives a checksum of some old entities. */
    SAMPLE
  }

  static final int EVENTS_EACH = 10;
  static final int EVENT_BYTES = 1_000;
  private static final int TEXT_LENGTH = EVENT_BYTES - Account.eventBytes(0);
  private static final int CALLERS = 128;
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration MAX_WAIT = Duration.ofHours(2);
  private static final Duration LOOK = Duration.ofMillis(250);

  private final Application own;
  private final ShardingAdmin admin;
  private final int entities;
  private volatile long wantedEvents;
  private CompletableFuture<MeasuredRun> writes = new CompletableFuture<>();

  private SizeMain(String[] arguments) {
    this.entities = Integer.parseInt(arguments[2]);
    this.own =
        new Application(
            Store.TROUPE,
            Integer.parseInt(arguments[0]),
            Integer.parseInt(arguments[1]),
            arguments[3]);
    this.admin = ShardingAdmin.get(own.system(0));
  }

  /** Arguments: the node's number, its port, the number of old entities, the settings. */
  public static void main(String[] arguments) {
    System.exit(ForkedJvm.serve(directory -> new SizeMain(arguments)) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) {
    String[] words = request.split(" ", -1);
    return switch (Step.valueOf(words[0])) {
      case STARTED -> after(() -> {});
      case WHOLE -> after(() -> await(this::isWhole));
      case FILL -> fill(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
      case GROW ->
          after(() ->
              await(() -> isDone(admin.setReplicas(Integer.parseInt(words[1]), progress -> {}))));
      case WRITE -> write(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
      case BEGIN -> after(() -> begin(Integer.parseInt(words[1])));
      case END -> end(Long.parseLong(words[1]));
      case WAKE -> wake(Integer.parseInt(words[1]));
      case HEAP -> heap();
      case MERGED ->
          after(() -> await(() -> StoreNode.get(own.system(0)).compactionDebtBytes() == 0));
      case REPLACE -> after(() -> await(() -> isDone(admin.replace(new NodeId(words[1])))));
      case ERASE -> after(this::erase);
      case FLUSH -> after(this::flush);
      case BACK_UP ->
          finish(() -> admin.backup(URI.create(words[1]), /* full= */ true, progress -> {}));
      case PLACED -> after(() -> EmptyStore.begin(own.system(0)));
      case RESTORE -> finish(() -> admin.restore(URI.create(words[1]), progress -> {}));
      case COUNT -> number(new StoredEvents(own).countFilled());
      case SAMPLE -> number(new StoredEvents(own).checksumOfSample(entities));
    };
  }

  private static MeasuredRun after(Runnable work) {
    long began = System.nanoTime();
    work.run();
    return new MeasuredRun(Map.of(Figure.SECONDS, (System.nanoTime() - began) / 1e9), "");
  }

  private static MeasuredRun finish(Supplier<CompletionStage<? extends AdminResult<?>>> job) {
    return after(() -> require(isDone(job.get()), "the job has not ended"));
  }

  private static MeasuredRun number(long number) {
    return new MeasuredRun(Map.of(Figure.VERIFIED, (double) number), "");
  }

  private boolean isWhole() {
    return admin.readiness().isYes()
        && admin
            .health()
            .filter(
                it -> it.away().isEmpty() && it.unavailable().isEmpty() && it.degraded().isEmpty())
            .filter(it ->
                it.findings().stream().noneMatch(one -> one.code().matches("(replicas|copies)-.*")))
            .isPresent();
  }

  private MeasuredRun fill(int from, int to) {
    History history = new History(own.system(0));
    AtomicInteger next = new AtomicInteger(from);
    ResourceUse before = ResourceUse.now();
    return figures(
        ClosedLoop.run(
            CALLERS,
            () -> next.get() < to,
            (caller, number) -> {
              int entity = next.getAndIncrement();
              return entity < to
                  ? history.add(entity, EVENTS_EACH, TEXT_LENGTH)
                  : CompletableFuture.completedStage(true);
            }),
        before);
  }

  private MeasuredRun write(int perSecond, int seconds) {
    ResourceUse before = ResourceUse.now();
    return figures(OpenLoop.run(perSecond, seconds, 1, this::post), before);
  }

  private void begin(int perSecond) {
    wantedEvents = Long.MAX_VALUE;
    writes =
        CompletableFuture.supplyAsync(
            () -> keepWriting(perSecond), work -> new Thread(work).start());
  }

  private MeasuredRun end(long events) {
    wantedEvents = events;
    return writes.join();
  }

  private MeasuredRun keepWriting(int perSecond) {
    ResourceUse before = ResourceUse.now();
    Semaphore callers = new Semaphore(CALLERS);
    Histogram latencies = new ConcurrentHistogram(3);
    long sent = 0;
    for (; sent < wantedEvents; sent++) {
      Waiting.pause(
          Math.max(0, before.wallNanos() + sent * 1_000_000_000 / perSecond - System.nanoTime()));
      callers.acquireUninterruptibly();
      long began = System.nanoTime();
      post()
          .whenCompleteAsync(
              (reply, failure) -> {
                if (failure == null) {
                  latencies.recordValue(System.nanoTime() - began);
                } else {
                  System.err.println("an ask has failed: " + failure);
                }
                callers.release();
              },
              Runnable::run);
    }
    callers.acquireUninterruptibly(CALLERS);
    long done = latencies.getTotalCount();
    return figures(new ClosedLoop.Done(done, sent - done, latencies, 0), before);
  }

  private CompletionStage<Account.Reply> post() {
    Account.Posted text = Account.Posted.random(0, TEXT_LENGTH);
    return askOld(replyTo -> new Account.Post(text.textId(), text.text(), replyTo));
  }

  private CompletionStage<Account.Reply> askOld(
      Function<ActorRef<Account.Reply>, Account.Command> command) {
    String id = History.entityId(ThreadLocalRandom.current().nextInt(entities));
    return own.sharding(0)
        .entityRefFor(Account.TYPE, id)
        .ask(command::apply, ASK_TIMEOUT)
        .thenApplyAsync(
            (Account.Reply reply) -> {
              require(reply.count() >= EVENTS_EACH, id + " lacks events");
              return reply;
            },
            Runnable::run);
  }

  private MeasuredRun wake(int count) {
    AtomicInteger asked = new AtomicInteger();
    ResourceUse before = ResourceUse.now();
    return figures(
        ClosedLoop.run(
            1, () -> asked.getAndIncrement() < count, (caller, number) -> askOld(Account.Get::new)),
        before);
  }

  private static MeasuredRun figures(ClosedLoop.Done done, ResourceUse before) {
    return MeasuredRun.of(
            Math.max(1, done.operations()),
            done.latencies(),
            ResourceUse.now().minus(before),
            Map.of())
        .with(Figure.VERIFIED, done.operations())
        .with(Figure.TROUBLED, done.failures());
  }

  private static MeasuredRun heap() {
    System.gc();
    double bytes = (double) ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    return new MeasuredRun(Map.of(Figure.USED_MEBIBYTES, bytes / (1 << 20)), "");
  }

  /** The entity is a new one, so that the old ones stay for the next run. */
  private void erase() {
    int number = ThreadLocalRandom.current().nextInt(Integer.MIN_VALUE, 0);
    new History(own.system(0)).add(number, EVENTS_EACH, TEXT_LENGTH).toCompletableFuture().join();
    require(
        isDone(admin.erase(Account.TYPE.name(), History.entityId(number), progress -> {})),
        "the erasure has not ended");
  }

  private void flush() {
    for (HostedGroup<?, ?, ?> group : ReplicaHost.get(own.system(0)).groupsWithReplica()) {
      Waiting.get(group.dropLogUpTo(Long.MAX_VALUE));
    }
    for (HostedGroup<?, ?, ?> group : ReplicaHost.get(own.system(0)).groupsWithReplica()) {
      long index = Waiting.get(group.status()).commitIndex();
      await(() -> Waiting.get(group.dropLogUpTo(index)));
    }
  }

  private static boolean isDone(CompletionStage<? extends AdminResult<?>> job) {
    AdminResult<?> result = job.toCompletableFuture().join();
    if (!(result instanceof AdminResult.Done)) {
      System.err.println(result);
    }
    return result instanceof AdminResult.Done;
  }

  private void await(BooleanSupplier isReached) {
    for (long began = System.nanoTime(); !isReached.getAsBoolean(); Waiting.pause(LOOK.toNanos())) {
      if (System.nanoTime() - began > MAX_WAIT.toNanos()) {
        throw new IllegalStateException("the store does not get on: " + admin.health());
      }
    }
  }

  private static void require(boolean isRight, String failure) {
    if (!isRight) {
      throw new IllegalStateException(failure);
    }
  }

  @Override
  public void close() {
    own.close();
  }
}
