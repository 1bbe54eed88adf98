package io.troupe.sharding.internal.entity.views;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The beginnings that a typed text stands for: its characters in any case, with any spaces between
 * them. They are found in an ordered list without an index. Each seek lands on a stored text, which
 * tells the next place where a spelling could be. Immutable.
 */
public final class Spellings {
  static final int MAX_SEEKS = 100;
  static final int MAX_SPELLINGS = 16;

  /** No change of case leads to these letters from all their other forms. */
  private static final String RARE_FORMS = "İıςẞ";

  /**
   * The spellings that a list has.
   *
   * @param beginnings the typed one first, if the list has it; none begins with another
   * @param isComplete false if the list may have further ones
   */
  record Found(List<String> beginnings, boolean isComplete) {}

  private final String typed;

  /** For each typed character that is no space, its forms. */
  private final List<int[]> forms;

  /** The plain space, and any other space that was typed. */
  private final int[] spaces;

  /**
   * @throws IllegalArgumentException if the text has only spaces
   */
  public Spellings(String text) {
    this.typed = text.replaceAll("^[\\s\\p{Z}]+|[\\s\\p{Z}]+$", "");
    this.forms =
        typed.codePoints().filter(it -> !isSpace(it)).mapToObj(Spellings::formsOf).toList();
    this.spaces = (" " + typed).codePoints().filter(Spellings::isSpace).distinct().toArray();
    if (forms.isEmpty()) {
      throw new IllegalArgumentException(
          "the text has only spaces: give the beginning of an id or a key");
    }
  }

  private static boolean isSpace(int character) {
    return Character.isWhitespace(character) || Character.isSpaceChar(character);
  }

  private static int folded(int character) {
    return Character.toLowerCase(Character.toUpperCase(character));
  }

  private static int[] formsOf(int character) {
    int small = folded(character);
    return IntStream.concat(
            IntStream.of(character, small, Character.toUpperCase(small)),
            RARE_FORMS.chars().filter(it -> folded(it) == small))
        .distinct()
        .toArray();
  }

  /** Returns the text without the spaces around it. */
  String typed() {
    return typed;
  }

  /** Returns whether a text begins with a spelling. */
  boolean begin(String stored) {
    return follow(stored).beginning().isPresent();
  }

  /**
   * Finds the spellings in a list that is ordered by code points.
   *
   * @param seek gives the first text of the list that is not below a given one
   */
  CompletionStage<Found> in(Function<String, CompletionStage<Optional<String>>> seek) {
    return goOn(seek, follow("").next(), new ArrayList<>(), MAX_SEEKS);
  }

  private CompletionStage<Found> goOn(
      Function<String, CompletionStage<Optional<String>>> seek,
      Optional<String> from,
      List<String> found,
      int seeks) {
    if (from.isEmpty() || seeks == 0 || found.size() == MAX_SPELLINGS) {
      // Whatever the limits, the text is found as it was typed.
      if (found.remove(typed) || from.isPresent()) {
        found.addFirst(typed);
      }
      return CompletableFuture.completedStage(new Found(List.copyOf(found), from.isEmpty()));
    }
    return seek.apply(from.get())
        .thenCompose(stored -> {
          Optional<Place> place = stored.map(this::follow);
          place.flatMap(Place::beginning).ifPresent(found::add);
          return goOn(seek, place.flatMap(Place::next), found, seeks - 1);
        });
  }

  /**
   * The place of a stored text among the spellings.
   *
   * @param beginning its spelling, if it has one
   * @param next no other spelling lies between the stored text and this one; empty if none follows
   */
  private record Place(Optional<String> beginning, Optional<String> next) {}

  private Place follow(String stored) {
    Optional<String> next = Optional.empty();
    int at = 0;
    for (int matched = 0; matched < forms.size(); ) {
      int character = at < stored.length() ? stored.codePointAt(at) : -1;
      int[] wanted = forms.get(matched);
      OptionalInt higher =
          IntStream.concat(IntStream.of(wanted), IntStream.of(spaces))
              .filter(it -> it > character)
              .min();
      if (higher.isPresent()) {
        next = Optional.of(stored.substring(0, at) + Character.toString(higher.getAsInt()));
      }
      if (IntStream.of(wanted).anyMatch(it -> it == character)) {
        matched++;
      } else if (IntStream.of(spaces).noneMatch(it -> it == character)) {
        return new Place(Optional.empty(), next);
      }
      at += Character.charCount(character);
    }
    return new Place(Optional.of(stored.substring(0, at)), next);
  }
}
