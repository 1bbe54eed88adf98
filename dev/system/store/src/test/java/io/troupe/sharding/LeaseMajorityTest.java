package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pekko's split brain resolver asks for its lease only once. */
@Tag("full")
class LeaseMajorityTest {
  private static final String SETTINGS =
      """
      troupe.sharding.shards = 2
      troupe.sharding.lease {
        heartbeat-timeout = 5s, heartbeat-interval = 1s, lease-operation-timeout = 1m
      }
      pekko.cluster {
        downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
        failure-detector.acceptable-heartbeat-pause = 3s
        split-brain-resolver {
          active-strategy = lease-majority, stable-after = 6s, down-all-when-unstable = off
          lease-majority { lease-implementation = troupe.sharding.lease, lease-name = resolver }
        }
      }
      """;

  @Test
  void the_survivors_stay_if_a_node_dies_with_the_resolvers_lease(@TempDir Path directory) {
    try (Rig cluster = Rig.of(3, directory).settings(SETTINGS).onStart(Accounts::init).start()) {
      ActorSystem<?> survivor = cluster.system("node-1");
      Cluster members = Cluster.get(survivor);
      Accounts.deposit(survivor, "anna", 5);
      LeaseProvider leases = LeaseProvider.get(cluster.system("node-3"));
      assertThat(get(leases.getLease("resolver", ReplicatedLease.CONFIG_PATH, "c").acquire()))
          .isTrue();

      cluster.kill("node-3");
      until(
          "the resolver has decided",
          () -> members.isTerminated() || members.state().members().size() < 3);

      assertThat(members.selfMember().status()).isEqualTo(MemberStatus.up());
      assertThat(Accounts.balance(cluster.system("node-2"), "anna")).isEqualTo(5);
    }
  }
}
