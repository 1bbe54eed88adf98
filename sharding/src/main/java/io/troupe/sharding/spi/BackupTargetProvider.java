package io.troupe.sharding.spi;

import java.io.IOException;
import java.net.URI;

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
   * @throws IOException if the URI is wrong; the message says how to mend it
   */
  BackupTarget open(URI target) throws IOException;
}
