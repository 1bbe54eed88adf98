package io.troupe.sharding.once;

import static io.troupe.sharding.once.OnceTest.ask;
import static io.troupe.sharding.once.OnceTest.failureOf;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.Purse;
import io.troupe.rig.samples.Purse.Command;
import io.troupe.rig.samples.Purse.How;
import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks whose node dies, and asks in a cluster that is not upgraded. */
class OnceFailoverTest {

  @Test
  void asks_with_keys_survive_the_death_of_their_node_in_order_and_a_plain_ask_fails_at_once(
      @TempDir Path directory) {
    try (Rig cluster = Rig.of(3, directory).onStart(Purse::init).start()) {

      Shard shard = get(StoreNode.get(cluster.system("node-1")).shards().open()).of("Purse|dying");
      String dying = shard.preferredLeader().value();
      untilAsserted(() -> assertThat(shard.leader()).contains(shard.preferredLeader()));
      ReplicatedSharding sharding =
          ReplicatedSharding.get(cluster.system(dying.equals("node-1") ? "node-2" : "node-1"));
      EntityRef<Command> once = sharding.entityRefOnce(Purse.TYPE, "dying");
      EntityRef<Command> keyed = sharding.entityRefOnce(Purse.TYPE, "dying", "key");
      get(ask(keyed, Command.of("before")));
      CompletionStage<List<String>> first = ask(once, Command.of("1").with(How.WAIT_IF_CLOSED));
      CompletionStage<List<String>> second = ask(once, Command.of("2").with(How.WAIT_IF_CLOSED));
      CompletionStage<List<String>> plain =
          ask(sharding.entityRefFor(Purse.TYPE, "dying"), Command.of("plain").with(How.NO_REPLY));
      String waits = "troupe.node-id = \"\", troupe.sharding.entities.interrupt-asks = off";
      EntityRef<Command> fromGuest =
          ReplicatedSharding.get(cluster.start("node-4", waits)).entityRefFor(Purse.TYPE, "dying");
      CompletionStage<List<String>> patient =
          ask(fromGuest, Command.of("patient").with(How.NO_REPLY));
      untilAsserted(() -> assertThat(Purse.HANDLED).contains("dying:plain", "dying:patient"));

      cluster.kill(dying);

      assertThat(failureOf(plain)).isInstanceOf(AskInterruptedException.class);
      get(ask(once, Command.of("open")));
      assertThat(get(first)).containsExactly("before", "open", "1");
      assertThat(get(second)).containsExactly("before", "open", "1", "2");
      assertThat(get(ask(keyed, Command.of("before")))).containsExactly("before");
      EntityRef<Command> keyedFromGuest =
          ReplicatedSharding.get(cluster.system("node-4")).entityRefOnce(Purse.TYPE, "dying");
      get(ask(keyedFromGuest, Command.of("the guest has found the next host")));
      assertThat(patient).as("with interrupt-asks = off").isNotDone();
    }
  }
}
