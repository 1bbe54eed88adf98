package io.troupe.cli;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.Troupe;
import io.troupe.actors.spi.OldCopies;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.app.kv.Condition;
import io.troupe.app.kv.Key;
import io.troupe.app.kv.KeyValueMachine;
import io.troupe.app.kv.KvCodec;
import io.troupe.app.kv.KvCommand;
import io.troupe.app.kv.KvQuery;
import io.troupe.app.kv.KvReply;
import io.troupe.management.TroupeManagement;
import io.troupe.protocols.Bytes;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with a group and no store. Node 3 has voted on an old copy, while its witness was away. */
@Tag("full")
class OldCopyOfGroupsTest {
  private final List<Integer> ports = FreePorts.take(3);
  private final Map<Integer, ActorSystem<Void>> systems = new HashMap<>();
  private final Map<Integer, Group<KvCommand, KvQuery, KvReply>> groups = new HashMap<>();

  @TempDir private Path directory;

  @BeforeEach
  void let_the_copy_vote_before_its_witness_returns() throws IOException {
    List.of(1, 2, 3).forEach(this::start);
    put(1, "first");
    until(
        "node 2 has the write",
        () -> groups.get(2).status().toCompletableFuture().join().commitIndex() > 1);
    stop(2);
    stop(3);
    try (Stream<Path> files = Files.walk(node(3))) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve("copy").resolve(node(3).relativize(file)));
      }
    }
    start(3);
    put(1, "of the witness");
    String run = textOf(node(3).resolve("incarnation")).substring(0, Long.BYTES);
    until(
        "node 1 has stored a count of node 3",
        () -> textOf(node(1).resolve("histories")),
        histories -> histories.indexOf(run) < histories.lastIndexOf(run));
    stop(1);
    stop(3);
    Files.move(node(3), directory.resolve("newest"));
    Files.move(directory.resolve("copy"), node(3));
    start(2);
    start(3);
    put(2, "of the copy");
    start(1);
    until("node 1 has set its replica aside", () -> oldCopies(1).hasSetAsideReplicas());
    until("node 3 knows of the fork", () -> !oldCopies(3).problems().isEmpty());
  }

  @AfterEach
  void stop_all() {
    List.copyOf(systems.keySet()).forEach(this::stop);
  }

  @Test
  void the_group_goes_on_from_an_admitted_copy() {
    assertThat(troupe(1, "nodes admit node-3 --old-copy --yes").failed(1))
        .contains("ask the node with the stale disk");

    untilAsserted(() -> troupe(3, "nodes admit node-3 --old-copy --yes").done());

    until("the fork has ended", () -> oldCopies(2).problems().isEmpty());
    assertThat(read(2, "of the copy")).isInstanceOf(KvReply.Found.class);
  }

  @Test
  void the_group_goes_on_from_the_witness_of_a_rejected_copy() throws IOException {
    assertThat(troupe(1, "nodes reject-copy --yes").failed(1)).contains("stop them first");
    stop(2);
    stop(3);

    untilAsserted(() -> troupe(1, "nodes reject-copy --yes").done());
    stop(1);
    Files.move(node(3), directory.resolve("rejected"));
    Files.move(directory.resolve("newest"), node(3));
    start(1);
    start(3);

    assertThat(read(1, "of the witness")).isInstanceOf(KvReply.Found.class);
  }

  private void start(int node) {
    String settings =
        """
        pekko.actor.provider = remote
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
        pekko.management.http.port = 0
        pekko.coordinated-shutdown.exit-jvm = off
        troupe.node-id = node-%d
        troupe.data-dir = "%s"
        troupe.gateway.contact-points = %s
        troupe.groups.kv.voters = [node-1, node-2, node-3]
        """
            .formatted(
                ports.get(node - 1),
                node,
                node(node),
                ports.stream().map(port -> "\"pekko://groups@127.0.0.1:" + port + "\"").toList());
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(), "groups", ConfigFactory.load(ConfigFactory.parseString(settings)));
    systems.put(node, system);
    groups.put(
        node,
        Troupe.get(system)
            .start(
                ReplicatedGroup.of(
                    "kv",
                    KeyValueMachine::new,
                    KvCodec.commands(),
                    KvCodec.queries(),
                    KvCodec.replies())));
  }

  private void stop(int node) {
    ActorSystem<Void> system = systems.remove(node);
    system.terminate();
    get(system.getWhenTerminated());
  }

  private void put(int node, String key) {
    KvCommand put =
        new KvCommand.Put(new Key(key), Bytes.wrap(key.getBytes(UTF_8)), new Condition.Always());
    until(
        "the write is committed",
        () -> get(groups.get(node).write(put)) instanceof Outcome.Committed);
  }

  private KvReply read(int node, String key) {
    Outcome<KvReply> outcome =
        until(
            "the read is answered",
            () -> get(groups.get(node).read(new KvQuery.Get(new Key(key)))),
            it -> it instanceof Outcome.Committed);
    return ((Outcome.Committed<KvReply>) outcome).reply();
  }

  private OldCopies oldCopies(int node) {
    return ReplicaHost.get(systems.get(node)).oldCopies();
  }

  private Ran troupe(int node, String command) {
    int port = get(TroupeManagement.get(systems.get(node)).address()).orElseThrow().getPort();
    return Ran.at("127.0.0.1:" + port, command.split(" "));
  }

  private Path node(int node) {
    return directory.resolve("node-" + node);
  }

  private static String textOf(Path file) {
    try {
      return Files.readString(file, ISO_8859_1);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
