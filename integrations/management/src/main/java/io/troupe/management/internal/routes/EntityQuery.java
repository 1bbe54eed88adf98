package io.troupe.management.internal.routes;

import io.troupe.management.spi.Call;
import io.troupe.sharding.EntityPage;
import io.troupe.sharding.spi.StoredViews;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Asks for a page of ids with a prefix.
 *
 * @param type empty for whole persistence ids
 */
record EntityQuery(Optional<String> type, String prefix, int limit, Optional<String> after) {

  static EntityQuery of(Call call, int limit) {
    Optional<String> prefix = call.parameter("prefix");
    return new EntityQuery(
        prefix.isPresent() && call.parameter("type").isEmpty()
            ? Optional.empty()
            : Optional.of(Parameters.required(call, "type")),
        prefix.orElse(""),
        limit,
        call.parameter("after"));
  }

  CompletionStage<EntityPage> read(StoredViews views) {
    return type.isPresent()
        ? views.entities(type.get(), prefix, limit, after)
        : views.persistenceIds(prefix, limit, after);
  }

  List<String> persistenceIdsIn(EntityPage page) {
    return page.ids().stream().map(id -> type.map(it -> it + "|" + id).orElse(id)).toList();
  }
}
