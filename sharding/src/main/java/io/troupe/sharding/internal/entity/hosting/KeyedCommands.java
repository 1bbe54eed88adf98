package io.troupe.sharding.internal.entity.hosting;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.entity.once.OnceHost;
import io.troupe.sharding.internal.entity.once.Tickets;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link HostActor} with the {@link Tickets} of its commands. For a type without durable
 * effects, it refuses commands with a key and does nothing else. Belongs to the host.
 */
final class KeyedCommands {
  private static final Duration BETWEEN_EXPIRIES = Duration.ofSeconds(1);

  private final String type;
  private final HostTasks tasks;
  private final Consumer<ToHost> accept;
  private final @Nullable OnceHost host;
  private final Consumer<String> askForResend;
  private final WithheldMessages held;
  private boolean isExpiryDue;

  /**
   * @param askForResend has the host call {@link #resend} for an entity; called on any thread
   * @param accept takes a message as if it had just come to the host
   * @param rests says of an entity's id whether the entity rests for a mend
   */
  KeyedCommands(
      HostActor.Setup setup,
      HostTasks tasks,
      Consumer<String> askForResend,
      Consumer<ToHost> accept,
      Predicate<String> rests) {
    this.type = setup.type().name();
    this.tasks = tasks;
    this.accept = accept;
    this.askForResend = askForResend;
    this.held = new WithheldMessages(setup.settings().maxBuffered(), rests.or(this::isEndangered));
    this.host =
        setup
            .type()
            .once()
            .map(once ->
                new OnceHost(
                    once,
                    setup.shard(),
                    setup.term(),
                    new Tickets(
                        setup.run().clock(),
                        setup.run().clockWithSkips(),
                        setup.settings().maxUnconfirmed(),
                        askForResend)))
            .orElse(null);
  }

  private boolean isEndangered(String entityId) {
    return host != null && host.tickets().endangersMessages(entityId);
  }

  WithheldMessages held() {
    return held;
  }

  Optional<OnceHost> host() {
    return Optional.ofNullable(host);
  }

  /** Takes a command with a key. Returns whether it goes on, to its entity or to a look-up. */
  boolean admit(ToHost sent) {
    if (host == null) {
      KeyedAnswer.unseen(
              (Keyed) sent.message().content(),
              ("the type %s takes no keys, outbox messages or timers: start it with init(entity,"
                      + " DurableEffects.none(type)) on every node")
                  .formatted(Printable.of(type)))
          .sendFor(sent.message());
      return false;
    }
    long term = ((Keyed) sent.message().content()).keying().getTerm();
    if (term != 0 && term < host.term()) { // it could overtake an earlier timer of its entity
      KeyedAnswer.interrupted("the shard's next leader fires this timer").sendFor(sent.message());
      return false;
    }
    expireSoon(host.tickets());
    return host.tickets().admit(sent);
  }

  private void expireSoon(Tickets tickets) {
    if (!isExpiryDue) {
      isExpiryDue = true;
      tasks.schedule(
          this,
          BETWEEN_EXPIRIES,
          () -> {
            isExpiryDue = false;
            tickets.expire().forEach(accept);
            held.entityIds().forEach(askForResend);
            if (!tickets.isEmpty() || !held.entityIds().isEmpty()) {
              expireSoon(tickets);
            }
          });
    }
  }

  /** Returns the answer of a round, once the used keys among its messages are answered. */
  <T> CompletionStage<T> withLookUp(List<ToHost> messages, CompletionStage<T> answer) {
    return host == null
        ? answer
        : answer.thenCombine(host.lookUp(messages), (confirmed, lookedUp) -> confirmed);
  }

  /** Returns whether a message has a key, and need not reach its entity any more. */
  boolean isAnswered(ToHost sent) {
    return host != null
        && sent.message().content() instanceof Keyed
        && !host.tickets().isWaiting(sent);
  }

  /** Returns what the entity gets for a command with a key, if anything. */
  Optional<Object> envelopeOf(ToHost sent) {
    return host == null ? Optional.empty() : host.tickets().deliver(sent);
  }

  void dropped(ToHost sent) {
    if (host != null && sent.message().content() instanceof Keyed) {
      host.tickets().dropped(sent);
    }
  }

  void stopped(String entityId) {
    if (host != null) {
      host.tickets().stopped(entityId);
    }
  }

  /**
   * Returns whether a message is a send that needs no look-up. Nobody hears of it before its write.
   */
  boolean isNewSend(ToHost sent) {
    return host != null
        && sent.message().content() instanceof Keyed keyed
        && keyed.keying().getKey().hasSend()
        && !host.tickets().needsLookUp(sent);
  }

  /** Returns the sends and timers for which an entity has room again. */
  List<ToHost> admitMore(String entityId) {
    return host == null ? List.of() : host.tickets().admitMore(entityId);
  }

  /** Returns the commands that an entity must get again. */
  List<ToHost> resend(String entityId) {
    return host == null ? List.of() : host.tickets().resend(entityId);
  }
}
