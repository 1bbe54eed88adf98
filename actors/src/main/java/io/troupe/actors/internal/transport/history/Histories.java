package io.troupe.actors.internal.transport.history;

import io.troupe.actors.internal.transport.history.Disputes.Dispute;
import io.troupe.actors.internal.wire.HistoryNews;
import io.troupe.actors.internal.wire.RunHistory;
import io.troupe.protocols.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Compares the histories that peers tell with those that this node holds, and decides which to
 * keep. Has no clock, thread or file. Not thread-safe.
 */
final class Histories {
  private final HistoryTable table;
  private final Consumer<Fork> onOwnFork;
  private final Map<NodeId, Exchange> exchanges = new LinkedHashMap<>();
  private Disputes disputes = Disputes.NONE;
  private long changes;
  private long settlements;

  /**
   * @param onOwnFork is told, maybe repeatedly, that this node is an old copy that has not voted
   */
  Histories(RunHistory own, List<RunHistory> others, Consumer<Fork> onOwnFork) {
    this.table = new HistoryTable(own);
    this.onOwnFork = onOwnFork;
    others.forEach(table::put);
  }

  HistoryTable table() {
    return table;
  }

  Disputes disputes() {
    return disputes;
  }

  /** Returns a number that grows with each change of the table that is worth storing. */
  long changes() {
    return changes;
  }

  /** Returns a number that grows whenever a fork is settled. */
  long settlements() {
    return settlements;
  }

  /** Ignores what a peer has told, until its next run is met. */
  void forget(NodeId peer) {
    exchanges.remove(peer);
    disputes = disputes.without(peer);
  }

  /** Begins anew with a peer. */
  Exchange meet(NodeId peer, UUID directory, long incarnation) {
    Exchange exchange = new Exchange(peer, directory, incarnation);
    exchanges.put(peer, exchange);
    disputes = disputes.without(peer);
    return exchange;
  }

  /** Returns whether all that the peer knew at that time is known here, and is not disputed. */
  boolean receive(Exchange from, HistoryNews news) {
    if (!from.equals(exchanges.get(from.peer))) {
      return false;
    }
    from.confirmed = news.heard();
    if (news.after() <= from.heard && news.upTo() > from.heard) {
      from.heard = news.upTo();
      news.histories().forEach(history -> take(from, history));
      if (from.told.size() > 2 * HistoryTable.MAX_DIRECTORIES) {
        from.told.keySet().removeIf(directory -> table.get(directory).isEmpty());
      }
    }
    // Before its first count is news, a run has nothing that could grow.
    table
        .get(from.directory)
        .filter(it -> it.incarnation() == from.incarnation && it.count() > 0)
        .filter(it -> it.count() < news.count() && !it.equals(table.own()))
        .ifPresent(it -> put(it.withCount(news.count())));
    return from.heard >= news.edition() && !disputes.has(from.peer);
  }

  private void take(Exchange from, RunHistory told) {
    from.told.put(told.directory(), told);
    RunHistory held = table.get(told.directory()).orElse(told);
    Optional<Fork> fork = forkOf(held, told);
    if (isOwn(told)) {
      fork.filter(it -> !it.isLate()).ifPresent(onOwnFork);
      put(fork.isEmpty() ? held.settledUpTo(told.settled()) : held);
    } else if (fork.isEmpty()) {
      put(held.merged(told));
    } else if (!fork.get().isLate()) {
      put(fork.get().lost()); // nothing rests on the copy yet, so each node becomes a witness
    }
    review(from, told.directory());
  }

  private boolean isOwn(RunHistory history) {
    return history.directory().equals(table.own().directory());
  }

  /** A node knows that its own run is the present one, even if its clock was set back. */
  private Optional<Fork> forkOf(RunHistory held, RunHistory told) {
    return isOwn(held) ? Fork.of(held, told) : Fork.between(held, told);
  }

  void put(RunHistory history) {
    if (table.get(history.directory()).filter(it -> it.settled() < history.settled()).isPresent()) {
      settlements++;
    }
    if (table.put(history)) {
      changes += history.takesPart() || !history.runs().isEmpty() ? 1 : 0;
      exchanges.values().forEach(exchange -> review(exchange, history.directory()));
    }
  }

  /** A copy that has not voted has misled nobody, so only the copy itself is disputed then. */
  private void review(Exchange exchange, UUID directory) {
    RunHistory told = exchange.told.get(directory);
    RunHistory held = table.get(directory).orElse(null);
    if (told != null && held != null) {
      Optional<Dispute> dispute =
          forkOf(held, told)
              .filter(it -> it.isLate() || isOwn(held) || exchange.directory.equals(directory))
              .map(it -> new Dispute(exchange.peer, it, it.lost().equals(held)));
      disputes = disputes.with(exchange.peer, directory, dispute);
    }
  }

  /** Settles the forks of a node that has voted on an old copy. Returns whether there were any. */
  boolean accept(NodeId node) {
    List<Fork> forks =
        disputes.all().stream()
            .filter(it -> it.copy().equals(node) && it.fork().isLate())
            .map(Dispute::fork)
            .toList();
    for (Fork fork : forks) {
      RunHistory accepted = fork.copy().settledUpTo(fork.end());
      put(table.get(accepted.directory()).map(accepted::merged).orElse(accepted));
    }
    return !forks.isEmpty();
  }
}
