package io.troupe.simulator.actors;

/** Something that must happen sometimes in a suite of runs with backups (L4). */
public enum BackupCase {
  FULL_BACKUP_CHECKED,
  BACKUP_OF_SEVERAL_CUTS_CHECKED,
  INCREMENT_CHECKED,
  BACKUP_REFUSED,
  BACKUP_ENDED_WITH_ITS_NODE,
  WRITTEN_DURING_BACKUP,
  /** Only in runs with a schedule. */
  CHAINS_OVERLAPPED
}
