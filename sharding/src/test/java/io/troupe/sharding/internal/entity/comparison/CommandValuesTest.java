package io.troupe.sharding.internal.entity.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.CommandComparison;
import io.troupe.sharding.internal.proto.rows.CommandDigest;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.SendKey;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/** The rule of {@code CommandComparison.byFields}, within one release. */
@SuppressWarnings({"FieldCanBeFinal", "UnusedVariable", "UnusedMethod", "JdkObsolete"})
class CommandValuesTest {
  private enum Colour {
    RED,
    GREEN
  }

  private record Pay(Object first, Object second) {}

  private record Refund(Object first, Object second) {}

  private static final class Bean {
    private Object cacheKey;
    private Object hash;

    Bean with(Object cacheKey, Object hash) {
      this.cacheKey = cacheKey;
      this.hash = hash;
      return this;
    }
  }

  private static class Mixed {
    final Object notes;
    Object cents;

    Mixed(Object notes, Object cents) {
      this.notes = notes;
      this.cents = cents;
    }
  }

  /** Fills its other fields when it is read. */
  private static final class Labelled extends Mixed {
    private String label;
    private boolean isLabelled;
    private List<Object> extras;
    private transient int reads;

    Labelled(Object notes, Object cents) {
      super(notes, cents);
    }

    List<Object> extras() {
      if (extras == null) {
        extras = new ArrayList<>();
      }
      return extras;
    }

    String label() {
      reads++;
      if (!isLabelled) {
        label = "with " + extras().size() + " extras";
        isLabelled = true;
      }
      return label;
    }
  }

  /** Changes itself in methods that are no getters. */
  private static final class Checked {
    private final Object notes;
    private Object cents;
    private boolean isValid;
    private List<Object> lines;
    private long size = -1;

    Checked(Object notes, Object cents) {
      this.notes = notes;
      this.cents = cents;
    }

    void setCents(Object cents) {
      this.cents = cents;
    }

    void validate() {
      isValid = true;
    }

    void prepare() {
      lines = new ArrayList<>(List.of(notes, cents));
    }

    void measure() {
      setSize(List.of(notes, cents).size());
    }

    private void setSize(long size) {
      this.size = size;
    }
  }

  /** Has the fields and methods that Scala makes for a case class with a var and a lazy val. */
  private static final class CaseClass implements scala.Product {
    private final Object value;
    private Object variable;
    private String text;
    private volatile boolean bitmap$0;

    CaseClass(Object value, Object variable) {
      this.value = value;
      this.variable = variable;
    }

    private String text$lzycompute() {
      text = "of " + productArity();
      bitmap$0 = true;
      return text;
    }

    @Override
    public int productArity() {
      return 2;
    }

    @Override
    public Object productElement(int index) {
      return index == 0 ? value : variable;
    }

    @Override
    public boolean canEqual(Object other) {
      return other instanceof CaseClass;
    }
  }

  /** Makes the command of a seed. Another {@code noise} makes an equal command in another way. */
  private static final class Generator {
    private final Random shape;
    private final Random noise;
    private final int changedLeaf;
    private int leaves;

    /** Each lets an object of the command change itself. */
    private final List<Runnable> uses = new ArrayList<>();

    /** Each is a caller's change of an object of the command. */
    private final List<Runnable> changes = new ArrayList<>();

    Generator(long seed, long noise, int changedLeaf) {
      this.shape = new Random(seed);
      this.noise = new Random(seed * 31 + noise);
      this.changedLeaf = changedLeaf;
    }

    Object command() {
      return new Pay(checked(value(shape.nextInt(12)), 0), Instant.ofEpochMilli(noise.nextInt()));
    }

    private Object leaf() {
      boolean isChanged = leaves++ == changedLeaf;
      long n = 2L * shape.nextInt(1_000) + (isChanged ? 1 : 0);
      return switch (shape.nextInt(15)) {
        case 0 -> n;
        case 1 -> n / 4.0;
        case 2 -> "text " + n;
        case 3 -> isChanged;
        case 4 -> isChanged ? Colour.RED : Colour.GREEN;
        case 5 -> BigDecimal.valueOf(n).setScale(noise.nextInt(3));
        case 6 -> new UUID(1, n);
        case 7 -> LocalDate.ofEpochDay(n);
        case 8 -> new byte[] {1, (byte) n};
        case 9 -> URI.create("urn:order:" + n);
        case 10 -> OptionalLong.of(n);
        case 11 -> FiniteDuration.fromNanos(Duration.ofSeconds(n).toNanos());
        case 12 -> scala.math.BigInt.apply(n);
        case 13 -> Optional.ofNullable(isChanged ? "" : null);
        default -> new Pay(isChanged ? List.of() : null, 0);
      };
    }

    private Object value(int depth) {
      if (depth == 0) {
        return leaf();
      }
      Object a = value(depth - 1);
      Object b = value(shape.nextInt(Math.min(depth, 3)));
      List<Object> shuffled = new ArrayList<>(List.of(new Pay(1, a), new Pay(2, b)));
      Collections.shuffle(shuffled, noise);
      return switch (shape.nextInt(19)) {
        case 0 -> new Pay(a, b);
        case 1 -> new Bean().with(a, b);
        case 2 -> mixed(a, b);
        case 3 -> read(new Labelled(a, b));
        case 4 -> read(new CaseClass(a, b));
        case 5 -> noise.nextBoolean() ? List.of(a, b) : new LinkedList<>(List.of(a, b));
        case 6 -> new LinkedHashSet<>(shuffled);
        case 7 -> mapOf(shuffled);
        case 8 -> Map.of(a, b);
        case 9 -> new Object[] {a, Optional.of(b)};
        case 10 -> new ArrayDeque<>(List.of(a, b));
        case 11 -> CollectionConverters.asScala(List.of(a, b)).toVector();
        case 12 -> CollectionConverters.asScala(shuffled).toSet();
        case 13 -> CollectionConverters.asScala(mapOf(shuffled));
        case 14 -> new scala.Tuple3<>(a, scala.Option.apply(b), 0);
        case 15, 16, 17 -> checked(a, b);
        default -> new scala.util.Right<>(new scala.Tuple2<>(a, b));
      };
    }

    private Mixed mixed(Object notes, Object cents) {
      Mixed mixed = new Mixed(notes, cents);
      changes.add(() -> mixed.cents = "changed");
      return mixed;
    }

    private Checked checked(Object notes, Object cents) {
      Checked checked = new Checked(notes, cents);
      uses.addAll(List.of(checked::validate, checked::prepare, checked::measure));
      changes.add(() -> checked.setCents("changed"));
      return checked;
    }

    private static Map<Object, Object> mapOf(List<Object> pairs) {
      Map<Object, Object> map = new LinkedHashMap<>();
      pairs.forEach(it -> map.put(((Pay) it).first(), ((Pay) it).second()));
      return map;
    }

    /** A handler may have read the object of an earlier ask. */
    private Object read(Object value) {
      if (noise.nextBoolean()) {
        assertThat(
                value instanceof Labelled it ? it.label() : ((CaseClass) value).text$lzycompute())
            .isNotEmpty();
      }
      return value;
    }
  }

  private static boolean isRefused(Object first, Object later) {
    return isRefused(first, () -> {}, later);
  }

  private record Booking(String guest, Object when) {}

  /** Has the fields of Joda's dates, and of a delegated property of Kotlin. */
  static final class Stay {
    volatile long millis = 1;
    final Object nights$delegate = 2;
  }

  @Test
  void the_fields_that_are_left_out_are_named() {
    for (Object when :
        List.of(
            Date.from(Instant.EPOCH),
            new Timestamp(1),
            Calendar.getInstance(),
            ByteBuffer.allocate(1),
            PersistenceId.ofUniqueId("a"),
            List.of(Instant.EPOCH))) {
      assertThat(CommandComparison.fieldsLeftOut(new Booking("anna", when)))
          .containsExactly(Booking.class.getName() + ".when");
    }
    assertThat(CommandComparison.fieldsLeftOut(new Booking("anna", new Stay())))
        .containsExactly(
            Stay.class.getName() + ".millis", Stay.class.getName() + ".nights$delegate");
    assertThat(CommandComparison.fieldsLeftOut(new Booking("anna", 7))).isEmpty();
  }

  @SuppressWarnings({"serial", "unused"})
  private static final class Basket extends ArrayList<String> {
    private final String currency = "EUR";
    private final List<String> coupons = List.of();
  }

  @SuppressWarnings({"serial", "unused"})
  private static final class Prices extends HashMap<String, Integer> {
    private final String currency = "EUR";
  }

  @SuppressWarnings("unused")
  private static final class Lines extends AbstractList<String> {
    private final List<String> content = List.of();
    private final int page = 1;

    @Override
    public String get(int index) {
      return content.get(index);
    }

    @Override
    public int size() {
      return content.size();
    }
  }

  @Test
  void the_fields_that_a_collection_has_beside_its_elements_are_named_as_left_out() {
    assertThat(CommandComparison.fieldsLeftOut(new Booking("anna", new Basket())))
        .containsExactly(Basket.class.getName() + ".coupons", Basket.class.getName() + ".currency");
    assertThat(CommandComparison.fieldsLeftOut(new Booking("anna", new Prices())))
        .containsExactly(Prices.class.getName() + ".currency");
    assertThat(CommandComparison.fieldsLeftOut(new Booking("anna", new Lines())))
        .containsExactly(Lines.class.getName() + ".page");
    assertThat(CommandComparison.fieldsLeftOut(new Booking("anna", new ArrayList<>()))).isEmpty();
  }

  private static boolean isRefused(Object first, Runnable between, Object later) {
    FirstValues.OfKey node = new FirstValues().ofKey("key");
    CommandDigest stored = CommandDigests.ofFields(first, node);
    between.run();
    return CommandDigests.differ(
        stored,
        CommandDigests.ofFields(later, node),
        later,
        node,
        CommandValuesTest.class.getClassLoader());
  }

  @Test
  void equal_values_are_a_repeat_and_one_changed_value_is_refused() {
    long firstSeed = Long.getLong("seed", 0);
    for (long seed = firstSeed; seed < firstSeed + 300; seed++) {
      Generator original = new Generator(seed, 1, -1);
      Object first = original.command();
      int leaf = new Random(seed).nextInt(original.leaves);

      assertThat(isRefused(first, new Generator(seed, 2, -1).command()))
          .as("an equal command of seed %s is refused", seed)
          .isFalse();
      assertThat(isRefused(first, new Generator(seed, 2, leaf).command()))
          .as("a changed command of seed %s is refused", seed)
          .isTrue();
    }
  }

  @Test
  void a_reused_object_may_change_itself_but_neither_a_fresh_one_nor_its_caller_may() {
    long firstSeed = Long.getLong("seed", 0);
    for (long seed = firstSeed; seed < firstSeed + 300; seed++) {
      Random random = new Random(seed);
      Generator reused = new Generator(seed, 1, -1);
      Generator fresh = new Generator(seed, 2, -1);
      Object command = reused.command();
      Object other = fresh.command();
      Runnable use =
          () -> reused.uses.stream().filter(it -> random.nextBoolean()).forEach(Runnable::run);
      Runnable change = reused.changes.get(random.nextInt(reused.changes.size()));

      assertThat(isRefused(command, fresh.uses.get(random.nextInt(fresh.uses.size())), other))
          .as("a fresh command of seed %s with another value is refused", seed)
          .isTrue();
      assertThat(isRefused(command, use, command))
          .as("a used command of seed %s is refused", seed)
          .isFalse();
      assertThat(isRefused(command, change, command))
          .as("a command of seed %s that its caller has changed is refused", seed)
          .isTrue();
    }
  }

  @Test
  void a_field_counts_beside_a_final_one() {
    assertThat(isRefused(new Mixed(List.of("gift"), 30), new Mixed(List.of("gift"), 60))).isTrue();
  }

  @Test
  void values_in_other_places_or_classes_differ() {
    Labelled withExtra = new Labelled(1, 2);
    withExtra.extras().add("wrapping");
    Stream<Object> commands =
        Stream.of(
            new Pay(1, 2),
            new Pay(2, 1),
            new Pay("1", 2),
            new Pay(null, ""),
            new Pay("", null),
            new Refund(1, 2),
            new Labelled(1, 2),
            withExtra,
            Map.of(1, 2),
            Map.of(2, 1),
            List.of(List.of(1), List.of(2)),
            List.of(List.of(1, 2), List.of()),
            new scala.util.Left<>(1),
            new scala.util.Right<>(1));

    assertThat(commands.map(it -> CommandValues.of(it, new FirstValues().ofKey("key")).value()))
        .doesNotHaveDuplicates();
  }

  @Test
  void what_is_made_anew_or_filled_later_makes_no_difference() {
    assertThat(isRefused("pekko://a@b:1/temp/$a", "pekko://a@b:1/temp/$b")).isFalse();
    assertThat(isRefused(new AtomicInteger(1), new AtomicInteger(2))).isFalse();
  }

  @Test
  void a_protobuf_message_is_compared_by_its_content_however_it_was_read() {
    CommandKey read = sendOf("ä");
    assertThat(read.toByteArray()).hasSize(read.getSend().getSenderBytes().size() + 4);
    assertThat(read.hashCode()).isNotZero();

    assertThat(isRefused(sendOf("ä"), read)).isFalse();
    assertThat(isRefused(sendOf("b"), read)).isTrue();
  }

  private static CommandKey sendOf(String sender) {
    return CommandKey.newBuilder().setSend(SendKey.newBuilder().setSender(sender)).build();
  }

  @Test
  void objects_that_form_a_cycle_or_a_long_chain_are_compared() {
    assertThat(isRefused(cycle(1), cycle(1))).isFalse();
    assertThat(isRefused(cycle(1), cycle(2))).isTrue();

    Object chain = 0;
    for (int i = 0; i < 50_000; i++) {
      chain = new Pay(chain, chain);
    }
    assertThat(isRefused(new Pay(1, chain), new Pay(2, chain))).isTrue();
  }

  private static Object cycle(int cents) {
    List<Object> all = new ArrayList<>();
    IntStream.range(0, 100).forEach(i -> all.add(new Mixed(all, cents)));
    return all;
  }
}
