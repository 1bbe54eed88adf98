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

    /** With the other fields of an event, the orders from this size on take 1 KB in the mean. */
    private static final int LARGE_BYTES = 900;

    private static final List<Order> ORDERS;
    private static final int[] LARGE;

    static {
      List<byte[]> json = Payloads.json();
      ObjectReader reader = new ObjectMapper().readerFor(Order.class);
      ORDERS = json.stream().map(bytes -> parse(reader, bytes)).toList();
      LARGE =
          IntStream.range(0, json.size()).filter(i -> json.get(i).length >= LARGE_BYTES).toArray();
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

  /** Returns the ids of orders whose events take about 1 KB. */
  static List<Integer> randomLargeIds(int count) {
    return randomIds(count).stream().map(id -> All.LARGE[id % All.LARGE.length]).toList();
  }
}
