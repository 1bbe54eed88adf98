package io.troupe.sharding.internal.backup.mend;

import com.typesafe.config.Config;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;

/** The change that an operator wants for each entity. */
public sealed interface MendRequest {
  /**
   * Returns the words by which a repeat is recognised. Shards store them, so they must not change.
   */
  String text();

  /** Returns what the operator knows of earlier mends that the store does not list. */
  default Optional<MendList> takenBack() {
    return Optional.empty();
  }

  /** Returns whether the timers and calls of the writes that are taken back are to go on. */
  default boolean keepsTimers() {
    return false;
  }

  record DropSnapshots(Instant since) implements MendRequest {
    @Override
    public String text() {
      return "drop snapshots since " + since;
    }
  }

  record ToEvent(long sequenceNr, Optional<MendList> takenBack, boolean keepsTimers)
      implements MendRequest {
    static final String WORDS = "to event ";

    @Override
    public String text() {
      return WORDS + sequenceNr;
    }
  }

  /** The source is no part of the text, as it may hold a secret. */
  record FromBackup(
      URI source,
      BackupChoice choice,
      String which,
      boolean trustsClear,
      Optional<MendList> takenBack,
      boolean keepsTimers)
      implements MendRequest {
    /** Opens the source with the keys of a configuration. Blocks. */
    BackupTarget open(Config config) throws IOException {
      return trustsClear
          ? BackupModule.openTrustingClear(source, config)
          : BackupModule.open(source, config);
    }

    @Override
    public String text() {
      return "from backup " + which;
    }
  }

  record Undo() implements MendRequest {
    @Override
    public String text() {
      return "undo";
    }
  }
}
