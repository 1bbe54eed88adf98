package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.internal.base.ViewKeys;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ViewKeyTest {
  private static final UUID ID = UUID.fromString("f81d4fae-7dec-11d0-a765-00a0c91e6bf6");
  private static final LocalDate DAY = LocalDate.of(2030, 1, 31);

  private enum Status {
    OPEN {
      @Override
      public String toString() {
        return "still open";
      }
    }
  }

  @Test
  void the_usual_classes_have_bytes_that_never_change() {
    Stream<Object> parts =
        Stream.of(
            Status.OPEN,
            org.apache.pekko.NotUsed.notUsed(),
            scala.math.BigDecimal.RoundingMode$.MODULE$.UP(),
            true,
            'a',
            ID,
            DAY,
            YearMonth.from(DAY),
            LocalDateTime.parse("2030-01-31T12:00:00.5"),
            OffsetDateTime.parse("2030-01-31T13:00:00.5+01:00"),
            ZonedDateTime.parse("2030-01-31T13:00:00.5+01:00[Europe/Berlin]"),
            Year.of(2030),
            LocalTime.NOON,
            Duration.ofSeconds(-1));

    assertThat(Path.of("src/test/resources/golden/view-keys.txt"))
        .hasContent(parts.map(it -> it + " " + hexOf(it)).collect(Collectors.joining("\n")));
  }

  private static String hexOf(Object part) {
    return HexFormat.of().formatHex(ViewKeys.encode(ViewKey.of(part).parts()).toByteArray());
  }

  @Test
  void keys_are_in_the_order_of_their_values_and_enums_in_that_of_their_names() {
    for (List<?> ascending :
        List.<List<?>>of(
            List.of(false, true),
            List.of(DayOfWeek.FRIDAY, DayOfWeek.MONDAY),
            List.of(new UUID(0, 9), new UUID(0, 10), new UUID(0, -1), new UUID(1, 0), ID),
            List.of(
                LocalDate.MIN, LocalDate.of(-1, 1, 1), DAY, DAY.plusYears(8_000), LocalDate.MAX),
            List.of(LocalDateTime.MIN, DAY.atStartOfDay(), LocalDateTime.MAX),
            List.of(Duration.ofDays(-1), Duration.ZERO, Duration.ofNanos(1)))) {
      assertThat(ascending.stream().map(part -> ViewKey.of(part)).toList())
          .isSorted()
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void the_parts_are_read_as_they_were_given() {
    ViewKey key = ViewKey.of(Status.OPEN, true, ID, DAY);

    assertThat(List.of(key.constant(0, Status.class), key.flag(1), key.uuid(2), key.date(3)))
        .isEqualTo(List.of(Status.OPEN, true, ID, DAY));
    assertThatThrownBy(() -> key.flag(0)).hasMessageContaining("is no boolean");
  }

  @Test
  void other_parts_are_refused_with_advice() {
    assertThatThrownBy(() -> ViewKey.of(BigDecimal.ONE)).hasMessageContaining("such as cents");
    assertThatThrownBy(() -> ViewKey.of(scala.Option.empty())).hasMessageContaining("scala.None");
    assertThatThrownBy(() -> ViewKey.of(Duration.ofDays(200_000))).hasMessageContaining("seconds");
  }
}
