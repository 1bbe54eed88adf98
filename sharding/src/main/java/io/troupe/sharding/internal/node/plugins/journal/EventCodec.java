package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.base.ProtobufCodec;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import scala.collection.Iterator;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/** Converts between Pekko's events and those of the store. */
public final class EventCodec {
  private final PayloadCodec payloads;

  public EventCodec(ActorSystem system) {
    this.payloads = new PayloadCodec(system);
  }

  /** Serializes an event; throws whatever its serializer throws, and if a tag is refused. */
  public Event encode(PersistentRepr event) {
    return encode(event, System.currentTimeMillis());
  }

  /** Serializes an event, which gets the given time of day if it has no timestamp. */
  Event encode(PersistentRepr event, long nowMillis) {
    Event.Builder encoded =
        Event.newBuilder()
            .setSequenceNr(event.sequenceNr())
            .setTimestamp(event.timestamp() > 0 ? event.timestamp() : nowMillis)
            .setManifest(event.manifest());
    Object payload = event.payload();
    if (payload instanceof Tagged tagged) {
      payload = tagged.payload();
      for (Iterator<String> tags = tagged.tags().iterator(); tags.hasNext(); ) {
        encoded.addTags(Names.require("tag", tags.next()));
      }
    }
    if (event.metadata().isDefined()) {
      encoded.setMetadata(payloads.serialize(event.metadata().get()));
    }
    return encoded.setEvent(payloads.serialize(payload)).build();
  }

  /**
   * Reads an event back.
   *
   * @param record an EventRecord
   */
  public PersistentRepr decode(String persistenceId, ByteString record) {
    return decode(persistenceId, parse(record));
  }

  /** Reads an event back. */
  public PersistentRepr decode(String persistenceId, EventRecord stored) {
    Event event = stored.getEvent();
    PersistentRepr decoded =
        PersistentRepr.apply(
                payloads.deserialize(event.getEvent()),
                event.getSequenceNr(),
                persistenceId,
                event.getManifest(),
                false,
                ActorRef.noSender(),
                stored.getWriter())
            .withTimestamp(event.getTimestamp());
    return event.hasMetadata()
        ? decoded.withMetadata(payloads.deserialize(event.getMetadata()))
        : decoded;
  }

  /** Returns an event's offset. */
  public long offset(ByteString record) {
    return parse(record).getOffset();
  }

  /** Returns the sequence number of the event that was stored before this one. */
  long previous(ByteString record) {
    return parse(record).getPrevious();
  }

  /** Returns when an event was written, in milliseconds since 1970. */
  public long timestamp(ByteString record) {
    return parse(record).getEvent().getTimestamp();
  }

  /** Reads an EventRecord, but not the event in it. */
  public static EventRecord parse(ByteString record) {
    try {
      return ProtobufCodec.parseSharing(record, EventRecord.parser());
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("an event is not readable", e);
    }
  }
}
