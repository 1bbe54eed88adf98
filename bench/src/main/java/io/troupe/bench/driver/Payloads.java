package io.troupe.bench.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the bytes of events, which are the same in each JVM. */
public final class Payloads {
  public static final int MEAN_BYTES = 750;

  /** Far more than a block or a page holds, so that no compressor sees an event twice. */
  private static final int COUNT = 8_191;

  private static final int WORDS = 3_000;

  private Payloads() {}

  /**
   * Returns orders as JSON: repeated names of fields, random numbers, and words of a vocabulary.
   */
  public static List<byte[]> json() {
    SplittableRandom random = new SplittableRandom(1);
    List<String> words = Stream.generate(() -> word(random)).limit(WORDS).toList();
    return Stream.generate(() -> order(random, words).getBytes(UTF_8)).limit(COUNT).toList();
  }

  /** Returns random bytes, which do not compress. */
  public static List<byte[]> random() {
    SplittableRandom random = new SplittableRandom(1);
    List<byte[]> all =
        Stream.generate(() -> new byte[random.nextInt(500, 1_001)]).limit(COUNT).toList();
    all.forEach(random::nextBytes);
    return all;
  }

  private static String word(SplittableRandom random) {
    return random
        .ints(random.nextInt(3, 10), 'a', 'z' + 1)
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }

  private static String order(SplittableRandom random, List<String> words) {
    StringBuilder json =
        new StringBuilder("{\"orderId\":\"").append(new UUID(random.nextLong(), random.nextLong()));
    json.append("\",\"placedAt\":")
        .append(1_798_000_000_000L + random.nextInt(1 << 30))
        .append(",\"items\":[");
    for (int least = random.nextInt(445, 945); json.length() < least; ) {
      json.append("{\"productId\":\"SKU-").append(random.nextInt(1_000_000));
      json.append("\",\"quantity\":").append(random.nextInt(1, 10));
      json.append(",\"priceCents\":").append(random.nextInt(100_000)).append(",\"description\":\"");
      json.append(random.ints(5, 0, WORDS).mapToObj(words::get).collect(Collectors.joining(" ")));
      json.append("\"},");
    }
    return json.substring(0, json.length() - 1) + "]}";
  }
}
