package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.RowLimits;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.Booking.Kind;
import io.troupe.simulator.actors.StoreScenario.Outage;
import io.troupe.simulator.actors.TransferAccount.Whim;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * One run of transfers with timeouts, by asks with keys, sends and timers. It has the short faults
 * and the moving shards of an {@link EntitySimulation}, then outages, of which one may outlast the
 * receipts, and then perhaps a restore of a backup that was taken under load. {@link
 * TransferClients} and {@link TransferAudit} check the accounts (I39 to I42). After a quiet time,
 * no node may have a row (L11). {@link LeaseClients} compete for a lease all the while. With an odd
 * seed, a {@link FanIn} lasts through the outages.
 *
 * <p>Three of the five accounts are event sourced, and two are durable states. A withdrawal sends
 * an offer, whose timer sends a refund unless an ask accepts the offer in time. The accounts do not
 * recognise repeats, and keep a line for each command that takes effect. At random they stash a
 * command, throw, or passivate. {@link TransferCase} lists what must happen sometimes.
 *
 * <p>In nine runs of ten, the clocks of all nodes leap over 58 s of each minute of a long wait,
 * which saves CPU.
 */
public final class TransferSimulation extends OutageWorld {
  /** As in transfers.conf. It outlasts the longest outage. */
  private static final Duration KEY_RETENTION = Duration.ofMinutes(20);

  private static final Duration BURST = Duration.ofMillis(1_500);
  private static final int TRANSFERS_IN_BURST = 15;

  /** The letters of the keys of receipts, sends, timers and their indexes: see {@code RowKeys}. */
  private static final Set<Character> LETTERS_OF_ROWS = Set.of('R', 'X', 'W', 'N', 'P', 'D');

  private final TransferScenario scenario;
  private final TransferClients clients;
  private final ShardOperator operator;
  private final BackupOperator backups;
  private final LeaseClients leases;
  private final RandomGenerator whims;
  private final FanIn fanIn;
  private final @Nullable ProjectedTotals totals;

  private final HandledCommands handled = new HandledCommands(this::count);

  /** While set, accounts have no whims: each one may put a send off by another minute. */
  private boolean isAuditing;

  private boolean hasHadFaults;
  private Duration leapt = Duration.ZERO;
  private long lastReply;

  TransferSimulation(TransferScenario scenario, Optional<Appendable> traceSink) {
    super(setupOf(scenario, "transfers.conf"), traceSink);

    Seed seed = new Seed(scenario.first().recipe().seed());
    this.scenario = scenario;
    this.clients = new TransferClients(this, seed.stream("clients"));
    this.operator = new ShardOperator(this, scenario.first(), seed.stream("operator"));
    this.backups = new BackupOperator(this, seed);
    this.leases =
        new LeaseClients(this, seed.stream("leases"), scenario.first().plan().keepsClocks());
    this.totals =
        scenario.hasProjections() ? new ProjectedTotals(this, seed.stream("totals")) : null;
    this.fanIn = new FanIn(this, seed.stream("fan-in"));
    this.whims = seed.stream("whims");
    this.hasHadFaults = !scenario.first().isCalm();
  }

  @Override
  NodeId start(NodeId node, ActorSystem<?> system) {
    TransferAccount.init(system, new Place(node, node(node).lives()));
    if (scenario.hasFanIn()) {
      fanIn.init(system);
    }
    int life = node(node).lives();
    totals().ifPresent(it -> it.init(system, () -> isOver(node, life)));
    return node;
  }

  private Optional<ProjectedTotals> totals() {
    return Optional.ofNullable(totals);
  }

  /** One life of a node, as its accounts see it. */
  private final class Place implements TransferAccount.Place {
    private final NodeId node;
    private final int life;

    private Place(NodeId node, int life) {
      this.node = node;
      this.life = life;
    }

    @Override
    public long timeOfDayMillis() {
      return TransferSimulation.this.timeOfDayMillis(node);
    }

    @Override
    public long nextReply() {
      return ++lastReply;
    }

    @Override
    public Whim begins(String account, Book book, Booking command) {
      if (isOver(node, life)) {
        return Whim.NONE;
      }
      Whim whim = isAuditing ? Whim.NONE : drawWhim(command);
      trace().record(node.value(), account + " " + whim, command + " at " + book.lines().size());
      if (command.kind() == Kind.EXPIRE && command.millis() > latestTimeOfDayMillis()) {
        fail("I41", account + " gets " + command + " at " + latestTimeOfDayMillis());
      } else if (command.kind().isRequest()) {
        clients.begins(command, NodeProcess.of(node(node)), whim == Whim.THROW);
      }
      handled.begins(account, book, command, whim, NodeProcess.of(node(node)));
      if (command.kind().setsTimer() && hasWrongTimeOfDay(node) && leapt.isZero()) {
        count(TransferCase.TIMER_SET_WITH_WRONG_CLOCK);
      }
      if (!command.kind().isRequest()
          && leadersOf(command.kind().isSend() ? command.peer() : account) > 1) {
        count(TransferCase.DELIVERED_WHILE_TWO_NODES_LEAD);
      }
      return whim;
    }

    @Override
    public void stored(String account, Booking line) {
      handled.stored(account, line);
    }
  }

  /** Returns how many nodes believe that they lead an account's shard. */
  private long leadersOf(String account) {
    return all().stream()
        .filter(
            node ->
                shardsAt(node)
                    .anyMatch(it -> it.of(account).leader().equals(Optional.of(node.id()))))
        .count();
  }

  private static Stream<Shards> shardsAt(ActorNode<?> node) {
    return Stream.ofNullable(node.life())
        .flatMap(life -> StoreNode.get(life.system()).shards().placedNow().stream());
  }

  /** A timer's command is often stashed, so that a cancellation overtakes it. */
  private Whim drawWhim(Booking command) {
    int percent = whims.nextInt(100);
    if (percent < 2) {
      return Whim.THROW;
    } else if (percent < 5) {
      return Whim.PASSIVATE;
    }
    return percent < (command.kind() == Kind.EXPIRE ? 40 : 12) ? Whim.STASH : Whim.NONE;
  }

  /** Returns a process that is not paused, if the node that is drawn has one. */
  Optional<NodeProcess> anyRunning(RandomGenerator choice) {
    return Optional.of(all().get(choice.nextInt(all().size())))
        .filter(ActorNode::isRunning)
        .map(NodeProcess::of);
  }

  /** L7: something has happened that only a fault can explain. */
  void requireFault(String what) {
    if (!hasHadFaults) {
      fail("L7", what + ", without any fault");
    }
  }

  @Override
  void begin() {
    ActorScenario first = scenario.first();
    clients.transferWithin(
        first.horizonNanos(), first.horizonNanos() / first.operationIntervalNanos() / 8);
    leases.keepBusy();
    totals().ifPresent(it -> it.keepBusy(first.horizonNanos(), 4 * TRANSFERS_IN_BURST));
    if (first.moves()) {
      operator.keepDraining(first.horizonNanos());
    }
  }

  @Override
  void renew(ActorNode<NodeId> node) {
    operator.renew(node.id());
  }

  /** The short faults have ended. Now the outages come, and the restore. */
  @Override
  void recover() {
    bringAllBack(operator);
    clients.settle();
    totals().ifPresent(ProjectedTotals::erase);
    totals().ifPresent(it -> it.keepBusy(BURST.toNanos(), TRANSFERS_IN_BURST));
    if (scenario.hasFanIn()) {
      fanIn.begin();
    }
    URI target = path("backups").toUri();
    for (Outage outage : scenario.outages()) {
      if (scenario.shardsOfRestore().isPresent()) {
        backups.take(target, false);
      }
      undergo(outage);
    }
    if (scenario.hasFanIn()) {
      awaitLateRequests();
      fanIn.end();
    }
    if (scenario.shardsOfRestore().isPresent()) {
      clients.forgetKeys();
      burst();
      long backupNanos = time().nowNanos();
      backups.take(target, false);
      audit();
      restore(target, scenario.shardsOfRestore().getAsInt());
      clients.restoredTo(backupNanos);
      burst();
    }
    audit();
    leases.requireProgress();
    leases.stop();
    requireRowsToExpire();
  }

  /** Returns in the middle of a burst of transfers. */
  private void burst() {
    clients.transferWithin(BURST.toNanos(), TRANSFERS_IN_BURST);
    totals().ifPresent(it -> it.keepBusy(BURST.toNanos(), TRANSFERS_IN_BURST));
    pass(BURST.multipliedBy(2).dividedBy(3));
  }

  private void undergo(Outage outage) {
    clients.forgetKeys();
    hasHadFaults = true;
    burst();
    Runnable end = strike(outage);
    clients.transferWithin(BURST.toNanos(), TRANSFERS_IN_BURST / 3);
    clients.transferWithin(outage.length().toNanos(), TRANSFERS_IN_BURST / 3);
    if (outage.length().compareTo(RowLimits.SHORT_RETENTION) > 0) {
      pass(Duration.ofSeconds(15));
      passMinutes(outage.length().toMinutes());
      countLongWaits(outage);
    } else {
      pass(outage.length());
    }
    end.run();
    clients.settle();
  }

  private void passMinutes(long minutes) {
    passMinutes(minutes, scenario.skipsTime());
  }

  private void countLongWaits(Outage outage) {
    if (scenario.hasFanIn()) {
      count(TransferCase.STASHED_FOR_TEN_MINUTES);
      return;
    }
    for (Shard shard : replicas().filter(it -> it.link().deliveries().sends() > 0).toList()) {
      count(
          outage.faults().contains(new StoreFault.ShardSilenced(shard.number()))
              ? TransferCase.SENDERS_SHARD_AWAY_FOR_TEN_MINUTES
              : TransferCase.SEND_WAITED_TEN_MINUTES);
    }
  }

  private Stream<Shard> replicas() {
    return all().stream()
        .flatMap(TransferSimulation::shardsAt)
        .flatMap(shards -> shards.all().stream())
        .filter(Shard::isHere);
  }

  /** Returns the sum of a figure over all replicas. */
  private long waiting(ToLongFunction<WaitingDeliveries> figure) {
    return replicas().map(shard -> shard.link().deliveries()).mapToLong(figure).sum();
  }

  private List<WaitingDeliveries> deliveries() {
    return replicas().map(shard -> shard.link().deliveries()).distinct().toList();
  }

  /** Lets all sends and timers take effect (L2), and checks the books. */
  private void audit() {
    clients.settle();
    isAuditing = true;
    awaitLateRequests();
    totals().ifPresent(ProjectedTotals::audit);
    for (int minute = 0; minute < 6 && clients.isAsking(); minute++) {
      passMinutes(1); // the leap below ends the keys that are older than ten minutes
    }
    await(() -> waiting(WaitingDeliveries::sends) == 0, () -> "sends wait: " + deliveries());
    Map<String, Book> books = Map.of();
    Map<String, Book> before;
    do {
      before = books;
      leapBeyondAllTimers();
      await(() -> waiting(it -> it.sends() + it.timers()) == 0, () -> "rows wait: " + deliveries());
      books = readBooks();
    } while (!books.equals(before) && leapt.toDays() < 30);
    isAuditing = false;
    handled.compareWith(books);
    clients.check(books);
    new TransferAudit(books, this::count).check();
  }

  /** The time of day leaps on all nodes, beyond any that a wrong clock has shown. */
  private void leapBeyondAllTimers() {
    if (waiting(WaitingDeliveries::timers) > 0 || leapt.isZero()) {
      leapt =
          leapt
              .plusMillis(latestTimeOfDayMillis() - timeOfDayMillis(nodes().get(0)))
              .plus(TransferClients.LONGEST_OFFER);
      for (int node = 0; node < nodes().size(); node++) {
        setTimeOfDayError(node, leapt);
      }
    }
  }

  private Map<String, Book> readBooks() {
    Map<String, Book> books = new TreeMap<>();
    TransferAccount.ALL.forEach(account -> keepReading(account, books));
    await(
        () -> books.size() == TransferAccount.ALL.size(),
        () -> "only " + books.keySet() + " answer");
    return books;
  }

  private void keepReading(String account, Map<String, Book> books) {
    if (!books.containsKey(account)) {
      clients.read(account, book -> books.putIfAbsent(account, book));
      time().after(Duration.ofSeconds(1).toNanos(), () -> keepReading(account, books));
    }
  }

  private void restore(URI source, int shards) {
    hasHadFaults = true;
    replaceCluster(shards);
    totals().ifPresent(ProjectedTotals::restored);
    if (!SteppedRestore.run(this, anyProcess(random()), source, random().nextInt(4 * shards))) {
      count(TransferCase.RESTORE_RESUMED);
      SteppedRestore.run(this, anyProcess(random()), source, Integer.MAX_VALUE);
    }
    if (waiting(WaitingDeliveries::sends) > 0) {
      count(TransferCase.RESTORED_WAITING_SEND);
    }
    if (waiting(WaitingDeliveries::timers) > 0) {
      count(TransferCase.RESTORED_WAITING_TIMER);
    }
    if (shards != scenario.shards()) {
      count(TransferCase.RESTORED_INTO_OTHER_SHARDS);
    }
  }

  /** L11. */
  private void requireRowsToExpire() {
    boolean hadRows = receipts() > 0 && !rowsOnDisks().isEmpty();
    passMinutes(KEY_RETENTION.toMinutes() + 5);
    long receipts = receipts();
    for (int round = 0; round < 10 && !rowsOnDisks().isEmpty(); round++) {
      fillLogs(round);
    }
    if (receipts > 0 || !rowsOnDisks().isEmpty()) {
      throw new InvariantViolation(
          "L11",
          "after a quiet time, replicas count %d receipts, and disks have %s"
              .formatted(receipts, rowsOnDisks()));
    } else if (hadRows) {
      count(TransferCase.ROWS_EXPIRED);
    }
  }

  /** A replica keeps its last changes in memory until its log has grown. */
  private void fillLogs(int round) {
    for (int id = 0; id < 10; id++) {
      StateWriter.storeAt(anyProcess(random()))
          .upsertObject("filler-" + round + "-" + id, 1, "x".repeat(8_000), "");
    }
    pass(Duration.ofSeconds(1));
  }

  private long receipts() {
    return replicas().mapToLong(shard -> shard.link().receipts().count()).sum();
  }

  private Set<String> rowsOnDisks() {
    Set<String> found = new TreeSet<>();
    for (ActorNode<NodeId> node : all()) {
      for (byte[] key : node.states().keySet()) {
        char letter = (char) key[Integer.BYTES];
        if (LETTERS_OF_ROWS.contains(letter)) {
          found.add(letter + " of shard " + SimulatedDamage.shardOf(key) + " on " + node.id());
        }
      }
    }
    return found;
  }
}
