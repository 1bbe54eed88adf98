package parcels;

import java.util.Set;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.journal.Tagged;

/** A parcel on its way: a classic persistent actor, which knows nothing of Troupe. */
public final class Parcel extends AbstractPersistentActor {
  /** The events are divided among this many tags, each of which has a worker. */
  public static final int TAGS = 2;

  /** Says that a parcel is at a depot. The reply is the number of its scans. */
  public record Scan(String parcel, String depot) implements CborSerializable {}

  public record Scanned(String depot) implements CborSerializable {}

  public static final ShardRegion.MessageExtractor EXTRACTOR =
      new ShardRegion.HashCodeMessageExtractor(100) {
        @Override
        public String entityId(Object message) {
          return message instanceof Scan scan ? scan.parcel() : null;
        }
      };

  private int scans;

  public static Props props() {
    return Props.create(Parcel.class, Parcel::new);
  }

  public static String tag(int number) {
    return "parcels-" + number;
  }

  @Override
  public String persistenceId() {
    return "Parcel|" + getSelf().path().name();
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().match(Scanned.class, scanned -> scans++).build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder().match(Scan.class, this::onScan).build();
  }

  private void onScan(Scan scan) {
    String tag = tag(Math.floorMod(scan.parcel().hashCode(), TAGS));
    persist(
        new Tagged(new Scanned(scan.depot()), Set.of(tag)),
        stored -> getSender().tell(++scans, getSelf()));
  }
}
