package io.troupe.sharding.internal.shard.machine.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.common.NodeRun;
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
 */
public final class Seeds {
  public static final int BYTES = 16;

  private Seeds() {}

  /** Returns the seed of a delivery's command. An older row's follows from what a backup keeps. */
  public static ByteString of(Delivery delivery) {
    DeliveryId id = delivery.getId();
    if (!delivery.getSeed().isEmpty()) {
      return delivery.getSeed();
    } else if (delivery.hasCall()) {
      return derive(ByteString.EMPTY, "outcome " + delivery.getCall().getKey(), 0);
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
  public static ByteString ofAsk(String key) {
    return derive(ByteString.EMPTY, "ask " + key, 0);
  }

  /** Returns a seed that no other row has. */
  public static ByteString fresh(NodeRun run) {
    return pair(run.id(), run.newRequest());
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
      return ByteString.copyFrom(hash.digest((place + " " + name).getBytes(UTF_8)), 0, BYTES);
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
