package io.troupe.sharding.internal.entity.views;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.EntityPage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Finds entities by a text that a person has typed.
 *
 * @param type whose ids are searched; empty for whole persistence ids
 */
public record IdSearch(ViewReads reads, Optional<String> type) {

  /**
   * Returns up to {@code limit} persistence ids.
   *
   * @param first persistence ids that come before the others, if they match
   */
  public CompletionStage<Matches<String>> find(Spellings text, int limit, Set<String> first) {
    String prefix = type.map(it -> it + "|").orElse("");
    List<String> preferred =
        first.stream()
            .filter(it -> it.startsWith(prefix) && text.begin(it.substring(prefix.length())))
            .sorted()
            .toList();
    return text.in(from -> reads.firstId(type, from))
        .thenCompose(found ->
            Stages.all(found.beginnings().stream().map(it -> page(it, limit)))
                .thenApply(pages -> {
                  Stream<String> others =
                      pages.stream().flatMap(it -> it.ids().stream()).map(prefix::concat);
                  return new Matches<>(
                      Stream.concat(preferred.stream(), others).distinct().limit(limit).toList(),
                      found.beginnings(),
                      found.isComplete());
                }));
  }

  private CompletionStage<EntityPage> page(String beginning, int limit) {
    return type.isPresent()
        ? reads.entities(type.get(), beginning, /* onlyMended= */ false, limit, Optional.empty())
        : reads.persistenceIds(beginning, limit, Optional.empty());
  }
}
