package io.troupe.management.internal.node;

import com.typesafe.config.Config;
import io.troupe.management.internal.security.Guard;
import io.troupe.management.internal.security.Locations;
import io.troupe.management.internal.security.Tls;
import io.troupe.management.internal.settings.Section;
import io.troupe.management.spi.HttpLimits;
import java.util.Optional;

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
  private static final String PEKKO_READ_ONLY = "pekko.management.http.route-providers-read-only";

  /**
   * Reads them, and the files that they name.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if one is wrong
   */
  static ManagementSettings read(Config config) {
    Section section = new Section(config);
    // Pekko's default protects routes that have no guard. Whoever switched it off for Troupe's
    // routes would open those too.
    boolean isPekkoReadOnly =
        section.isSetByApplication(PEKKO_READ_ONLY) && config.getBoolean(PEKKO_READ_ONLY);
    return new ManagementSettings(
        section,
        section.flagOrAuto("server"),
        section.flagOrAuto("read-only").orElse(isPekkoReadOnly),
        new Guard(section),
        Tls.read(section),
        new Locations(section),
        new HttpLimits(
            Section.PATH,
            section.number("max-connections", 8, 65_536),
            section.duration("idle-timeout"),
            section.bytes("max-body-bytes", 1 << 10, 1 << 20),
            section.duration("body-timeout"),
            section.duration("request-timeout")));
  }
}
