package io.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.ManagementClient.Answer;
import io.troupe.management.internal.node.ManagementNode;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Router;
import io.troupe.rig.Rig;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Walks over all routes that a node has, with each role. The manual says what each route needs. */
@Tag("ci")
class RolesTest {
  private static final String NODE = "walked";
  private static final List<String> ROLES = List.of("watch", "read", "change");

  /** The manual's words, by the number of roles that are too low, plus one for having no token. */
  private static final List<String> NEEDS = List.of("open", "watch", "data", "change");

  private static Rig cluster;
  private static ManagementClient node;
  private static Path tokens;
  private static int lastName;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    tokens = Files.writeString(directory.resolve("tokens"), "");
    String settings =
        """
        troupe { node-id = %1$s, data-dir = "%2$s/data" }
        troupe.sharding.founding-nodes = [%1$s]
        troupe.management.named-tokens-file = "%2$s/tokens"
        """;
    cluster = ManagedStores.alone(settings.formatted(NODE, directory)).start();
    node = new ManagementClient(cluster.system());
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /** Leaves out the dashboard's files, and its endless stream. */
  static Stream<Router.Route> routes() {
    return ManagementNode.get(node.system()).routes().stream()
        .filter(
            it -> !(it.pattern().startsWith("/troupe/dashboard/") && it.access() == Access.OPEN));
  }

  @ParameterizedTest
  @MethodSource("routes")
  void a_route_lets_in_the_roles_that_the_manual_names_and_leaves_its_audit_line(Router.Route route)
      throws IOException {
    String needs = needsOf(route);
    String action = "\"action\":\"" + route.method() + " " + route.pattern() + "\"";

    assertThat(call(route).status() == 401)
        .as("denied without a token")
        .isEqualTo(!needs.equals("open"));
    for (String role : ROLES) {
      String name = newToken(role);
      boolean isTooLow = ROLES.indexOf(role) + 1 < NEEDS.indexOf(needs);
      boolean seesNoData = needs.equals("open") || (needs.equals("watch") && role.equals("watch"));

      Answer answer = call(route, bearer(name));

      assertThat(answer.status()).as(role).isNotIn(401, 500);
      assertThat(answer.status() == 403).as("%s gets %s", role, answer.body()).isEqualTo(isTooLow);
      assertThat(Logged.audit(NODE, "\"token:" + name + "\"", action))
          .as(role)
          .hasSize(seesNoData ? 0 : 1)
          .allMatch(line -> line.contains("\"result\":\"denied\"") == isTooLow)
          .noneMatch(line -> line.contains("the-secret"));
    }
  }

  @Test
  void a_watcher_sees_a_job_without_what_may_name_a_user(@TempDir Path directory)
      throws IOException {
    ShardingAdmin.get(node.system())
        .importFrom(directory.resolve("rosalind.jsonl"), progress -> {})
        .toCompletableFuture()
        .join();

    assertThat(node.get("/troupe/jobs", bearer(newToken("read"))).body()).contains("rosalind");
    Answer watched = node.get("/troupe/jobs", bearer(newToken("watch")));
    assertThat(watched.body()).contains("import", "refused").doesNotContain("rosalind");
    for (String id : watched.json().findValuesAsText("id")) {
      assertThat(node.get("/troupe/jobs/" + id, bearer(newToken("watch"))).body())
          .contains(id)
          .doesNotContain("rosalind");
    }
  }

  @Test
  void an_application_names_its_user() {
    ShardingAdmin admin = ShardingAdmin.get(node.system());

    admin
        .onBehalfOf("clerk-7", () -> admin.dropDelivery("Account", "anna", 1))
        .toCompletableFuture()
        .join();
    admin.dropDelivery("Account", "anna", 1).toCompletableFuture().join();

    assertThat(Logged.audit(NODE, Logged.digest(node.system(), "Account|anna"), "refused"))
        .map(line -> Logged.json(line).get("who").asText())
        .containsExactly("application:clerk-7", "application");
  }

  @Test
  void callers_learn_their_role_and_a_wrong_token_is_denied() throws IOException {
    assertThat(node.get("/troupe/role").json().get("role").isNull()).isTrue();
    assertThat(node.get("/troupe/role", bearer(newToken("read"))).json().get("role").asText())
        .isEqualTo("read");
    node.get("/troupe/role", bearer("nobody")).assertRefused(401, "named-tokens-file");
  }

  private static Answer call(Router.Route route, String... headers) {
    return ManagementClient.send(
        node.port(), route.method(), route.pattern().replaceAll("\\{.*?}", "nobody"), "", headers);
  }

  private static String needsOf(Router.Route route) throws IOException {
    Pattern row =
        Pattern.compile(
            "(?m)^\\|[^|\n]*`%s %s[`?][^|\n]*\\| (%s) \\|"
                .formatted(
                    route.method(),
                    route.pattern().replaceAll("\\{.*?}", "[A-Z]+"),
                    String.join("|", NEEDS)));
    Matcher found = row.matcher(Files.readString(Path.of("../../../docs/reference/routes.md")));
    assertThat(found.find()).as("docs/reference/routes.md has a row for %s", route).isTrue();
    return found.group(1);
  }

  /** Adds a token while the node runs, and returns its name. */
  private static String newToken(String role) throws IOException {
    lastName++;
    String name = "user-" + lastName;
    Files.writeString(
        tokens, name + " " + role + " the-secret-of-" + name + "\n", StandardOpenOption.APPEND);
    return name;
  }

  private static String[] bearer(String name) {
    return new String[] {"Authorization", "Bearer the-secret-of-" + name};
  }
}
