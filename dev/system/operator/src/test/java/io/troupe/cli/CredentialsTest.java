package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.troupe.cli.client.NodeAddress;
import io.troupe.cli.console.CommandFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens, certificates and addresses, as operators give them. */
@Tag("full")
class CredentialsTest {
  private static final String PASSWORD = "not-secret";

  @TempDir Path directory;

  @Test
  void a_token_comes_from_a_file_as_editors_write_it_or_from_the_environment() throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "\uFEFFfrom-file\r\n");
    try (ScriptedServer node = new ScriptedServer().on("/groups", 200, "[]")) {
      Map<String, String> variables = Map.of("TROUPE_AT", node.address(), "TROUPE_TOKEN", "set");

      Ran.of(variables, "group", "status").done();
      Ran.of(variables, "group", "--token-file", file.toString(), "status").done();
      Files.writeString(file, "two\nlines");
      String error = Ran.of(variables, "status", "--token-file", file.toString()).failed(2);

      assertThat(node.requests())
          .containsExactly(
              "GET /troupe/groups  Bearer set", "GET /troupe/groups  Bearer from-file");
      assertThat(error).contains("holds no token").doesNotContain("lines");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE"})
  void a_token_file_may_be_utf_16(String charset) throws IOException {
    Path file = Files.write(directory.resolve("token"), "from-file\r\n".getBytes(charset));
    try (ScriptedServer node = new ScriptedServer().on("/groups", 200, "[]")) {
      Ran.at(node.address(), "group", "--token-file", file.toString(), "status").done();

      assertThat(node.requests()).containsExactly("GET /troupe/groups  Bearer from-file");
    }
  }

  @Test
  void a_client_certificate_is_pem_or_pkcs12_and_an_unknown_server_gets_no_request()
      throws Exception {
    Path storeFile = selfSigned();
    KeyStore store = KeyStore.getInstance(storeFile.toFile(), PASSWORD.toCharArray());
    String cert = pem("CERTIFICATE", store.getCertificate("node").getEncoded());
    String key = pem("PRIVATE KEY", store.getKey("node", PASSWORD.toCharArray()).getEncoded());
    try (ScriptedServer node = new ScriptedServer(demandingCertificates(store))) {
      node.on("/status", 200, "{'shards':7}");
      String at = node.address();

      assertThat(Ran.at("https://" + at, "nodes", "drain", "n3").failed(3)).contains("--ca");
      Ran.at(at, "status", "--ca", cert).failed(3);
      assertThat(Ran.at(at, "status", "--ca", cert, "--cert", cert).failed(2)).contains("--key");
      assertThat(node.requests()).isEmpty();

      assertThat(Ran.at(at, "status", "--ca", cert, "--cert", cert, "--key", key).done())
          .contains("7 shards, as https://");
      Ran.of(
              Map.of(
                  "TROUPE_AT", at,
                  "TROUPE_CA", cert,
                  "TROUPE_CERT", storeFile.toString(),
                  "TROUPE_CERT_PASSWORD", PASSWORD),
              "status")
          .done();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:8081,             http://127.0.0.1:8081",
    "node-1,                     http://node-1:7626",
    "[::1]:9,                    http://[::1]:9",
    "HTTPS://node-1/,            https://node-1",
    "http://node-1:9/troupe/,    http://node-1:9",
    "http://node-1:9/management, http://node-1:9/management"
  })
  void an_address_is_a_host_with_a_port_or_a_url(String text, String url) throws CommandFailure {
    assertThat(NodeAddress.parse("--at", text, "http").url()).isEqualTo(url);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ":8081", "a b", "node:http", "node:70000", "pekko://bank@node:25520"})
  void other_text_is_no_address(String text) {
    assertThatThrownBy(() -> NodeAddress.parse("--at", text, "http"))
        .hasMessageContaining("write HOST:PORT");
  }

  private Path selfSigned() throws Exception {
    Path file = directory.resolve("node.p12");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
    String options =
        "-J-XX:TieredStopAtLevel=1 -genkeypair -alias node -keyalg EC -dname CN=node"
            + " -ext san=ip:127.0.0.1 -startdate -1d";
    command.addAll(List.of(options.split(" ")));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(keytool.waitFor()).as(output).isZero();
    return file;
  }

  private String pem(String kind, byte[] encoded) throws IOException {
    String text =
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(kind, Base64.getMimeEncoder().encodeToString(encoded));
    return Files.writeString(directory.resolve(kind + ".pem"), text).toString();
  }

  private static HttpsServer demandingCertificates(KeyStore store) throws Exception {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(context) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters parameters = context.getDefaultSSLParameters();
            parameters.setNeedClientAuth(true);
            connection.setSSLParameters(parameters);
          }
        });
    return server;
  }
}
