package io.troupe.sharding;

import java.util.List;
import java.util.Optional;

/**
 * A page of a {@link View}. Only the last page has fewer rows than its limit.
 *
 * @param next the cursor for {@link ViewQuery#after}; empty on the last page. It is safe in a URL,
 *     and is not secret: it contains the key and the entity of the page's last row
 * @param <V> the value of a row
 */
public record ViewPage<V>(List<ViewRow<V>> rows, Optional<String> next) {
  public ViewPage {
    rows = List.copyOf(rows);
  }
}
