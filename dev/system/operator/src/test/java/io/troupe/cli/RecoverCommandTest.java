package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Five nodes, of which a and b survive. Shard 0 has both, shard 1 only a. */
@Tag("ci")
class RecoverCommandTest {
  private static final String DONE = "{'id':'j','state':'done'}";
  private static final String ALL_FIVE = "'a','b','c','d','e'";

  @AutoClose private final ScriptedServer a = new ScriptedServer();
  @AutoClose private final ScriptedServer b = new ScriptedServer();

  private static String status(String node, String shardOne, String... replicas) {
    return ("{'node':'%s','ringVoters':[%s],'replicas':[%s],"
                + "'nodes':[{'node':'a','holds':2,'reachable':true},{'node':'b','holds':1,'reachable':true}],"
                + "'table':[{'shard':0,'nodes':[%s],'leader':'x'},{'shard':1,'nodes':[%s],'leader':'x'}]}")
        .formatted(
            node, ALL_FIVE, String.join(",", replicas).replace("NODE", node), ALL_FIVE, shardOne);
  }

  private static String replica(String group, int term, int lastIndex) {
    return "{'group':'%s','node':'NODE','term':%d,'lastIndex':%d}"
        .formatted(group, term, lastIndex);
  }

  private void bIsNewer(String shardOne) {
    a.on(
        "/status",
        200,
        status(
            "a",
            shardOne,
            replica("ring", 2, 9),
            replica("shard-0", 3, 80),
            replica("shard-1", 1, 5)));
    b.on("/status", 200, status("b", shardOne, replica("ring", 2, 9), replica("shard-0", 4, 70)));
  }

  private Ran recover(String... more) {
    return Ran.at(
        a.address() + "," + b.address(),
        Stream.concat(Stream.of("recover"), Stream.of(more)).toArray(String[]::new));
  }

  private static List<String> changes(ScriptedServer node) {
    return node.requests().stream().filter(it -> it.startsWith("POST")).toList();
  }

  @Test
  void all_survivors_get_one_list_with_the_newest_first_until_each_is_done() {
    bIsNewer("'a','c','d'");
    a.on("/recover", 202, "{'id':'j','state':'refused','message':'b first'}")
        .on("/recover", 202, DONE);
    b.on("/recover", 202, DONE);

    assertThat(recover("--yes").done())
        .contains("b continues 2 groups", "a continues 1 groups", "done: every shard has a leader")
        .doesNotContain("newer entries");

    String request = "POST /troupe/recover {\"survivors\":[\"b\",\"a\"]}";
    assertThat(changes(a)).containsExactly(request, request);
    assertThat(changes(b)).containsExactly(request);
  }

  @Test
  void without_consent_it_shows_what_would_be_lost_and_changes_nothing() {
    a.on(
        "/status",
        200,
        status(
            "a",
            "'a','c','d'",
            replica("ring", 2, 10),
            replica("shard-0", 3, 80),
            replica("shard-1", 1, 5)));
    b.on(
        "/status",
        200,
        status("b", "'a','c','d'", replica("ring", 2, 9), replica("shard-0", 3, 81)));

    Ran ran = recover();

    assertThat(ran.failed(2)).contains("--yes");
    assertThat(ran.out()).contains("shard-0: b has newer entries than a");
    assertThat(changes(a)).isEmpty();
    assertThat(changes(b)).isEmpty();
  }

  @Test
  void a_later_term_does_not_outweigh_committed_entries() {
    String committed = replica("shard-0", 3, 80).replace("}", ",'commitIndex':75}");
    a.on(
        "/status",
        200,
        status("a", "'a','c','d'", replica("shard-0", 4, 70), replica("shard-1", 1, 5)));
    b.on("/status", 200, status("b", "'a','c','d'", committed));

    assertThat(recover().out()).startsWith("b continues").doesNotContain("newer entries");
  }

  @Test
  void a_former_voter_continues_a_ring_group_that_stopped_in_a_change_of_members() {
    String ring = replica("ring", 2, 9).replace("}", ",'voters':['a','c','d']}");
    String placed = "'ringVoters':['b','e']";
    a.on("/status", 200, status("a", "'a','b'", ring).replaceFirst("'ringVoters':\\[.*?]", placed));
    b.on("/status", 200, status("b", "'a','b'").replaceFirst("'ringVoters':\\[.*?]", placed));

    // The other group is shard 0.
    assertThat(recover("--order", "b,a").out())
        .contains("b continues 1 groups", "a continues 1 groups");
  }

  @Test
  void survivors_that_are_a_majority_and_elect_nobody_go_on_from_the_newest() {
    String both = "'a','b'";
    a.on("/status", 200, status("a", both, replica("shard-1", 1, 5)));
    b.on("/status", 200, status("b", both, replica("shard-1", 1, 9)));

    assertThat(recover().out()).startsWith("b continues");
  }

  @Test
  void the_operator_may_choose_the_order() {
    bIsNewer("'a','c','d'");

    assertThat(recover("--order", "a,b").out()).startsWith("a continues 3").contains("b has newer");
    assertThat(recover("--order", "a,a").failed(2)).contains("each survivor once");
  }

  @Test
  void a_survivor_that_is_left_out_is_named() {
    bIsNewer("'a','c','d'");

    assertThat(Ran.at(a.address(), "recover", "--yes").failed(1)).contains("[b] run, too");
    assertThat(changes(a)).isEmpty();
  }

  @Test
  void a_shard_without_a_survivor_is_not_called_recovered() {
    bIsNewer("'c','d','e'");
    a.on("/recover", 202, DONE);
    b.on("/recover", 202, DONE);

    assertThat(recover("--yes").failed(1)).contains("no survivor has [shard-1]");
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void it_does_not_wait_for_ever_for_a_leader_that_the_recovery_has_not_brought() {
    String status = status("a", "'a','c','d'", replica("shard-1", 1, 5));
    a.on(
        "/status",
        200,
        status
            .replace("'x'", "null")
            .replace("'replicas'", "'problems':['b is empty'],'replicas'"));
    b.on("/status", 200, status("b", "'a','c','d'"));
    a.on("/recover", 202, DONE);
    b.on("/recover", 202, DONE);

    assertThat(recover("--yes", "--retry-for", "0").failed(4))
        .contains("2 shards have no leader", "b is empty");
  }

  @Test
  void a_refusal_after_another_survivor_is_done_is_unknown() {
    bIsNewer("'a','c','d'");
    a.on("/recover", 409, "{'detail':'no'}");
    b.on("/recover", 202, DONE);

    assertThat(recover("--yes").failed(4)).contains("run this command again");
  }
}
