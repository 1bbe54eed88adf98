package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.DeliveryName;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.spi.DeliveryFilter;
import io.troupe.sharding.spi.StoredDelivery;
import io.troupe.sharding.spi.StuckDeliveries;
import io.troupe.simulator.actors.CallLine.Verb;
import io.troupe.simulator.actors.evidence.Commit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * {@link Ledger}s call a {@link CallProvider} and ask each other. Calls and timers share two names,
 * by which they are replaced, cancelled and given up. A node may serve a kind of call late, and an
 * operator pauses, retries and fails calls. The provider and the {@link CallAudit} check I80 to
 * I86.
 */
final class CallWorkload implements Workload {
  private static final String NAME = "call";

  private static final Duration LATEST_SERVING = Duration.ofSeconds(15);

  private final StoreSimulation world;
  private final CallDeadlines deadlines;
  private final CallProvider provider;
  private final RandomGenerator choice;
  private final Map<Long, CallRecord> calls = new TreeMap<>();

  /** The chain of causes of each call and timer that has a seed, by its number. */
  private final Map<Long, String> origins = new TreeMap<>();

  /** While set, a confirmation of a frozen leader is as long over as a lease. */
  private boolean isWaking;

  private @Nullable NodeId lastCaller;
  private boolean isRestored;
  private long lastNumber;

  CallWorkload(StoreSimulation world) {
    this.world = world;
    this.deadlines = new CallDeadlines(world);
    this.provider = new CallProvider(world, deadlines, world.stream("provider"));
    this.choice = world.stream("orders");
  }

  @Override
  public void start(Boot boot) {
    Caller caller = new Caller(boot);
    boolean servesLate = choice.nextInt(4) == 0;
    for (CallKind kind : CallKind.values()) {
      if (servesLate && choice.nextBoolean()) {
        world.after(choice.nextLong(LATEST_SERVING.toNanos()), () -> caller.serveLate(kind));
      } else {
        caller.serve(kind);
      }
    }
    boot.chapters().add(caller);
    StoreNode.get(boot.system()).shards().open().thenAccept(caller::watchTerms);
  }

  /** One life of a node, as its entities and its functions see it. */
  private final class Caller implements Chapter {
    private final Boot boot;
    private final NodeId node;
    private final long sinceNanos = world.time().nowNanos();
    private final ReplicatedSharding sharding;

    /** The last term in which this node has led each shard. */
    private final Map<Integer, Long> terms = new TreeMap<>();

    private Caller(Boot boot) {
      this.boot = boot;
      this.node = boot.node();
      this.sharding = ReplicatedSharding.get(boot.system());
    }

    private void watchTerms(Shards shards) {
      for (Shard shard : shards.all()) {
        shard
            .group()
            .watchLeader(
                now -> terms.merge(shard.number(), now.isOf(node) ? now.term() : 0, Math::max));
      }
    }

    private void serveLate(CallKind kind) {
      if (!boot.isOver()) {
        world.count(CallCase.SERVED_LATE);
        serve(kind);
      }
    }

    private void serve(CallKind kind) {
      Booking.Kind asked = kind == CallKind.ASK ? Booking.Kind.CALLED : Booking.Kind.CALLED_TO_READ;
      BiFunction<String, ActorRef<String>, Object> ask = (request, to) -> ask(asked, request, to);
      Function<String, String> receiver =
          request -> CallKind.numberOf(request) % 2 == 0 ? "a" : "b";
      switch (kind) {
        case ASK -> sharding.serveAsk(kind.call(), Ledger.EVENTS, receiver, ask, kind.policy());
        case READ -> sharding.serveRead(kind.call(), Ledger.EVENTS, receiver, ask, kind.policy());
        case CHARGE, RESERVE, MAIL -> sharding.serve(kind.call(), this::call, kind.policy());
      }
    }

    private CompletableFuture<String> call(String request, String key) {
      return boot.isOver()
          ? new CompletableFuture<>()
          : provider.attempt(NodeProcess.of(world.node(node)), noteAttempt(request), key);
    }

    private Object ask(Booking.Kind kind, String request, ActorRef<String> replyTo) {
      if (!boot.isOver()) {
        noteAttempt(request);
      }
      return new Booking.Asked(new Booking(kind, CallKind.numberOf(request), 0, "", 0, 0), replyTo);
    }

    private CallRecord noteAttempt(String request) {
      CallRecord call = recordOf(CallKind.numberOf(request));
      world.trace().record(node.value(), "attempt", call);
      call.attempts++;
      lastCaller = node;
      boolean mustBeLatest = isWaking || world.scenario().hasLeases();
      int shard = NodeProcess.of(boot.owner()).shards().orElseThrow().of(call.caller).number();
      provider.checkLeader(call, shard, terms.getOrDefault(shard, 0L), mustBeLatest);
      HostTerm host = new HostTerm(shard, terms.getOrDefault(shard, 0L));
      world.runsOnLeader(boot, host, call);
      deadlines.begins(call, NodeProcess.of(boot.owner()), host);
      if (call.endedNanos < sinceNanos) {
        world.fail("I80", node + " makes " + call + ", which had ended before the node started");
      } else if (call.attemptsBeforeRestore > 0) {
        world.count(CallCase.RESTORED_CALL_MADE);
      }
      return call;
    }

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public <E> DurableEffects<Object, E, String> declare(DurableEffects<Object, E, String> plain) {
      DurableEffects<Object, E, String> effects = plain;
      for (CallKind kind : EnumSet.complementOf(EnumSet.of(CallKind.MAIL))) {
        effects =
            effects.onResult(
                kind.call(),
                (request, result) -> outcome(Verb.RESULT, request, result),
                (request, failure) -> outcome(Verb.FAILURE, request, failure.effect().name()));
      }
      return effects;
    }

    @Override
    public boolean takes(Object command) {
      return command instanceof String || (command instanceof Booking it && it.transfer() == 0);
    }

    /** An outcome is often stashed, so that a cancellation overtakes it. */
    @Override
    public Whim begins(String id, List<String> rows, Object command) {
      CallLine line = command instanceof String row ? CallLine.parse(row).get(0) : null;
      if (line == null || !line.verb().isOutcome()) {
        return world.ledgers().drawWhim(1, 5);
      }
      CallRecord call = recordOf(line.number());
      call.hasFailedAfterEnd |=
          line.verb() == Verb.FAILURE && world.latestTimeOfDayMillis() >= call.endMillis;
      Whim whim = world.ledgers().drawWhim(5, 20);
      world.countIf(whim == Whim.STASH, CallCase.OUTCOME_STASHED);
      world.countIf(whim == Whim.THROW, CallCase.OUTCOME_THREW);
      return whim;
    }

    @Override
    public Decision decide(String id, List<String> rows, Object command) {
      if (!(command instanceof Booking ask)) {
        return new Decision(rowFor(id, CallLine.parse((String) command)), "", false);
      }
      String reply = "reply " + world.nextId();
      recordOf(ask.number()).results.add(reply);
      CallLine asked = new CallLine(Verb.ASKED, ask.number(), "", reply);
      return new Decision(
          ask.kind() == Booking.Kind.CALLED ? rowFor(id, List.of(asked)) : "",
          reply,
          repliesLate(ask.number()));
    }

    /**
     * Some outcomes, timers and asks lead to a further order in their own write, as in a saga, and
     * to the same order after a restore.
     */
    private String rowFor(String id, List<CallLine> command) {
      List<CallLine> lines = new ArrayList<>(command);
      String cause = origins.containsKey(command.get(0).number()) ? causeOf(command.get(0)) : "";
      RandomGenerator fate = world.stream("after " + cause);
      if (!cause.isEmpty() && fate.nextInt(3) == 0) {
        lines.add(drawOrder(fate));
      }
      lines.replaceAll(line -> numbered(id, line, cause));
      return CallLine.rowOf(lines);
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
        calls.put(number, new CallRecord(number, kind, id, origin, world.timeOfDayMillis(node)));
      }
      return new CallLine(line.verb(), number, line.name(), line.text());
    }

    @Override
    public void follow(String id, List<String> rows, Outbox<Object> out) {
      for (CallLine line : CallLine.parse(rows.get(rows.size() - 1))) {
        switch (line.verb()) {
          case CALL -> order(line, out);
          case SCHEDULE ->
              out.schedule(
                  line.name(),
                  Duration.ofMillis(line.number() % 8 * 500),
                  new CallLine(Verb.FIRED, line.number(), "", "").toString());
          case CANCEL -> out.cancel(line.name());
          case GIVE_UP -> out.giveUp(line.name());
          case RESULT, FAILURE, FIRED, ASKED -> {}
        }
      }
    }

    @Override
    public void stored(String id, List<String> rows) {
      CallBook book = new CallBook(rows);
      if (!book.unawaited().isEmpty()) {
        world.fail("I82", id + " has not awaited " + book.unawaited());
      }
      for (CallBook.Entry entry : book.entries().values()) {
        if (entry.start.verb() == Verb.CALL && entry.end != null) {
          CallRecord call = recordOf(entry.start.number());
          call.endedNanos = Math.min(call.endedNanos, world.time().nowNanos());
        }
      }
    }
  }

  private static String outcome(Verb verb, String request, String text) {
    return new CallLine(verb, CallKind.numberOf(request), "", text).toString();
  }

  private static void order(CallLine line, Outbox<Object> out) {
    String request = CallKind.requestOf(line.number());
    if (line.name().isEmpty()) {
      out.call(CallKind.valueOf(line.text()).call(), request);
    } else {
      out.call(line.name(), CallKind.valueOf(line.text()).call(), request);
    }
  }

  /** Returns whether the reply to an ask is sent by {@code thenRun}, too late to be stored. */
  static boolean repliesLate(long number) {
    return number % 3 == 1;
  }

  private CallRecord recordOf(long number) {
    return Objects.requireNonNull(calls.get(number));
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
  public void load(Duration length, int bursts) {
    world.spread(choice, length, 24L * bursts, this::operate);
  }

  @Override
  public void committed(Commit commit) {
    deadlines.committed(commit);
  }

  private void operate(NodeProcess at) {
    int percent = choice.nextInt(100);
    if (percent < 3) {
      steerSome(at);
    } else if (percent < 4) {
      provider.goDown(Duration.ofMillis(choice.nextLong(10_000)));
    } else if (percent < 6) {
      world.transferLeadership(
          world.nodes().indexOf(at.node()), choice.nextInt(world.nodes().size()));
    } else {
      List<CallLine> orders =
          Stream.generate(() -> drawOrder(choice)).limit(percent < 25 ? 3 : 1).toList();
      Ledger.at(at, Ledgers.BUSY.get(choice.nextInt(Ledgers.BUSY.size())))
          .tell(CallLine.rowOf(orders));
    }
  }

  private void steerSome(NodeProcess at) {
    StuckDeliveries.readAll(at.system(), DeliveryFilter.ALL, Optional.empty(), 3)
        .ifPresent(page -> page.thenAccept(it -> it.items().forEach(row -> steer(at, row))));
  }

  private void steer(NodeProcess at, StoredDelivery row) {
    if (at.isOver()
        || world.loadNanosLeft() <= 0
        || !(row.command().value().get() instanceof String request)
        || request.contains("/")
        || row.call().isEmpty()) {
      return;
    }
    ShardingAdmin admin = at.admin();
    List<DeliveryName> names = List.of(new DeliveryName(row.persistenceId(), row.number()));
    world.count(CallCase.STEERED_BY_OPERATOR);
    switch (choice.nextInt(5)) {
      case 0 -> admin.pauseCalls(row.call().get());
      case 1 -> admin.resumeAllCalls();
      case 2 -> {
        deadlines.retried(recordOf(CallKind.numberOf(request)));
        admin.retryCalls(names);
      }
      default -> {
        recordOf(CallKind.numberOf(request)).isFailedByOperator = true;
        admin.failCalls(names);
      }
    }
  }

  @Override
  public void settle() {
    world.pass(Duration.ofSeconds(1));
    world.done(choice, ShardingAdmin::resumeAllCalls);
  }

  /** A node wakes with calls that are due, in shards that others lead by then. */
  @Override
  public void exercise() {
    provider.goDown(Duration.ofSeconds(2));
    world.noteFault();
    world.burst();
    ActorNode<NodeId> frozen =
        world.node(Objects.requireNonNullElse(lastCaller, world.nodes().get(0)));
    Runnable hear = world.deafen(frozen.id());
    frozen.pause();
    world.pass(Duration.ofSeconds(4));
    isWaking = true;
    frozen.resume();
    world.pass(Duration.ofMillis(200));
    isWaking = false;
    hear.run();
    world.pass(Duration.ofSeconds(4));
    pauseAndResume();
  }

  /** I80: a paused kind is not attempted, and goes on when it alone is resumed. */
  private void pauseAndResume() {
    world.done(choice, ShardingAdmin::pauseAllCalls);
    world.pass(Duration.ofSeconds(1));
    long before = lastNumber;
    Function<CallKind, Long> attempted =
        kind ->
            calls.values().stream()
                .filter(it -> it.number > before && it.kind == kind && it.attempts > 0)
                .count();
    String orders =
        CallLine.rowOf(
            Stream.of("MAIL", "CHARGE").map(it -> new CallLine(Verb.CALL, 0, "", it)).toList());
    Ledgers.KEPT.forEach(id -> Ledger.at(world.anyProcess(choice), id).tell(orders));
    world.pass(Duration.ofSeconds(1));
    world.done(choice, admin -> admin.resumeCalls("MAIL"));
    world.insist(
        () -> {}, () -> attempted.apply(CallKind.MAIL) > 0, () -> "no resumed call is made");
    world.expect(
        "I80", "the count of paused calls that were made", attempted.apply(CallKind.CHARGE), 0L);
    world.done(choice, ShardingAdmin::resumeAllCalls);
  }

  @Override
  public void audit() {
    // No clock ends a key within ten minutes, which only a long outage or a restore can bridge.
    boolean mayForgetKeys = hasWrongClocks() && (isRestored || world.has(Ingredient.LONG_OUTAGE));
    new CallAudit(
            world.ledgers().readAll(Ledgers.BUSY, NAME, CallBook::new),
            Ledgers.ERASED,
            mayForgetKeys,
            world::count)
        .check(calls.values());
  }

  @Override
  public void restored(long backupNanos) {
    isRestored = true;
    provider.forgetTerms();
    for (CallRecord call : calls.values()) {
      call.attemptsBeforeRestore = call.attempts;
      call.endedNanos = call.endedNanos < backupNanos ? call.endedNanos : CallRecord.NEVER;
    }
  }

  private boolean hasWrongClocks() {
    return world.scenario().outages().stream()
        .flatMap(outage -> outage.faults().stream())
        .anyMatch(StoreFault.WrongTimeOfDay.class::isInstance);
  }
}
