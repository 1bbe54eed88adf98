package io.troupe.projection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.plugin.EventParts;
import io.troupe.projection.internal.pekko.KeyedEnvelopes;
import io.troupe.sharding.spi.DerivedKeys;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.query.typed.EventEnvelope;

/**
 * Makes keys for {@code ReplicatedSharding.entityRefOnce}, with which a handler that asks entities
 * counts each event once.
 *
 * <p>A key is the same for each repeat of an event: in another worker or slice range, and after a
 * restore or an import. It differs for an event that has got the same sequence number after an
 * erasure, and it does not show the persistence id. Each part of an event that an adapter splits
 * has its own key. If one envelope leads to several commands for one entity, append something that
 * tells them apart.
 *
 * <p>Commands with such a key are not compared, so a repeat may have other values. Make the key in
 * the handler that asks with it.
 *
 * <p>Such a key does not expire before the projections whose offsets are in Troupe have passed its
 * event. A projection that has made such keys refuses a reset to events whose keys may have
 * expired.
 */
public final class EventKeys {
  private EventKeys() {}

  /**
   * Returns the key of an event that was read by slices.
   *
   * @param projection the name of the projection
   */
  public static String of(String projection, EventEnvelope<?> event) {
    KeyedEnvelopes.add(event);
    return of(
        projection,
        event.persistenceId(),
        numberOf(event.sequenceNr(), event.offset()),
        event.timestamp());
  }

  /** Returns the key of an event that was read by tag, which is the same as by slices. */
  public static String of(
      String projection, org.apache.pekko.projection.eventsourced.EventEnvelope<?> event) {
    KeyedEnvelopes.add(event);
    return of(
        projection,
        event.persistenceId(),
        numberOf(event.sequenceNr(), event.offset()),
        event.timestamp());
  }

  /** Returns the key of a change of a durable state. */
  public static String of(String projection, DurableStateChange<?> change) {
    KeyedEnvelopes.add(change);
    if (change instanceof UpdatedDurableState<?> updated) {
      return of(
          projection,
          change.persistenceId(),
          String.valueOf(updated.revision()),
          updated.timestamp());
    }
    DeletedDurableState<?> deleted = (DeletedDurableState<?>) change;
    return of(
        projection,
        change.persistenceId(),
        String.valueOf(deleted.revision()),
        deleted.timestamp());
  }

  /** The first part keeps the key that its event had before an adapter began to split it. */
  private static String numberOf(long sequenceNr, Object offset) {
    int part = EventParts.of(offset).map(EventParts.Part::index).orElse(0);
    return part == 0 ? String.valueOf(sequenceNr) : sequenceNr + "." + part;
  }

  /** Receipts store these keys, so they must never change. */
  private static String of(String projection, String id, String number, long millis) {
    byte[] event = (number + "|" + millis + "|" + id).getBytes(UTF_8);
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(event);
      return DerivedKeys.of(
          projection,
          Base64.getUrlEncoder().encodeToString(hash).substring(0, DerivedKeys.HASH_CHARS));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }
}
