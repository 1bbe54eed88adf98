package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.base.Classes;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.node.plugins.journal.EventCodec;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;

/** Turns records into the objects that other plugins take, and compares such objects. */
public record StoredObjects(EventCodec events, PayloadCodec payloads) {
  public StoredObjects(ActorSystem system) {
    this(new EventCodec(system), new PayloadCodec(system));
  }

  /** Returns an event as it is stored, without any adapter. */
  public PersistentRepr event(String id, EventRecord record) {
    return orRefuse(
        "event " + record.getEvent().getSequenceNr(),
        () -> events.decode(id, record.toByteString()));
  }

  /** Returns what a recovery through some adapters makes of an event. */
  public List<Object> recovered(
      String id, EventRecord record, Function<PersistentRepr, List<Object>> adapters) {
    PersistentRepr stored = event(id, record);
    return orRefuse("event " + stored.sequenceNr(), () -> adapters.apply(stored));
  }

  /**
   * Deserializes a snapshot, a state or their metadata.
   *
   * @param what names it in the refusal, such as "state"
   */
  public Object payload(String what, Serialized serialized) {
    return orRefuse(what, () -> payloads.deserialize(serialized));
  }

  /** Runs the application's serializers or adapters, which may throw anything. */
  public static <T> T orRefuse(String what, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (Exception e) {
      throw new RefusedIdException("this node cannot read its " + what + ": " + e);
    }
  }

  /**
   * Not all classes have {@code equals}, and those that an adapter makes may have no serializer.
   */
  public boolean areSame(Object one, Object other) {
    if (Objects.deepEquals(one, other)) {
      return true;
    }
    try {
      return payloads.serialize(one).equals(payloads.serialize(other));
    } catch (Exception noSerializer) {
      return one.getClass() == other.getClass() && !Classes.hasEquals(one.getClass());
    }
  }

  public boolean areAllSame(List<Object> one, List<Object> other) {
    return one.size() == other.size()
        && IntStream.range(0, one.size()).allMatch(at -> areSame(one.get(at), other.get(at)));
  }

  /** A serializer need not give the same bytes twice. */
  public boolean areSameSerialized(Serialized one, Serialized other) {
    return one.equals(other) || areSame(payload("payload", one), payload("payload", other));
  }
}
