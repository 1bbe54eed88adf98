package io.troupe.sharding;

import java.util.Base64;
import java.util.concurrent.ThreadLocalRandom;

/** Makes texts that take their full size in a block of events, as LZ4 cannot shrink them. */
public final class RandomText {
  private RandomText() {}

  public static String of(int length) {
    byte[] bytes = new byte[length];
    ThreadLocalRandom.current().nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes).substring(0, length);
  }
}
