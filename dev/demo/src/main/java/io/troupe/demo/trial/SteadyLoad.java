package io.troupe.demo.trial;

import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Deposits and transfers that go on for any time, whichever nodes run, and that nobody audits. The
 * rate rises and falls. The accounts in use change slowly, so that histories stay short.
 */
final class SteadyLoad implements AutoCloseable {
  private static final int ACCOUNTS_IN_USE = 60;
  private static final int SECONDS_PER_NEW_ACCOUNT = 10;
  private static final double MEAN_PER_SECOND = 30;
  private static final double PERIOD_SECONDS = 45;
  private static final int MAX_UNDER_WAY = 64;
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);

  private final LocalCluster cluster;
  private final Workers pacer = new Workers("pacer");
  private final Workers customers = new Workers("customer");

  private SteadyLoad(LocalCluster cluster) {
    this.cluster = cluster;
  }

  static SteadyLoad start(LocalCluster cluster) {
    SteadyLoad load = new SteadyLoad(cluster);
    load.pacer.start(1, number -> load.run());
    return load;
  }

  private void run() {
    long startNanos = System.nanoTime();
    for (long number = 0; pacer.goOn(); number++) {
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      List<NodeProcess> alive = cluster.alive();
      if (!alive.isEmpty()) {
        URI node = alive.get((int) (number % alive.size())).url();
        URI request = request(node, number, seconds);
        customers.startIfFewerThan(MAX_UNDER_WAY, () -> cluster.api().put(request, ANSWER_TIMEOUT));
      }
      double rate = MEAN_PER_SECOND * (1 + Math.sin(2 * Math.PI * seconds / PERIOD_SECONDS) / 2);
      Waiting.pause((long) (1e9 / rate));
    }
  }

  private static URI request(URI node, long number, double seconds) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    long first = 1 + (long) (seconds / SECONDS_PER_NEW_ACCOUNT);
    int from = random.nextInt(ACCOUNTS_IN_USE);
    int to = (from + random.nextInt(1, ACCOUNTS_IN_USE)) % ACCOUNTS_IN_USE;
    String account = "account-" + (first + from);
    return random.nextInt(3) == 0
        ? node.resolve("accounts/" + account + "/deposits/d" + number + "?amount=100")
        : new MoneyTransfer(
                "t" + number, account, "account-" + (first + to), random.nextInt(1, 11), 0)
            .at(node);
  }

  @Override
  public void close() {
    pacer.stop();
  }
}
