package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.export.StagedPlace;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.List;

/** Puts the events of one id into the {@link Spool}, many at a time. Not thread-safe. */
public final class EventPages {
  private static final int BYTES_IN_PAGE = 64 << 10;

  private final Spool spool;
  private final List<StagedPlace> places = new ArrayList<>();
  private final History.Builder page = History.newBuilder();
  private long bytes;
  private long first;
  private long last;
  private boolean hasGap;

  public EventPages(Spool spool) {
    this.spool = spool;
  }

  public void add(EventRecord event) {
    long number = event.getEvent().getSequenceNr();
    if (number <= last) {
      throw new RefusedIdException("its event " + last + " is followed by " + number);
    }
    hasGap |= last > 0 && number > last + 1;
    first = first == 0 ? number : first;
    last = number;
    page.addEvents(event);
    bytes += event.getSerializedSize();
    if (bytes >= BYTES_IN_PAGE) {
      endPage();
    }
  }

  private void endPage() {
    if (page.getEventsCount() > 0) {
      places.add(spool.add(BackupRecord.newBuilder().setHistory(page), last));
      page.clear();
      bytes = 0;
    }
  }

  /** Returns the number of the first event; 0 if there is none. */
  public long first() {
    return first;
  }

  public long last() {
    return last;
  }

  public boolean hasGap() {
    return hasGap;
  }

  public List<StagedPlace> end() {
    endPage();
    return places;
  }
}
