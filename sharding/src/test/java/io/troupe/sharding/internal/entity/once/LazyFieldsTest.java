package io.troupe.sharding.internal.entity.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A repeat may reuse an object that has been read meanwhile. Reading is no change of a command. */
@SuppressWarnings({"FieldCanBeFinal", "UnusedVariable", "UnusedMethod"})
class LazyFieldsTest {
  private interface Used {
    Object use(String with);
  }

  private static final class WithParameter implements Used {
    private String label;

    @Override
    public Object use(String with) {
      if (label == null) {
        label = with.strip();
      }
      return label;
    }
  }

  private static final class WithLastParameter implements Used {
    private String language;
    private String label;

    @Override
    public Object use(String with) {
      if (!with.equals(language)) {
        label = with.strip();
        language = with;
      }
      return label;
    }
  }

  private static final class WithVariable implements Used {
    private String label;

    @Override
    public Object use(String with) {
      String known = label;
      if (known == null) {
        known = with.strip();
        label = known;
      }
      return known;
    }
  }

  private static final class StartingEmpty implements Used {
    private Optional<String> label = Optional.empty();
    private Long total = -1L;

    @Override
    public Object use(String with) {
      return label() + total();
    }

    String label() {
      label = label.or(() -> Optional.of("label"));
      return label.orElseThrow();
    }

    long total() {
      total = Math.abs(total);
      return total;
    }
  }

  private static final class WithMap implements Used {
    private Map<String, String> labelCache = new HashMap<>();

    @Override
    public Object use(String with) {
      return labelCache.computeIfAbsent(with, String::strip);
    }
  }

  private abstract static class Parent {
    protected String label;
  }

  private static final class Heir extends Parent implements Used {
    Heir() {}

    Heir(Heir other) {
      label = other.label;
    }

    @Override
    public Object use(String with) {
      return label();
    }

    String label() {
      label = "heir".toUpperCase(Locale.ROOT);
      return label;
    }
  }

  /** Has the methods that Scala 2 makes for a private var. */
  private static final class OfScala implements Used {
    private String label;

    private String label() {
      return label;
    }

    private void label_$eq(String value) {
      label = value;
    }

    @Override
    public Object use(String with) {
      if (label() == null) {
        label_$eq(with.strip());
      }
      return label();
    }
  }

  private static final class WithDefaults implements Used {
    private String currency;
    private DayOfWeek day;

    void setCurrency(String currency) {
      this.currency = currency;
    }

    String currency() {
      if (currency == null) {
        currency = "EUR";
      }
      return currency;
    }

    DayOfWeek day() {
      if (day == null) {
        day = DayOfWeek.MONDAY;
      }
      return day;
    }

    @Override
    public Object use(String with) {
      return currency() + day();
    }
  }

  private static final class Sum implements Used {
    private long cents;

    @Override
    public Object use(String with) {
      if (cents < 100) {
        cents += with.length();
      }
      return cents;
    }
  }

  private static final class SetOnce implements Used {
    private String name;

    @Override
    public Object use(String with) {
      if (name == null) {
        name = with;
      }
      return name;
    }
  }

  private static final class Swap implements Used {
    private String name;

    @Override
    public Object use(String with) {
      String before = name;
      name = with.strip();
      return before;
    }
  }

  private static final class Fluent implements Used {
    private String name;

    @Override
    public Object use(String with) {
      if (name == null) {
        name = with.strip();
      }
      return this;
    }
  }

  private static final class Adder implements Used {
    private List<String> items;

    @Override
    public Object use(String with) {
      if (items == null) {
        items = new ArrayList<>(4);
      }
      return items.add(with);
    }
  }

  private static final class Copied implements Used {
    private List<String> items = new ArrayList<>();
    private boolean isUrgent;

    Copied urgent() {
      Copied copy = new Copied();
      if (items != null) {
        copy.items = new ArrayList<>(items);
      }
      copy.isUrgent = true;
      return copy;
    }

    @Override
    public Object use(String with) {
      return items.add(with);
    }
  }

  static Stream<Used> caches() {
    return Stream.of(
        new WithParameter(),
        new WithLastParameter(),
        new WithVariable(),
        new StartingEmpty(),
        new WithMap(),
        new Heir(),
        new OfScala(),
        new WithDefaults());
  }

  static Stream<Used> contents() {
    return Stream.of(new Sum(), new SetOnce(), new Swap(), new Fluent(), new Adder(), new Copied());
  }

  @ParameterizedTest
  @MethodSource("caches")
  void a_cache_that_is_filled_leaves_the_command_as_it_was(Used command) {
    assertThat(isChangedByUse(command)).as(command.getClass().getSimpleName()).isFalse();
  }

  @ParameterizedTest
  @MethodSource("contents")
  void a_method_that_keeps_what_it_is_given_changes_the_command(Used command) {
    assertThat(isChangedByUse(command)).as(command.getClass().getSimpleName()).isTrue();
  }

  @Test
  void a_field_with_a_default_counts_also_if_only_a_deserializer_sets_it() throws Exception {
    WithDefaults onFriday = new WithDefaults();
    WithDefaults.class.getDeclaredField("day").set(onFriday, DayOfWeek.FRIDAY);

    assertThat(CommandValues.of(onFriday).values())
        .isNotEqualTo(CommandValues.of(new WithDefaults()).values());
  }

  @Test
  void a_field_that_is_set_in_a_copy_counts() {
    assertThat(CommandValues.of(new Copied().urgent()).values())
        .isNotEqualTo(CommandValues.of(new Copied()).values());
  }

  private static boolean isChangedByUse(Used command) {
    long before = CommandValues.of(command).values();
    command.use("en");
    return CommandValues.of(command).values() != before;
  }
}
