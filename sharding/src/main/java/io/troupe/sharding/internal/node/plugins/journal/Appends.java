package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import scala.collection.Iterator;

/**
 * Turns the atomic writes of persistent actors into commands. Thread-safe, if the writes of each
 * persistence id come one after the other.
 */
final class Appends {
  /** More than the fields of a command take beside its events and its persistence id. */
  private static final int COMMAND_OVERHEAD_BYTES = 256;

  private static final int EVENT_OVERHEAD_BYTES = 6;

  /**
   * The commands for some atomic writes of one persistence id.
   *
   * @param commands to be carried out in this order
   * @param rejections for each atomic write, why it is in none of the commands
   */
  record Encoded(List<Append.Builder> commands, List<Optional<Exception>> rejections) {}

  private final NodeRun run;
  private final int maxWriteBytes;
  private final EventCodec codec;

  /** The event that is stored before those that were rejected since the last recovery. */
  private final Map<String, Long> beforeRejected = new ConcurrentHashMap<>();

  Appends(NodeRun run, int maxWriteBytes, EventCodec codec) {
    this.run = run;
    this.maxWriteBytes = maxWriteBytes;
    this.codec = codec;
  }

  /** An actor recovers, and learns which event is the newest. */
  void forgetRejected(String persistenceId) {
    beforeRejected.remove(persistenceId);
  }

  /**
   * Adapts and serializes the events. Atomic writes share a command as long as that is not too
   * large.
   */
  Encoded encode(
      String persistenceId, List<AtomicWrite> writes, UnaryOperator<PersistentRepr> adapter) {
    Encoded encoded = new Encoded(new ArrayList<>(1), new ArrayList<>(writes.size()));
    long room = 0;
    for (AtomicWrite write : writes) {
      long before = write.lowestSequenceNr() - 1;
      List<Event> events = new ArrayList<>(write.size());
      long bytes = 0;
      try {
        for (Iterator<PersistentRepr> each = write.payload().iterator(); each.hasNext(); ) {
          Event event = codec.encode(adapter.apply(each.next()), run.currentMillis());
          events.add(event);
          bytes += event.getSerializedSize() + EVENT_OVERHEAD_BYTES;
        }
      } catch (Exception rejected) {
        beforeRejected.putIfAbsent(persistenceId, before);
        encoded.rejections().add(Optional.of(rejected));
        continue;
      }
      encoded.rejections().add(Optional.empty());
      Long stored = beforeRejected.remove(persistenceId);
      if (bytes > room) {
        encoded.commands().add(begin(write, stored == null ? before : stored));
        room = maxWriteBytes - COMMAND_OVERHEAD_BYTES - 3L * persistenceId.length();
      }
      Append.Builder last = encoded.commands().get(encoded.commands().size() - 1);
      for (Event event : events) {
        last.addEvents(event);
      }
      room -= bytes;
    }
    return encoded;
  }

  private Append.Builder begin(AtomicWrite write, long after) {
    return Append.newBuilder()
        .setPersistenceId(write.persistenceId())
        .setWriter(write.payload().head().writerUuid())
        .setRun(run.id())
        .setClock(run.currentMicros())
        .setAfter(after);
  }
}
