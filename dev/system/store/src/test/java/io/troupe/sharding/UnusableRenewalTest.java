package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.TlsKeys;
import io.troupe.rig.samples.Accounts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.artery.ArteryTransport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.concurrent.Promise;

/** I114: renewed stores with which no handshake can succeed. */
@Tag("full")
class UnusableRenewalTest {

  private static final String KEEPS = "keeps its old certificates";

  @TempDir Path stores;
  @TempDir Path good;

  private Rig start(String settings) throws IOException {
    TlsKeys.create(good, List.of());
    install("node.p12");
    install("ca.p12");
    return Rig.of(2).settings(TlsKeys.settings(stores) + settings).onStart(Accounts::init).start();
  }

  private void install(String name) throws IOException {
    Files.copy(good.resolve(name), stores.resolve(name), StandardCopyOption.REPLACE_EXISTING);
  }

  /** Java finds no trusted certificate in the file of {@code openssl pkcs12 -export -nokeys}. */
  private void installTrustStoreWithoutRoot() throws Exception {
    KeyStore none = KeyStore.getInstance("PKCS12");
    none.load(null, null);
    try (OutputStream out = Files.newOutputStream(stores.resolve("ca.p12"))) {
      none.store(out, TlsKeys.PASSWORD.toCharArray());
    }
  }

  @Test
  void a_node_keeps_its_old_stores_and_says_why_until_the_files_work() throws Exception {
    try (Rig cluster = start("")) {
      ActorSystem<?> first = cluster.system("node-1");
      installTrustStoreWithoutRoot();
      HealthLines.await(first, "node-1", KEEPS, "trust-store", "keytool -importcert");

      cluster.kill("node-2");
      assertThat(Accounts.deposit(cluster.start("node-2", TlsKeys.settings(good)), "anna", 1))
          .isEqualTo(1);

      install("ca.p12");
      Files.delete(stores.resolve("node.p12"));
      TlsKeys.generate(
          stores, "-alias node -dname CN=stranger -keystore node.p12 -ext san=ip:127.0.0.1");
      HealthLines.await(first, "node-1", KEEPS, "no handshake");

      install("node.p12");
      until("the finding ends", () -> HealthLines.of(first), List::isEmpty);
    }
  }

  @Test
  void a_node_that_reads_its_files_only_at_its_start_warns_before_that() throws Exception {
    try (Rig cluster =
        start(
            "pekko.remote.artery.ssl.ssl-engine-provider ="
                + " org.apache.pekko.remote.artery.tcp.ConfigSSLEngineProvider")) {
      installTrustStoreWithoutRoot();

      HealthLines.await(cluster.system("node-1"), "node-1", KEEPS, "trust-store");
    }
  }

  /** One of Artery's streams never ends, as after some failures of TLS. */
  @Test
  void a_node_ends_although_a_stream_of_artery_does_not() throws Exception {
    try (Rig cluster = start("")) {
      ActorSystem<?> node = cluster.system("node-2");
      ExtendedActorSystem classic = (ExtendedActorSystem) node.classicSystem();
      ArteryTransport artery =
          (ArteryTransport) ((RemoteActorRefProvider) classic.provider()).transport();
      artery.updateStreamMatValues(
          99, new ArteryTransport.InboundStreamMatValues<>("none", Promise.<Done>apply().future()));

      node.terminate();

      get(node.getWhenTerminated());
      cluster.kill("node-2");
      assertThat(Accounts.deposit(cluster.start("node-2"), "anna", 1)).isEqualTo(1);
    }
  }
}
