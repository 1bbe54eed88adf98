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
 * <p>A seed ends with the mark of its {@link Rule}, and all that follows from the seed inherits
 * that mark. So a chain keeps its rule for good: a backup does not tell how far an earlier release
 * has run the chain.
 */
public final class Seeds {
  public static final int BYTES = 16;

  /** The ways in which a chain tells the effects of one write apart. */
  public enum Rule {
    /** Up to level 6: by their places, as the application lists them. */
    LISTED(""),
    /** Level 7: by their places, after they are sorted. */
    SORTED("\1"),
    /** From level 8 on: by their names and receivers. */
    NAMED("\2");

    @SuppressWarnings("ImmutableEnumChecker") // a ByteString is immutable
    private final ByteString mark;

    Rule(String mark) {
      this.mark = ByteString.copyFromUtf8(mark);
    }

    private boolean marks(ByteString seed) {
      return seed.size() == BYTES + mark.size() && seed.endsWith(mark);
    }
  }

  private Seeds() {}

  /** Returns the rule of a seed's chain. */
  public static Rule ruleOf(ByteString seed) {
    if (Rule.NAMED.marks(seed)) {
      return Rule.NAMED;
    }
    return Rule.SORTED.marks(seed) ? Rule.SORTED : Rule.LISTED;
  }

  public static boolean isWellFormed(ByteString seed) {
    return ruleOf(seed).marks(seed);
  }

  /** Returns the seed of the command that gives an entity the outcome of a call. */
  public static ByteString ofOutcome(String key, Rule rule) {
    return derive(ByteString.EMPTY, "outcome " + key, 0).concat(rule.mark);
  }

  /** Returns the seed of a delivery's command. An older row's follows from what a backup keeps. */
  public static ByteString of(Delivery delivery) {
    DeliveryId id = delivery.getId();
    if (!delivery.getSeed().isEmpty()) {
      return delivery.getSeed();
    } else if (delivery.hasCall()) {
      return ofOutcome(delivery.getCall().getKey(), Rule.LISTED);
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
    return seed.concat(ruleOf(call.getSeed()).mark);
  }

  /** Returns the seed of a new chain, which no other row has. */
  public static ByteString fresh(NodeRun run, Rule rule) {
    return pair(run.id(), run.newRequest()).concat(rule.mark);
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
      return ByteString.copyFrom(digest, 0, BYTES).concat(ruleOf(cause).mark);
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
