package io.troupe.sharding.internal.journal;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/** Between Pekko's events and those of the store. */
public final class EventCodec {
  private final PayloadCodec objects;

  public EventCodec(ActorSystem system) {
    this.objects = new PayloadCodec(system);
  }

  /** Serializes an event; throws whatever its serializer throws. */
  public Event encode(PersistentRepr event) {
    Event.Builder encoded =
        Event.newBuilder()
            .setSequenceNr(event.sequenceNr())
            .setTimestamp(event.timestamp() > 0 ? event.timestamp() : System.currentTimeMillis())
            .setManifest(event.manifest());
    Object payload = event.payload();
    if (payload instanceof Tagged tagged) {
      payload = tagged.payload();
      encoded.addAllTags(CollectionConverters.asJava(tagged.tags()));
    }
    OptionConverters.toJava(event.metadata())
        .ifPresent(metadata -> encoded.setMetadata(objects.serialize(metadata)));
    return encoded.setEvent(objects.serialize(payload)).build();
  }

  /**
   * Reads an event back.
   *
   * @param record an EventRecord
   */
  public PersistentRepr decode(String persistenceId, ByteString record) {
    EventRecord stored = parse(record);
    Event event = stored.getEvent();
    PersistentRepr decoded =
        PersistentRepr.apply(
                objects.deserialize(event.getEvent()),
                event.getSequenceNr(),
                persistenceId,
                event.getManifest(),
                false,
                ActorRef.noSender(),
                stored.getWriter())
            .withTimestamp(event.getTimestamp());
    return event.hasMetadata()
        ? decoded.withMetadata(objects.deserialize(event.getMetadata()))
        : decoded;
  }

  /** Returns an event's place among all events. */
  public long offset(ByteString record) {
    return parse(record).getOffset();
  }

  /** Returns when an event was written, in milliseconds since 1970. */
  public long timestamp(ByteString record) {
    return parse(record).getEvent().getTimestamp();
  }

  private static EventRecord parse(ByteString record) {
    try {
      return EventRecord.parseFrom(record);
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("an event is not readable", e);
    }
  }
}
