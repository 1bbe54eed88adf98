package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.copy.CopiedJournals;
import io.troupe.sharding.internal.proto.copy.CopiedSlices;
import io.troupe.sharding.internal.proto.copy.SliceEnd;
import io.troupe.sharding.internal.proto.store.Slices;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.persistence.query.TimestampOffset;

/** Lets a query by slices go on from a timestamp of a copied journal. See {@link CopiedOffsets}. */
public final class SliceOffsets {
  /** The section of the module that prefers a stored timestamp to any later offset of Troupe. */
  public static final String R2DBC_STORE = "pekko.projection.r2dbc.offset-store";

  private SliceOffsets() {}

  /**
   * Returns the offset of this store that stands for an offset of a copied journal.
   *
   * @throws IllegalArgumentException if events of these slices after that offset were copied, if a
   *     projection with that offset had skipped some, or if none of the type was copied
   */
  public static long translate(CopiedJournals journals, Slices slices, TimestampOffset offset) {
    String type = slices.getEntityType();
    CopiedSlices copied =
        journals.getJournalsMap().values().stream()
            .filter(journal -> journal.containsSlices(type))
            .map(journal -> journal.getSlicesOrThrow(type))
            .max(Comparator.comparingLong(CopiedSlices::getHere))
            .orElseThrow(() ->
                Names.refused(
                    "entity type",
                    type,
                    "was not copied from the tables of R2DBC, so a TimestampOffset belongs to"
                        + " another journal; use NoOffset or a Sequence from this one"));
    Optional<Instant> missed =
        copied.getThereMap().entrySet().stream()
            .filter(slice -> slices.getMin() <= slice.getKey() && slice.getKey() <= slices.getMax())
            .map(Map.Entry::getValue)
            .filter(end -> !hasReached(offset, end))
            .map(SliceOffsets::timeOf)
            .max(Comparator.naturalOrder());
    if (missed.isPresent()) {
      throw Names.refused(
          "entity type",
          type,
          ("was copied up to %s in the slices %s to %s of another journal, but this reader has only"
               + " reached an earlier event, of %s: let it catch up on that journal, or give it a"
               + " later time to skip the events between, or clear its offset to read all")
              .formatted(missed.get(), slices.getMin(), slices.getMax(), offset.timestamp()));
    }
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, offset.timestamp());
    if (copied.getSkippedMap().entrySet().stream()
        .anyMatch(it ->
            slices.getMin() <= it.getKey()
                && it.getKey() <= slices.getMax()
                && micros <= it.getValue())) {
      throw Names.refused(
          "entity type",
          type,
          ("has late events in the slices %s to %s of another journal, which a projection had not"
                  + " handled when it was stopped at %s: let it catch up on that journal and copy"
                  + " again, or give it a later time to skip them, or clear its offset to read all")
              .formatted(slices.getMin(), slices.getMax(), offset.timestamp()));
    }
    return copied.getHere();
  }

  /** An offset names the events of its own time that were seen. If it names none, all count. */
  private static boolean hasReached(TimestampOffset offset, SliceEnd end) {
    if (!offset.timestamp().equals(timeOf(end))) {
      return offset.timestamp().isAfter(timeOf(end));
    }
    Map<String, Long> seen = offset.getSeen();
    return seen.isEmpty()
        || seen.entrySet().stream()
            .anyMatch(it ->
                it.getKey().hashCode() == end.getIdHash() && it.getValue() >= end.getSequenceNr());
  }

  private static Instant timeOf(SliceEnd end) {
    return Instant.EPOCH.plus(end.getMicros(), ChronoUnit.MICROS);
  }
}
