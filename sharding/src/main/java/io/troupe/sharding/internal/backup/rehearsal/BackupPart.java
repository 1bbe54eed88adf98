package io.troupe.sharding.internal.backup.rehearsal;

import java.net.URI;
import java.util.Optional;

/**
 * Says which backup a rehearsal reads, and how much of it.
 *
 * @param id empty for the newest backup
 * @param idsOfEach the most ids that are recovered for one prefix
 * @param seed chooses these ids
 */
public record BackupPart(
    URI target, Optional<String> id, long idsOfEach, long seed, boolean hasOldEvents) {

  public static BackupPart allOfNewest(URI target) {
    return new BackupPart(target, Optional.empty(), Long.MAX_VALUE, 0, true);
  }

  public BackupPart withBackup(String chosen) {
    return new BackupPart(target, Optional.of(chosen), idsOfEach, seed, hasOldEvents);
  }

  public BackupPart withSample(long ids, long ofSeed) {
    return new BackupPart(target, id, ids, ofSeed, hasOldEvents);
  }

  public BackupPart withoutOldEvents() {
    return new BackupPart(target, id, idsOfEach, seed, false);
  }
}
