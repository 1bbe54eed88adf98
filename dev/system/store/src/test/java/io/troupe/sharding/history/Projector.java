package io.troupe.sharding.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.history.Message.Changed;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Projects the events of all registers into a file of its node. Each line has its offset, so after
 * a failure or a kill it goes on from the last, and must see no event twice.
 */
final class Projector {
  private static final String SUFFIX = ".projected";
  private static final int LAST_SLICE = 1023;

  /** A line of the file. */
  record Projected(long offset, String entity, long sequenceNr, String value) {
    static Projected parse(String line) {
      String[] words = line.split(" ", -1);
      return new Projected(Long.parseLong(words[0]), words[1], Long.parseLong(words[2]), words[3]);
    }

    String line() {
      return offset + " " + entity + " " + sequenceNr + " " + value + "\n";
    }
  }

  private final ActorSystem<?> system;
  private final FileOutputStream file;
  private volatile Offset offset;

  private Projector(ActorSystem<?> system, Path directory, String node) throws IOException {
    List<Projected> before = read(directory, node);
    this.system = system;
    this.file = new FileOutputStream(directory.resolve(node + SUFFIX).toFile(), true);
    this.offset =
        before.isEmpty()
            ? Offset.noOffset()
            : Offset.sequence(before.get(before.size() - 1).offset());
  }

  /** Projects until the process ends. */
  static void start(ActorSystem<?> system, Path directory, String node) throws IOException {
    Projector projector = new Projector(system, directory, node);
    RestartSource.onFailuresWithBackoff(
            RestartSettings.create(Duration.ofMillis(200), Duration.ofSeconds(2), 0.2),
            projector::rest)
        .run(system);
  }

  private Source<EventEnvelope<Changed>, NotUsed> rest() {
    return PersistenceQuery.get(system)
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
        .<Changed>eventsBySlices(RegisterEntity.TYPE.name(), 0, LAST_SLICE, offset)
        .map(this::project);
  }

  private EventEnvelope<Changed> project(EventEnvelope<Changed> event) throws IOException {
    Projected projected =
        new Projected(
            ((Sequence) event.offset()).value(),
            PersistenceId.extractEntityId(event.persistenceId()),
            event.sequenceNr(),
            event.event().value());
    file.write(projected.line().getBytes(UTF_8));
    offset = event.offset();
    return event;
  }

  /** Returns what a node has projected so far; whole lines only, as one may be under way. */
  static List<Projected> read(Path directory, String node) {
    Path path = directory.resolve(node + SUFFIX);
    try {
      String text = Files.exists(path) ? Files.readString(path) : "";
      return text.substring(0, text.lastIndexOf('\n') + 1).lines().map(Projected::parse).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
