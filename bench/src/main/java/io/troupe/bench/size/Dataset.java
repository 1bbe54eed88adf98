package io.troupe.bench.size;

import io.troupe.bench.driver.Payloads;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The content of a filled store. All of it follows from the size, so each JVM can check what it
 * reads. Entities have numbers from 0. The first ones are long, with 100 events. Callers write only
 * to the others.
 */
final class Dataset {
  /** The kinds of store. */
  enum Content {
    /** JSON events. A short entity has ten. */
    JSON,
    /** As many events of random bytes. */
    RANDOM,
    /** A short entity has one JSON event, a snapshot of 3 KB, and a durable state of 3 KB. */
    STATES
  }

  /** Takes the events of the log. */
  interface Log<X extends Exception> {
    void add(int entity, int number) throws X;
  }

  static final String TYPE = "Order";
  static final int TAGS = 10;
  static final int LONG_EVENTS = 100;

  private static final int PAYLOADS_IN_STATE = 4;

  /** Scatters the ids. The product of both is 1. */
  private static final int SCATTER = 0x9E3779B1;

  private static final int GATHER = 0x0E8B2F51;

  private final double gigabytes;
  private final Content content;
  private final List<byte[]> payloads;
  private final int longEntities;
  private final int entities;

  Dataset(double gigabytes, Content content) {
    this.gigabytes = gigabytes;
    this.content = content;
    this.payloads = content == Content.RANDOM ? Payloads.random() : Payloads.json();
    double all = gigabytes * 1e9 / Payloads.MEAN_BYTES;
    double inLong = all * (hasStates() ? 0.05 : 0.2);
    this.longEntities = (int) (inLong / LONG_EVENTS);
    this.entities =
        longEntities + (int) ((all - inLong) / (hasStates() ? 1 + 2 * PAYLOADS_IN_STATE : 10));
  }

  double gigabytes() {
    return gigabytes;
  }

  Content content() {
    return content;
  }

  boolean hasStates() {
    return content == Content.STATES;
  }

  int entities() {
    return entities;
  }

  int longEntities() {
    return longEntities;
  }

  int eventsOf(int entity) {
    if (entity < longEntities) {
      return LONG_EVENTS;
    }
    return hasStates() ? 1 : 10;
  }

  long events() {
    return IntStream.range(0, entities).mapToLong(this::eventsOf).sum();
  }

  /** Returns the entities that have a snapshot and a durable state. */
  int[] withStates() {
    return IntStream.range(hasStates() ? longEntities : entities, entities).toArray();
  }

  /**
   * Gives all events in the order of the log. In each of 100 rounds, the entities that are due
   * write one event, in another order each time. So an entity's events are spread over the whole
   * log.
   */
  <X extends Exception> void writeTo(Log<X> log) throws X {
    SplittableRandom random = new SplittableRandom(2);
    for (int round = 0; round < LONG_EVENTS; round++) {
      long stride = strideThroughAll(random);
      for (int turn = 0; turn < entities; turn++) {
        int entity = (int) (turn * stride % entities);
        int period = LONG_EVENTS / eventsOf(entity);
        if ((round + entity) % period == 0) {
          log.add(entity, round / period + 1);
        }
      }
    }
  }

  private long strideThroughAll(SplittableRandom random) {
    return random
        .longs(1, entities)
        .filter(
            it -> BigInteger.valueOf(it).gcd(BigInteger.valueOf(entities)).equals(BigInteger.ONE))
        .findFirst()
        .orElseThrow();
  }

  static String entityId(int entity) {
    return Integer.toUnsignedString(entity * SCATTER);
  }

  static String persistenceId(int entity) {
    return TYPE + "|" + entityId(entity);
  }

  static String stateId(int entity) {
    return "Profile|" + entityId(entity);
  }

  static int entityOf(String persistenceId) {
    return Integer.parseUnsignedInt(persistenceId, TYPE.length() + 1, persistenceId.length(), 10)
        * GATHER;
  }

  static String tag(int number) {
    return "orders-" + number;
  }

  static int tagOf(int entity) {
    return Math.floorMod(hash(entity, 0), TAGS);
  }

  static String writerOf(int entity) {
    return new UUID(hash(entity, -1), hash(entity, -2)).toString();
  }

  byte[] event(int entity, long number) {
    return payloads.get(Math.floorMod(hash(entity, number), payloads.size()));
  }

  /** Returns the snapshot of an entity, which is also its durable state. */
  byte[] state(int entity) {
    ByteArrayOutputStream state = new ByteArrayOutputStream();
    IntStream.range(0, PAYLOADS_IN_STATE)
        .forEach(part -> state.writeBytes(event(entity, -10 - part)));
    return state.toByteArray();
  }

  /** Returns the state that an entity recovers, unless callers have written to it. */
  byte[] recovered(int entity) {
    return hasStates() && entity >= longEntities ? state(entity) : event(entity, eventsOf(entity));
  }

  /** Returns what an event adds to a {@link #checksum}: 0 if it is changed, or of a caller. */
  long checksumOf(String persistenceId, long number, byte[] event) {
    int entity = entityOf(persistenceId);
    return number <= eventsOf(entity) && Arrays.equals(event, event(entity, number))
        ? hash(entity, number)
        : 0;
  }

  /** Returns the sum over all events with some tags. */
  long checksum(IntPredicate tags) {
    return IntStream.range(0, entities)
        .filter(entity -> tags.test(tagOf(entity)))
        .mapToLong(entity ->
            IntStream.rangeClosed(1, eventsOf(entity)).mapToLong(it -> hash(entity, it)).sum())
        .sum();
  }

  private static long hash(int entity, long number) {
    return new SplittableRandom(((long) entity << Integer.SIZE) + number).nextLong();
  }
}
