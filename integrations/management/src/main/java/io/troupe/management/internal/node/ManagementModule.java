package io.troupe.management.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.NodeModule;
import io.troupe.management.internal.doctor.DoctorSettings;
import io.troupe.management.internal.security.Exposure;
import io.troupe.management.internal.security.OwnToken;
import io.troupe.persistence.internal.pekko.PekkoVersion;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.http.Version;
import org.apache.pekko.management.PekkoManagementSettings;

/** Has {@code troupe.management} checked with Troupe's other settings, before a file is written. */
public final class ManagementModule implements NodeModule {
  @Override
  public List<String> check(Config config) {
    PekkoVersion.refusalOf("Pekko HTTP", Version.class)
        .or(() -> PekkoVersion.refusalOf("Pekko Management", PekkoManagementSettings.class))
        .ifPresent(why -> {
          throw new TroupeConfigurationException(why);
        });
    ManagementSettings.read(config);
    DoctorSettings.read(config);
    return List.of();
  }

  /** A server of the application is checked when it takes the routes: its TLS is known then. */
  @Override
  public void checkNode(Config config) {
    ManagementSettings settings = ManagementSettings.read(config);
    if (settings.server().orElse(!ManagementSettings.hasOtherRoutes(config))) {
      Exposure.requireTls(
          config,
          new InetSocketAddress(ManagementSettings.host(config), 0),
          settings.tls().isPresent(),
          "Set troupe.management.tls.key-store");
    }
  }

  @Override
  public void prepare(Config config, Path directory) throws IOException {
    OwnToken.prepare(directory, ManagementSettings.read(config).guard().needsOwnToken());
  }
}
