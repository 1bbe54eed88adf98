package io.troupe.demo.trial;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Compares what clients were told with the accounts' balances and histories. */
final class Audit {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final LocalCluster cluster;
  private final Accounts accounts;

  /** Counts each movement of money in the histories. */
  private final Map<Movement, Integer> movements = new HashMap<>();

  private final AtomicInteger audited = new AtomicInteger();

  /** An event in the history of an account. */
  record Movement(String account, String event, String id, long amount) {}

  Audit(LocalCluster cluster, Accounts accounts) {
    this.cluster = cluster;
    this.accounts = accounts;
  }

  /** Returns how many accounts have been looked into; any thread may ask. */
  int audited() {
    return audited.get();
  }

  /**
   * Looks into all accounts, while nobody makes transfers.
   *
   * @param acknowledged all transfers that were
   */
  Verdict run(List<MoneyTransfer> acknowledged) {
    accounts.names().forEach(this::settledBalance); // until then, money may still come to any
    long sum = 0;
    for (String account : accounts.names()) {
      sum += settledBalance(account);
      readHistory(account);
      audited.incrementAndGet();
    }
    return new Verdict(
        sum,
        accounts.total(),
        acknowledged.size(),
        acknowledged.stream().filter(transfer -> !isThere(transfer)).toList(),
        movements.keySet().stream()
            .filter(movement -> movements.getOrDefault(movement, 0) > 1)
            .toList());
  }

  /** Waits until no money of an account is underway, and returns its balance. */
  private long settledBalance(String account) {
    return Waiting.until(
            account + " has no money underway",
            TIMEOUT,
            () ->
                Optional.of(accounts.ask(cluster.alive().get(0), account))
                    .filter(answer -> answer.path("underway").asLong() == 0))
        .path("balance")
        .asLong();
  }

  private void readHistory(String account) {
    List<NodeProcess> alive = cluster.alive();
    NodeProcess node = alive.get(audited.get() % alive.size());
    JsonNode events =
        Waiting.until(
            node.name() + " answers GET /accounts/" + account + "/history",
            TIMEOUT,
            () -> cluster.api().json(node.url().resolve("accounts/" + account + "/history")));
    for (JsonNode event : events) {
      Movement movement =
          new Movement(
              account,
              event.path("event").asText(),
              event.path("id").asText(),
              event.path("amount").asLong());
      movements.merge(movement, 1, Integer::sum);
    }
  }

  private boolean isThere(MoneyTransfer transfer) {
    Movement out = new Movement(transfer.from(), "withdrawn", transfer.id(), transfer.amount());
    Movement in =
        new Movement(
            transfer.to(), "deposited", transfer.from() + "/" + transfer.id(), transfer.amount());
    return movements.containsKey(out) && movements.containsKey(in);
  }

  /**
   * The result of an audit.
   *
   * @param sum of all balances
   * @param expected what it was before
   * @param acknowledged how many transfers were
   * @param lost acknowledged transfers that are not in both accounts
   * @param twice events that are in a history more than once
   */
  record Verdict(
      long sum, long expected, int acknowledged, List<MoneyTransfer> lost, List<Movement> twice) {
    boolean isGood() {
      return sum == expected && lost.isEmpty() && twice.isEmpty();
    }
  }
}
