package io.troupe.sharding.internal.entity.views;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.proto.views.Listing;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Counts the rows of one part, step by step. */
final class CountedRows {
  private ViewKeys.Range rest;
  private long count;

  private CountedRows(ViewKeys.Range range) {
    this.rest = range;
  }

  /** Returns the number of rows that all parts have in a range. */
  static CompletionStage<Long> sum(List<MergedPage.Part> parts, ViewKeys.Range range, Steps steps) {
    return Stages.all(parts.stream().map(part -> new CountedRows(range).count(part, steps)))
        .thenApply(counts -> counts.stream().mapToLong(Long::longValue).sum());
  }

  private CompletionStage<Long> count(MergedPage.Part part, Steps steps) {
    return steps
        .repeat(() -> part.read(rest, ViewLimits.MAX_PAGE).thenApply(this::add))
        .thenApply(ended -> count);
  }

  private boolean add(Listing listing) {
    count += listing.getCount();
    rest = new ViewKeys.Range(ViewKeys.after(listing.getCompleteTo()), rest.until());
    return listing.hasCompleteTo();
  }
}
