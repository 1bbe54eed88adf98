package io.troupe.sharding.spi;

import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;

/**
 * Opens the targets whose URIs have one scheme. Providers are found by {@link
 * java.util.ServiceLoader}; the scheme {@code file} is built in.
 */
public interface BackupTargetProvider {
  /** Returns the scheme, in lower case. */
  String scheme();

  /**
   * Opens a target, and writes nothing. The caller closes it.
   *
   * @throws IOException if the URI is wrong; the message says how to fix it
   */
  BackupTarget open(URI target) throws IOException;

  /**
   * Does the same for a node, whose configuration may have settings of the target.
   *
   * @param settings returns the text of a whole key in that configuration; throws an {@link
   *     IllegalArgumentException} if the value is no text or number
   */
  default BackupTarget open(URI target, Function<String, Optional<String>> settings)
      throws IOException {
    return open(target);
  }
}
