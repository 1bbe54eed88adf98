package io.troupe.app.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.Group;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.Troupe;
import io.troupe.app.bank.Bank;
import io.troupe.app.http.ApiServer;
import io.troupe.app.http.HttpSettings;
import io.troupe.app.http.MemberView;
import io.troupe.app.kv.KeyValueMachine;
import io.troupe.app.kv.KvCodec;
import io.troupe.app.kv.KvCommand;
import io.troupe.app.kv.KvQuery;
import io.troupe.app.kv.KvReply;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node: an ActorSystem, its share of the accounts, its replica of the group {@value
 * #GROUP}, and its HTTP API.
 */
public final class AppNode implements AutoCloseable {
  public static final String GROUP = "kv";

  /** Part of every node's address, so that seed nodes are {@code pekko://troupe@host:port}. */
  public static final String SYSTEM_NAME = "troupe";

  private static final Logger LOG = LoggerFactory.getLogger(AppNode.class);
  private static final long START_TIMEOUT_SECONDS = 60;
  private static final long STOP_TIMEOUT_SECONDS = 15;

  private final ActorSystem<?> system;
  private final InetSocketAddress httpAddress;
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  private AppNode(ActorSystem<?> system, InetSocketAddress httpAddress) {
    this.system = system;
    this.httpAddress = httpAddress;
  }

  /**
   * Starts a node, and returns when its HTTP port is bound; the group may still be without a leader
   * then.
   *
   * @throws NodeStartException if something in the configuration or around the process is wrong;
   *     nothing is left running
   */
  public static AppNode start(Config config) throws NodeStartException {
    ActorSystem<Void> system = null;
    try {
      HttpSettings http = HttpSettings.from(config);
      requireCluster(config);
      Troupe.check(SYSTEM_NAME, config);
      system = ActorSystem.create(Behaviors.empty(), SYSTEM_NAME, config);
      return start(system, http);
    } catch (RuntimeException | ExecutionException | TimeoutException e) {
      stopQuietly(system);
      throw StartFailures.explain(e, config);
    } catch (InterruptedException e) {
      stopQuietly(system);
      Thread.currentThread().interrupt();
      throw new NodeStartException("interrupted while starting", e);
    }
  }

  /** Pekko would say so only after Troupe has written to the data directory. */
  private static void requireCluster(Config config) {
    String key = "pekko.actor.provider";
    if (!config.getString(key).matches("cluster|.*[.]ClusterActorRefProvider")) {
      throw new ConfigException.BadValue(
          config.getValue(key).origin(), key, "this node needs Pekko Cluster; use cluster");
    }
  }

  private static AppNode start(ActorSystem<Void> system, HttpSettings http)
      throws ExecutionException, TimeoutException, InterruptedException {
    Group<KvCommand, KvQuery, KvReply> group =
        Troupe.get(system)
            .start(
                ReplicatedGroup.of(
                    GROUP,
                    KeyValueMachine::new,
                    KvCodec.commands(),
                    KvCodec.queries(),
                    KvCodec.replies()));
    Bank bank = Bank.start(system, system.settings().config().getString("troupe.node-id"));
    Cluster cluster = Cluster.get(system);
    InetSocketAddress address =
        ApiServer.bind(system, http, group, bank, () -> MemberView.of(cluster.state()))
            .toCompletableFuture()
            .get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    AppNode node = new AppNode(system, address);
    group
        .failure()
        .whenComplete((nothing, failure) -> {
          if (failure != null) {
            node.stopOn(failure);
          }
        });
    return node;
  }

  /** Waits a while, so that the reason for the stop comes after whatever is logged meanwhile. */
  private static void stopQuietly(@Nullable ActorSystem<?> system) {
    if (system == null) {
      return;
    }
    system.terminate();
    try {
      system.getWhenTerminated().toCompletableFuture().get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("The ActorSystem did not stop cleanly after a failed start", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public InetSocketAddress httpAddress() {
    return httpAddress;
  }

  /**
   * Completes when the node has stopped: empty if it was asked to, else with the reason, for a
   * person: the group has failed here, or the cluster has downed this node.
   */
  public CompletionStage<Optional<String>> stopped() {
    return system.getWhenTerminated().thenApply(done -> whyStopped());
  }

  private Optional<String> whyStopped() {
    @Nullable Throwable groupFailure = failure.get();
    if (groupFailure != null) {
      return Optional.of(String.valueOf(groupFailure.getMessage()));
    }
    return CoordinatedShutdown.get(system)
        .getShutdownReason()
        .filter(CoordinatedShutdown.clusterDowningReason()::equals)
        .map(reason -> "the Pekko Cluster has downed it; start it again");
  }

  private void stopOn(Throwable groupFailure) {
    LOG.error("The group {} failed on this node, which stops now", GROUP, groupFailure);
    failure.set(groupFailure);
    system.terminate();
  }

  /** Stops in order: no new requests, leadership handed over, cluster left, journal closed. */
  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}
