package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.common.RowLimits;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.CallLine.Verb;
import io.troupe.simulator.actors.StoreScenario.Outage;
import io.troupe.simulator.actors.TransferAccount.Whim;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * One run in which {@link CallingEntity}s call a {@link CallProvider} and ask each other, under the
 * faults of a {@link TransferScenario}, with hand-overs, erasures, and perhaps a restore of a chain
 * of backups that were taken under load. Calls and timers share two names, by which they are
 * replaced, cancelled and given up. At random an entity stashes a command, throws or passivates,
 * and a node serves a kind of call late. The provider and the {@link CallAudit} check I80 to I86.
 */
public final class CallSimulation extends OutageWorld {
  /** The ids of the entities that receive asks. */
  private static final List<String> RECEIVERS = List.of("a", "b");

  private static final List<String> ERASED = List.of("events|x", "state|y");
  private static final List<String> IDS =
      Stream.concat(
              Stream.of("events|a", "events|b", "events|c", "state|d", "state|e"), ERASED.stream())
          .toList();
  private static final Duration BURST = Duration.ofMillis(1_500);
  private static final int ORDERS_IN_BURST = 25;
  private static final Duration LATEST_SERVING = Duration.ofSeconds(15);

  private final TransferScenario scenario;
  private final ShardOperator operator;
  private final BackupOperator backups;
  private final CallProvider provider;
  private final RandomGenerator choice;
  private final RandomGenerator whims;
  private final Map<Long, CallRecord> calls = new TreeMap<>();
  private final Map<String, String> shown = new TreeMap<>();

  /** The chain of causes of each call and timer, by its number. */
  private final Map<Long, String> origins = new TreeMap<>();

  /** While set, entities have no whims, and get no further orders. */
  private boolean isAuditing;

  /** While set, a confirmation of a frozen leader is as long over as a lease. */
  private boolean isWaking;

  private @Nullable NodeId lastCaller;
  private boolean isRestored;
  private long lastNumber;

  CallSimulation(TransferScenario scenario, Optional<Appendable> traceSink) {
    super(setupOf(scenario, "transfers.conf"), traceSink);
    Seed seed = new Seed(scenario.first().recipe().seed());
    this.scenario = scenario;
    this.operator = new ShardOperator(this, scenario.first(), seed.stream("operator"));
    this.backups = new BackupOperator(this, seed);
    this.provider = new CallProvider(this, seed.stream("provider"));
    this.choice = seed.stream("orders");
    this.whims = seed.stream("whims");
  }

  @Override
  NodeId start(NodeId node, ActorSystem<?> system) {
    Place place = new Place(node, ReplicatedSharding.get(system));
    boolean servesLate = whims.nextInt(4) == 0;
    for (CallKind kind : CallKind.values()) {
      if (servesLate && whims.nextBoolean()) {
        time().after(whims.nextLong(LATEST_SERVING.toNanos()), () -> place.serveLate(kind));
      } else {
        place.serve(kind);
      }
    }
    CallingEntity.init(system, place);
    StoreNode.get(system).shards().open().thenAccept(place::watchTerms);
    return node;
  }

  /** One life of a node, as its entities and its functions see it. */
  private final class Place implements CallingEntity.Place {
    private final NodeId node;
    private final int life;
    private final long sinceNanos = time().nowNanos();
    private final ReplicatedSharding sharding;

    /** The last term in which this node has led each shard. */
    private final Map<Integer, Long> terms = new TreeMap<>();

    private Place(NodeId node, ReplicatedSharding sharding) {
      this.node = node;
      this.life = node(node).lives();
      this.sharding = sharding;
    }

    private void watchTerms(Shards shards) {
      for (Shard shard : shards.all()) {
        shard
            .group()
            .watchLeader(
                now -> {
                  if (now.isOf(node)) {
                    terms.put(shard.number(), now.term());
                  }
                });
      }
    }

    private void serveLate(CallKind kind) {
      if (!isOver(node, life)) {
        count(CallCase.SERVED_LATE);
        serve(kind);
      }
    }

    private void serve(CallKind kind) {
      switch (kind) {
        case ASK ->
            sharding.serveAsk(
                kind.call(),
                CallingEntity.EVENTS,
                CallSimulation::receiverOf,
                (String request, ActorRef<String> to) -> ask(Booking.Kind.WITHDRAW, request, to),
                kind.policy());
        case READ ->
            sharding.serveRead(
                kind.call(),
                CallingEntity.EVENTS,
                CallSimulation::receiverOf,
                (String request, ActorRef<String> to) -> ask(Booking.Kind.READ, request, to),
                kind.policy());
        case CHARGE, RESERVE, MAIL -> sharding.serve(kind.call(), this::call, kind.policy());
      }
    }

    private CompletableFuture<String> call(String request, String key) {
      return isOver(node, life)
          ? new CompletableFuture<>()
          : provider.attempt(NodeProcess.of(node(node)), noteAttempt(request), key);
    }

    private Object ask(Booking.Kind kind, String request, ActorRef<String> replyTo) {
      if (!isOver(node, life)) {
        noteAttempt(request);
      }
      return new Booking.Asked(new Booking(kind, CallKind.numberOf(request), 0, "", 0, 0), replyTo);
    }

    private CallRecord noteAttempt(String request) {
      CallRecord call = recordOf(CallKind.numberOf(request));
      trace().record(node.value(), "attempt", call);
      call.attempts++;
      lastCaller = node;
      boolean mustBeLatest =
          isWaking || scenario.first().settings().getBoolean("troupe.sharding.raft.leases");
      int shard =
          StoreNode.get(NodeProcess.of(node(node)).system())
              .shards()
              .placedNow()
              .orElseThrow()
              .of(call.caller)
              .number();
      provider.checkLeader(call, shard, terms.getOrDefault(shard, 0L), mustBeLatest);
      if (call.endedNanos < sinceNanos) {
        fail("I80", node + " makes " + call + ", which had ended before the node started");
      } else if (call.attemptsBeforeRestore > 0) {
        count(CallCase.RESTORED_CALL_MADE);
      }
      return call;
    }

    @Override
    public Whim begins(String id, CallLine line) {
      if (isOver(node, life)) {
        return Whim.NONE;
      }
      Whim whim = isAuditing ? Whim.NONE : drawWhim(line);
      trace().record(node.value(), id + " " + whim, line);
      if (line.verb() == Verb.FAILURE) {
        CallRecord call = recordOf(line.number());
        call.hasFailedAfterEnd |= latestTimeOfDayMillis() >= call.endMillis;
      }
      if (line.verb().isOutcome() && whim == Whim.STASH) {
        count(CallCase.OUTCOME_STASHED);
      } else if (line.verb().isOutcome() && whim == Whim.THROW) {
        count(CallCase.OUTCOME_THREW);
      }
      return whim;
    }

    /**
     * Some outcomes, timers and asks lead to a further order in their own write, as in a saga, and
     * to the same order after a restore.
     */
    @Override
    public List<CallLine> decide(String id, List<CallLine> command) {
      List<CallLine> lines = new ArrayList<>(command);
      if (!isOver(node, life)) {
        String cause = causeOf(command.get(0));
        RandomGenerator fate = new Seed(scenario.first().recipe().seed()).stream("after " + cause);
        if (!cause.isEmpty() && fate.nextInt(3) == 0) {
          lines.add(drawOrder(fate));
        }
        lines.replaceAll(line -> numbered(id, line, cause));
      }
      return lines;
    }

    /** Returns nothing for an order from outside, and for an ask that may count twice. */
    private String causeOf(CallLine command) {
      return switch (command.verb()) {
        case RESULT, FAILURE, FIRED -> origins.get(command.number()) + " ended";
        case ASKED -> hasWrongClocks() ? "" : origins.get(command.number()) + " asked";
        case CALL, SCHEDULE, CANCEL, GIVE_UP -> "";
      };
    }

    private CallLine numbered(String id, CallLine line, String cause) {
      if (line.verb() != Verb.CALL && line.verb() != Verb.SCHEDULE) {
        return line;
      }
      long number = ++lastNumber;
      String origin = cause.isEmpty() ? "order " + number : cause;
      origins.put(number, origin);
      if (line.verb() == Verb.CALL) {
        CallKind kind = CallKind.valueOf(line.text());
        calls.put(number, new CallRecord(number, kind, id, origin, timeOfDayMillis(node)));
      }
      return new CallLine(line.verb(), number, line.name(), line.text());
    }

    @Override
    public String reply(long number) {
      CallRecord call = recordOf(number);
      String reply = "reply " + number + " " + call.results.size();
      if (!isOver(node, life)) {
        call.results.add(reply);
      }
      return reply;
    }

    @Override
    public void stored(String id, String book) {
      if (isOver(node, life)) {
        return;
      }
      for (CallBook.Entry entry : new CallBook(book).entries().values()) {
        if (entry.start.verb() == Verb.CALL && entry.end != null) {
          CallRecord call = recordOf(entry.start.number());
          call.endedNanos = Math.min(call.endedNanos, time().nowNanos());
        }
      }
    }

    @Override
    public void show(String id, String book) {
      if (!isOver(node, life)) {
        shown.put(id, book);
      }
    }
  }

  private static String receiverOf(String request) {
    return RECEIVERS.get((int) (CallKind.numberOf(request) % RECEIVERS.size()));
  }

  private CallRecord recordOf(long number) {
    return Objects.requireNonNull(calls.get(number));
  }

  /** An outcome is often stashed, so that a cancellation overtakes it. */
  private Whim drawWhim(CallLine line) {
    int percent = whims.nextInt(100);
    if (percent < (line.verb().isOutcome() ? 5 : 1)) {
      return Whim.THROW;
    } else if (percent >= 97) {
      return Whim.PASSIVATE;
    }
    return percent < (line.verb().isOutcome() ? 25 : 6) ? Whim.STASH : Whim.NONE;
  }

  private static CallLine drawOrder(RandomGenerator random) {
    String name = "name " + random.nextInt(2);
    int percent = random.nextInt(100);
    if (percent < 70) {
      CallKind kind = List.of(CallKind.values()).get(random.nextInt(CallKind.values().length));
      return new CallLine(Verb.CALL, 0, percent < 35 ? "" : name, kind.name());
    }
    Verb verb = percent < 78 ? Verb.SCHEDULE : percent < 86 ? Verb.CANCEL : Verb.GIVE_UP;
    return new CallLine(verb, 0, name, "");
  }

  @Override
  void begin() {
    loadWithin(scenario.first().horizonNanos(), 120);
    if (scenario.first().moves()) {
      operator.keepDraining(scenario.first().horizonNanos());
    }
  }

  @Override
  void renew(ActorNode<NodeId> node) {
    operator.renew(node.id());
  }

  private void loadWithin(long nanos, int operations) {
    for (int i = 0; i < operations; i++) {
      time().after(choice.nextLong(nanos), this::operate);
    }
  }

  private void operate() {
    int node = choice.nextInt(all().size());
    int percent = choice.nextInt(100);
    if (isAuditing || !all().get(node).isRunning()) {
      return;
    }
    NodeProcess process = NodeProcess.of(all().get(node));
    if (percent < 2) {
      sendErasure(process, ERASED.get(percent), CallCase.ERASED_BESIDE_CALLS);
    } else if (percent < 3) {
      provider.goDown(Duration.ofMillis(choice.nextLong(10_000)));
    } else if (percent < 5) {
      transferLeadership(node, choice.nextInt(all().size()));
    } else {
      List<CallLine> orders =
          Stream.generate(() -> drawOrder(choice)).limit(percent < 25 ? 3 : 1).toList();
      CallingEntity.tell(
          process.system(), IDS.get(choice.nextInt(IDS.size())), CallLine.rowOf(orders));
    }
  }

  /** Returns in the middle of a burst of orders. */
  private void burst() {
    loadWithin(BURST.toNanos(), ORDERS_IN_BURST);
    pass(BURST.multipliedBy(2).dividedBy(3));
  }

  /** The short faults have ended. Now the outages come, and the restore. */
  @Override
  void recover() {
    bringAllBack(operator);
    URI target = path("backups").toUri();
    scenario.outages().forEach(this::undergo);
    freezeNode();
    if (scenario.shardsOfRestore().isPresent()) {
      burst();
      backups.take(target, false);
      burst();
      long backupNanos = time().nowNanos();
      backups.take(target, false);
      burst();
      audit();
      restore(target, scenario.shardsOfRestore().getAsInt(), backupNanos);
      burst();
    }
    audit();
  }

  /** The node wakes with calls that are due, in shards that others lead by then. */
  private void freezeNode() {
    provider.goDown(Duration.ofSeconds(2));
    burst();
    ActorNode<NodeId> frozen = node(Objects.requireNonNullElse(lastCaller, nodes().get(0)));
    Runnable hear = deafen(frozen.id());
    frozen.pause();
    pass(Duration.ofSeconds(4));
    isWaking = true;
    frozen.resume();
    pass(Duration.ofMillis(200));
    isWaking = false;
    hear.run();
  }

  private void undergo(Outage outage) {
    burst();
    Runnable end = strike(outage);
    loadWithin(outage.length().toNanos(), ORDERS_IN_BURST / 2);
    if (isLong(outage)) {
      pass(Duration.ofSeconds(15));
      passMinutes(outage.length().toMinutes(), /* skipsTime= */ true);
    } else {
      pass(outage.length());
    }
    end.run();
    pass(Duration.ofMillis(choice.nextLong(5_000)));
  }

  private static boolean isLong(Outage outage) {
    return outage.length().compareTo(RowLimits.SHORT_RETENTION) > 0;
  }

  private void restore(URI source, int shards, long backupNanos) {
    replaceCluster(shards);
    isRestored = true;
    provider.forgetTerms();
    for (CallRecord call : calls.values()) {
      call.attemptsBeforeRestore = call.attempts;
      call.endedNanos = call.endedNanos < backupNanos ? call.endedNanos : CallRecord.NEVER;
    }
    if (!SteppedRestore.run(this, anyProcess(random()), source, random().nextInt(4 * shards))) {
      count(CallCase.RESTORE_RESUMED);
      pass(Duration.ofSeconds(2)); // the calls that are loaded so far must wait
      SteppedRestore.run(this, anyProcess(random()), source, Integer.MAX_VALUE);
    }
  }

  /** Lets all calls end (L2), and checks the books. */
  private void audit() {
    isAuditing = true;
    provider.setReliable(true);
    awaitLateRequests();
    Map<String, String> books = Map.of();
    Map<String, String> before;
    do {
      before = books;
      pass(Duration.ofSeconds(4)); // stashed orders, and those that are on their way
      await(() -> waiting() == 0, () -> "replicas have " + waiting() + " calls and timers");
      books = readBooks();
    } while (!books.equals(before));
    Map<String, CallBook> read = new TreeMap<>();
    books.forEach((id, book) -> read.put(id, new CallBook(book)));
    new CallAudit(read, ERASED, mayForgetKeys(), this::count).check(calls.values());
    provider.setReliable(false);
    isAuditing = false;
  }

  /** No clock ends a key within ten minutes, which only a long outage or a restore can bridge. */
  private boolean mayForgetKeys() {
    return hasWrongClocks()
        && (isRestored || scenario.outages().stream().anyMatch(CallSimulation::isLong));
  }

  private boolean hasWrongClocks() {
    return scenario.outages().stream()
        .flatMap(outage -> outage.faults().stream())
        .anyMatch(StoreFault.WrongTimeOfDay.class::isInstance);
  }

  /** Leaves out the timers of a shard if a clock that was ahead has set them all. */
  private long waiting() {
    long soon = nodes().stream().mapToLong(this::timeOfDayMillis).min().orElseThrow() + 4_000;
    return all().stream()
        .flatMap(node -> Stream.ofNullable(node.life()))
        .flatMap(life -> StoreNode.get(life.system()).shards().placedNow().stream())
        .flatMap(shards -> shards.all().stream())
        .filter(Shard::isHere)
        .map(Shard::link)
        .filter(link -> link.calls().getWaiting() > 0 || link.deliveries().oldestDue() <= soon)
        .mapToLong(link -> link.deliveries().timers())
        .sum();
  }

  private Map<String, String> readBooks() {
    shown.clear();
    keepAskingForBooks();
    await(() -> shown.size() == IDS.size(), () -> "only " + shown.keySet() + " answer");
    return new TreeMap<>(shown);
  }

  private void keepAskingForBooks() {
    if (shown.size() < IDS.size()) {
      ActorSystem<?> system = anyProcess(choice).system();
      IDS.forEach(id -> CallingEntity.tell(system, id, CallingEntity.SHOW));
      time().after(Duration.ofSeconds(1).toNanos(), this::keepAskingForBooks);
    }
  }
}
