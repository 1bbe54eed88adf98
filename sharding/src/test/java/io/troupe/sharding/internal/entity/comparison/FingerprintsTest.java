package io.troupe.sharding.internal.entity.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.SendKey;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;

class FingerprintsTest {
  private record Order(Object content) {}

  private record Refund(Object content) {}

  @SuppressWarnings({"FieldCanBeFinal", "UnusedVariable"})
  private static final class Bean {
    private String seat;
    private int memoizedSize;

    Bean(String seat, int memoizedSize) {
      this.seat = seat;
      this.memoizedSize = memoizedSize;
    }
  }

  private static long of(Object content) {
    return Fingerprints.of(new Order(content)).stable();
  }

  @Test
  void commands_with_other_values_differ() {
    List<Object> contents =
        List.of(
            30,
            300,
            "a",
            "b",
            true,
            List.of(1, 2),
            List.of(2, 1),
            Map.of("a", 1),
            Map.of("a", 2),
            new byte[] {1, 0},
            new byte[] {0, 31},
            new Bean("A1", 0),
            new Bean("B7", 0),
            "s3://b/temp/a",
            "s3://b/temp/b",
            new long[] {7},
            new Order(1),
            new Refund(1),
            scala.Option.apply(9),
            LocalDate.EPOCH,
            LocalDate.MAX,
            CollectionConverters.asScala(List.of(5, 6)).toList());

    assertThat(contents.stream().map(FingerprintsTest::of)).doesNotHaveDuplicates();
    assertThat(Fingerprints.of(new Refund(30)).stable()).isNotEqualTo(of(30));
  }

  @Test
  void what_a_repeat_has_anew_makes_no_difference() {
    assertThat(of(Instant.EPOCH)).isEqualTo(of(Instant.MAX));
    assertThat(of("pekko://a@b:1/temp/$a")).isEqualTo(of("pekko://a@b:1/temp/$b"));
    assertThat(of(new BigDecimal("1.50"))).isEqualTo(of(new BigDecimal("1.5")));
    assertThat(of(new Bean("A1", -1))).isEqualTo(of(new Bean("A1", 4)));
    assertThat(of(new Object())).isEqualTo(of(new Object()));
    assertThat(of(new LinkedHashSet<>(List.of(1, 2))))
        .isEqualTo(of(new LinkedHashSet<>(List.of(2, 1))));
  }

  @SuppressWarnings({"FieldCanBeFinal", "UnusedVariable"})
  private static final class Labelled {
    private final int cents;
    private String label;

    Labelled(int cents, String label) {
      this.cents = cents;
      this.label = label;
    }
  }

  @Test
  void what_can_change_after_a_command_was_made_makes_no_difference() {
    CommandKey message =
        CommandKey.newBuilder().setSend(SendKey.newBuilder().setSender("ä")).build();
    long before = of(message);
    assertThat(message.getSend().getSenderBytes().size())
        .isEqualTo(2); // keeps the bytes in place of the text

    assertThat(of(message))
        .isEqualTo(before)
        .isNotEqualTo(
            of(CommandKey.newBuilder().setSend(SendKey.newBuilder().setSender("b")).build()));
    assertThat(of(new Labelled(1, null)))
        .isEqualTo(of(new Labelled(1, "one")))
        .isNotEqualTo(of(new Labelled(2, null)));
    assertThat(of(new AtomicInteger(1))).isEqualTo(of(new AtomicInteger(2)));
  }

  @Test
  void objects_that_refer_to_one_another_are_not_read_once_for_each_path() {
    AtomicInteger reads = new AtomicInteger();
    List<Order> all = new ArrayList<>();
    List<Order> counted =
        new AbstractList<>() {
          @Override
          public Order get(int index) {
            reads.incrementAndGet();
            return all.get(index);
          }

          @Override
          public int size() {
            return all.size();
          }
        };
    IntStream.range(0, 100).forEach(i -> all.add(new Order(counted)));

    of(counted);

    assertThat(reads).hasValueLessThan(3 * 100 * 100);
  }

  /** Receipts hold fingerprints, so a later release must compute the same. */
  @Test
  void the_hash_never_changes() {
    assertThat(of(Map.of("a", List.of(1L, new Refund("b"))))).isEqualTo(724184867791679334L);
    assertThat(
            Fingerprints.of(new Order(Map.of("a", List.of(new AtomicLong(1), new Refund("b")))))
                .fingerprint())
        .isEqualTo(724184867791679334L);
  }
}
