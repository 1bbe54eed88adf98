package io.troupe.sharding.internal.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;

class StateComparisonTest {
  /** Has no equals. */
  private static final class Box {
    private final Object content;

    Box(Object content) {
      this.content = content;
    }

    @Override
    public String toString() {
      return "box of " + content;
    }
  }

  private record Pair(Object first, Object second) {}

  private static Optional<String> difference(Object source, Object troupe) {
    return StateComparison.ofMove(Map.of()).firstDifference(source, troupe);
  }

  @Test
  void a_number_is_compared_in_every_kind_of_container() {
    List<Function<Integer, Object>> containers =
        List.of(
            Box::new,
            n -> new int[] {0, n},
            n -> new Pair(new byte[] {1}, new Box(n)),
            n -> List.of(new Box(n)),
            n -> new ArrayDeque<>(List.of(n)),
            n -> Set.of(new Box(7), new Box(n), new Box(8)),
            n -> Map.of("key", new Box(n)),
            n -> Map.of(new Box(7), n, new Box(8), 0),
            n -> Optional.of(new Box(n)),
            n -> new AtomicLong(n),
            n -> new StringBuilder().append(n),
            n -> new Box(BigDecimal.valueOf(n)),
            n -> new Box(Instant.ofEpochSecond(n)),
            n -> new Box(Thread.State.values()[n]),
            n -> scala.Option.apply(new Box(n)),
            n -> CollectionConverters.asScala(List.of(new Box(n))).toList(),
            n -> CollectionConverters.asScala(List.of(new Box(7), new Box(n))).toSet(),
            n -> CollectionConverters.asScala(Map.of("key", new Box(n))),
            n -> {
              List<Object> cycle = new ArrayList<>();
              cycle.addAll(List.of(new Box(cycle), n));
              return cycle;
            });
    for (int at = 0; at < containers.size(); at++) {
      Function<Integer, Object> with = containers.get(at);
      assertThat(difference(with.apply(1), with.apply(1))).as("container %d", at).isEmpty();
      assertThat(difference(with.apply(1), with.apply(2))).as("container %d", at).isPresent();
    }
  }

  /** Stands for Jackson's annotation, which is known by its name. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface JsonIgnore {}

  /** Jackson leaves a field out if its getter has the annotation. */
  static final class Cached {
    private final int cache;
    private final boolean fresh;
    private final int count;

    Cached(int cache, int count) {
      this.cache = cache;
      this.fresh = cache == 0;
      this.count = count;
    }

    @JsonIgnore
    int getCache() {
      return cache;
    }

    @JsonIgnore
    boolean isFresh() {
      return fresh;
    }

    int getCount() {
      return count;
    }
  }

  private static Optional<String> storedDifference(Object written, Object read) {
    return StateComparison.ofStored(Map.of(), "before", "after").firstDifference(written, read);
  }

  @Test
  void a_stored_state_may_lack_the_fields_whose_getters_are_ignored() {
    assertThat(storedDifference(new Cached(1, 1), new Cached(0, 1))).isEmpty();
    assertThat(storedDifference(new Cached(1, 1), new Cached(0, 2)))
        .contains("state.count is 1 before and 2 after");
  }

  /** Jackson reads a list into a field of the type Collection. */
  @Test
  void a_set_that_was_read_as_a_list_has_no_order() {
    for (List<Integer> list : List.of(List.of(1, 2), List.of(2, 1))) {
      assertThat(storedDifference(Set.of(1, 2), list)).isEmpty();
      assertThat(storedDifference(list, Set.of(1, 2))).isEmpty();
    }
    assertThat(storedDifference(Set.of(1, 2), List.of(1, 3))).isPresent();
    assertThat(storedDifference(Set.of(1, 2), List.of(1, 2, 2))).isPresent();
  }

  @Test
  void a_difference_is_named_by_its_path() {
    assertThat(difference(new Box(Map.of("tea", List.of(1))), new Box(Map.of("tea", List.of(2)))))
        .contains("state.content[tea][0] is 1 in the source and 2 in Troupe");
    assertThat(difference(List.of(1), List.of(1, 2)))
        .contains("the size of state is 1 in the source and 2 in Troupe");
    assertThat(difference(Set.of(1), Set.of(1, 2))).contains("state has 2 only in Troupe");
    assertThat(difference(Set.of(1, 2), Set.of(1))).contains("state has 2 only in the source");
    assertThat(difference(1, 1L).orElseThrow()).contains("Integer", "Long");
  }

  @Test
  void what_cannot_be_read_needs_a_comparison_of_the_user() {
    Box source = new Box(new Random(1));
    Box troupe = new Box(new Random(2));

    assertThatThrownBy(() -> difference(source, troupe))
        .hasMessageContainingAll("state.content", "java.util.Random", "withComparison");
    assertThat(
            StateComparison.ofMove(Map.of(Random.class, (a, b) -> true))
                .firstDifference(source, troupe))
        .isEmpty();
  }
}
