package io.troupe.s3.internal;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.NodeModule;
import io.troupe.persistence.internal.settings.Section;
import java.util.List;
import java.util.Optional;

/** Checks the values in {@code troupe.s3} at the start of a node, long before its first backup. */
public final class S3Module implements NodeModule {
  @Override
  public List<String> check(Config config) {
    Section s3 = Section.ofSecrets(config, "troupe.s3", TroupeConfigurationException::new);
    try {
      S3Settings.checkGiven(key ->
          config.hasPath(s3.pathOf(key))
              ? SettingSources.unlessBlank(s3.text(key))
              : Optional.empty());
    } catch (IllegalArgumentException wrong) {
      throw new TroupeConfigurationException(String.valueOf(wrong.getMessage()), wrong);
    }
    return List.of();
  }
}
