package io.troupe.bench.size;

/** The work that a run can choose. */
enum Row {
  /** Only fills the stores, as each run does that finds none. */
  FILL,
  RESTORE,
  REFILL,
  BACKUP,
  ALL,
  TAGS,
  REPLAY,
  WARM,
  COLD,
  WRITES,
  BUSY_REFILL,
  BUSY_BACKUP
}
