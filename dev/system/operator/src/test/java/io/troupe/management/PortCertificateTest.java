package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;

import io.troupe.rig.Rig;
import io.troupe.rig.TlsKeys;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** I114 on the management port. */
@Tag("full")
class PortCertificateTest {

  @TempDir Path directory;

  private void install(String name, String times) throws IOException {
    TlsKeys.generate(
        directory, "-alias key -dname CN=%1$s -keystore %1$s.p12 %2$s".formatted(name, times));
    Files.move(
        directory.resolve(name + ".p12"),
        directory.resolve("port.p12"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private static void awaitFindings(Rig cluster, String... codes) {
    until(
        "health has the findings " + List.of(codes),
        () ->
            ShardingAdmin.get(cluster.system()).health().orElseThrow().findings().stream()
                .filter(it -> it.summary().contains("management port"))
                .map(Finding::code)
                .sorted()
                .toList(),
        List.of(codes)::equals);
  }

  @Test
  void health_names_the_end_of_the_certificate_and_a_renewal_that_cannot_work() throws IOException {
    install("expired", "-startdate -2d -validity 1");
    String settings =
        """
        troupe.management.server = on
        pekko.management.http.port = 0
        troupe.management.tls { key-store = "%s/port.p12", key-store-password = %s }
        """
            .formatted(directory, TlsKeys.PASSWORD);
    try (Rig cluster = Rig.of(1).settings(settings).start()) {
      awaitFindings(cluster, "certificate-expired");

      install("ending", "-startdate -20d -validity 21");
      awaitFindings(cluster, "certificate-expires");

      install("early", "-startdate +1d -validity 90");
      awaitFindings(cluster, "certificate-expires", "certificate-unusable");

      install("good", "-validity 90");
      awaitFindings(cluster);
    }
  }
}
