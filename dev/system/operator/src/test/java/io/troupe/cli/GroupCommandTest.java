package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node a, which is named first, does not know the members of the group. Node c does. */
@Tag("ci")
class GroupCommandTest {
  private static final String EMPTY = view("a", null, 0, "'a','b','c'");

  @AutoClose private final ScriptedServer a = new ScriptedServer();
  @AutoClose private final ScriptedServer c = new ScriptedServer();

  private static String view(String node, String leader, int index, String voters) {
    return ("{'group':'kv','node':'%s','leader':%s,'term':1,'commitIndex':%3$d,'lastIndex':%3$d,"
            + "'voters':[%4$s],'next':[%4$s],'stage':'settled'}")
        .formatted(node, leader == null ? null : "'" + leader + "'", index, voters);
  }

  private void changesFrom(String before, String after) {
    c.on("/groups/kv", 200, view("c", "c", 9, before))
        .on("/groups/kv/members", 200, "{}")
        .on("/groups/kv", 200, view("c", "c", 12, after));
  }

  private Ran askBoth(String command) {
    return Ran.at(a.address() + "," + c.address(), command.split(" "));
  }

  private List<String> changes() {
    return Stream.of(a, c)
        .flatMap(node -> node.requests().stream())
        .filter(request -> request.startsWith("PUT"))
        .map(request -> request.replace("%2C", ","))
        .toList();
  }

  @Test
  void an_empty_node_is_added_although_its_configuration_lists_it() {
    a.on("/groups/kv", 200, EMPTY);
    changesFrom("'c'", "'a','b','c'");

    assertThat(askBoth("group add kv --node a --node b").done()).contains("c -> a, b, c");
    assertThat(changes()).containsExactly("PUT /troupe/groups/kv/members?voters=a,b,c&from=c");
  }

  @Test
  void the_old_list_of_a_removed_node_removes_no_member() {
    a.on("/groups/kv", 200, view("a", null, 4, "'a','b','c'"));
    changesFrom("'c','d','e'", "'c','d','e','f','g'");

    askBoth("group add kv --node f --node g").done();

    assertThat(changes())
        .containsExactly("PUT /troupe/groups/kv/members?voters=c,d,e,f,g&from=c,d,e");
  }

  @Test
  void a_follower_that_has_not_heard_of_a_member_does_not_call_its_removal_done() {
    a.on("/groups/kv", 200, view("a", "c", 4, "'a','b','c'"))
        .on("/groups/kv/members", 409, "{'detail':'the members are a,b,c,d,e'}");

    Ran ran = Ran.at(a.address(), "group remove kv --node d --node e".split(" "));

    assertThat(ran.failed(1)).contains("the members are a,b,c,d,e");
    assertThat(changes()).containsExactly("PUT /troupe/groups/kv/members?from=a,b,c");
  }

  @Test
  void there_is_nothing_to_do_if_the_leader_confirms_the_members() {
    a.on("/groups/kv", 200, view("a", "c", 4, "'a','b','c'")).on("/groups/kv/members", 200, "{}");

    assertThat(Ran.at(a.address(), "group add kv --node b".split(" ")).done())
        .contains("nothing to do");
  }

  @Test
  void nothing_is_changed_or_called_done_if_no_named_node_knows_the_members() {
    a.on("/groups/kv", 200, EMPTY);

    Ran ran = Ran.at(a.address(), "group add kv --node a --node b".split(" "));

    assertThat(ran.failed(1)).contains("Name members of the group with --at");
    assertThat(changes()).isEmpty();
  }

  @Test
  void a_replaced_node_is_not_done_while_it_is_empty() {
    a.on("/groups/kv", 200, EMPTY)
        .on("/groups/kv/members", 200, "{}")
        .on("/groups/kv", 200, EMPTY)
        .on("/groups/kv", 200, view("a", "c", 12, "'a','c','d'"));

    assertThat(Ran.at(a.address(), "group replace kv --node a".split(" ")).done())
        .contains("the members are a, c, d");

    assertThat(a.requests()).filteredOn(request -> request.startsWith("GET")).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"add", "remove"})
  void a_change_without_the_name_of_a_group_asks_no_node(String verb) {
    Ran ran = Ran.at(a.address(), "group", verb, "--node", "b", "--node", "c");

    assertThat(ran.failed(2)).contains("NAME");
    assertThat(a.requests()).isEmpty();
  }

  @Test
  void no_node_is_asked_after_the_leader() {
    changesFrom("'c'", "'a','b','c'");

    Ran.at(c.address() + "," + a.address(), "group add kv --node a --node b".split(" ")).done();

    assertThat(a.requests()).isEmpty();
  }

  @Test
  void the_status_says_that_members_are_only_configured() {
    a.on("/groups/kv", 200, EMPTY);

    assertThat(Ran.at(a.address(), "group", "status", "kv").done()).contains("as configured");
  }
}
