package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.pekko.JournalAdapters;
import io.troupe.persistence.internal.pekko.RecoveryMessages;
import io.troupe.persistence.internal.pekko.WriteRequest;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.persistence.plugin.Interception;
import io.troupe.persistence.plugin.PortableJournal;
import io.troupe.sharding.internal.node.plugins.journal.Claimant;
import io.troupe.sharding.internal.node.plugins.journal.EventStorage;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.node.plugins.journal.WithRows;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import scala.concurrent.Future;

/**
 * The plugin {@code troupe.sharding.journal}; Pekko creates it. An acknowledged event is on the
 * disks of a majority of its shard's replicas. Two persistent actors with one persistence id never
 * both write: the one that began to recover last may (within one ActorSystem, the first to write),
 * the other's writes fail with {@link io.troupe.persistence.JournalException.NotContiguous}. An
 * actor that recovers the id of an entity leaves the id to that entity until it writes.
 *
 * <p>An event is rejected only if its adapter or serializer throws, or if one of its tags takes
 * more than 120 KiB or has a lone surrogate.
 */
public final class ReplicatedJournal extends PortableJournal {
  private static final String PATH = "troupe.sharding.journal";

  private final EventStorage events;
  private final JournalAdapters adapters = new JournalAdapters(this);
  private final UnaryOperator<PersistentRepr> toJournal = adapters::toJournal;
  private final Duration eventTimeout;

  /** Whether the settings ask for something that only Pekko's own handling of writes does. */
  private final boolean leavesWritesToPekko;

  /** The actor whose request Pekko's class is handling. The plugin API does not name it. */
  private Claimant asker = Claimant.PLAIN;

  public ReplicatedJournal(Config config, String path) {
    PluginSections.check(config, path, PATH);
    this.events = EventStorage.ofJournal(context().system(), config, path);
    this.eventTimeout = config.getDuration("recovery-event-timeout");
    this.leavesWritesToPekko =
        Stream.of(
                "circuit-breaker.max-failures",
                "circuit-breaker.call-timeout",
                "write-response-global-order")
            .anyMatch(key -> PluginSections.isChanged(config, key, PATH));
    Interception.install(this, this::onMessage);
  }

  private void onMessage(Object message, Consumer<Object> pekko) {
    Optional<WriteRequest> write = WriteRequest.of(message, self());
    Optional<WithRows> rows = write.flatMap(WriteRequest::firstEvent).flatMap(WithRows::in);
    if (rows.isPresent()) {
      events.writeWithRows(write.orElseThrow(), toJournal, rows.get());
    } else if (write.isPresent() && !leavesWritesToPekko) {
      events.write(write.get(), toJournal);
    } else {
      RecoveryMessages.asReplay(message)
          .ifPresentOrElse(
              request -> events.recover(request, adapters, eventTimeout),
              () -> passOn(message, pekko));
    }
  }

  private void passOn(Object message, Consumer<Object> pekko) {
    asker = WriteRequest.actorOf(message).map(Claimant::of).orElse(Claimant.PLAIN);
    pekko.accept(message);
  }

  @Override
  protected Future<Iterable<Optional<Exception>>> writeEvents(Iterable<AtomicWrite> writes) {
    return Results.toScala(
        events.write(writes, event -> event, asker).thenApply(rejections -> rejections));
  }

  @Override
  protected Future<Void> deleteEvents(String persistenceId, long toSequenceNr) {
    return Results.toScalaVoid(events.delete(persistenceId, toSequenceNr, asker));
  }

  /** Takes the persistence id over, as every recovery does. */
  @Override
  protected Future<Long> readHighestSequenceNr(String persistenceId, long from) {
    return Results.toScala(events.claim(persistenceId));
  }

  @Override
  protected Future<Void> replayEvents(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return Results.toScalaVoid(events.replay(persistenceId, from, to, max, replay, () -> false));
  }
}
