package io.troupe.sharding;

import java.util.List;
import java.util.Optional;

/**
 * A page of the ids of a type's entities. Only the last page has fewer ids than its limit.
 *
 * @param next the cursor of the next page, which is safe in a URL; empty on the last page
 */
public record EntityPage(List<String> ids, Optional<String> next) {
  public EntityPage {
    ids = List.copyOf(ids);
  }
}
