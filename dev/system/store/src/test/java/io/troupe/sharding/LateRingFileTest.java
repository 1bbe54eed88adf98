package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.troupe.rig.Rig;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restarted first seed node gets to read its ring file only after {@code seed-node-timeout}. */
@Tag("full")
class LateRingFileTest {
  private static final Duration LONGER_THAN_TIMEOUT = Duration.ofSeconds(3);
  private static final CompletableFuture<Void> MAY_READ = new CompletableFuture<>();

  /** The threads that read files. They run nothing until the test allows it. */
  public static final class HeldThreads extends ExecutorServiceConfigurator {
    public HeldThreads(Config config, DispatcherPrerequisites prerequisites) {
      super(config, prerequisites);
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
      return () ->
          new ThreadPoolExecutor(8, 8, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads) {
            @Override
            protected void beforeExecute(Thread thread, Runnable task) {
              MAY_READ.join();
            }
          };
    }
  }

  @Test
  void it_forms_no_second_pekko_cluster(@TempDir Path directory) {
    try (Rig cluster = Rig.of(2, directory).start()) {
      cluster.kill("node-1");
      Address self = cluster.address("node-1");
      Address silent = new Address("pekko", self.system(), "127.0.0.1", FreePorts.take(1).get(0));
      ActorSystem late;
      try {
        String held =
            "pekko.cluster.seed-nodes = [\"%s\", \"%s\"], troupe.io-dispatcher.executor = \"%s\""
                .formatted(self, silent, HeldThreads.class.getName());
        late = cluster.startUnready("node-1", held).classicSystem();
        TestProbe<Object> events = TestProbe.create(cluster.system("node-1"));
        Cluster.get(late)
            .subscribe(
                Adapter.toClassic(events.ref()),
                ClusterEvent.initialStateAsEvents(),
                ClusterEvent.MemberEvent.class);
        events.expectNoMessage(LONGER_THAN_TIMEOUT);
      } finally {
        MAY_READ.complete(null);
      }

      // Pekko adds the members to this state one by one. In a second cluster, only node-1 is up.
      until(
          "a member is up",
          () ->
              Cluster.get(late)
                  .state()
                  .members()
                  .exists(it -> it.status().equals(MemberStatus.up())));
      assertThat(Cluster.get(late).state().getMembers())
          .anyMatch(member -> member.address().equals(cluster.address("node-2")));
      cluster.running().forEach(cluster::kill);
    }
  }
}
