package parcels;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.persistence.AbstractPersistentActor;

/**
 * The scans of each depot. It stores each count together with its offset, so every scan counts
 * once, also if a worker repeats it.
 */
public final class Report extends AbstractPersistentActor {
  /** Counts one scan. It is both the command and the event. */
  public record Count(String tag, long offset, String depot) implements CborSerializable {}

  /** Asks for the offset of the last scan with this tag that was counted. */
  public record GetOffset(String tag) implements CborSerializable {}

  /** Asks for the {@link Counts}. */
  public record Show() implements CborSerializable {}

  public record Counts(TreeMap<String, Integer> scansByDepot) implements CborSerializable {
    int total() {
      return scansByDepot.values().stream().mapToInt(Integer::intValue).sum();
    }
  }

  /** There is one report. */
  public static final ShardRegion.MessageExtractor EXTRACTOR =
      new ShardRegion.HashCodeMessageExtractor(1) {
        @Override
        public String entityId(Object message) {
          return "all";
        }
      };

  private final Map<String, Long> offsets = new HashMap<>();
  private final Map<String, Integer> scansByDepot = new TreeMap<>();

  public static Props props() {
    return Props.create(Report.class, Report::new);
  }

  @Override
  public String persistenceId() {
    return "Report|all";
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().match(Count.class, this::apply).build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Count.class, this::onCount)
        .match(GetOffset.class, get -> reply(offsets.getOrDefault(get.tag(), 0L)))
        .match(Show.class, show -> reply(new Counts(new TreeMap<>(scansByDepot))))
        .build();
  }

  private void onCount(Count count) {
    if (count.offset() <= offsets.getOrDefault(count.tag(), 0L)) {
      reply(Done.getInstance());
    } else {
      persist(
          count,
          stored -> {
            apply(stored);
            reply(Done.getInstance());
          });
    }
  }

  private void apply(Count count) {
    offsets.put(count.tag(), count.offset());
    scansByDepot.merge(count.depot(), 1, Integer::sum);
  }

  private void reply(Object answer) {
    getSender().tell(answer, getSelf());
  }
}
