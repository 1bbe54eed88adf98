package io.troupe.sharding.internal.backup;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.FileAccess;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.sharding.internal.backup.format.KeyFile;
import io.troupe.sharding.internal.backup.format.RetryingTarget;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The schedule and the keys of backups, from {@code troupe.sharding.backup}.
 *
 * @param target empty if there is no schedule
 * @param fullInterval a chain that is older gets no more increments
 * @param keep a chain is deleted so long after its last backup
 * @param overdueAfter so long after it was due, a missing backup is a problem
 * @param keyFile empty if backups are not encrypted
 * @param cutInterval a full backup reads from one cut for so long
 * @param ofTargets gives a target's provider any key of the node's configuration
 */
record BackupSettings(
    Optional<URI> target,
    Duration interval,
    Duration fullInterval,
    Duration keep,
    Duration overdueAfter,
    Optional<Path> keyFile,
    FileAccess fileAccess,
    Duration cutInterval,
    int uploadsAtOnce,
    Function<String, Optional<String>> ofTargets) {
  private static final String PREFIX = "troupe.sharding.backup.";
  private static final Duration SHORTEST = Duration.ofSeconds(1);
  private static final Duration LONGEST = Duration.ofDays(36_500);

  /** An interruption costs so much work, and an erasure waits for so long. */
  private static final Duration CUT_INTERVAL = Duration.ofSeconds(30);

  /** The path at which a simulation or a test gives another one. It is no setting for users. */
  private static final String SIMULATED_CUT_INTERVAL = "troupe-simulation.cut-interval";

  private static final int UPLOADS_AT_ONCE = 4;

  static BackupSettings read(Config system) {
    Section store = StoreSettings.section(system);
    return new BackupSettings(
        target(system.getString(PREFIX + "target")),
        store.duration("backup.interval", SHORTEST, LONGEST),
        store.duration("backup.full-interval", SHORTEST, LONGEST),
        store.duration("backup.keep", SHORTEST, LONGEST),
        store.duration("backup.overdue-after", SHORTEST, LONGEST),
        store.file("backup.key-file"),
        FileAccess.read(system),
        system.hasPath(SIMULATED_CUT_INTERVAL)
            ? system.getDuration(SIMULATED_CUT_INTERVAL)
            : CUT_INTERVAL,
        Heap.of(system).queue(UPLOADS_AT_ONCE),
        key -> textOf(system, key));
  }

  /** The library's message may quote a secret. */
  private static Optional<String> textOf(Config system, String key) {
    try {
      return system.hasPath(key) ? Optional.of(system.getString(key)) : Optional.empty();
    } catch (ConfigException e) {
      throw new IllegalArgumentException(key + " cannot be read: write it as text in quotes");
    }
  }

  /** Opens a target, which the caller closes. Blocks. */
  BackupTarget open(URI uri) throws IOException {
    return Targets.open(uri, keyFile, fileAccess, ofTargets, UnaryOperator.identity());
  }

  /** Does the same for long work, which waits while the target is unavailable. */
  BackupTarget openRetrying(URI uri, Steps steps) throws IOException {
    return Targets.open(
        uri, keyFile, fileAccess, ofTargets, it -> RetryingTarget.around(it, steps));
  }

  /** Does the same, but also reads backups that are not encrypted. */
  BackupTarget openTrustingClear(URI uri) throws IOException {
    return Targets.openTrustingClear(uri, keyFile, ofTargets);
  }

  /** Reads the key file, so that a mistake shows long before the first backup. */
  void checkKeyFile() {
    try {
      if (keyFile.isPresent()) {
        KeyFile.read(keyFile.get());
      }
    } catch (IOException e) {
      throw new TroupeConfigurationException(PREFIX + "key-file: " + e.getMessage(), e);
    }
  }

  /** The message leaves the text out, which may hold a secret. */
  private static Optional<URI> target(String text) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(new URI(text));
    } catch (URISyntaxException e) {
      throw new TroupeConfigurationException(
          ("%starget is no URI (%s at index %d): write it as file:///var/backups or"
                  + " s3://bucket/prefix, with %%20 for a space")
              .formatted(PREFIX, e.getReason(), e.getIndex()));
    }
  }
}
