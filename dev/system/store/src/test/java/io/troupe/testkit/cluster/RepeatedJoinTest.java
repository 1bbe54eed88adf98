package io.troupe.testkit.cluster;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.cluster.InternalClusterAction.InitJoin;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Test;

class RepeatedJoinTest {
  private static final int REQUESTS = 100;

  @Test
  void a_member_skips_join_requests_that_a_node_repeats_faster_than_they_are_answered() {
    try (Rig cluster = Rig.of(1).startUnready()) {
      cluster.awaitPekkoMembers();
      ActorSystem member = cluster.system().classicSystem();
      ActorSelection daemon = member.actorSelection("/system/cluster/core/daemon");
      TestKit joiner = new TestKit(member);

      for (int i = 0; i < REQUESTS; i++) {
        daemon.tell(new InitJoin(member.settings().config()), joiner.getRef());
      }
      daemon.tell(new Identify("behind the requests"), joiner.getRef());

      int answers = 0;
      while (!(joiner.expectMsgClass(PATIENCE, Object.class) instanceof ActorIdentity)) {
        answers++;
      }
      assertThat(answers).isBetween(1, REQUESTS / 2);
    }
  }
}
