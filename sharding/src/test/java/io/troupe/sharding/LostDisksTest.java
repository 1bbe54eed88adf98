package io.troupe.sharding;

import static io.troupe.sharding.Nodes.done;
import static io.troupe.sharding.Nodes.get;
import static io.troupe.sharding.StoredAccounts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Group;
import io.troupe.actors.GroupStatus;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.ring.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The procedures of docs/operations.md for lost disks, on real nodes. */
@Tag("soak")
class LostDisksTest {
  private static final int ACCOUNTS = 12;

  @TempDir private Path directory;
  private Nodes nodes;
  private final List<NodeId> ids = new ArrayList<>();
  private long balance;

  private void start(int size, int replicas) {
    nodes =
        new Nodes(directory, size, "troupe.sharding { shards = 5, replicas = " + replicas + " }");
    for (int node = 0; node < size; node++) {
      ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
      ids.add(admin(node).self());
    }
    deposit(0);
    await("all nodes have all deposits", this::areReplicasEqual);
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void a_node_with_a_new_disk_counts_again_in_all_its_groups() throws IOException {
    start(3, 3);
    lose(2);
    awaitUnreachable(0, 1);
    assertThat(get(admin(0).replace(ids.get(2)))).isInstanceOf(AdminResult.Refused.class);
    startEmpty(2);
    awaitUnreachable(0, 0);
    awaitUnreachable(1, 0);

    assertThat(done(admin(0).replace(ids.get(2)))).hasSize(6).contains(new GroupId("ring"));
    assertThat(done(admin(1).replace(ids.get(2)))).as("asked again").hasSize(6);

    awaitVoters(2, 3);
    nodes.stop(1);
    assertServed(0);
  }

  @Test
  void one_of_three_nodes_continues_all_groups_and_the_others_come_back_empty() throws IOException {
    start(3, 3);
    lose(1);
    assertThat(get(admin(0).recover(ids.subList(0, 1))))
        .as("a node that runs is left out")
        .isInstanceOf(AdminResult.Refused.class);
    lose(2);
    awaitUnreachable(0, 2);

    assertThat(done(admin(0).recover(ids.subList(0, 1)))).hasSize(6);
    assertThat(done(admin(0).recover(ids.subList(0, 1)))).as("asked again").isEmpty();

    assertServed(0);
    startEmpty(1);
    startEmpty(2);
    awaitVoters(1, 3);
    awaitVoters(2, 3);
    nodes.stop(0);
    assertServed(1);
  }

  @Test
  void of_two_survivors_the_first_continues_and_the_second_gets_the_state() throws IOException {
    start(5, 5);
    for (int node = 2; node < 5; node++) {
      lose(node);
    }
    awaitUnreachable(0, 3);
    awaitUnreachable(1, 3);
    List<NodeId> survivors = List.of(ids.get(1), ids.get(0));

    assertThat(admin(0).recover(survivors).toCompletableFuture().join())
        .as("the second is asked first")
        .isInstanceOf(AdminResult.Refused.class)
        .asString()
        .contains("call recover there first");
    await("its replicas run again", () -> replicas(0).size() == 6);
    assertThat(replicas(0)).allMatch(replica -> replica.lastIndex() > 0);
    assertThat(done(admin(1).recover(survivors))).hasSize(6);
    assertThat(done(admin(0).recover(survivors))).hasSize(6);

    assertServed(0);
    for (int node = 2; node < 5; node++) {
      startEmpty(node);
    }
    awaitVoters(0, 5);
    nodes.stop(1);
    nodes.stop(2);
    assertServed(0);
  }

  /** The shard that has the events remembers the term in which the entity's own shard ran it. */
  @Test
  void an_entity_whose_events_are_in_another_shard_runs_on_a_survivor_that_has_missed_terms()
      throws IOException {
    nodes = new Nodes(directory, 4, "troupe.sharding { shards = 5, replicas = 3 }");
    IntStream.range(0, 4).forEach(node -> ids.add(admin(node).self()));
    Shards shards = get(StoreNode.get(nodes.system(0)).shards().open());
    Placement placement = StoreNode.get(nodes.system(0)).ring().placement().orElseThrow();
    int own = shards.of("Account|a").number();
    List<Integer> holders = placement.nodesOf(own).stream().map(ids::indexOf).toList();
    int other = IntStream.range(0, 4).filter(it -> !holders.contains(it)).findAny().orElseThrow();
    int behind = holders.get(0);
    String persistenceId =
        IntStream.range(0, 1000)
            .mapToObj(number -> "plain-" + number)
            .filter(id -> placement.nodesOf(shards.of(id).number()).contains(ids.get(other)))
            .findFirst()
            .orElseThrow();
    Entity<Account.Command, ?> entity =
        Entity.of(Account.TYPE, context -> Account.storedAs(persistenceId));
    IntStream.range(0, 4).forEach(node -> ReplicatedSharding.get(nodes.system(node)).init(entity));
    assertThat(Nodes.ask(nodes.account(other, "a"), to -> new Account.Deposit(1, to))).isEqualTo(1);
    IntStream.range(0, 4)
        .forEach(node -> await("it is ready", () -> admin(node).readiness().isYes()));

    nodes.stop(behind);
    raiseTerm(own, holders.subList(1, 3));
    assertThat(Nodes.ask(nodes.account(other, "a"), to -> new Account.Deposit(1, to))).isEqualTo(2);
    lose(holders.get(1));
    lose(holders.get(2));
    nodes.restart(behind);
    ReplicatedSharding.get(nodes.system(behind)).init(entity);
    List<NodeId> survivors = List.of(ids.get(other), ids.get(behind));
    for (int node : List.of(other, behind)) {
      awaitUnreachable(node, 2);
    }
    for (int node : List.of(other, behind)) {
      await("it recovers", () -> get(admin(node).recover(survivors)) instanceof AdminResult.Done);
    }

    assertThat(Nodes.ask(nodes.account(other, "a"), to -> new Account.Deposit(1, to))).isEqualTo(3);
  }

  /** Has two replicas of a shard pass the lead to and fro. */
  private void raiseTerm(int shard, List<Integer> two) {
    List<Group<?, ?, ?>> groups = new ArrayList<>();
    two.forEach(
        node ->
            groups.add(
                get(StoreNode.get(nodes.system(node)).shards().open()).all().get(shard).group()));
    long wanted = get(groups.get(0).status()).term() + 5;
    await(
        "the term has risen",
        () -> {
          if (get(groups.get(0).status()).term() >= wanted) {
            return true;
          }
          groups.get(0).transferLeadership(Optional.of(ids.get(two.get(1))));
          groups.get(1).transferLeadership(Optional.of(ids.get(two.get(0))));
          return false;
        });
  }

  private ShardingAdmin admin(int node) {
    return ShardingAdmin.get(nodes.system(node));
  }

  private List<GroupStatus> replicas(int node) {
    return get(admin(node).status()).replicas();
  }

  private boolean areReplicasEqual() {
    return IntStream.range(0, ids.size())
            .mapToObj(node -> replicas(node).stream().map(GroupStatus::lastIndex).toList())
            .distinct()
            .count()
        == 1;
  }

  private void lose(int node) throws IOException {
    nodes.stop(node);
    Files.move(directory.resolve(ids.get(node).value()), directory.resolve("lost-" + node));
  }

  private void startEmpty(int node) {
    nodes.restart(node, "troupe.raft.begin-groups = off");
    ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
  }

  private void awaitUnreachable(int node, int count) {
    await(
        count + " nodes are unreachable",
        () -> get(admin(node).status()).unreachable().size() == count);
  }

  /** Waits until a node's own logs say that all its groups have so many voters. */
  private void awaitVoters(int node, int count) {
    await(
        "node " + node + " votes in all groups",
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
  private void assertServed(int node) {
    await(
        "the ring group takes writes",
        () -> get(admin(node).admit(ids.get(node))) instanceof AdminResult.Done);
    deposit(node);
  }

  private void deposit(int node) {
    balance++;
    for (int id = 0; id < ACCOUNTS; id++) {
      assertThat(Nodes.ask(nodes.account(node, "a" + id), to -> new Account.Deposit(1, to)))
          .isEqualTo(balance);
    }
  }
}
