package io.troupe.management.internal.doctor;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.Printable;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.sharding.spi.Checkup;
import java.util.List;
import java.util.Set;

/**
 * The settings of {@code troupe.management.doctor}.
 *
 * @param accepted the codes that do not count
 */
public record DoctorSettings(Set<String> accepted) {

  /**
   * Reads the settings.
   *
   * @throws TroupeConfigurationException naming the key and the fix
   */
  public static DoctorSettings read(Config config) {
    Section section =
        Section.ofSecrets(config, "troupe.management", TroupeConfigurationException::new);
    List<String> accepted = section.list("doctor.accept");
    for (String code : accepted) {
      section.require(
          Checkup.codes().containsKey(code),
          "doctor.accept",
          "the doctor has no code %s. Use any of %s"
              .formatted(Printable.of(code), Checkup.codes().keySet()));
    }
    return new DoctorSettings(Set.copyOf(accepted));
  }
}
