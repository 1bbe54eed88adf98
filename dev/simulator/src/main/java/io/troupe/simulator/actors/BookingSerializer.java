package io.troupe.simulator.actors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.spi.ReplicaHost;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** Writes the commands of a {@link Ledger} as texts. */
public final class BookingSerializer extends SerializerWithStringManifest {
  private final ExtendedActorSystem system;

  /** Made by Pekko, with this signature. */
  public BookingSerializer(ExtendedActorSystem system) {
    this.system = system;
  }

  @Override
  public int identifier() {
    return 57_001;
  }

  @Override
  public String manifest(Object object) {
    return object.getClass().getSimpleName();
  }

  @Override
  public byte[] toBinary(Object object) {
    String text =
        object instanceof Booking.Asked asked
            ? asked.booking() + " " + pathOf(asked.replyTo())
            : object.toString();
    return text.getBytes(UTF_8);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    String text = new String(bytes, UTF_8);
    if (manifest.equals("Asked")) {
      String[] parts = text.split(" ", 2);
      return new Booking.Asked(Booking.parse(parts[0]), references().resolveActorRef(parts[1]));
    }
    return Booking.parse(text);
  }

  /** Without its address, another node would take the path for that of an ask of its own. */
  private String pathOf(ActorRef<String> replyTo) {
    Address own = ReplicaHost.get(Adapter.toTyped(system)).surroundings().address();
    return replyTo.path().toSerializationFormatWithAddress(own);
  }

  private ActorRefResolver references() {
    return ActorRefResolver.get(Adapter.toTyped(system));
  }
}
