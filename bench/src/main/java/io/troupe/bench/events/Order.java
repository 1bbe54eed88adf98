package io.troupe.bench.events;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.troupe.bench.driver.Payloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** One of the JSON orders of {@link Payloads}. An id names the same order in each JVM. */
record Order(String orderId, long placedAt, List<Item> items) {

  record Item(String productId, int quantity, int priceCents, String description) {}

  /** Holds the orders, as Jackson needs the class {@code Order} before it can read them. */
  private static final class All {

    private static final List<Order> ORDERS;

    static {
      List<byte[]> json = Payloads.json();
      ObjectReader reader = new ObjectMapper().readerFor(Order.class);
      ORDERS = json.stream().map(bytes -> parse(reader, bytes)).toList();
    }

    private static Order parse(ObjectReader reader, byte[] json) {
      try {
        return reader.readValue(json);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Takes any id that is not negative. */
  static Order of(int id) {
    return All.ORDERS.get(id % All.ORDERS.size());
  }

  static int randomId() {
    return ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
  }

  static List<Integer> randomIds(int count) {
    return IntStream.generate(Order::randomId).limit(count).boxed().toList();
  }
}
