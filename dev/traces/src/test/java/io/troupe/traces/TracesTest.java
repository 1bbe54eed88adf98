package io.troupe.traces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes on a minimal runtime under OpenTelemetry's agent; run it with {@code -Pagent}. The
 * traces are read from the nodes' logs. Only the node that asks has OpenTelemetry's API. All else
 * that the nodes print goes to {@code target/nodes.log}.
 */
@EnabledIfSystemProperty(named = "agent.jar", matches = ".+")
class TracesTest {
  private static final int CALLER = 0;
  private static final int STOPPED = 1;
  private static final int KILLED = 2;
  private static final int ENTITIES = 60;
  private static final int WALLETS = 21;
  private static final String[] ALL_STEPS = {"handler", "thenRun", "reply"};

  /** A line of a node's log. */
  private record Seen(int node, String step, long number, String trace) {}

  /** Requests with consecutive numbers. A payment is of as many cents as its number says. */
  private record Requests(long first, int count) {
    long cents() {
      return LongStream.range(first, first + count).sum();
    }
  }

  private final List<AgentProcess> nodes = new ArrayList<>();
  private final BlockingQueue<Seen> unread = new LinkedBlockingQueue<>();
  private final List<Seen> log = new ArrayList<>();
  private final List<Executable> checks = new ArrayList<>();
  private long nextNumber = 1_000_000;
  @AutoClose private PrintStream otherLines;

  @AfterEach
  void kill() {
    nodes.forEach(AgentProcess::kill);
  }

  @Test
  @Timeout(600)
  void the_bank_keeps_its_money_and_its_traces(@TempDir Path directory) throws Exception {
    launch(directory);
    askBeforeThereIsALeader();
    compareWithClusterSharding();
    expectTraces("recovered by a plugin that loses traces", ask("other-plugins"), "handler");
    expectTraces("too large with their traces", send(CALLER, "large", 10, 10), "reply");
    stopANodeWhileCommandsWaitThere();
    killANodeWhileItHandlesPayments();
    assertAll(checks);
  }

  private void askBeforeThereIsALeader() throws InterruptedException {
    send(CALLER, "start", 1, 1);
    Requests held = await("done", ask("events"));
    send(STOPPED, "start", 1, 1);
    send(KILLED, "start", 1, 1);
    expectTraces("held", held, ALL_STEPS);
  }

  private void compareWithClusterSharding() throws InterruptedException {
    await("reply", ask("pekko")); // its buffers lose the traces while shards start
    awaitEntitiesOn(CALLER);
    awaitEntitiesOn(KILLED);
    for (int round = 1; round <= 3; round++) {
      // Pekko's journal answers some writes in a neighbour's trace, so only the handler counts
      // there.
      expectTraces("Cluster Sharding", await("reply", ask("pekko")), "handler");
      expectTraces("events", ask("events"), ALL_STEPS);
      expectTraces("durable state", ask("state"), ALL_STEPS);
    }
  }

  /** The caller keeps nothing of a tell, so its trace must come back with it. */
  private void stopANodeWhileCommandsWaitThere() throws InterruptedException {
    awaitEntitiesOn(STOPPED);
    await("done", send(STOPPED, "stall", 1, 1));
    assertTrue(isHandledOn(STOPPED, await("handler", ask("linger"))));
    Requests returned = ask("tell");
    await("reply", ask("events")); // meanwhile the tells reach their nodes
    await("done", send(STOPPED, "stop", 1, 1));
    expectTraces("returned", returned, "handler");
    assertFalse(isHandledOn(STOPPED, returned));
    await("done", send(STOPPED, "start", 1, 1));
  }

  /** Each wallet gets several commands at once, which wait in its stash. */
  private void killANodeWhileItHandlesPayments() throws InterruptedException {
    Requests before = send(CALLER, "pay", 3 * WALLETS, WALLETS);
    expectTraces("stashed", before, "handler", "reply");
    awaitEntitiesOn(KILLED);
    await("done", send(KILLED, "stall", 1, 1));
    Requests payments = send(CALLER, "pay", 3 * WALLETS, WALLETS);
    Requests transfers = send(CALLER, "transfer", WALLETS, WALLETS);
    await("a payment on the stalled node", () -> isHandledOn(KILLED, payments));

    nodes.get(KILLED).kill();

    expectTraces("repeated payments", payments, "handler", "reply");
    expectTraces("repeated transfers", transfers, "handler", "reply");
    await("offer", transfers);
    checks.add(() ->
        assertEquals(
            List.of("none"),
            seen("offer", transfers).map(Seen::trace).distinct().toList(),
            "stored sends"));
    Requests counts = await("cents=", send(CALLER, "count", WALLETS, WALLETS));
    assertEquals(
        before.cents() + payments.cents(),
        seen("cents=", counts)
            .mapToLong(it -> Long.parseLong(it.step().replace("cents=", "")))
            .sum());
  }

  private void awaitEntitiesOn(int node) throws InterruptedException {
    Requests probes;
    do {
      probes = await("handler", await("reply", ask("linger")));
    } while (!isHandledOn(node, probes));
  }

  private void expectTraces(String name, Requests requests, String... steps)
      throws InterruptedException {
    for (String step : steps) {
      await(step, requests);
      checks.add(() -> {
        List<Seen> wrong =
            seen(step, requests)
                .filter(it -> !it.trace().equals(TracedNode.traceOf(it.number())))
                .toList();
        assertEquals(0, wrong.size(), () -> name + ": wrong traces, as in " + wrong.get(0));
      });
    }
  }

  private boolean isHandledOn(int node, Requests requests) {
    return seen("handler", requests).anyMatch(it -> it.node() == node);
  }

  private Stream<Seen> seen(String step, Requests requests) {
    return log.stream()
        .filter(it ->
            it.number() >= requests.first() && it.number() < requests.first() + requests.count())
        .filter(it -> it.step().startsWith(step));
  }

  private Requests await(String step, Requests requests) throws InterruptedException {
    await(
        step + " of " + requests,
        () -> seen(step, requests).map(Seen::number).distinct().count() == requests.count());
    return requests;
  }

  private void await(String what, BooleanSupplier isThere) throws InterruptedException {
    while (!unread.isEmpty() || !isThere.getAsBoolean()) {
      Seen next = unread.poll(TracedNode.PATIENCE.toSeconds(), TimeUnit.SECONDS);
      assertNotNull(next, "the logs lack " + what);
      assertNotEquals("failure", next.step(), () -> next + "; see target/nodes.log");
      log.add(next);
    }
  }

  private Requests ask(String action) {
    return send(CALLER, action, ENTITIES, ENTITIES);
  }

  private Requests send(int node, String action, int count, int entities) {
    Requests requests = new Requests(nextNumber, count);
    for (int i = 0; i < count; i++) {
      nodes.get(node).send(action + " " + nextNumber++ + " " + i % entities);
    }
    return requests;
  }

  private void launch(Path directory) throws IOException {
    otherLines = new PrintStream("target/nodes.log", UTF_8);
    Path runtime = directory.resolve("runtime");
    AgentProcess.link(runtime);
    List<Integer> ports = freePorts();
    for (int port : ports) {
      int node = nodes.size();
      String settings =
          """
          pekko.remote.artery.canonical.port = %d
          pekko.cluster.seed-nodes = %s
          pekko.cluster.min-nr-of-members = 3
          pekko.cluster.sharding.number-of-shards = 6
          pekko.persistence.state.plugin = troupe.sharding.durable-state
          # Entities wait for one another's permits, as many do after a failover.
          pekko.persistence.max-concurrent-recoveries = 4
          untraced-snapshots.class = io.troupe.traces.UntracedSnapshots
          troupe.data-dir = "%s"
          troupe.sharding.shards = 3
          troupe.sharding.entities.max-held-time = 3m
          """
              .formatted(
                  port,
                  ports.stream().map(it -> "\"pekko://bank@127.0.0.1:" + it + "\"").toList(),
                  directory);
      nodes.add(new AgentProcess(runtime, node == CALLER, settings, line -> onLine(node, line)));
    }
  }

  private void onLine(int node, String line) {
    String[] words = line.split(" ");
    if (line.startsWith("seen ")) {
      unread.add(new Seen(node, words[1], Long.parseLong(words[2]), words[3]));
    } else {
      otherLines.println("node " + node + ": " + line);
    }
  }

  private static List<Integer> freePorts() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket first = new ServerSocket(0, 1, loopback);
        ServerSocket second = new ServerSocket(0, 1, loopback);
        ServerSocket third = new ServerSocket(0, 1, loopback)) {
      return List.of(first.getLocalPort(), second.getLocalPort(), third.getLocalPort());
    }
  }
}
