package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.GroupId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A script that calls {@code recover} at the moment at which two of three nodes have died. */
class EarlyRecoveryTest extends StoreSteps {

  /**
   * The survivor leads a shard. It does not lead the ring group, which is thus continued at once.
   */
  @Test
  @Given(settings = "troupe.sharding.shards = 3, troupe.gateway.lease = 3s")
  void a_leader_that_still_reads_under_its_lease_is_not_taken_for_a_majority() {
    world.pass(Duration.ofSeconds(10));
    int survivor = (world.leader().orElseThrow() + 1) % 3;
    ShardingAdmin admin = world.admin(survivor);
    for (int lost : List.of((survivor + 1) % 3, (survivor + 2) % 3)) {
      world.node(lost).crash(Loss.EVERYTHING);
      world.hintUnreachable(survivor, lost);
    }
    world.pass(Duration.ofMillis(100));

    CompletableFuture<AdminResult<List<GroupId>>> result =
        admin.recover(List.of(admin.self())).toCompletableFuture();
    world.await("the recovery does not end", result::isDone);

    assertThat(result.join())
        .isEqualTo(
            new AdminResult.Done<>(
                Stream.of("ring", "shard-0", "shard-1", "shard-2").map(GroupId::new).toList()));
  }
}
