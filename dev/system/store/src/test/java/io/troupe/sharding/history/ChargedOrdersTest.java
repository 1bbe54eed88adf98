package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.Disruption;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Orders in three JVMs are charged by calls to a provider over HTTP, which often fails. Each kill
 * and each pause strikes a node that has had a card charged, and waits for the answer.
 */
class ChargedOrdersTest {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(12);
  private static final int ORDERS_IN_REQUEST = 100;
  private static final int FAULT_MILLIS_MIN = 1_000;
  private static final int FAULT_MILLIS_MAX = 8_000;

  private final long seed = Long.getLong("seed", 1);
  private final int charged = Integer.getInteger("tests.orders", 10_000);
  private final int faults = Integer.getInteger("tests.faults", 8);

  /** Some further orders have cards that are declined. */
  private final int all = charged + charged / 50;

  private final List<Integer> ports = FreePorts.take(HistoryNodes.FOUNDERS.size());
  private final AtomicInteger turn = new AtomicInteger();
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  @Tag("soak")
  void each_order_is_charged_once_under_one_key_and_knows_its_outcome() {
    HistoryNodes.assumeAddressesFor(HistoryNodes.FOUNDERS);
    assertThat(all).as("tests.orders, against tests.faults").isGreaterThanOrEqualTo(faults);
    System.out.println("Charged orders, seed " + seed);
    ExecutorService customer = Executors.newSingleThreadExecutor();
    try (CardProvider provider = new CardProvider(charged, seed);
        HistoryNodes nodes =
            new HistoryNodes(
                OrdersMain.class,
                HistoryNodes.FOUNDERS,
                directory,
                seed,
                node -> settings(node, provider),
                node -> Map.of())) {
      nodes.start(HistoryNodes.FOUNDERS);
      Random random = new Random(seed);
      for (int fault = 0; fault < faults; fault++) {
        awaitOfAll(nodes, "read/0/0", "");
        int from = (int) ((long) all * fault / faults);
        int to = (int) ((long) all * (fault + 1) / faults);
        provider.holdAnswersFrom(random.nextInt(from, to) + 1);
        CompletableFuture<?> placed =
            CompletableFuture.runAsync(() -> askAll("place", from, to), customer);
        strike(nodes, provider, fault % 2 == 0, random);
        placed.join();
      }
      awaitOfAll(nodes, "idle", "true");

      check(provider, askAll("read", 0, all));
      System.out.printf(
          "%,d orders were charged once and %,d declined, through %d faults; requests: %s%n",
          charged, all - charged, faults, provider.fates());
    } catch (IOException | RuntimeException | AssertionError e) {
      throw new AssertionError(howToRepeat(), e);
    } finally {
      customer.shutdownNow();
    }
  }

  private String settings(String node, CardProvider provider) {
    return """
    orders { port = %d, provider = "%s" }
    pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
    """
        .formatted(ports.get(HistoryNodes.FOUNDERS.indexOf(node)), provider.uri());
  }

  private static void strike(
      HistoryNodes nodes, CardProvider provider, boolean kills, Random random) {
    List<String> waiting =
        Waiting.until(
            "a node waits for the provider",
            PATIENCE,
            () -> Optional.of(provider.waitingNodes()).filter(it -> !it.isEmpty()));
    String name = waiting.get((int) (random.nextDouble() * waiting.size()));
    List<JvmProcess> victim = List.of(nodes.jvms().get(HistoryNodes.FOUNDERS.indexOf(name)));
    Disruption fault = kills ? Disruption.kill(victim) : Disruption.pause(victim);
    fault.begin();
    nodes.remember(fault.toString());
    provider.release();
    Waiting.pause(
        TimeUnit.MILLISECONDS.toNanos(random.nextInt(FAULT_MILLIS_MIN, FAULT_MILLIS_MAX)));
    fault.end();
    nodes.remember("mended");
  }

  private void check(CardProvider provider, List<String> events) {
    assertThat(events).hasSize(all);
    Set<String> keys = new HashSet<>();
    for (int order = 0; order < all; order++) {
      List<String> receipts = provider.receiptsOf(order);
      assertThat(provider.keysOf(order)).as("the keys of order %d", order).hasSize(1);
      assertThat(receipts).as("the charges of order %d", order).hasSize(order < charged ? 1 : 0);
      String outcome = order < charged ? receipts.get(0) : "NO-" + CardProvider.DECLINED;
      assertThat(events.get(order))
          .as("the events of order %d", order)
          .isEqualTo(Orders.PLACED + " " + outcome);
      keys.addAll(provider.keysOf(order));
    }
    assertThat(keys.size()).as("different keys").isEqualTo(all);
  }

  /** Returns a line for each order. The nodes take turns, also with a request that has failed. */
  private List<String> askAll(String verb, int from, int to) {
    List<String> lines = new ArrayList<>();
    for (int first = from; first < to; first += ORDERS_IN_REQUEST) {
      String path = verb + "/" + first + "/" + Math.min(to, first + ORDERS_IN_REQUEST);
      Waiting.until(path, PATIENCE, () -> ask(turn.getAndIncrement() % ports.size(), path))
          .lines()
          .forEach(lines::add);
    }
    return lines;
  }

  private void awaitOfAll(HistoryNodes nodes, String path, String wanted) {
    for (JvmProcess jvm : nodes.jvms()) {
      Waiting.until(
          jvm.name() + " answers " + path + " with '" + wanted + "'",
          PATIENCE,
          () -> {
            jvm.requireAlive();
            return ask(HistoryNodes.FOUNDERS.indexOf(jvm.name()), path).filter(wanted::equals);
          });
    }
  }

  private Optional<String> ask(int node, String path) {
    URI uri = URI.create("http://127.0.0.1:" + ports.get(node) + "/" + path);
    try {
      HttpResponse<String> response =
          http.send(
              HttpRequest.newBuilder(uri).timeout(REQUEST_TIMEOUT).build(),
              BodyHandlers.ofString());
      return Optional.of(response.body()).filter(any -> response.statusCode() == 200);
    } catch (IOException away) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private String howToRepeat() {
    return String.format(
        "seed %d; logs of the nodes and faults.txt are kept in %s; the same again, as far as a seed"
            + " decides: mvn -B -ntp -pl dev/system/store -am verify -Dtest=ChargedOrdersTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Psoak -Dtests.orders=%d"
            + " -Dtests.faults=%d -Dseed=%d",
        seed, directory, charged, faults, seed);
  }
}
