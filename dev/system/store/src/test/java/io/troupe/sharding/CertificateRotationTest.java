package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.rig.Rig;
import io.troupe.rig.TlsKeys;
import io.troupe.rig.samples.Accounts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes' certificates come from an intermediate issuer, and one ends while the nodes run. */
@Tag("soak")
class CertificateRotationTest {
  private static final char[] PASSWORD = TlsKeys.PASSWORD.toCharArray();
  private static final String READS_ONCE =
      "pekko.remote.artery.ssl.ssl-engine-provider ="
          + " org.apache.pekko.remote.artery.tcp.ConfigSSLEngineProvider";

  @TempDir static Path issuer;
  @TempDir Path stores;

  @BeforeAll
  static void makeIssuers() throws IOException {
    TlsKeys.generate(issuer, "-keystore all.p12 -alias root -dname CN=root -ext bc:c");
    TlsKeys.generate(
        issuer, "-keystore all.p12 -alias middle -dname CN=middle -ext bc:c -signer root");
    issue("renewed", "-validity 60");
  }

  @Test
  void a_node_restarts_after_the_end_of_a_certificate_that_was_renewed_in_time() throws Exception {
    Instant end = installEndingSoon("first");
    try (Rig cluster = start("")) {
      HealthLines.await(cluster.system(), "CN=first that node node-1 uses expires at " + end);
      install("renewed", stores);
      until("the warning ends", () -> HealthLines.of(cluster.system()), List::isEmpty);
      until("the old certificate ends", () -> Instant.now().isAfter(end));

      cluster.kill("node-2");
      assertThat(Accounts.deposit(cluster.start("node-2"), "anna", 1)).isEqualTo(1);
    }
  }

  @Test
  void with_the_provider_of_pekko_health_names_the_certificate_in_use_and_the_handshake()
      throws Exception {
    Instant end = installEndingSoon("second");
    try (Rig cluster = start(READS_ONCE)) {
      install("renewed", stores);
      until("the old certificate ends", () -> Instant.now().isAfter(end));
      cluster.kill("node-2");
      ActorSystem<?> restarted = cluster.startUnready("node-2");

      HealthLines.await(cluster.system(), "CN=second that node node-1 uses has expired");
      HealthLines.await(
          restarted,
          "TLS handshake",
          cluster.address("node-1").toString(),
          "its certificate has expired");
      HealthLines.await(cluster.system(), "TLS handshake", restarted.address().toString());
      assertThat(HealthLines.of(cluster.system())).noneMatch(line -> line.contains("refuse"));
    }
  }

  @Test
  void a_half_written_key_store_leaves_the_old_one_in_use(@TempDir Path others) throws Exception {
    install("renewed", stores);
    install("renewed", others);
    try (Rig cluster = start("")) {
      cluster.kill("node-2");
      Files.writeString(stores.resolve("node.p12"), "half");

      assertThat(Accounts.deposit(cluster.start("node-2", TlsKeys.settings(others)), "anna", 1))
          .isEqualTo(1);
    }
  }

  @Test
  void the_certificate_in_use_is_found_with_tls_1_2_too() throws Exception {
    Instant end = install("renewed", stores);
    try (Rig cluster =
        start(
            "pekko.remote.artery.ssl.config-ssl-engine { protocol = TLSv1.2, enabled-algorithms ="
                + " [TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256] }")) {
      assertThat(
              ReplicaHost.get(cluster.system())
                  .connections()
                  .certificate()
                  .map(it -> it.getNotAfter().toInstant()))
          .contains(end);
    }
  }

  private Rig start(String settings) {
    return Rig.of(2).settings(TlsKeys.settings(stores) + settings).onStart(Accounts::init).start();
  }

  private static void issue(String name, String times) throws IOException {
    TlsKeys.generate(
        issuer,
        "-keystore all.p12 -alias %1$s -dname CN=%1$s -ext san=ip:127.0.0.1 -signer middle %2$s"
            .formatted(name, times));
  }

  private Instant installEndingSoon(String name) throws Exception {
    issue(name, "-startdate -24H+50S -validity 1");
    return install(name, stores);
  }

  /**
   * Writes both stores, of which the trust store has only the root. Returns the certificate's end.
   */
  private static Instant install(String name, Path directory) throws Exception {
    KeyStore all = KeyStore.getInstance(issuer.resolve("all.p12").toFile(), PASSWORD);
    KeyStore own = emptyStore();
    own.setKeyEntry(
        "node",
        all.getKey(name, PASSWORD),
        PASSWORD,
        Arrays.copyOf(all.getCertificateChain(name), 2));
    write(own, directory.resolve("node.p12"));
    KeyStore trusted = emptyStore();
    trusted.setCertificateEntry("root", all.getCertificate("root"));
    write(trusted, directory.resolve("ca.p12"));
    return ((X509Certificate) all.getCertificate(name)).getNotAfter().toInstant();
  }

  private static KeyStore emptyStore() throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, PASSWORD);
    return store;
  }

  private static void write(KeyStore store, Path file) throws Exception {
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, PASSWORD);
    }
  }
}
