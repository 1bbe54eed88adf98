package io.troupe.bench.once;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Wallets on three nodes in this JVM, and the requests of their callers. Thread-safe. */
final class Wallets implements Wallet.Listener, AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Below this share of a core, the nodes have done the work that a load has left. */
  private static final double QUIET_SHARE = 0.3;

  /** The kinds of request. Each stores one event, and a transfer two. */
  enum Kind {
    PLAIN("plain ask, type without effects"),
    PLAIN_WITH_EFFECTS("plain ask, type with effects"),
    AUTOMATIC_KEY("ask with an automatic key"),
    CALLERS_KEY("ask with a caller's key"),
    TRANSFER("transfer by a send");

    private final String title;

    Kind(String title) {
      this.title = title;
    }

    String title() {
      return title;
    }
  }

  private final int callers;
  private final Nodes nodes;
  private final List<ReplicatedSharding> shardings;
  private final AtomicReferenceArray<CompletableFuture<Boolean>> credits;
  private final LongAdder rings = new LongAdder();
  private final LongAdder takes = new LongAdder();
  private final LongAdder callersKeys = new LongAdder();

  /** The events of the callers' wallets that were acknowledged. */
  private final LongAdder events = new LongAdder();

  /**
   * @param callers each has a wallet of each type, and one request under way
   */
  Wallets(Path directory, int callers) {
    this(directory, callers, sharding -> {});
  }

  /**
   * @param calls serves the calls on a node
   */
  Wallets(Path directory, int callers, Consumer<ReplicatedSharding> calls) {
    ClusterSpec spec = ClusterSpec.onFreePorts(directory);
    this.callers = callers;
    this.credits = new AtomicReferenceArray<>(callers);
    this.nodes = new Nodes(ClusterSpec.NODES, node -> start(spec, node));
    this.shardings = nodes.systems().stream().map(ReplicatedSharding::get).toList();
    for (ReplicatedSharding sharding : shardings) {
      calls.accept(sharding);
      sharding.init(Entity.of(Wallet.PLAIN, this::create));
      sharding.init(Entity.of(Wallet.ONCE, this::create), Wallet.EFFECTS);
    }
  }

  private static ActorSystem<Void> start(ClusterSpec spec, int node) {
    String settings =
        """
        pekko.actor.provider = cluster
        pekko.actor.serialization-bindings { "%s" = jackson-cbor }
        pekko.cluster.seed-nodes = %s
        pekko.cluster.sharding.passivation.strategy = none
        pekko.persistence.journal.plugin = troupe.sharding.journal
        troupe.data-dir = "%s"
        troupe.sharding.entities.refuse-hopeless-asks = off
        """
            .formatted(Wallet.Cbor.class.getName(), spec.addresses("wallets"), spec.directory());
    return Nodes.start("wallets", spec.ports().get(node), settings);
  }

  private Behavior<Wallet.Command> create(EntityContext<Wallet.Command> entity) {
    return Wallet.create(
        PersistenceId.of(entity.getEntityTypeKey().name(), entity.getEntityId()), this);
  }

  /** Waits until the cluster serves, and starts the callers' wallets. */
  void startWallets() {
    request(Kind.PLAIN, 0).toCompletableFuture().join();
    forEach(callers, caller -> request(Kind.PLAIN, caller));
    forEach(callers, caller -> request(Kind.PLAIN_WITH_EFFECTS, caller));
  }

  /** Asks the leaders of all shards to hand over. The store later moves each shard back. */
  void handOver() {
    for (ActorSystem<?> system : nodes.systems()) {
      for (Shard shard : StoreNode.get(system).shards().open().toCompletableFuture().join().all()) {
        shard.group().transferLeadership(Optional.empty());
      }
    }
  }

  int callers() {
    return callers;
  }

  private ReplicatedSharding at(int number) {
    return shardings.get(number % shardings.size());
  }

  /** Returns a wallet of the type with effects, from one of the nodes in turn. */
  EntityRef<Wallet.Command> wallet(String prefix, int number) {
    return at(number).entityRefFor(Wallet.ONCE, prefix + number);
  }

  /** Makes one request of a caller. A transfer ends when its receiver has stored the credit. */
  CompletionStage<?> request(Kind kind, int caller) {
    String id = String.valueOf(caller);
    ReplicatedSharding sharding = at(caller);
    events.add(kind == Kind.TRANSFER ? 2 : 1);
    return switch (kind) {
      case PLAIN -> deposit(sharding.entityRefFor(Wallet.PLAIN, id));
      case PLAIN_WITH_EFFECTS -> deposit(sharding.entityRefFor(Wallet.ONCE, id));
      case AUTOMATIC_KEY -> deposit(sharding.entityRefOnce(Wallet.ONCE, id));
      case CALLERS_KEY -> deposit(sharding.entityRefOnce(Wallet.ONCE, id, newKey()));
      case TRANSFER -> transfer(sharding.entityRefFor(Wallet.ONCE, id), caller);
    };
  }

  /** Has a caller's wallet set a timer or make a call. Ends when the outcome is stored. */
  CompletionStage<?> request(Wallet.Work work, int caller) {
    events.add(2);
    return untilCredit(caller, () -> begin(wallet("", caller), new Wallet.Begun(work, 1, caller)));
  }

  /** Has the callers' wallets begin work, each in one write, and waits for all the outcomes. */
  void complete(Wallet.Work work, int count) {
    long all = rings() + count;
    events.add(2L * count);
    Wallet.Begun one = new Wallet.Begun(work, 1, Wallet.NO_CALLER);
    forEach(count, number -> begin(wallet("", number % callers), one));
    Waiting.until(
        count + " outcomes are stored",
        Duration.ofMinutes(15),
        () -> Optional.of(rings()).filter(now -> now >= all));
  }

  static CompletionStage<Wallet.Reply> begin(EntityRef<Wallet.Command> wallet, Wallet.Begun work) {
    return wallet.ask(replyTo -> new Wallet.Begin(work, replyTo), TIMEOUT);
  }

  private String newKey() {
    callersKeys.increment();
    ThreadLocalRandom random = ThreadLocalRandom.current();
    return new UUID(random.nextLong(), random.nextLong()).toString();
  }

  private static CompletionStage<Wallet.Reply> deposit(EntityRef<Wallet.Command> wallet) {
    return wallet.ask(replyTo -> new Wallet.Deposit(1, replyTo), TIMEOUT);
  }

  private CompletionStage<?> transfer(EntityRef<Wallet.Command> from, int caller) {
    String to = String.valueOf(ThreadLocalRandom.current().nextInt(callers));
    return untilCredit(
        caller,
        () -> from.<Wallet.Reply>ask(replyTo -> new Wallet.Pay(to, caller, replyTo), TIMEOUT));
  }

  private CompletionStage<?> untilCredit(int caller, Supplier<CompletionStage<?>> ask) {
    CompletableFuture<Boolean> credit = new CompletableFuture<>();
    credits.set(caller, credit);
    return ask.get()
        .toCompletableFuture()
        .thenCompose(paid -> credit.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
  }

  @Override
  public void credited(int caller) {
    credits.get(caller).complete(true);
  }

  @Override
  public void rung() {
    rings.increment();
  }

  @Override
  public void taken() {
    takes.increment();
  }

  long takes() {
    return takes.sum();
  }

  /** Returns the timers and calls that have taken effect so far. */
  long rings() {
    return rings.sum();
  }

  /** Returns the callers' keys that were used so far. */
  long callersKeys() {
    return callersKeys.sum();
  }

  /** Has all callers make requests for some seconds. */
  ClosedLoop.Done run(Kind kind, double seconds) {
    return requireAll(ClosedLoop.run(callers, seconds, (caller, number) -> request(kind, caller)));
  }

  /** Has all callers together make so many requests. */
  void repeat(Kind kind, long requests) {
    AtomicLong left = new AtomicLong(requests);
    requireAll(
        ClosedLoop.run(
            callers, () -> left.getAndDecrement() > 0, (caller, number) -> request(kind, caller)));
  }

  /**
   * Makes a request for each number below {@code count}, as many at a time as there are callers.
   */
  void forEach(int count, IntFunction<CompletionStage<?>> request) {
    forEach(count, callers, request);
  }

  /** Does the same with another number of requests at a time. */
  void forEach(int count, int atOnce, IntFunction<CompletionStage<?>> request) {
    AtomicLong left = new AtomicLong(count);
    AtomicLong next = new AtomicLong();
    requireAll(
        ClosedLoop.run(
            atOnce,
            () -> left.getAndDecrement() > 0,
            (caller, number) -> request.apply((int) next.getAndIncrement())));
  }

  private static ClosedLoop.Done requireAll(ClosedLoop.Done done) {
    if (done.failures() > 0) {
      throw new IllegalStateException(done.failures() + " requests have failed");
    }
    return done;
  }

  /** Throws unless the callers' wallets have one event for each that was asked for. Stops them. */
  void requireAllEvents() {
    requireEvents(events.sum(), count(Wallet.PLAIN, "", callers) + count(Wallet.ONCE, "", callers));
  }

  static void requireEvents(long expected, long found) {
    if (found != expected) {
      throw new IllegalStateException("the wallets have " + found + " events, not " + expected);
    }
  }

  /** Returns the events of some wallets together, and stops those wallets. */
  long count(EntityTypeKey<Wallet.Command> type, String prefix, int wallets) {
    LongAdder sum = new LongAdder();
    forEach(
        wallets,
        number ->
            at(number)
                .entityRefFor(type, prefix + number)
                .ask(Wallet.Count::new, TIMEOUT)
                .thenAccept(reply -> sum.add(reply.events())));
    return sum.sum();
  }

  /** Waits for compactions and other work that a load has left, but for some seconds at most. */
  static void awaitQuiet(double seconds) {
    double look = 0.25;
    for (double waited = 0; waited < seconds; waited += look) {
      ResourceUse used = ResourceUse.during(look);
      if (used.cpuNanos() < QUIET_SHARE * used.wallNanos()) {
        return;
      }
    }
  }

  /** Returns the CPU time of this process for a load, and for the work that it leaves. */
  static long cpuNanosOf(Runnable load) {
    ResourceUse before = ResourceUse.now();
    load.run();
    awaitQuiet(3);
    return ResourceUse.now().minus(before).cpuNanos();
  }

  @Override
  public void close() {
    nodes.close();
  }
}
