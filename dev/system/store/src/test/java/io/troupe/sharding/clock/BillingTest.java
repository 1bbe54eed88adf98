package io.troupe.sharding.clock;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.LoggedWarnings;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ViewRow;
import io.troupe.sharding.Views;
import io.troupe.sharding.clock.Billing.Mail;
import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole service on a test's clock. The first test is that of docs/build/testkit.md. */
@Tag("full")
class BillingTest {
  static final String SETTINGS =
      """
      pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      """;
  private static final Instant JANUARY_31 = Instant.parse("2030-01-31T09:00:00Z");

  private final List<Mail> mails = new CopyOnWriteArrayList<>();

  @Test
  void a_subscription_is_billed_twelve_times_in_a_year(@TempDir Path directory) {
    try (TestCluster cluster =
        TestCluster.in(directory)
            .size(1)
            .at(Instant.parse("2030-01-31T09:00:00Z"))
            .settings(SETTINGS)
            .onStart(system -> Billing.start(system, mails))
            .start()) {
      subscribe(cluster, "anna");

      cluster.timePasses(Duration.ofDays(365));

      assertThat(mails).hasSize(12);
      assertThat(totals(cluster)).containsExactly(12 * 900L);
    }
  }

  @Test
  void each_month_has_its_own_time_and_nothing_warns_of_the_jumps(@TempDir Path directory) {
    try (TestCluster cluster =
        billing(directory, 1, JANUARY_31)
            .systemName("year")
            .settings("troupe.sharding.replicas = 1")
            .start()) {
      subscribe(cluster, "anna");
      cluster.timePasses(Duration.ZERO);
      try (LoggedWarnings warnings = new LoggedWarnings("year")) {
        cluster.timePasses(ofDays(365));

        assertThat(mails).isEqualTo(mailsOfAYearFrom(JANUARY_31));
        assertThat(cluster.clock().instant()).isEqualTo("2031-01-31T09:00:00Z");
        assertThat(ShardingAdmin.get(cluster.system("node-1")).health().orElseThrow().problems())
            .isEmpty();
        assertThat(warnings.lines()).isEmpty();
      }
    }
  }

  /** Offsets follow no clock before 2026. */
  @Test
  void a_year_in_the_past_goes_on_after_a_kill_and_in_a_new_cluster(@TempDir Path directory) {
    Instant start = Instant.parse("2021-01-31T09:00:00Z");
    Instant reached;
    try (TestCluster cluster = billing(directory, 1, start).systemName("past").start()) {
      subscribe(cluster, "anna");
      cluster.timePasses(ofDays(100));
      cluster.kill("node-1");
      cluster.start("node-1");
      cluster.timePasses(ofDays(100));
      reached = cluster.clock().instant();
    }
    try (LoggedWarnings warnings = new LoggedWarnings("past");
        TestCluster cluster = billing(directory, 1, reached).systemName("past").start()) {
      cluster.timePasses(ofDays(165));

      assertThat(mails).isEqualTo(mailsOfAYearFrom(start));
      assertThat(warnings.lines()).noneMatch(line -> line.contains("projection"));
    }
  }

  @Test
  void timers_are_late_and_not_skipped_if_time_passes_in_an_outage(@TempDir Path directory) {
    try (TestCluster cluster = billing(directory, 1, JANUARY_31).start()) {
      subscribe(cluster, "anna");
      cluster.stop("node-1");
      cluster.timePasses(ofDays(70));
      cluster.start("node-1");

      cluster.timePasses(Duration.ofMinutes(1));

      assertThat(mails)
          .extracting(Mail::day)
          .containsExactly(LocalDate.of(2030, 4, 11), LocalDate.of(2030, 4, 11));
    }
  }

  @Test
  void three_nodes_bill_a_year_while_one_is_lost_for_months(@TempDir Path directory) {
    try (TestCluster cluster = billing(directory, 3, JANUARY_31).start()) {
      List<String> customers = List.of("anna", "ben", "cleo", "dan", "eve");
      customers.forEach(customer -> subscribe(cluster, customer));

      cluster.timePasses(ofDays(100));
      cluster.kill("node-2");
      cluster.timePasses(ofDays(100));
      cluster.start("node-2");
      cluster.timePasses(ofDays(165));

      assertThat(totals(cluster)).hasSameSizeAs(customers).containsOnly(12 * 900L);
      assertThat(mails.stream().map(Mail::day).distinct())
          .isEqualTo(mailsOfAYearFrom(JANUARY_31).stream().map(Mail::day).toList());
      assertThat(mails).hasSizeGreaterThanOrEqualTo(12 * customers.size());
    }
  }

  private TestCluster.Builder billing(Path directory, int size, Instant start) {
    return TestCluster.in(directory)
        .size(size)
        .at(start)
        .settings(SETTINGS)
        .onStart(system -> Billing.start(system, mails));
  }

  private static List<Mail> mailsOfAYearFrom(Instant start) {
    return IntStream.rangeClosed(1, 12)
        .mapToObj(LocalDate.ofInstant(start, ZoneOffset.UTC)::plusMonths)
        .map(day -> new Mail(day, day.atStartOfDay(ZoneOffset.UTC).toInstant()))
        .toList();
  }

  private static void subscribe(TestCluster cluster, String customer) {
    get(
        ReplicatedSharding.get(cluster.system("node-1"))
            .entityRefOnce(Billing.SUBSCRIPTION, customer)
            .<Done>ask(Billing.Subscribe::new, PATIENCE));
  }

  private static List<Long> totals(TestCluster cluster) {
    return get(Views.get(cluster.system("node-1")).read(Billing.TOTALS.all())).rows().stream()
        .map(ViewRow::value)
        .toList();
  }
}
