package io.troupe.app.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.app.kv.KvCodec;
import io.troupe.persistence.internal.settings.Section;
import java.time.Duration;

/**
 * The HTTP server's settings, {@code troupe.app.http}.
 *
 * @param host where to listen
 * @param port 0 takes any free port
 * @param maxBodyBytes the largest value that can be put
 * @param bodyTimeout how long a request's body may take to arrive
 * @param shutdownTimeout how long a stopping node lets requests under way finish
 */
public record HttpSettings(
    String host, int port, int maxBodyBytes, Duration bodyTimeout, Duration shutdownTimeout) {
  public static final String PATH = "troupe.app.http";

  private static final String MAX_COMMAND_KEY = "troupe.client.max-command-bytes";

  /**
   * Reads and checks them.
   *
   * @param config the whole configuration of a node
   * @throws ConfigException naming the key, its value and where it stands, if one is wrong
   */
  public static HttpSettings from(Config config) {
    Section http = Section.of(config, PATH);
    long maxBodyBytes = http.bytes("max-body-bytes", 1);
    long maxCommandBytes = config.getBytes(MAX_COMMAND_KEY);
    http.require(
        maxBodyBytes <= maxCommandBytes - KvCodec.COMMAND_OVERHEAD_BYTES,
        "max-body-bytes",
        "it must be at least %d below %s = %d, to leave room for the key"
            .formatted(KvCodec.COMMAND_OVERHEAD_BYTES, MAX_COMMAND_KEY, maxCommandBytes));
    return new HttpSettings(
        http.text("host"),
        http.number("port", 0, 65_535),
        (int) maxBodyBytes,
        http.duration("body-timeout", Duration.ofMillis(1)),
        http.duration("shutdown-timeout", Duration.ZERO));
  }
}
