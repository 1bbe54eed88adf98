package io.troupe.management.internal.routes;

import io.troupe.sharding.spi.StoredViews;
import java.util.List;

/**
 * A row of a view.
 *
 * @param key its parts as texts, as JavaScript would round large numbers
 */
record RowView(List<String> key, String persistenceId, PayloadView payload) {

  /** Runs the application's serializers. */
  static List<RowView> of(List<StoredViews.Row> rows, PayloadViews payloads) {
    return rows.stream()
        .map(it ->
            new RowView(
                it.key().stream().map(String::valueOf).toList(),
                it.persistenceId(),
                payloads.item(it.value())))
        .toList();
  }
}
