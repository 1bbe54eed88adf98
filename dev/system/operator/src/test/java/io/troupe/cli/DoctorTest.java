package io.troupe.cli;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.management.TroupeManagement;
import io.troupe.rig.Jobs;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testing.DirectoriesOnDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The doctor on real nodes. Its verdict on this machine and this JVM is accepted, whatever it is.
 */
class DoctorTest {

  private static final String OF_MACHINE =
      "unsafe-file-system, too-few-open-files, serial-collector, too-many-cores, too-little-memory";

  private static final String PRODUCTION =
      NodeSettings.SERVER + "troupe.management.doctor.accept = [" + OF_MACHINE + "]\n";

  /** The nodes share the test's JVM, which no orderly stop may end. */
  private static final String EXITS =
      """
      pekko.coordinated-shutdown.reason-overrides {
        "org.apache.pekko.actor.CoordinatedShutdown$ClusterDowningReason$".exit-jvm = on
      }
      """;

  @TempDir(factory = DirectoriesOnDisk.class)
  Path directory;

  private static String addressOf(ActorSystem<?> node) {
    return "127.0.0.1:" + get(TroupeManagement.get(node).address()).orElseThrow().getPort();
  }

  private static List<String> codes(String address, String list) {
    try {
      return new ObjectMapper()
          .readTree(Ran.at(address, "doctor", "--json").out())
          .path(list)
          .findValuesAsText("code");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void await(String address, String list, String... codes) {
    until(list + " has " + List.of(codes), () -> codes(address, list), List.of(codes)::equals);
  }

  @Test
  @Tag("ci")
  void a_laptop_is_not_nagged() {
    try (Rig cluster = Rig.of(1).start()) {
      assertThat(Ran.at(addressOf(cluster.system()), "doctor").done()).contains("not judged");
    }
  }

  @Test
  @Tag("full")
  void each_finding_has_its_fix_and_goes_with_it_and_none_changes_health() throws Exception {
    try (Rig cluster = Rig.of(3, directory.resolve("data")).settings(PRODUCTION).startUnready()) {
      begin(cluster);
      String at = addressOf(cluster.system("node-1"));
      await(at, "unchecked", "too-few-racks");
      await(at, "findings", "no-backup", "no-backup-schedule", "no-exit-jvm");
      Ran doctor = Ran.at(at, "doctor");
      doctor.failed(1);
      assertThat(doctor.out())
          .contains(
              "no-exit-jvm (warning) on node-1, node-2, node-3",
              "to do: set `pekko.coordinated-shutdown.exit-jvm = on`",
              "too-few-racks (could not look)");
      Ran.at(at, "status", "--check").done();
      until(
          "the metric counts the finding",
          () -> metricsOf(at),
          lines ->
              lines.stream()
                  .anyMatch(it -> it.matches("troupe_doctor_findings.*\"no-backup\".* 1.0")));

      cluster.stop("node-3");
      await(at, "unchecked", "node-not-reporting", "too-few-racks");
      cluster.start("node-3", mended("a") + "troupe.sharding.down-after = 11s");
      until(
          "the doctor names the setting",
          () -> Ran.at(at, "doctor").out(),
          text ->
              text.contains(
                  "troupe.sharding.down-after is 10s on [node-1, node-2], but 11s on [node-3]"));

      restartAll(cluster, "a", "a", "b");
      await(addressOf(cluster.system("node-1")), "findings", "too-few-racks");
      restartAll(cluster, "a", "c", "b");
      String again = addressOf(cluster.system("node-1"));
      await(again, "findings");
      await(again, "unchecked");
      assertThat(Ran.at(again, "doctor").done()).contains("no findings on node-1, node-2, node-3");
    }
  }

  private static void begin(Rig cluster) {
    List<ShardingAdmin> admins = cluster.systems().stream().map(ShardingAdmin::get).toList();
    Jobs.done(admins.getFirst().init());
    cluster.awaitReady();
  }

  private String mended(String rack) {
    return EXITS
        + "troupe.sharding { rack = %s, backup { target = \"%s\", interval = 1s } }\n"
            .formatted(rack, directory.resolve("backups").toUri());
  }

  /** An empty store gets no backup, so this also stores an event. */
  private void restartAll(Rig cluster, String... racks) {
    cluster.running().forEach(cluster::kill);
    for (int i = 0; i < racks.length; i++) {
      Accounts.init(cluster.startUnready("node-" + (i + 1), mended(racks[i])));
    }
    cluster.awaitReady();
    Accounts.deposit(cluster.system("node-1"), "anna", 1);
  }

  private static List<String> metricsOf(String address) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/metrics")).build();
    return get(HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString()))
        .body()
        .lines()
        .toList();
  }

  @Test
  @Tag("full")
  void an_accepted_code_is_shown_and_does_not_count_and_a_misspelt_one_is_refused() {
    String accepted =
        "troupe.management.doctor.accept = [%s, no-backup, no-backup-schedule, no-exit-jvm]"
            .formatted(OF_MACHINE);
    try (Rig cluster =
        Rig.of(1, directory).settings(NodeSettings.SERVER + accepted).startUnready()) {
      begin(cluster);
      assertThat(Ran.at(addressOf(cluster.system()), "doctor").done())
          .contains("accepted: no-exit-jvm", "no findings");
    }
    Config misspelt = ConfigFactory.parseString("troupe.management.doctor.accept = [no-bakup]");
    assertThatThrownBy(() -> Troupe.check("test", ConfigFactory.load(misspelt)))
        .hasMessageContainingAll("troupe.management.doctor.accept", "no-bakup", "no-backup");
  }
}
