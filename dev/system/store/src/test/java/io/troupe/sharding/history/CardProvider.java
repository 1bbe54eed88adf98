package io.troupe.sharding.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/**
 * A payment provider over HTTP on loopback. It charges once for each key, whatever the order, and
 * fails at random. It declines the orders from a number on. Thread-safe.
 */
final class CardProvider implements AutoCloseable {
  static final String KEY = "Idempotency-Key";
  static final String NODE = "Node";
  static final String DECLINED = "declined";

  /** The ways in which a request ends. The last three come after the charge. */
  enum Fate {
    FAILS,
    ASKS_TO_WAIT,
    DROPS_ANSWER,
    STAYS_SILENT,
    ANSWERS
  }

  private record Held(String node, HttpExchange exchange, String answer) {}

  private final int firstDeclined;
  private final Random random;
  private final HttpServer server;
  private final Map<String, String> answersByKey = new HashMap<>();
  private final Map<Integer, Set<String>> keysByOrder = new HashMap<>();
  private final Map<Integer, List<String>> receiptsByOrder = new HashMap<>();
  private final Map<Fate, Integer> fates = new EnumMap<>(Fate.class);
  private final List<Held> held = new ArrayList<>();
  private int holdsFrom = Integer.MAX_VALUE;

  CardProvider(int firstDeclined, long seed) throws IOException {
    this.firstDeclined = firstDeclined;
    this.random = new Random(seed);
    this.server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_024);
    server.createContext("/", this::handle);
    server.start();
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
  }

  /** A request may stay open after this method, so one thread serves all. */
  private void handle(HttpExchange exchange) throws IOException {
    int order = Integer.parseInt(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    handle(exchange, order, exchange.getRequestHeaders().getFirst(KEY));
  }

  private synchronized void handle(HttpExchange exchange, int order, String key)
      throws IOException {
    keysByOrder.computeIfAbsent(order, any -> new HashSet<>()).add(key);
    if (keysByOrder.size() >= holdsFrom) {
      held.add(new Held(exchange.getRequestHeaders().getFirst(NODE), exchange, charge(order, key)));
      return;
    }
    Fate fate = drawFate();
    fates.merge(fate, 1, Integer::sum);
    switch (fate) {
      case FAILS -> OrdersMain.answer(exchange, 500, "the provider has failed");
      case ASKS_TO_WAIT -> {
        exchange.getResponseHeaders().set("Retry-After", "1");
        OrdersMain.answer(exchange, 503, "the provider is busy");
      }
      case DROPS_ANSWER -> {
        charge(order, key);
        exchange.close();
      }
      case STAYS_SILENT -> charge(order, key);
      case ANSWERS -> answer(exchange, charge(order, key));
    }
  }

  private Fate drawFate() {
    int draw = random.nextInt(1_000);
    if (draw < 100) {
      return draw < 50 ? Fate.FAILS : Fate.ASKS_TO_WAIT;
    } else if (draw < 205) {
      return draw < 200 ? Fate.DROPS_ANSWER : Fate.STAYS_SILENT;
    }
    return Fate.ANSWERS;
  }

  private String charge(int order, String key) {
    if (!answersByKey.containsKey(key)) {
      String answer = order >= firstDeclined ? DECLINED : UUID.randomUUID().toString();
      answersByKey.put(key, answer);
      if (order < firstDeclined) {
        receiptsByOrder.computeIfAbsent(order, any -> new ArrayList<>()).add(answer);
      }
    }
    return answersByKey.get(key);
  }

  private static void answer(HttpExchange exchange, String answer) throws IOException {
    OrdersMain.answer(exchange, answer.equals(DECLINED) ? 402 : 200, answer);
  }

  /** Once it has heard of so many orders, it charges each request and keeps the answer back. */
  synchronized void holdAnswersFrom(int orders) {
    holdsFrom = orders;
  }

  /** Returns the nodes whose answers are kept back, sorted. */
  synchronized List<String> waitingNodes() {
    return held.stream().map(Held::node).distinct().sorted().toList();
  }

  /** Gives the answers that were kept back, and keeps no more. */
  synchronized void release() {
    holdsFrom = Integer.MAX_VALUE;
    for (Held request : held) {
      try {
        answer(request.exchange(), request.answer());
      } catch (IOException gone) {
        // Its node is killed, or has stopped waiting.
      }
    }
    held.clear();
  }

  synchronized Set<String> keysOf(int order) {
    return Set.copyOf(keysByOrder.getOrDefault(order, Set.of()));
  }

  /** Returns a receipt for each charge of an order. */
  synchronized List<String> receiptsOf(int order) {
    return List.copyOf(receiptsByOrder.getOrDefault(order, List.of()));
  }

  /** Returns the number of requests with each fate, without those that were kept back. */
  synchronized Map<Fate, Integer> fates() {
    return new EnumMap<>(fates);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
