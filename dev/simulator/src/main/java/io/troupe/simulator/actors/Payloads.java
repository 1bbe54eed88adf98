package io.troupe.simulator.actors;

import java.util.Locale;
import java.util.random.RandomGenerator;

/** Makes events, snapshots and states that carry a number, and show whether they are whole. */
final class Payloads {
  /** More than fits into one message, so that it travels in pieces. */
  static final int LARGE = 130_000;

  private static final int ONE_LARGE_IN = 100;

  private Payloads() {}

  /** Returns a payload that is mostly shorter than {@code usualLength}, and now and then large. */
  static String draw(long id, int usualLength, RandomGenerator random) {
    boolean isLarge = random.nextInt(ONE_LARGE_IN) == 0;
    return of(id, isLarge ? LARGE + random.nextInt(LARGE) : random.nextInt(usualLength));
  }

  /** The filling has a period of 13, so that pieces in the wrong order do not fit. */
  private static String of(long id, int length) {
    String unit = String.format(Locale.ROOT, "%07dabcdef", id);
    int units = length / unit.length();
    return id + "/" + units * unit.length() + "/" + unit.repeat(units);
  }

  /** I33: returns the number in a payload that was read back, which must be whole. */
  static long idIn(String payload, StoreSimulation world) {
    String[] parts = payload.split("/", 3);
    long id = Long.parseLong(parts[0]);
    if (!payload.equals(of(id, Integer.parseInt(parts[1])))) {
      world.fail("I33", "object " + id + " is read back altered");
    }
    world.countIf(payload.length() >= LARGE, StoreCase.LARGE_OBJECT_READ);
    return id;
  }
}
