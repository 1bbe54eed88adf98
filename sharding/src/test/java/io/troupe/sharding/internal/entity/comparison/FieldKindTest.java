package io.troupe.sharding.internal.entity.comparison;

import static io.troupe.sharding.internal.entity.comparison.FieldKind.CACHE;
import static io.troupe.sharding.internal.entity.comparison.FieldKind.GIVEN;
import static io.troupe.sharding.internal.entity.comparison.FieldKind.SELF_SET;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A repeat may reuse an object that has been read meanwhile. Reading is no change of a command. */
@SuppressWarnings({"FieldCanBeFinal", "UnusedVariable", "UnusedMethod"})
class FieldKindTest {
  private final FirstValues node = new FirstValues();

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
    protected String name = "heir";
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
      label = name.toUpperCase(Locale.ROOT);
      return label;
    }
  }

  /** Has the methods that Scala 2 makes for a private var. */
  private static final class OfScala implements Used {
    private long cents;
    private String label;

    private String label() {
      return label;
    }

    private void label_$eq(String value) {
      label = value;
    }

    @Override
    public Object use(String with) {
      return text();
    }

    String text() {
      if (label() == null) {
        label_$eq(cents + " cents");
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

  /** Has the form of Guava's {@code MediaType}, whose factories fill the cache too. */
  private static final class Media implements Used {
    private final String text;
    private Optional<String> charset;

    Media(String text) {
      this.text = text;
    }

    static Media withCharset(String charset) {
      Media media = new Media("text; " + charset);
      media.charset = Optional.of(charset);
      return media;
    }

    Optional<String> charset() {
      if (charset == null) {
        charset = Optional.of(text.substring(6));
      }
      return charset;
    }

    @Override
    public Object use(String with) {
      return charset();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Media media && text.equals(media.text);
    }

    @Override
    public int hashCode() {
      return text.hashCode();
    }
  }

  private static final class Flagged implements Used {
    private long cents;
    private boolean isValid;

    boolean validate() {
      if (cents >= 0) {
        isValid = true;
      }
      return isValid;
    }

    @Override
    public Object use(String with) {
      return validate();
    }
  }

  private static final class Urgent implements Used {
    private boolean isUrgent;

    Urgent markUrgent() {
      isUrgent = true;
      return this;
    }

    @Override
    public Object use(String with) {
      return markUrgent();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Urgent urgent && isUrgent == urgent.isUrgent;
    }

    @Override
    public int hashCode() {
      return Boolean.hashCode(isUrgent);
    }
  }

  /** Has an {@code equals} that ignores the amount, as an entity of JPA has. */
  private static final class WithId implements Used {
    private long id;
    private long cents;

    void clear() {
      cents = 0;
    }

    @Override
    public Object use(String with) {
      cents = with.length();
      return this;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof WithId it && id == it.id;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(id);
    }
  }

  private static final class Counter implements Used {
    private int pieces = 1;

    void addOne() {
      pieces++;
    }

    @Override
    public Object use(String with) {
      addOne();
      return this;
    }
  }

  /** Makes a part when it is first asked for it, and the caller fills the part. */
  private static final class WithPart implements Used {
    private Swap part;

    Swap part() {
      if (part == null) {
        part = new Swap();
      }
      return part;
    }

    @Override
    public Object use(String with) {
      return part().use(with);
    }
  }

  private static final class SetFromOutside implements Used {
    private long cents;

    void clear() {
      cents = 0;
    }

    @Override
    public Object use(String with) {
      return assign(this, with.length());
    }
  }

  /** Its {@code equals} says nothing of values, and a caller may replace the computed amount. */
  private static final class WithOverride implements Used {
    private long id;
    private long price;
    private Long cents;

    long cents() {
      if (cents == null) {
        cents = price;
      }
      return cents;
    }

    @Override
    public Object use(String with) {
      cents = (long) with.length();
      return this;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof WithOverride it && id == it.id;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(id);
    }
  }

  private static final class WithCheckedList implements Used {
    private boolean isClosed;
    private List<String> items;

    List<String> items() {
      if (isClosed) {
        throw new IllegalStateException();
      } else if (items == null) {
        items = new ArrayList<>();
      }
      return items;
    }

    @Override
    public Object use(String with) {
      return items().add(with);
    }
  }

  private static final class WithSizedPart implements Used {
    private int size;
    private Part part;

    Part part() {
      if (part == null) {
        part = new Part(size);
      }
      return part;
    }

    @Override
    public Object use(String with) {
      return part().names.add(with);
    }
  }

  private static final class Part {
    private final List<String> names;

    Part(int size) {
      names = new ArrayList<>(size);
    }
  }

  private static final class WithComputedValues implements Used {
    private long cents = 30;
    private BigDecimal amount;
    private Price price;
    private long sum;
    private boolean isSummed;

    private record Price(long cents) {}

    BigDecimal amount() {
      if (amount == null) {
        amount = new BigDecimal(cents);
      }
      return amount;
    }

    Price price() {
      if (price == null) {
        price = new Price(cents);
      }
      return price;
    }

    long sum() {
      if (!isSummed) {
        sum = 0;
        sum += cents;
        isSummed = true;
      }
      return sum;
    }

    @Override
    public Object use(String with) {
      return List.of(amount(), price(), sum());
    }
  }

  private static final class Approved implements Used {
    private long cents = 30;
    private long approvedCents;
    private String status;

    String approve() {
      if (status != null) {
        throw new IllegalStateException(status);
      }
      status = "approved";
      approvedCents = cents;
      return "approved " + approvedCents;
    }

    @Override
    public Object use(String with) {
      return approve();
    }
  }

  private static final class Discounted implements Used {
    private long cents = 30;
    private long discount;

    boolean applyCoupon() {
      discount = cents / 10;
      return true;
    }

    @Override
    public Object use(String with) {
      return applyCoupon();
    }
  }

  private static final class BoundedCounter implements Used {
    private int most = 10;
    private int pieces = 1;

    int addOne() {
      if (pieces < most) {
        pieces++;
      }
      return pieces;
    }

    @Override
    public Object use(String with) {
      return addOne();
    }
  }

  private static final class CounterOfScala implements Used {
    private int most = 10;
    private int pieces = 1;

    private int pieces() {
      return pieces;
    }

    private void pieces_$eq(int value) {
      pieces = value;
    }

    int addOne() {
      if (pieces() < most) {
        pieces_$eq(pieces() + 1);
      }
      return pieces();
    }

    @Override
    public Object use(String with) {
      return addOne();
    }
  }

  private static final class Chosen implements Used {
    private boolean isExpress;

    void clear() {
      isExpress = false;
    }

    @Override
    public Object use(String with) {
      if (!with.isEmpty()) {
        isExpress = true;
      }
      return this;
    }
  }

  private static final class Patched implements Used {
    private String name;

    void clear() {
      name = null;
    }

    @Override
    public Object use(String with) {
      name = with != null ? with : name;
      return this;
    }
  }

  private static long assign(SetFromOutside order, long cents) {
    order.cents = cents;
    return cents;
  }

  private static Arguments row(FieldKind kind, Supplier<Used> command) {
    return Arguments.of(command.get().getClass().getSimpleName(), kind, command);
  }

  static Stream<Arguments> commands() {
    return Stream.of(
        row(CACHE, WithMap::new),
        row(CACHE, Heir::new),
        row(CACHE, OfScala::new),
        row(CACHE, WithDefaults::new),
        row(CACHE, () -> new Media("text; utf-8")),
        row(CACHE, WithComputedValues::new),
        row(SELF_SET, StartingEmpty::new),
        row(SELF_SET, Approved::new),
        row(SELF_SET, Discounted::new),
        row(SELF_SET, Flagged::new),
        row(GIVEN, WithParameter::new),
        row(GIVEN, WithLastParameter::new),
        row(GIVEN, WithVariable::new),
        row(GIVEN, Sum::new),
        row(GIVEN, SetOnce::new),
        row(GIVEN, Swap::new),
        row(GIVEN, Fluent::new),
        row(GIVEN, Adder::new),
        row(GIVEN, Copied::new),
        row(GIVEN, Urgent::new),
        row(GIVEN, WithId::new),
        row(GIVEN, Counter::new),
        row(GIVEN, BoundedCounter::new),
        row(GIVEN, CounterOfScala::new),
        row(GIVEN, WithPart::new),
        row(GIVEN, WithCheckedList::new),
        row(GIVEN, WithSizedPart::new),
        row(GIVEN, WithOverride::new),
        row(GIVEN, Chosen::new),
        row(GIVEN, Patched::new),
        row(GIVEN, SetFromOutside::new));
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("commands")
  void a_use_changes_a_command_as_the_kind_of_its_fields_says(
      String name, FieldKind kind, Supplier<Used> commands) {
    Used reused = commands.get();
    Used fresh = commands.get();
    long first = valuesOf(reused, "key");

    reused.use("en");
    fresh.use("en");

    assertThat(valuesOf(reused, "key") == first).as("a reused " + name).isEqualTo(kind != GIVEN);
    assertThat(valuesOf(fresh, "key") == first).as("a fresh " + name).isEqualTo(kind == CACHE);
  }

  @Test
  void a_first_value_holds_only_for_its_key() {
    Flagged command = new Flagged();
    long first = valuesOf(command, "key");
    command.use("en");

    assertThat(valuesOf(command, "next key")).isNotEqualTo(first);
    assertThat(valuesOf(command, "key")).isEqualTo(first);
  }

  @Test
  void the_oldest_first_value_is_forgotten_when_there_are_too_many() {
    Flagged command = new Flagged();
    long first = valuesOf(command, "key 0");
    for (int key = 1; key <= FirstValues.MAX_FIELDS; key++) {
      valuesOf(command, "key " + key);
    }
    command.use("en");

    assertThat(valuesOf(command, "key 0")).isNotEqualTo(first);
    assertThat(valuesOf(command, "key 1")).isEqualTo(first);
  }

  @Test
  void a_field_with_a_default_counts_also_if_only_a_deserializer_sets_it() throws Exception {
    WithDefaults onFriday = new WithDefaults();
    WithDefaults.class.getDeclaredField("day").set(onFriday, DayOfWeek.FRIDAY);

    assertThat(valuesOf(onFriday, "key")).isNotEqualTo(valuesOf(new WithDefaults(), "key"));
  }

  @Test
  void a_field_that_is_set_in_a_copy_counts() {
    assertThat(valuesOf(new Copied().urgent(), "key")).isNotEqualTo(valuesOf(new Copied(), "key"));
  }

  private long valuesOf(Object command, String key) {
    return CommandValues.of(command, node.ofKey(key)).value();
  }
}
