package io.troupe.sharding.internal.entity.views;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewKeys.Range;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finds the rows of one view by texts that a person has typed. A view declares no kinds for its
 * keys, so single rows tell whether a text is meant as a number, a time or a text. A stage fails
 * with an {@link IllegalArgumentException} if the view has only keys of another kind. Thread-safe.
 */
public final class KeySearch {
  private final ViewReads reads;
  private final String view;
  private final Collection<String> types;

  public KeySearch(ViewReads reads, String view, Collection<String> types) {
    this.reads = reads;
    this.view = view;
    this.types = types;
  }

  /**
   * Returns up to {@code limit} rows whose keys begin with a text. Whole matches of the first part
   * come first, and backwards: where a time follows in the key, these are the newest.
   */
  public CompletionStage<List<KeyedValue>> find(String text, int limit) {
    List<CompletionStage<MergedRows>> pages = new ArrayList<>();
    for (TypedPart meaning : TypedPart.meaningsOf(List.of(), text)) {
      if (meaning.key().get(0) instanceof String) {
        Range whole = ViewKeys.prefix(meaning.key());
        pages.add(read(whole, true, limit));
        pages.add(read(new Range(whole.until(), meaning.range().until()), false, limit));
      } else {
        pages.add(read(meaning.range(), true, limit));
      }
    }
    return Stages.all(pages.stream())
        .thenApply(all -> all.stream().flatMap(it -> it.rows().stream()).limit(limit).toList())
        .thenCompose(rows ->
            rows.isEmpty()
                ? beginningWith(List.of(text)).thenApply(isOfRightKind -> rows)
                : CompletableFuture.completedStage(rows));
  }

  /** Returns the rows whose keys have these parts, of which the last is only a beginning. */
  public CompletionStage<Range> beginningWith(List<String> texts) {
    CompletionStage<TypedPart> known =
        CompletableFuture.completedStage(new TypedPart(List.of(), ViewKeys.prefix(List.of())));
    for (String text : texts) {
      known = known.thenCompose(it -> choose(TypedPart.meaningsOf(it.key(), text), text));
    }
    return known.thenApply(TypedPart::range);
  }

  /** Fails if a part of a key has a kind that no row has in its place. */
  public CompletionStage<?> checkKinds(List<Object> key) {
    CompletionStage<?> checked = CompletableFuture.completedStage(true);
    for (int size = 1; size <= key.size(); size++) {
      TypedPart part = new TypedPart(key.subList(0, size), ViewKeys.prefix(key.subList(0, size)));
      String text = String.valueOf(key.get(size - 1));
      checked = checked.thenCompose(before -> choose(List.of(part), text));
    }
    return checked;
  }

  /** Chooses the first meaning of a kind that the view has. Without any row, each is as good. */
  private CompletionStage<TypedPart> choose(List<TypedPart> meanings, String text) {
    TypedPart first = meanings.get(0);
    return firstKeyIn(ViewKeys.ofKind(first.key()))
        .thenCompose(found -> {
          if (found.isPresent()) {
            return CompletableFuture.completedStage(first);
          }
          return meanings.size() > 1
              ? choose(meanings.subList(1, meanings.size()), text)
              : refuseIfOtherKind(first, text);
        });
  }

  private CompletionStage<TypedPart> refuseIfOtherKind(TypedPart meaning, String text) {
    int index = meaning.key().size() - 1;
    return firstKeyIn(ViewKeys.longerThan(meaning.key().subList(0, index)))
        .thenApply(other -> {
          if (other.isEmpty()) {
            return meaning;
          }
          throw Names.refused(
              "key",
              text,
              "does not fit: part %d of this view's keys is %s"
                  .formatted(index + 1, kindOf(other.get().get(index))));
        });
  }

  private static String kindOf(Object part) {
    return switch (part) {
      case Instant _ -> "a time, such as 2030-01-31 or 2030-01-31T12:00:00Z";
      case Long _ -> "a whole number, such as 42";
      default -> "a text";
    };
  }

  private CompletionStage<Optional<List<Object>>> firstKeyIn(Range range) {
    return read(range, false, 1)
        .thenApply(
            page -> page.rows().stream().findFirst().map(it -> ViewKeys.decode(it.getKey()).key()));
  }

  private CompletionStage<MergedRows> read(Range range, boolean isDescending, int limit) {
    return reads.rows(view, types, new PageRequest(range, isDescending, limit, Optional.empty()));
  }
}
