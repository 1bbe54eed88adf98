package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each way in which a request or long work can end has its exit code, and one line. */
@Execution(ExecutionMode.CONCURRENT) // its tests share nothing, and mostly wait
@Tag("ci")
class OutcomesTest {
  private static final String RUNNING =
      "{'id':'j1','state':'running','progress':{'step':'copying','done':1,'total':4}}";

  @AutoClose private final ScriptedServer node = new ScriptedServer();

  private Ran run(String command) {
    return Ran.at(node.address(), command.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "409 | {'detail':'no room'}   | 1 | no room",
        "503 | {'detail':'not yet'}   | 1 | not yet",
        "401 | {'detail':'who?'}      | 1 | --token-file",
        "504 | {'detail':'no quorum'} | 4 | no quorum",
        "500 | oops                   | 4 | may have happened",
        "503 | <p>a proxy</p>         | 4 | may have happened",
        "0   | -                      | 4 | may have happened",
        "404 | <p>a web shop</p>      | 3 | troupe-management"
      })
  void a_change_that_is_not_done(int status, String body, int exitCode, String words) {
    node.on("/nodes/n3/drain", status, body);

    assertThat(run("nodes drain n3").failed(exitCode)).contains(words);
    assertThat(node.requests()).hasSize(1);
  }

  @Test
  void a_node_that_is_not_there_ends_with_3_unless_another_answers() throws IOException {
    node.on("/status", 200, "{'shards':7}");
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress("127.0.0.1", 0));
      String nobody = "127.0.0.1:" + notListening.getLocalPort();

      assertThat(Ran.at(nobody, "nodes", "drain", "n3").failed(3)).contains("no node answers at");
      assertThat(Ran.at(nobody + "," + node.address(), "status").done()).contains("7 shards");
    }
  }

  @Test
  void a_status_with_a_problem_ends_with_1_only_if_it_is_checked() {
    node.on(
        "/status",
        200,
        "{'shards':7,'problems':['shards are not served'],'findings':[{'summary':'shards are not"
            + " served'}]}");

    assertThat(run("status").exitCode()).isZero();
    for (Ran checked : List.of(run("status --check"), run("status --check --json"))) {
      assertThat(checked.failed(1)).contains("the store has 1 problem");
      assertThat(checked.out()).contains("shards are not served");
    }
    assertThat(run("status --check --watch").failed(2)).contains("leave one of them out");
  }

  @Test
  void a_check_passes_only_when_the_node_knows_the_present_status() {
    node.on("/status", 503, "{'detail':'not founded'}")
        .on("/status", 200, "{'shards':7,'current':false}")
        .on("/status", 200, "{'shards':7,'current':true}");

    assertThat(run("status --check").failed(1)).contains("not founded");
    assertThat(run("status --check").failed(1)).contains("may be old");
    assertThat(run("status --check").done()).contains("no problems");
  }

  @Test
  void a_node_that_is_starting_is_passed_over() {
    node.on("/status", 503, "{'detail':'starting'}");
    try (ScriptedServer other = new ScriptedServer().on("/status", 200, "{'shards':7}")) {
      assertThat(Ran.at(node.address() + "," + other.address(), "status").done())
          .contains("7 shards, as http://" + other.address());
    }
  }

  @Test
  void the_place_of_an_entity_is_shown_though_its_shard_does_not_answer() {
    node.on("/entity", 200, "{'persistenceId':'A|a','shard':4,'nodes':['n1'],'leader':null}");

    Ran ran = run("entity A a");

    assertThat(ran.failed(1)).contains("does not answer");
    assertThat(ran.out()).contains("A|a: shard 4 on n1; no known node leads");
  }

  @Test
  void timers_are_listed_in_pages_and_a_list_that_lacks_a_shard_says_so() {
    node.on("/entity", 200, "{'persistenceId':'A|a','shard':4,'lastSequenceNr':0}")
        .on("/entity/events", 200, "{'events':[]}")
        .on("/entity/snapshots", 200, "{'snapshots':[]}")
        .on("/entity/deliveries", 200, "{'deliveries':[{'number':7,'timer':'x'}],'next':'P'}")
        .on("/entity/deliveries", 200, "{'deliveries':[{'number':8,'timer':'y'}],'next':null}")
        .on("/deliveries", 200, "{'deliveries':[],'more':false,'silentShards':[4]}");

    Ran list = run("deliveries");

    assertThat(run("entity A a").done()).contains("7: timer 'x'", "8: timer 'y'");
    assertThat(node.requests()).anyMatch(request -> request.contains("from=P&"));
    assertThat(list.failed(1)).contains("lacks the shards [4]");
    assertThat(list.out()).isEmpty();
  }

  @Test
  void a_change_whose_answer_is_lost_goes_to_no_other_node() {
    node.on("/erase", ScriptedServer.HANG_UP, "");
    try (ScriptedServer other = new ScriptedServer()) {
      Ran.at(node.address() + "," + other.address(), "erase", "A", "a", "--yes").failed(4);

      assertThat(other.requests()).isEmpty();
    }
  }

  @Test
  void an_entity_that_is_not_persistent_is_erased_with_no_persistence_ids() {
    node.on("/erase", ScriptedServer.HANG_UP, "");

    Ran.at(node.address(), "erase A a --not-persistent --persistence-id p".split(" ")).failed(2);
    Ran.at(node.address(), "erase A a --not-persistent --yes".split(" ")).failed(4);

    assertThat(node.requests()).singleElement().asString().contains("\"persistenceIds\":[]");
  }

  @Test
  void a_drain_ends_only_when_the_ring_group_has_let_the_node_go_too() {
    String status = "{'ringVoters':[%s],'nodes':[{'node':'n3','holds':%d,'drained':%b}]}";
    node.on("/nodes/n3/drain", 200, "{}")
        .on("/status", 200, status.formatted("'n1'", 0, false))
        .on("/status", 200, status.formatted("'n3'", 2, true))
        .on("/status", 503, "{'detail':'busy'}")
        .on("/status", 200, status.formatted("'n3'", 0, true))
        .on("/status", 200, status.formatted("'n1'", 0, true))
        .on("/groups", 200, "[{'group':'kv','voters':['n3']}]");

    assertThat(run("nodes drain n3").done())
        .contains("done: n3 holds no shards", "troupe group remove kv --node n3");
    assertThat(node.requests()).filteredOn(it -> it.contains("/status")).hasSize(5);
  }

  @Test
  void a_drain_that_somebody_takes_back_ends() {
    String status = "{'ringVoters':['n1'],'nodes':[{'node':'n3','holds':2,'drained':%b}]}";
    node.on("/nodes/n3/drain", 200, "{}")
        .on("/status", 200, status.formatted(true))
        .on("/status", 200, status.formatted(false));

    assertThat(run("nodes drain n3").failed(1)).contains("admitted again");
  }

  @Test
  void a_replacement_ends_only_when_the_node_counts_again() {
    String status = "{'nodes':[{'node':'n3','reachable':%b,'notCounting':%d}]}";
    node.on("/nodes/n3/replace", 202, "{'id':'j1','state':'done','result':{'groups':['a','b']}}")
        .on("/status", 200, status.formatted(true, 2))
        .on("/status", 200, status.formatted(false, 0))
        .on("/status", 200, status.formatted(true, 0))
        .on("/groups", 200, "[]");

    assertThat(run("nodes replace n3").done()).contains("done: n3 counts again in its 2 groups");
    assertThat(node.requests()).filteredOn(it -> it.contains("/status")).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "200 | {'state':'refused','message':'full'}   | 1 | full",
        "200 | {'state':'unknown','message':'broken'} | 4 | safe to repeat: broken",
        "200 | {'state':'done','result':{'refused':{'A':'differs'}}} | 1 | except the 1 ids",
        "404 | {'detail':'no such job'}               | 4 | forgotten the job j1",
        "401 | {'detail':'another token'}             | 4 | has begun",
        "0   | -                                      | 4 | its end is unknown",
        "0   | -                                      | 4 | has ended, repeat the command"
      })
  void a_job_that_is_not_done(int status, String body, int exitCode, String words) {
    node.on("/import", 202, RUNNING).on("/jobs/j1", status, body);

    assertThat(run("import /data/all.jsonl --retry-for 0").failed(exitCode)).contains(words);
  }

  @Test
  void a_job_is_followed_through_a_silence_to_its_end() {
    node.on("/backup", 202, RUNNING)
        .on("/jobs/j1", 502, "a proxy")
        .on("/jobs/j1", 200, RUNNING)
        .on("/jobs/j1", 200, "{'state':'done','result':{'id':'1-1.0'}}");

    assertThat(Ran.at(node.address(), "backup", "create", "/my backups/100%", "--full").done())
        .contains("done: backed up to /my backups/100% (id 1-1.0)");
    assertThat(node.requests().get(0))
        .contains("\"target\":\"file:///my%20backups/100%25\"", "\"full\":true");
  }

  @Test
  void an_erasure_names_the_nodes_that_still_have_the_data() {
    node.on("/erase", 202, "{'id':'j1','state':'done','result':{'away':['n3']}}");

    assertThat(run("erase A a --persistence-id p --persistence-id q --yes").done())
        .contains("n3 is away, and still has the data");
    assertThat(node.requests().get(0)).contains("\"persistenceIds\":[\"p\",\"q\"]");
  }

  @Test
  void can_stop_answers_with_its_exit_code_and_waits_if_told() {
    String no = "{'yes':false,'reasons':['n3 is behind']}";
    node.on("/nodes/n2/can-stop", 503, no)
        .on("/nodes/n2/can-stop", 503, no)
        .on("/nodes/n2/can-stop", 503, no)
        .on("/nodes/n2/can-stop", 200, "{'yes':true}");

    assertThat(run("nodes can-stop n2").failed(1)).contains("n3 is behind");
    assertThat(run("nodes can-stop n2 --wait --timeout 0").failed(1)).contains("n3 is behind");
    assertThat(run("nodes can-stop n2 --wait").done()).contains("n2 can be stopped");
  }

  @Test
  void a_server_that_says_ok_to_everything_does_not_allow_a_stop() {
    node.on("/nodes/n2/can-stop", 200, "OK");

    run("nodes can-stop n2").failed(3);
  }

  @Test
  void a_watch_prints_each_change_once_and_outlasts_its_node() {
    node.on("/status", 200, "{'moving':9}")
        .on("/status", 200, "{'moving':1}")
        .on("/status", 503, "{'detail':'restarting'}")
        .on("/status", 200, "{'moving':0}")
        .on("/status", 403, "{'detail':'enough'}");

    Ran watch = run("status --watch --json");

    assertThat(watch.out().lines())
        .containsExactly("{\"moving\":9}", "{\"moving\":1}", "{\"moving\":0}");
    assertThat(watch.err()).contains("restarting; asking again");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "erase Account anna                   | add --yes",
        "erase Account j\uFFFDrg --yes        | LC_ALL",
        "export all.jsonl                     | absolute path",
        "export /all.jsonl --entity anna      | add --type",
        "backup restore /b --before yesterday | no time with a zone",
        "backup restore /b --before x --backup y     | not both",
        "backup create s3://a^b               | no URI",
        "copy                                 | name a plugin",
        "entity Account                       | give TYPE and ID",
        "entity Account anna --limit 0        | --limit",
        "nodes drain                          | NODE",
        "drian n3                             | Did you mean troupe nodes drain?",
        "status --token-file /no/such/file    | --token-file cannot be read",
        "status --key pom.xml                 | add --cert",
        "status --ca pom.xml                  | no certificate",
        "status --cert pom.xml                | TROUPE_CERT_PASSWORD"
      })
  void a_wrong_command_line_ends_with_2_and_sends_nothing(String command, String words) {
    assertThat(run(command).failed(2)).contains(words);
    assertThat(node.requests()).isEmpty();
  }

  @Test
  void no_text_of_a_node_steers_the_terminal() {
    String bad = "a\\u001b[2J\\u009b\\r\\u202eb";
    node.on("/status", 200, "{'problems':['%1$s'],'nodes':[{'node':'%1$s'}]}".formatted(bad))
        .on("/groups", 200, "[{'group':'%1$s','voters':['%1$s']}]".formatted(bad))
        .on("/jobs", 200, "[{'subject':'%s'}]".formatted(bad))
        .on("/nodes/n3/drain", 409, "{'detail':'%s'}".formatted(bad));

    for (String command :
        List.of("status", "status --json", "group status", "jobs", "nodes drain n3")) {
      Ran ran = run(command);
      assertThat((ran.out() + ran.err()).toLowerCase(Locale.ROOT))
          .contains("a\\u001b[2j\\u009b")
          .matches("[ -~\n]*");
    }
  }

  @Test
  void every_command_explains_itself() {
    for (String command : new OperatorCommand(Map.of()).commandLine().getSubcommands().keySet()) {
      assertThat(run("help " + command).done()).startsWith("Usage: troupe " + command);
    }
    assertThat(run("help").done()).contains("Exit codes:");
    assertThat(run("help backup list").done()).startsWith("Usage: troupe backup list");
  }
}
