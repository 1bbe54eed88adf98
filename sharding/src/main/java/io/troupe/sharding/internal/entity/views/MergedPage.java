package io.troupe.sharding.internal.entity.views;

import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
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

  /** Asks all parts for the same rows, in their order. That may cost less than to ask each. */
  @FunctionalInterface
  interface AllParts {
    List<CompletionStage<Listing>> read(ViewKeys.Range range, int limit);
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
    return read(
        parts,
        (range, limit) -> parts.stream().map(it -> it.read(range, limit)).toList(),
        request,
        steps);
  }

  /** Does the same, with another way to ask the parts for the first time. */
  static CompletionStage<MergedRows> read(
      List<Part> parts, AllParts all, PageRequest request, Steps steps) {
    MergedPage page = new MergedPage(request);
    parts.forEach(part -> page.open.put(part, request));
    return page.await(all.read(request.rest(), page.limitOfPart()))
        .thenCompose(
            goesOn -> goesOn ? steps.repeat(page::round) : CompletableFuture.completedStage(false))
        .thenApply(_ -> page.result());
  }

  /** One row more than the limit shows that the page is not the last. */
  private int wanted() {
    return request.limit() + 1;
  }

  private int limitOfPart() {
    return Math.min(wanted(), 2 * wanted() / open.size() + SPARE_ROWS);
  }

  private CompletionStage<Boolean> round() {
    int limit = limitOfPart();
    return await(
        open.entrySet().stream().map(it -> it.getKey().read(it.getValue().rest(), limit)).toList());
  }

  /** Takes a listing of each open part, in their order, and says whether a part is still open. */
  private CompletionStage<Boolean> await(List<CompletionStage<Listing>> listings) {
    Iterator<CompletionStage<Listing>> next = listings.iterator();
    Map<Part, CompletableFuture<Listing>> answers = new LinkedHashMap<>();
    open.keySet().forEach(part -> answers.put(part, next.next().toCompletableFuture()));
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
