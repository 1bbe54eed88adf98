package io.troupe.management.internal.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Problem;
import io.troupe.persistence.internal.settings.Section;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The addresses are only values: nothing is bound or called. */
class GuardTest {
  private static final String TOKEN = "0123456789abcdef";
  private static final Endpoints LOCAL = endpoints("127.0.0.1", "127.0.0.1");
  private static final Endpoints REMOTE = endpoints("0.0.0.0", "192.0.2.7");

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 127.0.0.1, 200",
    "::1,       ::1,       200",
    "0.0.0.0,   192.0.2.7, 403",
    "0.0.0.0,   127.0.0.6, 403",
    "192.0.2.1, 192.0.2.1, 403",
    "127.0.0.1, 192.0.2.7, 403",
    "127.0.0.1, '',        403"
  })
  void without_credentials_only_loopback_to_loopback_gets_data_and_changes(
      String bound, String peer, int status) {
    Guard guard = guard("");
    Endpoints ends = endpoints(bound, peer);

    assertThat(status(guard, request("localhost"), ends, Access.OPEN)).isEqualTo(200);
    assertThat(status(guard, request("localhost"), ends, Access.DATA)).isEqualTo(status);
    assertThat(status(guard, request("localhost"), ends, Access.CHANGE)).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "Bearer 0123456789abcdef,  200",
    "bearer  0123456789abcdef, 200",
    "Bearer 0123456789abcde,   401",
    "Bearer 0123456789abcdef0, 401",
    "Bearer,                   401",
    "0123456789abcdef,         401",
    "Basic !,                  401"
  })
  void only_the_whole_token_is_accepted(String authorization, int status) {
    assertThat(statusWith(guard("token = " + TOKEN), authorization)).isEqualTo(status);
  }

  @Test
  void routes_of_the_application_need_a_token_only_where_there_is_one() {
    assertThat(status(guard(""), request("localhost"), REMOTE, Access.APPLICATION)).isEqualTo(200);
    assertThat(status(guard(""), request("evil.example"), REMOTE, Access.APPLICATION))
        .isEqualTo(403);
    assertThat(status(guard("token = " + TOKEN), request("localhost"), REMOTE, Access.APPLICATION))
        .isEqualTo(401);
  }

  @Test
  void the_token_may_be_the_password_of_basic_authentication() {
    String pair = Base64.getEncoder().encodeToString(("anyone:" + TOKEN).getBytes(UTF_8));

    assertThat(statusWith(guard("token = " + TOKEN), "Basic " + pair)).isEqualTo(200);
  }

  @Test
  void a_token_file_can_be_changed_and_lets_nobody_in_once_it_is_empty(@TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "\uFEFF" + TOKEN + "\r\n");
    Guard guard = guard("token-file = \"" + file + "\"");
    assertThat(statusWith(guard, "Bearer " + TOKEN)).isEqualTo(200);

    Files.writeString(file, "new-" + TOKEN);
    assertThat(statusWith(guard, "Bearer " + TOKEN)).isEqualTo(401);
    assertThat(statusWith(guard, "Bearer new-" + TOKEN)).isEqualTo(200);

    Files.writeString(file, "");
    assertThat(statusWith(guard, "Basic Og==")).isEqualTo(401);
  }

  @ParameterizedTest
  @CsvSource({
    "LOCALHOST:7626,                 200",
    "192.0.2.1:7626,                 200",
    "[2001:db8::1]:7626,             200",
    "ops.example.,                   200",
    "a.b.inner.example,              200",
    "evil.example,                   403",
    "notinner.example,               403",
    "localhost.evil.example,         403",
    "127.0.0.1.evil.example,         403"
  })
  void the_host_is_an_address_or_an_allowed_name(String host, int status) {
    Guard guard = guard("allowed-hosts = \"ops.example, *.inner.example\"");

    assertThat(status(guard, request(host), LOCAL, Access.OPEN)).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "Origin,         http://localhost:7626,  200",
    "Origin,         https://localhost:7626, 200",
    "Origin,         http://localhost:3000,  403",
    "Origin,         http://evil.example,    403",
    "Origin,         null,                   403",
    "Sec-Fetch-Site, same-origin,            200",
    "Sec-Fetch-Site, none,                   200",
    "Sec-Fetch-Site, same-site,              403",
    "Sec-Fetch-Site, cross-site,             403"
  })
  void other_origins_are_refused_on_loopback_too(String header, String value, int status) {
    HttpRequest request = request("localhost:7626").addHeader(RawHeader.create(header, value));

    assertThat(status(guard(""), request, LOCAL, Access.OPEN)).isEqualTo(status);
  }

  @Test
  void a_link_from_another_site_opens_a_page_and_gets_no_data() {
    HttpRequest link =
        request("localhost")
            .addHeader(RawHeader.create("Sec-Fetch-Site", "cross-site"))
            .addHeader(RawHeader.create("Sec-Fetch-Dest", "document"));

    assertThat(status(guard(""), link, LOCAL, Access.OPEN)).isEqualTo(200);
    assertThat(status(guard(""), link, LOCAL, Access.DATA)).isEqualTo(403);
  }

  @Test
  void a_port_beyond_loopback_gets_a_warning_unless_it_has_credentials_and_tls() {
    InetSocketAddress all = new InetSocketAddress("0.0.0.0", 8081);
    Guard withToken = guard("token = " + TOKEN);

    assertThat(guard("").warning(new InetSocketAddress("127.0.0.1", 8081), false)).isEmpty();
    assertThat(guard("").warning(all, true).orElseThrow()).contains("0.0.0.0:8081", "token-file");
    assertThat(withToken.warning(all, false).orElseThrow()).contains("without TLS");
    assertThat(withToken.warning(all, true)).isEmpty();
  }

  @Test
  void named_tokens_are_renewed_and_revoked_and_a_wrong_line_costs_only_itself(
      @TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("tokens"), "\uFEFF# operators\r\nanna change old-" + TOKEN);
    Guard guard = guard("token = " + TOKEN + ", named-tokens-file = \"" + file + "\"");
    assertThat(statusWith(guard, "Bearer old-" + TOKEN)).isEqualTo(200);
    assertThat(status(guard, request("localhost"), LOCAL, Access.DATA)).isEqualTo(401);

    Files.writeString(file, "ben boss ben-%1$s\nanna\tchange  new-%1$s\n".formatted(TOKEN));
    assertThat(statusWith(guard, "Bearer old-" + TOKEN)).isEqualTo(401);
    assertThat(statusWith(guard, "Bearer ben-" + TOKEN)).isEqualTo(401);
    assertThat(statusWith(guard, "Bearer new-" + TOKEN)).isEqualTo(200);

    Files.delete(file);
    assertThat(statusWith(guard, "Bearer new-" + TOKEN)).isEqualTo(401);
    assertThat(statusWith(guard, "Bearer " + TOKEN)).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "ben hunter2-hunter2-hunter2 read, NAME ROLE TOKEN",
    "ben read hunter2, 16 to 1024",
    "b/n read hunter2-hunter2-hunter2, give a name",
    "ben change 0123456789abcdef, no other line"
  })
  void a_wrong_line_of_tokens_is_refused_at_start_by_its_number(
      String line, String fix, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("tokens"), "anna read " + TOKEN + "\n" + line);

    assertThatThrownBy(() -> guard("named-tokens-file = \"" + file + "\""))
        .hasMessageContainingAll("named-tokens-file", "line 2", fix)
        .hasMessageNotContainingAny("hunter2", TOKEN);
  }

  @ParameterizedTest
  @CsvSource({"watch, 403, 403", "read, 200, 403", "change, 200, 200"})
  void roles_hold_for_the_routes_of_the_application_and_on_loopback(
      String role, int get, int put, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("tokens"), "anna " + role + " " + TOKEN);
    Guard guard = guard("named-tokens-file = \"" + file + "\"");
    HttpRequest request =
        request("localhost").addHeader(RawHeader.create("Authorization", "Bearer " + TOKEN));

    assertThat(status(guard, request, LOCAL, Access.APPLICATION)).isEqualTo(get);
    assertThat(status(guard, request.withMethod(HttpMethods.PUT), LOCAL, Access.APPLICATION))
        .isEqualTo(put);
  }

  @ParameterizedTest
  @CsvSource({
    "token = 0123456789abcdef, ''",
    "token = 0123456789abcdef, a-wrong-token",
    "'', ''",
    "'', a-wrong-token"
  })
  void loopback_does_not_stand_in_for_a_configured_token_or_that_of_a_server(
      String settings, String sent) {
    Guard guard = settings.isEmpty() ? guard("", "/var/lib/bank") : guard(settings);
    HttpRequest request =
        sent.isEmpty()
            ? request("localhost")
            : request("localhost").addHeader(RawHeader.create("Authorization", "Bearer " + sent));

    assertThat(status(guard, request, LOCAL, Access.DATA)).isEqualTo(401);
    assertThat(status(guard, request, LOCAL, Access.CHANGE)).isEqualTo(401);
    assertThat(status(guard, request, LOCAL, Access.APPLICATION)).isEqualTo(401);
    assertThat(status(guard, request, LOCAL, Access.OPEN)).isEqualTo(200);
  }

  private static int statusWith(Guard guard, String authorization) {
    HttpRequest request =
        request("localhost").addHeader(RawHeader.create("Authorization", authorization));
    return status(guard, request, REMOTE, Access.CHANGE);
  }

  private static int status(Guard guard, HttpRequest request, Endpoints ends, Access access) {
    return guard.check(request, ends, access).refusal().map(Problem::status).orElse(200);
  }

  private static Guard guard(String settings) {
    return guard(settings, "troupe-data");
  }

  private static Guard guard(String settings, String directory) {
    String all = "troupe { data-dir = \"%s\", management { %s } }".formatted(directory, settings);
    return new Guard(
        Section.of(ConfigFactory.load(ConfigFactory.parseString(all)), "troupe.management"),
        () -> Optional.of(Path.of(directory)));
  }

  private static HttpRequest request(String host) {
    return HttpRequest.GET("http://" + host + "/").addHeader(RawHeader.create("Host", host));
  }

  private static Endpoints endpoints(String bound, String peer) {
    return new Endpoints(
        address(bound), Optional.of(peer).filter(it -> !it.isEmpty()).map(GuardTest::address));
  }

  private static InetAddress address(String literal) {
    return new InetSocketAddress(literal, 0).getAddress();
  }

  @Test
  void files_of_tokens_may_be_utf_16(@TempDir Path directory) throws IOException {
    Path one = Files.write(directory.resolve("one"), (TOKEN + "\r\n").getBytes("x-UTF-16LE-BOM"));
    Path named =
        Files.write(
            directory.resolve("named"), ("anna read a-" + TOKEN).getBytes("x-UTF-16LE-BOM"));
    Guard guard = guard("token-file = \"%s\", named-tokens-file = \"%s\"".formatted(one, named));

    assertThat(statusWith(guard, "Bearer " + TOKEN)).isEqualTo(200);
    assertThat(statusWith(guard, "Bearer a-" + TOKEN)).isNotEqualTo(401);
  }
}
