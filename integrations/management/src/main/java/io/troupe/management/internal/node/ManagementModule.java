package io.troupe.management.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeModule;
import java.util.List;

/** Has {@code troupe.management} checked with Troupe's other settings, before a file is written. */
public final class ManagementModule implements NodeModule {
  @Override
  public List<String> check(Config config) {
    ManagementSettings.read(config);
    return List.of();
  }
}
