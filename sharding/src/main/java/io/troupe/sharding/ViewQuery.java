package io.troupe.sharding;

import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.entity.views.Cursors;
import io.troupe.sharding.internal.entity.views.PageRequest;
import io.troupe.sharding.internal.entity.views.ViewNames;
import java.util.Optional;

/**
 * Some rows of a {@link View}, ordered by key, then by the type and the id of their entity. Without
 * further calls it asks for the first 100, ascending. Immutable.
 *
 * @param <V> the value of a row
 */
public final class ViewQuery<V> {

  private static final int DEFAULT_LIMIT = 100;

  private final View<V> view;
  private final PageRequest request;

  ViewQuery(View<V> view, ViewKeys.Range range) {
    this(view, new PageRequest(range, false, DEFAULT_LIMIT, Optional.empty()));
  }

  private ViewQuery(View<V> view, PageRequest request) {
    this.view = view;
    this.request = request;
  }

  /** Returns this query with the largest key first. */
  public ViewQuery<V> descending() {
    return new ViewQuery<>(view, request.descending());
  }

  /**
   * Returns this query with another size of a page. A stream reads pages of that size, too.
   *
   * @throws IllegalArgumentException unless the size is from 1 to 1,000
   */
  public ViewQuery<V> limit(int rows) {
    return new ViewQuery<>(view, request.withLimit(rows));
  }

  /**
   * Returns this query for the rows that follow a page.
   *
   * @param cursor the {@link ViewPage#next} of that page; it is valid for ever, on any node
   * @throws IllegalArgumentException if the cursor is damaged, or is of another view or version
   */
  public ViewQuery<V> after(String cursor) {
    return new ViewQuery<>(view, request.after(Cursors.ofView(ViewNames.of(view)).decode(cursor)));
  }

  View<V> view() {
    return view;
  }

  PageRequest request() {
    return request;
  }
}
