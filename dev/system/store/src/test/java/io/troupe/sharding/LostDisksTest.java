package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Group;
import io.troupe.actors.GroupStatus;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.ring.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The procedures of docs/operate/recovery.md for lost disks, on real nodes. */
@Tag("ci")
class LostDisksTest {
  private static final int ACCOUNTS = 12;

  @TempDir private Path directory;
  private Rig cluster;

  private long balance;

  private void start(int size, int replicas) {
    cluster =
        Rig.of(size, directory)
            .settings("troupe.sharding { shards = 5, replicas = " + replicas + " }")
            .onStart(Accounts::init)
            .start();

    deposit("node-1");
    until("all nodes have all deposits", this::areReplicasEqual);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void replacing_a_node_that_has_its_disk_costs_no_group_its_majority() throws IOException {
    start(3, 3);
    lose("node-3");
    awaitUnreachable("node-1", 1);
    startEmpty("node-3");
    awaitUnreachable("node-1", 0);

    done(admin("node-1").replace(new NodeId("node-2")));

    deposit("node-1");
    done(admin("node-1").replace(new NodeId("node-3")));
    awaitVoters("node-3", 3);
  }

  @Test
  void a_node_with_a_new_disk_counts_again_in_all_its_groups() throws IOException {
    start(3, 3);
    lose("node-3");
    awaitUnreachable("node-1", 1);
    assertThat(get(admin("node-1").replace(new NodeId("node-3"))))
        .isInstanceOf(AdminResult.Refused.class);
    startEmpty("node-3");
    awaitUnreachable("node-1", 0);
    awaitUnreachable("node-2", 0);

    assertThat(done(admin("node-1").replace(new NodeId("node-3"))))
        .hasSize(6)
        .contains(new GroupId("ring"));
    assertThat(done(admin("node-2").replace(new NodeId("node-3")))).as("asked again").hasSize(6);

    awaitVoters("node-3", 3);
    cluster.stop("node-2");
    assertServed("node-1");
  }

  @Test
  void one_of_three_nodes_continues_all_groups_and_the_others_come_back_empty() throws IOException {
    start(3, 3);
    lose("node-2");
    assertThat(get(admin("node-1").recover(List.of(new NodeId("node-1")))))
        .as("a node that runs is left out")
        .isInstanceOf(AdminResult.Refused.class);
    lose("node-3");
    awaitUnreachable("node-1", 2);

    assertThat(done(recover("node-1", List.of(new NodeId("node-1"))))).hasSize(6);
    assertThat(done(recover("node-1", List.of(new NodeId("node-1"))))).as("asked again").isEmpty();

    assertServed("node-1");
    startEmpty("node-2");
    startEmpty("node-3");
    awaitVoters("node-2", 3);
    awaitVoters("node-3", 3);
    cluster.stop("node-1");
    assertServed("node-2");
  }

  @Test
  void of_two_survivors_the_first_continues_and_the_second_gets_the_state() throws IOException {
    start(5, 5);
    for (String node : List.of("node-3", "node-4", "node-5")) {
      lose(node);
    }
    awaitUnreachable("node-1", 3);
    awaitUnreachable("node-2", 3);
    List<NodeId> survivors = List.of(new NodeId("node-2"), new NodeId("node-1"));

    assertThat(get(recover("node-1", survivors)))
        .as("the second is asked first")
        .isInstanceOf(AdminResult.Refused.class)
        .asString()
        .contains("call recover there first");
    until("its replicas run again", () -> replicas("node-1").size() == 6);
    assertThat(replicas("node-1")).allMatch(replica -> replica.lastIndex() > 0);
    assertThat(done(recover("node-2", survivors))).hasSize(6);
    assertThat(done(recover("node-1", survivors))).hasSize(6);

    assertServed("node-1");
    for (String node : List.of("node-3", "node-4", "node-5")) {
      startEmpty(node);
    }
    awaitVoters("node-1", 5);
    cluster.stop("node-2");
    cluster.stop("node-3");
    assertServed("node-1");
  }

  /** The shard that has the events remembers the term in which the entity's own shard ran it. */
  @Test
  void an_entity_whose_events_are_in_another_shard_runs_on_a_survivor_that_has_missed_terms()
      throws IOException {
    // The nodes that lose their disks must not have their shards moved first.
    cluster =
        Rig.of(4, directory)
            .settings("troupe.sharding { shards = 5, replicas = 3, leave-timeout = 0 }")
            .start();
    Shards shards = get(StoreNode.get(cluster.system("node-1")).shards().open());
    Placement placement = StoreNode.get(cluster.system("node-1")).ring().placement().orElseThrow();
    int own = shards.of("Account|a").number();
    List<String> holders = placement.nodesOf(own).stream().map(NodeId::value).toList();
    String other =
        cluster.nodes().stream().filter(it -> !holders.contains(it)).findAny().orElseThrow();
    String behind = holders.get(0);
    String persistenceId =
        IntStream.range(0, 1000)
            .mapToObj(number -> "plain-" + number)
            .filter(id -> placement.nodesOf(shards.of(id).number()).contains(new NodeId(other)))
            .findFirst()
            .orElseThrow();
    Entity<Account.Command, ?> entity =
        Entity.of(Account.TYPE, context -> Account.storedAs(persistenceId));
    cluster.nodes().forEach(node -> ReplicatedSharding.get(cluster.system(node)).init(entity));
    assertThat(Accounts.deposit(cluster.system(other), "a", 1)).isEqualTo(1);

    cluster.stop(behind);
    raiseTerm(own, holders.subList(1, 3));
    assertThat(Accounts.deposit(cluster.system(other), "a", 1)).isEqualTo(2);
    lose(holders.get(1));
    lose(holders.get(2));
    cluster.startUnready(behind);
    ReplicatedSharding.get(cluster.system(behind)).init(entity);
    List<NodeId> survivors = List.of(new NodeId(other), new NodeId(behind));
    for (String node : List.of(other, behind)) {
      awaitUnreachable(node, 2);
    }
    for (String node : List.of(other, behind)) {
      until("it recovers", () -> get(admin(node).recover(survivors)) instanceof AdminResult.Done);
    }

    assertThat(Accounts.deposit(cluster.system(other), "a", 1)).isEqualTo(3);
  }

  /** Has two replicas of a shard pass the lead to and fro. */
  private void raiseTerm(int shard, List<String> two) {
    List<Group<?, ?, ?>> groups = new ArrayList<>();
    two.forEach(node ->
        groups.add(
            get(StoreNode.get(cluster.system(node)).shards().open()).all().get(shard).group()));
    long wanted = get(groups.get(0).status()).term() + 5;
    until(
        "the term has risen",
        () -> {
          if (get(groups.get(0).status()).term() >= wanted) {
            return true;
          }
          groups.get(0).transferLeadership(Optional.of(new NodeId(two.get(1))));
          groups.get(1).transferLeadership(Optional.of(new NodeId(two.get(0))));
          return false;
        });
  }

  private ShardingAdmin admin(String node) {
    return ShardingAdmin.get(cluster.system(node));
  }

  private List<GroupStatus> replicas(String node) {
    return get(admin(node).status()).replicas();
  }

  private boolean areReplicasEqual() {
    return cluster.nodes().stream()
            .map(node -> replicas(node).stream().map(GroupStatus::lastIndex).toList())
            .distinct()
            .count()
        == 1;
  }

  private void lose(String node) throws IOException {
    cluster.stop(node);
    Files.move(cluster.directory(node), directory.resolve("lost-" + node));
  }

  private void startEmpty(String node) {
    cluster.startUnready(node, "troupe.sharding.bootstrap = command");
  }

  /** A late message of a stopped node makes that node reachable again for a moment. */
  private CompletionStage<AdminResult<List<GroupId>>> recover(String node, List<NodeId> survivors) {
    return until(
        "no stopped node seems to run",
        () -> admin(node).recover(survivors),
        result ->
            !result.toCompletableFuture().join().toString().contains("name them as survivors"));
  }

  private void awaitUnreachable(String node, int count) {
    until(
        count + " nodes are unreachable",
        () -> get(admin(node).status()).unreachable().size() == count);
  }

  /** Waits until a node's own logs say that all its groups have so many voters. */
  private void awaitVoters(String node, int count) {
    until(
        node + " votes in all groups",
        () ->
            replicas(node).stream()
                    .filter(replica -> replica.lastIndex() > 0)
                    .map(GroupStatus::members)
                    .filter(
                        it -> it.stage() == Members.Stage.SETTLED && it.voters().size() == count)
                    .count()
                == 6);
  }

  /** Checks that the ring group and all shards take writes, and that no deposit is lost. */
  private void assertServed(String node) {
    until(
        "the ring group takes writes",
        () -> get(admin(node).admit(new NodeId(node))) instanceof AdminResult.Done);
    deposit(node);
  }

  private void deposit(String node) {
    balance++;
    for (int id = 0; id < ACCOUNTS; id++) {
      assertThat(Accounts.deposit(cluster.system(node), "a" + id, 1)).isEqualTo(balance);
    }
  }
}
