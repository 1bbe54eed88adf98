package io.troupe.sharding.internal.entity.views;

import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import troupe.shaded.protobuf.ByteString;

/**
 * Fills a page from several ordered parts, such as the shards. Entities are spread evenly, so each
 * part is first asked only for a little more than its share. Those that may have more to give are
 * asked again.
 */
final class MergedPage {

  /** A part gives so many rows beyond twice its share, so that a second round is rare. */
  private static final int SPARE_ROWS = 6;

  /** Lists some rows in the order of the request. */
  @FunctionalInterface
  interface Part {
    CompletionStage<Listing> read(ViewKeys.Range range, int limit);
  }

  private final PageRequest request;
  private final Comparator<ByteString> order;
  private final List<KeyedValue> rows = new ArrayList<>();

  /** The parts that may have more for this page, each with what is left to ask it. */
  private final Map<Part, PageRequest> open = new LinkedHashMap<>();

  private MergedPage(PageRequest request) {
    this.request = request;
    this.order = request.order();
  }

  static CompletionStage<MergedRows> read(List<Part> parts, PageRequest request, Steps steps) {
    MergedPage page = new MergedPage(request);
    parts.forEach(part -> page.open.put(part, request));
    return steps.repeat(page::round).thenApply(ended -> page.result());
  }

  /** One row more than the limit shows that the page is not the last. */
  private int wanted() {
    return request.limit() + 1;
  }

  private CompletionStage<Boolean> round() {
    int limit = Math.min(wanted(), 2 * wanted() / open.size() + SPARE_ROWS);
    Map<Part, CompletableFuture<Listing>> answers = new LinkedHashMap<>();
    open.forEach(
        (part, rest) -> answers.put(part, part.read(rest.rest(), limit).toCompletableFuture()));
    return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> merge(answers));
  }

  private boolean merge(Map<Part, CompletableFuture<Listing>> answers) {
    answers.values().forEach(answer -> rows.addAll(answer.join().getRowsList()));
    rows.sort(Comparator.comparing(KeyedValue::getKey, order));
    rows.subList(Math.min(wanted(), rows.size()), rows.size()).clear();
    open.clear();
    answers.forEach((part, answer) -> {
      Listing listing = answer.join();
      if (listing.hasCompleteTo() && hasRoomAfter(listing.getCompleteTo())) {
        open.put(part, request.after(listing.getCompleteTo()));
      }
    });
    return !open.isEmpty();
  }

  private boolean hasRoomAfter(ByteString key) {
    return rows.size() < wanted() || order.compare(key, rows.get(rows.size() - 1).getKey()) < 0;
  }

  private MergedRows result() {
    int limit = request.limit();
    return rows.size() > limit
        ? new MergedRows(rows.subList(0, limit), Optional.of(rows.get(limit - 1).getKey()))
        : new MergedRows(rows, Optional.empty());
  }
}
