package io.troupe.demo.trial;

import io.troupe.cli.console.Screen;
import io.troupe.demo.trial.Audit.Verdict;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The demo: accounts on three nodes, transfers between them, one node killed with {@code kill -9},
 * restarted, then all three killed and restarted, and the accounts audited.
 */
public final class Demo {
  private static final int NODES = 3;
  private static final int ACCOUNTS = 48;
  private static final int CUSTOMERS = 8;
  private static final Duration BUSINESS = Duration.ofSeconds(3);

  /** Longer than a node tries, so that the node, not the customer, has to outlast a failover. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Screen screen;
  private final Path directory = TrialDirectory.create("demo");
  private final LocalCluster cluster;
  private final Accounts accounts;

  /**
   * Makes a demo in a fresh directory.
   *
   * @param home where {@code conf/} is
   */
  public Demo(Screen screen, Path home) {
    this.screen = screen;
    this.cluster = LocalCluster.of(NODES, home, directory);
    this.accounts = new Accounts(cluster, ACCOUNTS);
  }

  /**
   * Runs it; all nodes are gone afterwards.
   *
   * @return whether all money and all acknowledged transfers are there
   * @throws io.troupe.testkit.multijvm.TrialFailure if it could not go on
   */
  public boolean run() {
    screen.say("Three nodes on this machine, one JVM each; data and logs in " + directory);
    Verdict verdict;
    Duration silence;
    Duration longestWait;
    int failed;
    int cutOff;
    try (cluster) {
      start("starting three nodes");
      open();
      try (Customers customers =
          Customers.start(cluster, accounts.names(), CUSTOMERS, Duration.ZERO, PATIENCE)) {
        trade(customers);
        silence = killOne(customers);
        longestWait = customers.longestWait();
        killAll(customers);
        start("restarting all three on what their disks hold");
        verdict = audit(customers);
        failed = customers.failedCount();
        cutOff = customers.cutOffCount();
      }
    }
    if (verdict.isGood()) {
      TrialDirectory.delete(directory);
    } else {
      screen.say("LOST: " + verdict.lost() + "; COUNTED TWICE: " + verdict.twice());
      screen.say("Data and logs are kept in " + directory);
    }
    screen.say(
        String.format(
            Locale.ROOT,
            "kill -9 of a node -> its accounts silent for %d ms, longest wait of any client %d ms",
            silence.toMillis(),
            longestWait.toMillis()));
    screen.say(cutOff + " requests lost their connection, and were sent again with the same id");
    screen.say(outcome(verdict, failed));
    return verdict.isGood();
  }

  private static String outcome(Verdict verdict, int failed) {
    return String.format(
        Locale.ROOT,
        "acknowledged %,d transfers, lost %d; through all kills %s failed, and %s counted twice",
        verdict.acknowledged(),
        verdict.lost().size(),
        failed == 0 ? "no request" : failed == 1 ? "1 request" : failed + " requests",
        verdict.twice().isEmpty() ? "none" : verdict.twice().size());
  }

  private void start(String what) {
    long beganNanos = System.nanoTime();
    screen.begin(() -> what + ", " + seconds(beganNanos));
    cluster.startAll();
    cluster.nodes().forEach(node -> accounts.ask(node, accounts.names().get(0)));
    screen.end(what + ": up after " + seconds(beganNanos));
  }

  private void open() {
    String open =
        String.format(Locale.ROOT, "opening %d accounts with %,d each", ACCOUNTS, Accounts.OPENING);
    screen.begin(() -> open);
    accounts.names().forEach(accounts::open);
    String homes =
        cluster.nodes().stream()
            .map(node -> accounts.livingOn(node).size() + " live on " + node.name())
            .collect(Collectors.joining(", "));
    screen.end(open + ": " + homes);
  }

  private void trade(Customers customers) {
    screen.begin(() -> trading(customers));
    customers.awaitAcknowledged(1);
    Waiting.pause(BUSINESS.toNanos());
    screen.end(trading(customers));
  }

  private static String trading(Customers customers) {
    return String.format(
        Locale.ROOT,
        "transfers over %d connections to all nodes: %,d acknowledged",
        CUSTOMERS,
        customers.acknowledgedCount());
  }

  private Duration killOne(Customers customers) {
    String account = accounts.names().get(0);
    NodeProcess victim = accounts.home(account);
    List<String> silenced = accounts.livingOn(victim);
    String kill =
        String.format(
            Locale.ROOT,
            "kill -9 %d (%s, where %s and %d others live)",
            victim.jvm().pid(),
            victim.name(),
            account,
            silenced.size() - 1);
    screen.begin(() -> kill);
    Duration silence = accounts.silence(silenced, victim.jvm()::kill);
    screen.end(kill + ": all answer from other nodes after " + silence.toMillis() + " ms");
    customers.awaitAcknowledged(CUSTOMERS);

    String restart = "restarting " + victim.name() + " on its old directory";
    long beganNanos = System.nanoTime();
    screen.begin(() -> restart + "; " + soFar(customers));
    victim.jvm().start();
    accounts.ask(victim, account);
    screen.end(restart + ": up after " + seconds(beganNanos) + "; " + soFar(customers));
    return silence;
  }

  private static String soFar(Customers customers) {
    return String.format(
        Locale.ROOT, "%,d transfers acknowledged so far", customers.acknowledgedCount());
  }

  private void killAll(Customers customers) {
    cluster.jvms().killAll();
    screen.end("kill -9 of all three, in the middle of " + customers.waitingCount() + " transfers");
  }

  private Verdict audit(Customers customers) {
    screen.begin(() -> "asking again for " + customers.waitingCount() + " transfers");
    List<MoneyTransfer> acknowledged = customers.finish();
    Audit audit = new Audit(cluster, accounts);
    screen.begin(() -> "auditing accounts: " + audit.audited() + " of " + ACCOUNTS);
    Verdict verdict = audit.run(acknowledged);
    screen.end(
        String.format(
            Locale.ROOT,
            "audited %d accounts: they hold %,d together, %s; %,d of %,d acknowledged transfers are"
                + " there",
            ACCOUNTS,
            verdict.sum(),
            verdict.sum() == verdict.expected() ? "as before" : "NOT " + verdict.expected(),
            verdict.acknowledged() - verdict.lost().size(),
            verdict.acknowledged()));
    return verdict;
  }

  private static String seconds(long sinceNanos) {
    return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - sinceNanos) / 1e9);
  }
}
