package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.base.ScratchSpace;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * A temporary copy of root certificates from the class path. R2DBC looks for them there first, and
 * PostgreSQL's JDBC driver reads only a file.
 */
record RootCertificate(Path file) {
  private static final String KEY = "sslrootcert";

  /** If the driver's properties name a resource, copies it, and lets them name the copy. */
  static Optional<RootCertificate> extract(ExtendedActorSystem system, Properties properties) {
    String name = properties.getProperty(KEY, "");
    try (InputStream resource =
        name.isEmpty() ? null : system.dynamicAccess().classLoader().getResourceAsStream(name)) {
      if (resource == null) {
        return Optional.empty();
      }
      byte[] bytes = resource.readAllBytes();
      Path directory = ScratchSpace.read(system.settings().config()).newDirectory("troupe-root-");
      Path file = Files.write(directory.resolve("root.crt"), bytes);
      properties.setProperty(KEY, file.toString());
      return Optional.of(new RootCertificate(file));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot copy the root certificate " + name + ": " + e, e);
    }
  }

  void delete() {
    try {
      Files.deleteIfExists(file);
      Files.deleteIfExists(file.getParent());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + file + ": " + e, e);
    }
  }
}
