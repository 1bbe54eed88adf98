package io.troupe.management.internal.routes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.spi.NodeNotes;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One kind of note between nodes: a record as JSON. A receiver skips fields that it does not know,
 * and drops a note that it cannot read.
 *
 * @param name ends with the version of the format
 */
public record Topic<T>(String name, Class<T> type) {
  private static final Logger LOG = LoggerFactory.getLogger(Topic.class);
  private static final ObjectMapper MAPPER =
      new ObjectMapper()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

  public String encode(T note) {
    try {
      return MAPPER.writeValueAsString(note);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Optional<T> decode(String text) {
    try {
      return Optional.ofNullable(MAPPER.readValue(text, type));
    } catch (JsonProcessingException e) {
      LOG.debug("A note of the topic {} is not readable, and is dropped", name);
      return Optional.empty();
    }
  }

  /** Sets this node's listener, which gets the sender and the note, and must not block. */
  public void listen(NodeNotes notes, BiConsumer<NodeId, T> listener) {
    notes.listen(name, (node, text) -> decode(text).ifPresent(note -> listener.accept(node, note)));
  }
}
