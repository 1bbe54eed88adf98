package io.troupe.bench.size;

/** The work that a run can choose. */
enum Row {
  /** Only fills the stores, as each run does that finds none. */
  FILL,
  RESTORE,
  REBUILD,
  BACKUP,
  ALL,
  TAGS,
  REPLAY,
  WARM,
  COLD,
  WRITES,
  BUSY_REBUILD,
  BUSY_BACKUP,
  /** A backup beside callers at the full rate. */
  SATURATED_BACKUP
}
