package io.troupe.management.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.management.internal.security.Guard;
import io.troupe.management.internal.security.Locations;
import io.troupe.management.internal.security.Tls;
import io.troupe.management.spi.HttpLimits;
import io.troupe.persistence.internal.settings.Section;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The checked settings of {@code troupe.management}.
 *
 * @param server whether Troupe serves the port; empty for auto
 */
record ManagementSettings(
    Section section,
    Optional<Boolean> server,
    boolean isReadOnly,
    Guard guard,
    Optional<Tls> tls,
    Locations locations,
    HttpLimits limits) {
  private static final String PATH = "troupe.management";
  private static final String HTTP = "pekko.management.http.";
  private static final String PEKKO_READ_ONLY = HTTP + "route-providers-read-only";

  /**
   * Reads them, and the files that they name.
   *
   * @throws TroupeConfigurationException if one is wrong
   */
  static ManagementSettings read(Config config) {
    return read(config, Optional::empty);
  }

  /**
   * Reads them for a node.
   *
   * @param directory gives the node's data directory, once the node runs
   */
  static ManagementSettings read(Config config, Supplier<Optional<Path>> directory) {
    Section section = Section.ofSecrets(config, PATH, TroupeConfigurationException::new);
    // Pekko's default protects routes that have no guard. Whoever switched it off for Troupe's
    // routes would open those too.
    boolean isPekkoReadOnly =
        isSetByApplication(config, PEKKO_READ_ONLY) && config.getBoolean(PEKKO_READ_ONLY);
    return new ManagementSettings(
        section,
        section.flagOrAuto("server"),
        section.flagOrAuto("read-only").orElse(isPekkoReadOnly),
        new Guard(section, directory),
        Tls.read(section),
        new Locations(section),
        new HttpLimits(
            PATH,
            section.number("max-connections", 8, 65_536),
            timeout(section, "idle-timeout"),
            section.bytes("max-body-bytes", 1 << 10, 1 << 20),
            timeout(section, "body-timeout"),
            timeout(section, "request-timeout")));
  }

  /** Where Pekko Management would take this machine's address, Troupe's server takes loopback. */
  static String host(Config config) {
    return Stream.of("bind-hostname", "hostname")
        .map(key -> config.getString(HTTP + key).strip())
        .filter(name -> !List.of("", "<hostname>").contains(name))
        .findFirst()
        .orElse("127.0.0.1");
  }

  /** Returns whether other libraries have routes in Pekko Management. */
  static boolean hasOtherRoutes(Config config) {
    return config.getConfig(HTTP + "routes").entrySet().stream()
        .filter(route -> !route.getValue().unwrapped().equals(""))
        .anyMatch(route -> !Set.of("health-checks", "troupe").contains(route.getKey()));
  }

  /** Returns whether the application has set a key, which is given by its whole path. */
  static boolean isSetByApplication(Config config, String path) {
    return !"reference.conf".equals(config.getValue(path).origin().resource());
  }

  private static Duration timeout(Section section, String key) {
    return section.duration(key, Duration.ofMillis(100), Duration.ofHours(1));
  }
}
