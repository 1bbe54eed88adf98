package io.troupe.management;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.sharding.spi.AuditHash;
import io.troupe.sharding.spi.AuditTrail;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Keeps the warnings and the audit lines of all nodes in this JVM. Logback's settings name it, so
 * it must also load in the tests that hide Jackson.
 */
public final class Logged extends AppenderBase<ILoggingEvent> {
  private static final Queue<String> AUDIT = new ConcurrentLinkedQueue<>();
  private static final Queue<String> WARNINGS = new ConcurrentLinkedQueue<>();

  @Override
  protected void append(ILoggingEvent event) {
    (event.getLoggerName().equals("io.troupe.audit") ? AUDIT : WARNINGS)
        .add(event.getFormattedMessage());
  }

  static List<String> warnings() {
    return List.copyOf(WARNINGS);
  }

  /** Returns the audit lines of a node that contain all of the texts. */
  public static List<String> audit(String node, String... texts) {
    return AUDIT.stream()
        .filter(line -> line.contains("\"node\":\"" + node + "\",\"who\""))
        .filter(line -> Stream.of(texts).allMatch(line::contains))
        .toList();
  }

  /** Returns the digest by which a node's new lines name a persistence id. */
  public static String digest(ActorSystem<?> node, String persistenceId) {
    return AuditTrail.digests(node, List.of(AuditHash.of(persistenceId)))
        .values()
        .iterator()
        .next()
        .getFirst();
  }

  /** Returns who, from where, what, and the result. */
  static String gist(String line) {
    JsonNode json = json(line);
    return Stream.of("who", "from", "action", "result")
        .map(field -> json.get(field).asText())
        .collect(Collectors.joining(" "));
  }

  static JsonNode json(String line) {
    try {
      return new ObjectMapper()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .readTree(line);
    } catch (IOException e) {
      throw new UncheckedIOException(line, e);
    }
  }
}
