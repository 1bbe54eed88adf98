package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.Comparator;
import java.util.stream.IntStream;

/** Gives the events of one id the tags and the order that a scan of the source has found. */
final class EventRows {
  private final StagedId.Builder staged;

  /** The rows, by the number of their event. */
  private final int[] rows;

  private int next;

  EventRows(StagedId.Builder staged) {
    this.staged = staged;
    this.rows =
        IntStream.range(0, staged.getRowNumbersCount())
            .boxed()
            .sorted(Comparator.comparingLong(staged::getRowNumbers))
            .mapToInt(Integer::intValue)
            .toArray();
  }

  /** Returns an event with what the scan has found. Call it by ascending number. */
  EventRecord complete(EventRecord event) {
    EventRecord.Builder record = event.toBuilder();
    long number = Entity.numberOf(event);
    for (; next < rows.length && staged.getRowNumbers(rows[next]) <= number; next++) {
      if (staged.getRowNumbers(rows[next]) == number) {
        String tag = staged.getRowTags(rows[next]);
        if (!tag.isEmpty() && !record.getEvent().getTagsList().contains(tag)) {
          record.getEventBuilder().addTags(tag);
        }
        record.setOffset(staged.getRowOrders(rows[next]));
      }
    }
    return record.build();
  }
}
