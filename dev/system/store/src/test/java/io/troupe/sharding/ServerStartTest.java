package io.troupe.sharding;

import static io.troupe.actors.Codec.utf8;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.RegisterOutcome;
import io.troupe.actors.RegisterSpec;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.ReplicatedRegister;
import io.troupe.actors.SnapshotWriter;
import io.troupe.actors.StateMachine;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.ring.Finding;
import io.troupe.testing.DirectoriesOnDisk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server begins nothing by itself, and keeps its data only where data lasts. */
class ServerStartTest {
  private static final String OF_APPLICATION =
      """
      troupe.groups.seat.voters = %1$s
      troupe.registers.seat.members = %1$s
      troupe.client.request-timeout = 3s
      troupe.paxos.request-timeout = 3s
      """;

  @TempDir(factory = DirectoriesOnDisk.class)
  Path directory;

  private final Map<Address, Group<String, String, String>> groups = new ConcurrentHashMap<>();
  private final Map<Address, ReplicatedRegister<String>> registers = new ConcurrentHashMap<>();

  /** Gives the one seat to the first who asks. */
  private static final class Seat implements StateMachine<String, String, String> {
    private String owner = "";

    @Override
    public String apply(String buyer, long index) {
      owner = owner.isEmpty() ? buyer : owner;
      return owner;
    }

    @Override
    public String query(String any) {
      return owner;
    }

    @Override
    public SnapshotWriter snapshot() {
      byte[] frozen = owner.getBytes(UTF_8);
      return out -> out.write(frozen);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      owner = new String(snapshot.readAllBytes(), UTF_8);
    }
  }

  private Rig cluster(List<String> nodes, String settings) {
    return Rig.of(nodes.size(), directory)
        .settings(settings + OF_APPLICATION.formatted(nodes))
        .onStart(node -> {
          Accounts.init(node);
          Troupe troupe = Troupe.get(node);
          groups.put(
              node.address(),
              troupe.start(ReplicatedGroup.of("seat", Seat::new, utf8(), utf8(), utf8())));
          registers.put(node.address(), troupe.register(RegisterSpec.of("seat", utf8())));
        })
        .startUnready();
  }

  private static void awaitWaiting(ActorSystem<?> node) {
    until(
        "the node waits for a command, or serves",
        () -> ShardingAdmin.get(node).readiness(),
        it -> it.isYes() || it.reasons().toString().contains("troupe init"));
    assertThat(ShardingAdmin.get(node).readiness().isYes()).as("serves").isFalse();
  }

  private void requireNoSeatIsGiven(ActorSystem<?> node) {
    CompletionStage<Outcome<String>> written = groups.get(node.address()).write("ben");
    CompletionStage<RegisterOutcome<String>> set =
        registers.get(node.address()).compareAndSet("seat", Optional.empty(), Optional.of("ben"));
    assertThat(get(written)).isNotInstanceOf(Outcome.Committed.class);
    assertThat(get(set)).isNotInstanceOf(RegisterOutcome.Committed.class);
  }

  private void requireSeatOfAnna(ActorSystem<?> node, String buyer) {
    until(
        "the group has the seat",
        () -> get(groups.get(node.address()).write(buyer)),
        it ->
            it instanceof Outcome.Committed<String>(String owner, long _) && owner.equals("anna"));
    until(
        "the register has the seat",
        () ->
            get(
                registers
                    .get(node.address())
                    .change("seat", owner -> owner.or(() -> Optional.of(buyer)))),
        it ->
            it instanceof RegisterOutcome.Committed<String> done
                && done.after().equals(Optional.of("anna")));
  }

  private void restartAll(Rig cluster, String volume) {
    cluster.running().forEach(cluster::kill);
    for (String node : cluster.nodes()) {
      cluster.startUnready(
          node, "troupe.data-dir = \"%s\"".formatted(directory.resolve(volume).resolve(node)));
    }
  }

  @Test
  @Tag("ci")
  void servers_without_their_volumes_begin_no_store_no_group_and_no_register() {
    try (Rig cluster = cluster(List.of("node-1", "node-2", "node-3"), NodeSettings.SERVER)) {
      cluster.systems().forEach(ServerStartTest::awaitWaiting);
      assertThat(get(ShardingAdmin.get(cluster.system("node-2")).init()))
          .isInstanceOf(AdminResult.Done.class);
      Accounts.deposit(cluster.system("node-1"), "anna", 300);
      requireSeatOfAnna(cluster.system("node-1"), "anna");
      assertThat(get(ShardingAdmin.get(cluster.system("node-3")).init()))
          .asString()
          .contains("has a store already");

      restartAll(cluster, "not-mounted");
      cluster.systems().forEach(ServerStartTest::awaitWaiting);
      requireNoSeatIsGiven(cluster.system("node-1"));

      restartAll(cluster, "");
      assertThat(Accounts.balance(cluster.system("node-1"), "anna")).isEqualTo(300);
      requireSeatOfAnna(cluster.system("node-1"), "ben");
    }
  }

  @Test
  @Tag("full")
  void a_restore_begins_no_group_as_its_backup_has_none() {
    String settings = NodeSettings.NO_NETWORK + "troupe.sharding.bootstrap = command\n";
    try (Rig cluster = cluster(List.of("node-1"), settings)) {
      awaitWaiting(cluster.system());
      get(ShardingAdmin.get(cluster.system()).init());
      Accounts.deposit(cluster.system(), "anna", 300);
      requireSeatOfAnna(cluster.system(), "anna");
      var backups = directory.resolve("backups").toUri();
      get(ShardingAdmin.get(cluster.system()).backup(backups, true, _ -> {}));

      restartAll(cluster, "new");
      awaitWaiting(cluster.system());
      assertThat(get(ShardingAdmin.get(cluster.system()).restore(backups, _ -> {})))
          .isInstanceOf(AdminResult.Done.class);
      requireNoSeatIsGiven(cluster.system());
      until("health names the group", () -> codesOf(cluster), it -> it.contains("group-not-begun"));

      assertThat(get(ShardingAdmin.get(cluster.system()).init()))
          .isInstanceOf(AdminResult.Done.class);
      requireSeatOfAnna(cluster.system(), "anna");
      assertThat(Accounts.balance(cluster.system(), "anna")).isEqualTo(300);
      until("the finding is gone", () -> codesOf(cluster), it -> !it.contains("group-not-begun"));
    }
  }

  private static List<String> codesOf(Rig cluster) {
    return ShardingAdmin.get(cluster.system()).health().orElseThrow().findings().stream()
        .map(Finding::code)
        .toList();
  }

  @Test
  @Tag("full")
  void one_member_with_the_permit_begins_a_group_and_a_register() {
    try (Rig cluster = cluster(List.of("node-1", "node-2", "node-3"), NodeSettings.SERVER)) {
      cluster.systems().forEach(ServerStartTest::awaitWaiting);
      requireNoSeatIsGiven(cluster.system("node-1"));

      get(Troupe.get(cluster.system("node-3")).init());

      requireSeatOfAnna(cluster.system("node-1"), "anna");
      cluster.kill("node-3");
      requireSeatOfAnna(cluster.system("node-2"), "ben");
    }
  }

  @Test
  void a_node_with_a_directory_gets_no_temporary_store() {
    String settings = "troupe.data-dir = \"%s\"".formatted(directory);
    ActorTestKit node =
        ActorTestKit.create(ConfigFactory.load(ConfigFactory.parseString(settings)));
    try {
      assertThatThrownBy(() -> ShardingAdmin.get(node.system()))
          .isInstanceOf(TroupeConfigurationException.class)
          .hasMessageContainingAll("troupe.data-dir", "only until it stops", "set troupe.node-id");
    } finally {
      node.shutdownTestKit();
    }
  }

  @Test
  void a_server_is_refused_a_relative_directory() {
    assertRefused(
        "pekko.management.http.hostname = node-1.example",
        "is a server, as pekko.management.http.hostname",
        "troupe.data-dir = \"troupe-data\" depends on the working directory");
  }

  @Test
  void a_server_is_refused_a_directory_in_memory() throws IOException {
    Path memory = Path.of("/dev/shm");
    assumeThat(memory).isDirectory();
    assumeThat(Files.getFileStore(memory).type()).isEqualTo("tmpfs");

    assertRefused("troupe.data-dir = /dev/shm/not/there", "is on tmpfs", "Mount a volume");
    assertThat(memory.resolve("not")).doesNotExist();
  }

  private static void assertRefused(String settings, String... parts) {
    var config = ConfigFactory.parseString("troupe.node-id = node-1\n" + settings);
    assertThatThrownBy(() -> Troupe.check("bank", ConfigFactory.load(config)))
        .isInstanceOf(TroupeConfigurationException.class)
        .hasMessageContainingAll(parts);
  }
}
