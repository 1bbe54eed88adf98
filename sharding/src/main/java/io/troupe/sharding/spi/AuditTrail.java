package io.troupe.sharding.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.settings.Section;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs who has asked for what, and the result, as lines of JSON in printable ASCII. A log cannot be
 * erased, so no line ever has an entity's id: it has a digest, which whoever knows the id can
 * compute. Thread-safe.
 */
public final class AuditTrail {
  private static final String LOGGER = "io.troupe.audit";
  private static final Logger LOG = LoggerFactory.getLogger(LOGGER);
  private static final String KEY_FILE = "audit-key-file";
  private static final String HMAC = "HmacSHA256";
  private static final int MAX_KEY_FILE_BYTES = 4096;
  private static final int DIGEST_BYTES = 8;
  private static final int MAX_TEXT_CHARS = 200;

  /** Container runtimes cut lines of over 16 KiB. */
  private static final int MAX_ENTITIES_IN_LINE = 250;

  private final @Nullable SecretKeySpec key;
  private final Supplier<String> node;
  private final LongSupplier currentMillis;

  public AuditTrail(Config config, Supplier<String> node, LongSupplier currentMillis) {
    this.key = readKey(config).orElse(null);
    this.node = node;
    this.currentMillis = currentMillis;
  }

  /** Throws a {@link TroupeConfigurationException} if the key of the digests cannot be used. */
  public static void check(Config config) {
    readKey(config);
  }

  /** Returns what the audit trail lacks, with the fix. */
  public static Optional<String> weakness(Config config) {
    if (!LOG.isInfoEnabled()) {
      return Optional.of("No audit trail is kept. Set the logger " + LOGGER + " to INFO");
    }
    return readKey(config).isPresent()
        ? Optional.empty()
        : Optional.of(
            "Whoever reads the audit trail can check guessed ids against its digests. Set"
                + " troupe.sharding."
                + KEY_FILE);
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
    order.privateDetails().forEach((name, value) -> details.put(name, digest(value)));
    String start = "{" + members(fields) + ",\"details\":{" + members(details) + "},\"entities\":[";
    List<String> ids = order.persistenceIds();
    for (int from = 0; from == 0 || from < ids.size(); from += MAX_ENTITIES_IN_LINE) {
      List<String> part = ids.subList(from, Math.min(ids.size(), from + MAX_ENTITIES_IN_LINE));
      LOG.info(
          "{}",
          part.stream()
              .map(id -> quoted(digest(id)))
              .collect(Collectors.joining(",", start, "]}")));
    }
  }

  private String digest(String text) {
    try {
      return HexFormat.of().formatHex(hash(text.getBytes(UTF_8)), 0, DIGEST_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has SHA-256 and " + HMAC, e);
    }
  }

  private byte[] hash(byte[] bytes) throws GeneralSecurityException {
    if (key == null) {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    }
    Mac mac = Mac.getInstance(HMAC);
    mac.init(key);
    return mac.doFinal(bytes);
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

  private static Optional<SecretKeySpec> readKey(Config config) {
    Section section =
        Section.ofSecrets(config, "troupe.sharding", TroupeConfigurationException::new);
    return section.file(KEY_FILE).map(file -> readKey(section, file));
  }

  private static SecretKeySpec readKey(Section section, Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      String text = SavedText.ofAscii(in.readNBytes(MAX_KEY_FILE_BYTES)).strip();
      section.require(
          text.matches("[!-~]{32,1024}"),
          KEY_FILE,
          "a key has 32 to 1024 ASCII characters and no blanks: make one with `openssl rand -hex"
              + " 32`");
      return new SecretKeySpec(text.getBytes(UTF_8), HMAC);
    } catch (IOException e) {
      throw section.invalid(KEY_FILE, "name a file that this process can read");
    }
  }
}
