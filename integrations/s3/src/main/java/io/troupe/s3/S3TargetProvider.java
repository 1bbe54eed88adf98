package io.troupe.s3;

import io.troupe.s3.internal.S3Target;
import io.troupe.sharding.spi.BackupTarget;
import io.troupe.sharding.spi.BackupTargetProvider;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;

/**
 * Opens targets of the form {@code s3://bucket/prefix}, with the settings {@code troupe.s3}. It is
 * found on the class path, so applications need not name it.
 */
public final class S3TargetProvider implements BackupTargetProvider {
  /** Called by {@link java.util.ServiceLoader}. */
  public S3TargetProvider() {}

  @Override
  public String scheme() {
    return "s3";
  }

  @Override
  public BackupTarget open(URI target) throws IOException {
    return open(target, key -> Optional.empty());
  }

  @Override
  public BackupTarget open(URI target, Function<String, Optional<String>> settings)
      throws IOException {
    return S3Target.open(target, settings);
  }
}
