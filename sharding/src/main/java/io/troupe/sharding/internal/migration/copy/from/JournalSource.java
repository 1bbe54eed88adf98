package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.io.IOException;

/**
 * One kind of journal as the source of a copy: how its ids are listed, and how the tags and the
 * order of its events are found. {@link PluginSource} calls the methods in the order in which they
 * are declared.
 */
sealed interface JournalSource permits TableSource, OrderedSource, TaggedSource {

  /** Lists what must be known before the first scan. */
  default void listBeforeScan(Listing listing, OrderedTasks tasks) throws IOException {}

  /** Scans the events for the first time, and lists the ids that have changed. */
  void scan(Listing.Marks marks);

  /** Lists the ids that the scan has left out. Only a copy of all ids calls it. */
  void listRemainingIds(Listing listing, Listing.Marks marks);

  /**
   * Takes note of what was read of one id. Thread-safe.
   *
   * @param stored the id's highest number in the destination
   */
  void noteRead(StagedId wanted, long stored, StagedId.Builder read);

  /** Stages the tags and the order of the events that were read and still lack them. */
  void stageRows(Counter scanned);
}
