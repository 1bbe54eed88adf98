package io.troupe.actors.internal.common;

import com.typesafe.config.Config;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The journal that holds the events of an actor.
 *
 * @param id of the plugin
 * @param config configuration beyond that of the ActorSystem, e.g. for a directory
 * @param reader is present for the embedded journal; Pekko's plugins have only replays
 */
public record JournalPlugin(String id, Config config, Optional<Reader> reader) {
  public JournalPlugin(String id, Config config) {
    this(id, config, Optional.empty());
  }

  /** Reads single events on the calling thread. */
  @FunctionalInterface
  public interface Reader {
    /**
     * Returns an event whose write was acknowledged, unless it was deleted.
     *
     * @param serializer makes the event from its bytes and its manifest
     * @throws io.troupe.persistence.JournalException if the journal is damaged or closed
     */
    Optional<Object> read(
        String persistenceId, long sequenceNr, BiFunction<byte[], String, Object> serializer);
  }
}
