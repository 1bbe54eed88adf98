package io.troupe.simulator.actors;

import io.troupe.sharding.Outbox;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.simulator.actors.Booking.Kind;
import io.troupe.simulator.actors.evidence.Change;
import io.troupe.simulator.actors.evidence.Commit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Transfers between {@link Ledger}s, by asks with keys, sends and timers. A withdrawal sends an
 * offer, whose timer sends a refund unless an ask accepts the offer in time. {@link
 * TransferClients} and {@link TransferAudit} check I39 to I42.
 */
final class TransferWorkload implements Workload {
  /** Begins the reply to a request that has taken effect. The number of its line follows. */
  static final String BOOKED = "booked ";

  private static final String NAME = "transfer";

  private final StoreSimulation world;
  private final TransferClients clients;
  private final HandledCommands handled;

  TransferWorkload(StoreSimulation world) {
    this.world = world;
    this.clients = new TransferClients(world, world.stream("transfers"));
    this.handled = new HandledCommands(world::count);
  }

  @Override
  public void start(Boot boot) {
    boot.chapters().add(new Account(boot));
  }

  private final class Account implements Chapter {
    private final Boot boot;

    private Account(Boot boot) {
      this.boot = boot;
    }

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public boolean takes(Object command) {
      return command instanceof Booking it && it.transfer() > 0;
    }

    /** A timer's command is often stashed, so that a cancellation overtakes it. */
    @Override
    public Whim begins(String id, List<String> lines, Object message) {
      Booking command = (Booking) message;
      Kind kind = command.kind();
      Whim whim = world.ledgers().drawWhim(2, kind == Kind.EXPIRE ? 35 : 7);
      if (kind == Kind.EXPIRE && command.millis() > world.latestTimeOfDayMillis()) {
        world.fail("I41", id + " gets " + command + " at " + world.latestTimeOfDayMillis());
      } else if (kind.isRequest()) {
        clients.begins(command, NodeProcess.of(boot.owner()), whim == Whim.THROW);
      } else if (leadersOf(kind.isSend() ? command.peer() : id) > 1) {
        world.count(TransferCase.DELIVERED_WHILE_TWO_NODES_LEAD);
      }
      handled.begins(id, Book.parse(lines), command, whim, NodeProcess.of(boot.owner()));
      world.countIf(
          kind.setsTimer() && world.hasWrongTimeOfDay(boot.node()),
          TransferCase.TIMER_SET_WITH_WRONG_CLOCK);
      return whim;
    }

    @Override
    public Decision decide(String id, List<String> lines, Object message) {
      Booking command = (Booking) message;
      if (Book.parse(lines).refuses(command)) {
        return new Decision("", "refused " + world.nextId(), false);
      }
      long from = command.kind().setsTimer() ? world.timeOfDayMillis(boot.node()) : 0;
      return new Decision(
          command.withMillis(from + command.millis()).toString(),
          BOOKED + lines.size() + " " + world.nextId(),
          false);
    }

    @Override
    public void follow(String id, List<String> lines, Outbox<Object> out) {
      Book book = Book.parse(lines);
      Booking line = book.last();
      for (Booking send : book.sendsOfLast(id)) {
        out.send(Ledger.typeOf(line.peer()), Ledger.entityIdOf(line.peer()), send);
      }
      if (line.kind().setsTimer()) {
        out.scheduleAt(
            NAME + line.transfer(),
            Instant.ofEpochMilli(line.millis()),
            book.timerOf(line.transfer()).orElseThrow());
      } else if (line.kind() == Kind.ACCEPT) {
        out.cancel(NAME + line.transfer());
      }
    }

    @Override
    public void stored(String id, List<String> lines) {
      Book book = Book.parse(lines);
      handled.stored(id, book.last());
      TransferAudit.checkLast(id, book, world::fail);
    }
  }

  /** Returns how many nodes believe that they lead an account's shard. */
  private long leadersOf(String id) {
    return world.processes().stream()
        .filter(at -> at.shards().flatMap(it -> it.of(id).leader()).equals(Optional.of(at.node())))
        .count();
  }

  @Override
  public void load(Duration length, int bursts) {
    clients.transferWithin(length.toNanos(), 12L * bursts);
  }

  /** G7: a timer is stored with the time that its entity has named, which its command has too. */
  @Override
  public void committed(Commit commit) {
    for (Change change : commit.changesOf('W')) {
      Delivery row = change.after(Delivery.parser()).orElse(Delivery.getDefaultInstance());
      if (row.getId().getTimer().startsWith(NAME)) {
        Booking command = Booking.parse(row.getCommand().getPayload().toStringUtf8());
        world
            .evidence()
            .findings()
            .require(
                row.getDue() == command.millis(),
                "G7",
                "the timer of %s is stored for %d",
                command,
                row.getDue());
      }
    }
  }

  @Override
  public void settle() {
    clients.settle();
  }

  /** L2: an ask with a key is answered, even if its messages were lost. */
  @Override
  public void rest() {
    world.await("an ask with a key does not end", () -> !clients.isAsking());
    new StoredRows(world).awaitDue();
    long commands = world.ledgers().commands();
    world
        .ledgers()
        .readAll(Ledgers.KEPT, NAME, Book::parse)
        .forEach((id, book) -> checkTimers(id, book, commands));
  }

  /** I41: an operator sees exactly the timers that wait, unless one has fired meanwhile. */
  private void checkTimers(String id, Book book, long commands) {
    List<Booking> waiting =
        book.lines().stream()
            .flatMap(it -> book.timerOf(it.transfer()).stream())
            .distinct()
            .toList();
    List<Object> listed =
        world
            .answerOf(
                world.random(),
                at ->
                    new Pages<>(
                            (Optional<String> from) ->
                                EntityReader.of(at.system(), id).orElseThrow().deliveries(from, 1),
                            it -> it.items(),
                            it -> it.next())
                        .all())
            .stream()
            .map(it -> it.command().value().get())
            .filter(Booking.class::isInstance)
            .toList();
    if (commands == world.ledgers().commands()
        && (listed.size() != waiting.size() || !listed.containsAll(waiting))) {
      world.fail("I41", id + " has the timers " + waiting + ", and lists " + listed);
    }
  }

  @Override
  public void audit() {
    Map<String, Book> books = world.ledgers().readAll(Ledgers.KEPT, NAME, Book::parse);
    handled.compareWith(books);
    clients.check(books);
    new TransferAudit(books, world::count, world::fail).check();
  }

  @Override
  public void restored(long backupNanos) {
    clients.restoredTo(backupNanos);
  }
}
