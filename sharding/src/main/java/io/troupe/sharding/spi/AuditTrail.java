package io.troupe.sharding.spi;

import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs who has asked for what, and the result, as lines of JSON in printable ASCII. A log cannot be
 * erased, so no line ever has an entity's id: it has a digest, which is the HMAC of the id's {@link
 * AuditHash} under a key that never leaves the nodes and their backups. Thread-safe.
 */
public final class AuditTrail {
  private static final String LOGGER = "io.troupe.audit";
  private static final Logger LOG = LoggerFactory.getLogger(LOGGER);
  private static final int MAX_TEXT_CHARS = 200;

  /** Container runtimes cut lines of over 16 KiB. */
  private static final int MAX_ENTITIES_IN_LINE = 250;

  private final AuditKeys keys;
  private final Supplier<String> node;
  private final LongSupplier currentMillis;

  public AuditTrail(ActorSystem<?> system, Supplier<String> node, LongSupplier currentMillis) {
    this.keys = AuditKeys.get(system);
    this.node = node;
    this.currentMillis = currentMillis;
  }

  /** Returns what the audit trail lacks, with the fix. */
  public static Optional<String> weakness() {
    return LOG.isInfoEnabled()
        ? Optional.empty()
        : Optional.of("No audit trail is kept. Set the logger " + LOGGER + " to INFO");
  }

  /**
   * Returns the digests of some {@link AuditHash}es under each key that this node has, by the value
   * of the field {@code key} in the lines. The key of new lines comes first. Blocks.
   */
  public static Map<String, List<String>> digests(ActorSystem<?> system, List<String> hashes) {
    Map<String, List<String>> digests = new LinkedHashMap<>();
    for (AuditKeys.Key key : AuditKeys.get(system).all()) {
      digests.put(key.owner(), hashes.stream().map(key::digest).toList());
    }
    return digests;
  }

  /** Writes one line, or one for each 250 entities of the order. */
  public void write(Requester requester, Order order, String result) {
    if (!LOG.isInfoEnabled()) {
      return;
    }
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("time", Instant.ofEpochMilli(currentMillis.getAsLong()).toString());
    fields.put("node", node.get());
    fields.put("who", requester.who());
    fields.put("from", requester.from());
    fields.put("action", order.name());
    fields.put("result", result);
    requester.job().ifPresent(id -> fields.put("job", id));
    Map<String, String> details = new TreeMap<>(order.details());
    List<String> digests = List.of();
    if (!order.privateDetails().isEmpty() || !order.persistenceIds().isEmpty()) {
      AuditKeys.Key key = keys.current();
      UnaryOperator<String> digest = text -> key.digest(AuditHash.of(text));
      fields.put("key", key.owner());
      order.privateDetails().forEach((name, value) -> details.put(name, digest.apply(value)));
      digests = order.persistenceIds().stream().map(digest).toList();
    }
    String start = "{" + members(fields) + ",\"details\":{" + members(details) + "},\"entities\":[";
    for (int from = 0; from == 0 || from < digests.size(); from += MAX_ENTITIES_IN_LINE) {
      List<String> part =
          digests.subList(from, Math.min(digests.size(), from + MAX_ENTITIES_IN_LINE));
      LOG.info(
          "{}",
          part.stream().map(AuditTrail::quoted).collect(Collectors.joining(",", start, "]}")));
    }
  }

  private static String members(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(field -> quoted(field.getKey()) + ":" + quoted(field.getValue()))
        .collect(Collectors.joining(","));
  }

  /** A text has no quote even behind a backslash, so that it cannot mislead a search by grep. */
  private static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < Math.min(text.length(), MAX_TEXT_CHARS); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~' || c == '"' || c == '\\') {
        json.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        json.append(c);
      }
    }
    return json.append(text.length() > MAX_TEXT_CHARS ? "...\"" : "\"").toString();
  }
}
