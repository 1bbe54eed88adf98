package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verbs stand under their nouns. */
@Tag("ci")
class SpellingsTest {
  private final ScriptedServer node = new ScriptedServer();

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({
    "nodes can-stop, n3, /nodes/n3/can-stop",
    "nodes drain, n3, /nodes/n3/drain",
    "nodes admit, n3, /nodes/n3/admit",
    "nodes replace, n3, /nodes/n3/replace",
    "nodes reject-copy, --yes, /reject-copy",
    "backup restore, /backups --backup 7, /restore",
    "deliveries drop, Cart drop 7 --yes, /deliveries/drop",
    "deliveries drop-stuck, --type Cart --cause drop --yes, /deliveries",
    "views leave-out, carts Cart @anna --yes, /views/leave-out"
  })
  void a_verb_works_only_under_its_noun(String command, String arguments, String route) {
    node.on(route, 409, "{'detail':'not now'}");
    String verb = command.substring(command.indexOf(' ') + 1);

    assertThat(run(verb + " " + arguments).failed(2)).contains("troupe " + command);
    assertThat(node.requests()).isEmpty();

    run(command + " " + arguments);
    assertThat(node.requests()).anyMatch(it -> it.contains(route));
    assertThat(help(command)).startsWith("Usage: troupe " + command);
  }

  @ParameterizedTest
  @CsvSource({
    "deliveries --cause drop, cause=drop",
    "views leave-out --limit 3, view=leave-out",
    "views carts --prefix leave-out, prefix=leave-out"
  })
  void a_value_that_looks_like_a_verb_stays_a_value(String command, String query) {
    run(command);

    assertThat(node.requests()).singleElement().asString().startsWith("GET").contains(query);
  }

  @Test
  void a_filter_before_the_verb_is_refused_and_not_ignored() {
    assertThat(run("deliveries --type Cart drop-stuck --kind send --yes").failed(2))
        .contains("--type stands before drop-stuck");
    assertThat(node.requests()).isEmpty();
  }

  @Test
  void the_address_may_stand_before_the_verb() {
    node.on("/deliveries/drop", 200, "{}");

    Ran.at("no address", "deliveries", "--at", node.address(), "drop", "Cart", "anna", "7", "--yes")
        .done();

    assertThat(node.requests()).hasSize(1);
  }

  @Test
  void each_of_the_four_repairs_names_the_other_three() {
    List<String> repairs = List.of("nodes replace", "recover", "backup restore", "mend");
    for (String repair : repairs) {
      String text = help(repair).replaceAll("\\s+", " ");
      assertThat(repairs)
          .allSatisfy(it -> assertThat(text).containsPattern("troupe (help )?" + it));
    }
  }

  private Ran run(String command) {
    return Ran.at("no address", (command + " --at " + node.address()).split(" "));
  }

  private static String help(String command) {
    return Ran.of(Map.of(), ("help " + command).split(" ")).done();
  }
}
