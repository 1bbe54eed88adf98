package io.troupe.sharding.internal.entity.views;

import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewKeys.Range;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Finds the rows of one view by texts that a person has typed. A view declares no kinds for its
 * keys, so single rows tell whether a text is meant as a number, a time or a text. A stage fails
 * with an {@link IllegalArgumentException} if the view has only keys of another kind. Thread-safe.
 */
public final class KeySearch {
  /** A search looks through so many matches for the rows of preferred entities. */
  private static final int MAX_VISITED = 5_000;

  private static final int PAGE_ROWS = 250;

  private final ViewReads reads;
  private final String view;
  private final Collection<String> types;

  public KeySearch(ViewReads reads, String view, Collection<String> types) {
    this.reads = reads;
    this.view = view;
    this.types = types;
  }

  /**
   * Returns up to {@code limit} rows whose keys begin with a text, and none if the keys are of
   * another kind. Whole matches of the first part come first, and backwards: where a time follows
   * in the key, these are the newest.
   *
   * @param first persistence ids whose rows come before all others
   */
  public CompletionStage<Matches<KeyedValue>> find(Spellings text, int limit, Set<String> first) {
    return text.in(this::firstTextFrom)
        .thenCompose(found -> {
          Walk walk = new Walk(limit, first);
          TypedPart.meaningsOf(List.of(), text.typed().toUpperCase(Locale.ROOT)).stream()
              .filter(it -> !(it.key().getFirst() instanceof String))
              .forEach(it -> walk.add(it.range(), true));
          List<List<Object>> keys = found.beginnings().stream().map(List::<Object>of).toList();
          keys.forEach(key -> walk.add(ViewKeys.prefix(key), true));
          keys.forEach(key ->
              walk.add(
                  new Range(ViewKeys.prefix(key).until(), ViewKeys.textPrefix(key).until()),
                  false));
          return walk.goOn()
              .thenApply(isWhole ->
                  new Matches<>(walk.rows(), found.beginnings(), isWhole && found.isComplete()));
        });
  }

  private CompletionStage<Optional<String>> firstTextFrom(String text) {
    List<Object> key = List.of(text);
    return firstKeyIn(new Range(ViewKeys.textPrefix(key).from(), ViewKeys.ofKind(key).until()))
        .thenApply(found -> found.map(it -> (String) it.getFirst()));
  }

  /** Reads ranges of matches, until no further row could be among the shown ones. */
  private final class Walk {
    private final Deque<PageRequest> pages = new ArrayDeque<>();
    private final List<KeyedValue> preferred = new ArrayList<>();
    private final List<KeyedValue> others = new ArrayList<>();
    private final int limit;
    private final Set<String> first;
    private final boolean prefersSome;
    private int visited;

    private Walk(int limit, Set<String> first) {
      this.limit = limit;
      this.first = first;
      this.prefersSome =
          types.stream().anyMatch(type -> first.stream().anyMatch(id -> id.startsWith(type + "|")));
    }

    private void add(Range range, boolean isDescending) {
      pages.add(
          new PageRequest(range, isDescending, prefersSome ? PAGE_ROWS : limit, Optional.empty()));
    }

    /** Gives false if it has stopped at {@link #MAX_VISITED}. */
    private CompletionStage<Boolean> goOn() {
      boolean isDone = pages.isEmpty() || (prefersSome ? preferred : others).size() >= limit;
      if (isDone || visited >= MAX_VISITED) {
        return CompletableFuture.completedStage(isDone);
      }
      PageRequest request = pages.remove();
      return reads
          .rows(view, types, request)
          .thenCompose(page -> {
            page.rows().forEach(this::visit);
            page.next().map(request::after).ifPresent(pages::addFirst);
            return goOn();
          });
    }

    private void visit(KeyedValue row) {
      visited++;
      List<KeyedValue> kept =
          first.contains(ViewKeys.decode(row.getKey()).persistenceId()) ? preferred : others;
      if (kept.size() < limit) {
        kept.add(row);
      }
    }

    private List<KeyedValue> rows() {
      return Stream.concat(preferred.stream(), others.stream()).limit(limit).toList();
    }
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
    return reads
        .rows(view, types, new PageRequest(range, false, 1, Optional.empty()))
        .thenApply(
            page -> page.rows().stream().findFirst().map(it -> ViewKeys.decode(it.getKey()).key()));
  }
}
