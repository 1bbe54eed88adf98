package io.troupe.protocols.support;

/**
 * Asks another node for support, and gives it.
 *
 * @param count counts 1, 2, 3 ... in the sender's life
 * @param heard the latest count that the sender has heard from the receiver; 0 if none
 * @param number the number of the support that the sender gives, see {@link Support}
 */
public record Beat(long count, long heard, long number) {
  public Beat {
    if (count < 1 || heard < 0 || number < 1) {
      throw new IllegalArgumentException(
          "invalid heartbeat: count " + count + ", heard " + heard + ", number " + number);
    }
  }
}
