package io.troupe.sharding.internal.shard.machine.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;
import troupe.shaded.protobuf.ByteString;

/**
 * Derives the seeds of sends and timers, and the keys of calls, from the seed of their cause. So a
 * restored row causes the same keys again (I81). Every release must derive the same values. Pure.
 *
 * <p>A seed of level 7 ends with a mark, which says that the effects of a write are sorted before
 * they are counted. All that follows from a seed inherits its mark, or the lack of it: a chain that
 * an earlier release began may have run there already, with its effects counted as listed.
 */
public final class Seeds {
  public static final int BYTES = 16;

  /** The seventeenth byte of a seed whose effects are sorted. */
  private static final ByteString SORTED = ByteString.copyFrom(new byte[] {1});

  private Seeds() {}

  /** Returns whether the effects that follow from a seed are sorted before they are counted. */
  public static boolean isSorted(ByteString seed) {
    return seed.size() == BYTES + SORTED.size() && seed.endsWith(SORTED);
  }

  public static boolean isWellFormed(ByteString seed) {
    return seed.size() == BYTES || isSorted(seed);
  }

  private static ByteString marked(ByteString seed, boolean isSorted) {
    return isSorted ? seed.concat(SORTED) : seed;
  }

  /** Returns the seed of the command that gives an entity the outcome of a call. */
  public static ByteString ofOutcome(String key, boolean isSorted) {
    return marked(derive(ByteString.EMPTY, "outcome " + key, 0), isSorted);
  }

  /** Returns the seed of a delivery's command. An older row's follows from what a backup keeps. */
  public static ByteString of(Delivery delivery) {
    DeliveryId id = delivery.getId();
    if (!delivery.getSeed().isEmpty()) {
      return delivery.getSeed();
    } else if (delivery.hasCall()) {
      return ofOutcome(delivery.getCall().getKey(), false);
    } else if (id.hasTimer()) {
      // An import changes the number. An entity has one timer of a name, and its next has a seed.
      String entity = id.getPersistenceId();
      return derive(pair(entity.length(), delivery.getDue()), "timer " + entity + id.getTimer(), 0);
    }
    // The import of an older export may give this number to another send of the same write.
    ByteString content = derive(delivery.getCommand().getPayload(), "to " + id.getReceiver(), 0);
    return derive(
        pair(id.getNumber(), delivery.getDue()).concat(content), "row " + id.getPersistenceId(), 0);
  }

  /** Returns the seed of the command with which a call asks an entity. */
  public static ByteString ofAsk(Delivery call) {
    ByteString seed = derive(ByteString.EMPTY, "ask " + call.getCall().getKey(), 0);
    return marked(seed, isSorted(call.getSeed()));
  }

  /** Returns the seed of a new chain, which no other row has. */
  public static ByteString fresh(NodeRun run) {
    return pair(run.id(), run.newRequest()).concat(SORTED);
  }

  private static ByteString pair(long first, long second) {
    return ByteString.copyFrom(ByteBuffer.allocate(BYTES).putLong(first).putLong(second).array());
  }

  /**
   * Returns the seed of an effect.
   *
   * @param place among the effects of the same cause that have this name
   */
  public static ByteString derive(ByteString cause, String name, int place) {
    try {
      MessageDigest hash = MessageDigest.getInstance("SHA-256");
      hash.update(cause.toByteArray());
      byte[] digest = hash.digest((place + " " + name).getBytes(UTF_8));
      return marked(ByteString.copyFrom(digest, 0, BYTES), isSorted(cause));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }

  /** Returns a UUID of version 4, as some providers take no other key. */
  public static String asKey(ByteString seed) {
    ByteBuffer bits = seed.asReadOnlyByteBuffer();
    return new UUID((bits.getLong() & ~0xF000L) | 0x4000L, (bits.getLong() >>> 2) | Long.MIN_VALUE)
        .toString();
  }
}
