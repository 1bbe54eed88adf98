package io.troupe.simulator.actors;

import io.troupe.protocols.Bytes;
import io.troupe.simulator.Wrapper;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/**
 * An event as a disk has it. A reader gets what its bytes say: the object may refer to files of a
 * process that has ended.
 *
 * @param wrapped the event, which tells of what kind it is
 */
record EventOnDisk(int serializer, String manifest, Bytes bytes, Object wrapped)
    implements Wrapper {
  /** Returns the same with its payload stored. */
  static PersistentRepr store(PersistentRepr event, ActorSystem system) {
    Serializer chosen = SerializationExtension.get(system).findSerializerFor(event.payload());
    return event.withPayload(
        new EventOnDisk(
            chosen.identifier(),
            Serializers.manifestFor(chosen, event.payload()),
            Bytes.wrap(chosen.toBinary(event.payload())),
            event.payload()));
  }

  /** Returns the same with the payload that {@link #store} has stored. */
  static PersistentRepr load(PersistentRepr event, ActorSystem system) {
    EventOnDisk stored = (EventOnDisk) event.payload();
    Serialization serialization = SerializationExtension.get(system);
    return event.withPayload(
        serialization
            .deserialize(stored.bytes.sharedArray(), stored.serializer, stored.manifest)
            .get());
  }
}
