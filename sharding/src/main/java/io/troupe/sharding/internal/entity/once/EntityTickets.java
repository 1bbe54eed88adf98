package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.once.Ticket.Stage;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The open keys of one entity, in the order in which their commands came. Gives the entity those
 * commands again that it has lost. Guarded by the lock of its {@link Tickets}.
 */
final class EntityTickets {
  /** After so many stops in a row without a command handled, an entity's asks fail. */
  static final int MAX_FRUITLESS_STOPS = 5;

  private static final KeyedAnswer STOPS_TOO_OFTEN =
      KeyedAnswer.interrupted(
          "the entity has stopped again and again before it handled the command. Either it"
              + " fails, and the log of its node says why, or it is passivated with the command"
              + " in its stash");

  /**
   * The parts that the entities of a host share.
   *
   * @param askForResend has the host call {@link #resend} and {@link #admitMore}, on its thread
   * @param onEmpty takes the id of an entity whose last ticket is closed
   */
  record Setup(
      Tickets lock,
      LongSupplier clock,
      HostRoom room,
      FirstAttempts firstAttempts,
      HostTrials trials,
      Consumer<String> askForResend,
      Consumer<String> onEmpty) {}

  private final Setup setup;
  private final String id;
  private final Map<CommandKey, Ticket> open = new LinkedHashMap<>(4);

  /** For sends, and for timers. */
  private final Map<CommandKey.KindCase, Arrivals> arrivals =
      new EnumMap<>(CommandKey.KindCase.class);

  /** While set, the entity gets none of these commands, so that they keep their order. */
  private boolean awaitsResend;

  /** Whether that resend waits for a further attempt, or until the entity runs again. */
  private boolean isResendPutOff;

  /** Whether the host is about to call {@link #admitMore}. */
  private boolean awaitsAdmission;

  private int fruitlessStops;

  EntityTickets(Setup setup, String id) {
    this.setup = setup;
    this.id = id;
  }

  String id() {
    return id;
  }

  Tickets lock() {
    return setup.lock();
  }

  long nowNanos() {
    return setup.clock().getAsLong();
  }

  HostRoom room() {
    return setup.room();
  }

  FirstAttempts firstAttempts() {
    return setup.firstAttempts();
  }

  Arrivals arrivalsOf(CommandKey.KindCase kind) {
    return arrivals.computeIfAbsent(kind, any -> new Arrivals());
  }

  /** Returns the entity's trials; empty if it has had no suspect lately. */
  Optional<Trials> trials() {
    return setup.trials().of(id);
  }

  Optional<Trials> trialsWithRoom() {
    return setup.trials().withRoom(id);
  }

  Optional<Ticket> withKey(CommandKey key) {
    return Optional.ofNullable(open.get(key));
  }

  /** Returns a copy, as tickets close while it is read. */
  List<Ticket> all() {
    return List.copyOf(open.values());
  }

  /** Takes a copy of a command. Returns whether the copy goes into a confirmation round now. */
  boolean admit(ToHost sent) {
    Optional<Ticket> known = withKey(Ticket.keyedIn(sent).keying().getKey());
    if (known.isPresent()) {
      return known.get().addCopy(sent);
    }
    Ticket ticket = Ticket.of(this, sent);
    open.put(ticket.key(), ticket);
    room().addCommands(1);
    return ticket.open();
  }

  /** Forgets a ticket that is closed, with so many copies of its command. */
  void remove(Ticket ticket, int copies) {
    room().addCommands(-copies);
    open.remove(ticket.key());
    forgiveStops();
    if (open.isEmpty()) {
      setup.onEmpty().accept(id);
    }
  }

  /** Has the host call {@link #admitMore}, if there is room for more, or a trial may have ended. */
  void admitSoon() {
    if (!awaitsAdmission
        && (trials().isPresent() || arrivals.values().stream().anyMatch(Arrivals::hasMore))) {
      awaitsAdmission = true;
      setup.askForResend().accept(id);
    }
  }

  List<ToHost> admitMore() {
    awaitsAdmission = false;
    List<Ticket> next = new ArrayList<>();
    arrivals.values().forEach(kind -> next.addAll(kind.admitMore()));
    trials().flatMap(Trials::next).ifPresent(next::add);
    next.forEach(ticket -> ticket.moveTo(Stage.WAITING));
    return next.stream().map(ticket -> ticket.sent).toList();
  }

  /** The entity's actor has stopped or restarted, so it finishes nothing. */
  void stopped() {
    all().forEach(Ticket::actorStopped);
    awaitsResend = true;
  }

  boolean awaitsResend() {
    return awaitsResend;
  }

  /** Has the host call {@link #resend}. */
  void awaitResend() {
    wake();
    if (!awaitsResend) {
      awaitsResend = true;
      setup.askForResend().accept(id);
    }
  }

  void putOffResend() {
    awaitsResend = true;
    isResendPutOff = true;
  }

  /** The entity runs, or is asked for again: a resend that was put off is due. */
  void wake() {
    if (isResendPutOff) {
      isResendPutOff = false;
      setup.askForResend().accept(id);
    }
  }

  void forgiveStops() {
    fruitlessStops = 0;
  }

  /** Returns the commands that the entity must get again. Their envelopes count no more. */
  List<ToHost> resend() {
    if (!awaitsResend) {
      return List.of();
    }
    awaitsResend = false;
    isResendPutOff = false;
    List<Ticket> again = new ArrayList<>();
    for (Ticket ticket : all()) {
      if (ticket.stage() == Stage.STASHED && ticket.isGivenUp()) {
        ticket.close(); // nobody waits for it
      } else if (ticket.stage().isAtEntity()) {
        again.add(ticket);
      }
    }
    if (!again.isEmpty() && ++fruitlessStops > MAX_FRUITLESS_STOPS) {
      again.forEach(ticket -> ticket.interrupt(STOPS_TOO_OFTEN));
      forgiveStops();
      return List.of();
    }
    again.forEach(Ticket::takeBack);
    admitSoon();
    return again.stream().filter(it -> it.stage() == Stage.WAITING).map(it -> it.sent).toList();
  }
}
