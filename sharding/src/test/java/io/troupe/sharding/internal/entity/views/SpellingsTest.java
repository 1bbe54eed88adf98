package io.troupe.sharding.internal.entity.views;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SpellingsTest {
  private int seeks;

  private Spellings.Found find(String typed, Collection<String> stored) {
    NavigableSet<String> list =
        new TreeSet<>((a, b) -> Arrays.compare(a.codePoints().toArray(), b.codePoints().toArray()));
    list.addAll(stored);
    seeks = 0;
    return new Spellings(typed)
        .in(from -> {
          seeks++;
          return CompletableFuture.completedStage(Optional.ofNullable(list.ceiling(from)));
        })
        .toCompletableFuture()
        .join();
  }

  private static String text(Random random, String alphabet, int length) {
    return random
        .ints(length, 0, alphabet.length())
        .mapToObj(at -> alphabet.substring(at, at + 1))
        .collect(Collectors.joining());
  }

  @Test
  void the_typed_spelling_comes_first_and_then_the_others() {
    List<String> names =
        List.of(" Clara Schmidt", "CLARA  SCHMIDT-Ott", "Clara Schmitz", "clara schmidt");

    assertThat(find("\u00a0clara schmidt\n", names).beginnings())
        .containsExactly("clara schmidt", " Clara Schmidt", "CLARA  SCHMIDT");
    assertThat(find("clara\tschmitz", names).beginnings()).containsExactly("Clara Schmitz");
    assertThatIllegalArgumentException().isThrownBy(() -> new Spellings(" \u00a0"));
  }

  @Test
  void the_case_of_other_alphabets_is_forgiven() {
    List<String> names = List.of("İsmail Işık", "Νίκος", "Émile", "Ольга", "\uD801\uDC00");

    assertThat(List.of("ismail işik", "ΝΊΚΟΣ", "émile", "ОЛЬГА", "\uD801\uDC28"))
        .flatMap(it -> find(it, names).beginnings())
        .isEqualTo(names);
  }

  @Test
  void the_seeks_find_what_a_scan_finds() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      List<String> stored =
          Stream.generate(() -> text(random, "aAbB c", random.nextInt(7))).limit(25).toList();
      String typed = "a" + text(random, "Ab c", random.nextInt(3));
      String plain = typed.replace(" ", "").toLowerCase(Locale.ROOT);

      Spellings.Found found = find(typed, stored);

      assertThat(found.isComplete()).as("seed %d", seed).isTrue();
      assertThat(stored.stream().filter(it -> found.beginnings().stream().anyMatch(it::startsWith)))
          .as("seed %d", seed)
          .containsExactlyElementsOf(
              stored.stream()
                  .filter(it -> it.replace(" ", "").toLowerCase(Locale.ROOT).startsWith(plain))
                  .toList());
    }
  }

  @Test
  void many_ids_take_few_seeks() {
    Random random = new Random(1);
    List<String> ids =
        Stream.generate(() -> text(random, "0123456789abcdef", 32)).limit(20_000).toList();

    assertThat(find(ids.getFirst().toUpperCase(Locale.ROOT), ids).beginnings())
        .containsExactly(ids.getFirst());
    assertThat(seeks).isLessThan(15);
  }

  @Test
  void a_search_that_ends_at_its_limit_says_so_and_still_has_the_typed_text() {
    Random random = new Random(1);
    List<String> ids = Stream.generate(() -> text(random, "aA", 12)).limit(1_000).toList();

    Spellings.Found found = find("aaaaaa", ids);

    assertThat(found.isComplete()).isFalse();
    assertThat(found.beginnings()).startsWith("aaaaaa").hasSize(Spellings.MAX_SPELLINGS + 1);
  }
}
