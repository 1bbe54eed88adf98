package io.troupe.sharding.internal.entity;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.node.Shortage;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.spi.StoreListener;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.typed.PublishedEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class WarmUpTest {
  /** The application's journal could not even start, and its entities would be remembered. */
  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.load(
              ConfigFactory.parseString(
                  """
                  pekko.actor.provider = local
                  pekko.cluster.sharding.remember-entities = on
                  troupe.sharding.shards = 2
                  troupe.sharding.journal {
                    event-adapters.all = "the.Adapter"
                    event-adapter-bindings { "java.lang.Object" = all }
                  }
                  """)));

  private final List<String> measured = new CopyOnWriteArrayList<>();

  @AfterEach
  void end() {
    kit.shutdownTestKit();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_warm_up_runs_to_its_end_and_the_application_sees_nothing_of_it(boolean usesKeys) {
    StoreNode store = StoreNode.get(kit.system());
    NodeRun run = store.run();
    List<Shard> shards = Waiting.get(store.shards().open()).all();
    run.measurements().addListener(new Listener());
    TestProbe<Object> published = kit.createTestProbe();
    kit.system()
        .classicSystem()
        .eventStream()
        .subscribe(Adapter.toClassic(published.ref()), PublishedEvent.class);
    RegionTransport transport = new RegionTransport(kit.system(), run.self(), run.measurements());

    assertThat(Waiting.get(WarmUp.run(kit.system(), transport, () -> usesKeys))).isTrue();

    assertThat(shards).allSatisfy(shard -> assertThat(shard.writeCount()).isZero());
    assertThat(measured).isEmpty();
    assertThat(run.measurements().entities()).isEmpty();
    assertThat(store.shards().usedTypes().at(run.clock().getAsLong())).isEmpty();
    published.ref().tell("nothing before");
    published.expectMessage(Waiting.PATIENCE, "nothing before");
    Waiting.until("its region has stopped", () -> !exists("/system/troupe-warm-up"));
  }

  @Test
  void the_warm_up_needs_no_room_on_the_disk() {
    NodeRun run = StoreNode.get(kit.system()).run();
    RegionTransport transport = new RegionTransport(kit.system(), run.self(), run.measurements());
    Shortage shortage = new Shortage(kit.system());

    assertThat(Waiting.get(WarmUp.run(kit.system(), transport, () -> false))).isTrue();

    shortage.end();
  }

  private boolean exists(String path) {
    Duration timeout = Waiting.PATIENCE;
    Object answer =
        Waiting.get(
            Patterns.ask(
                kit.system().classicSystem().actorSelection(path), new Identify(0), timeout));
    return ((ActorIdentity) answer).getActorRef().isPresent();
  }

  private final class Listener implements StoreListener {
    @Override
    public void persisted(String type, int events, long nanos) {
      measured.add(type);
    }

    @Override
    public void delivered(String type, int messages, long waitedNanos) {
      measured.add(type);
    }

    @Override
    public void askAnswered(String type, long nanos) {
      measured.add(type);
    }
  }
}
