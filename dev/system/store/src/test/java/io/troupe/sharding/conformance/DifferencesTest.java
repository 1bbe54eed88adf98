package io.troupe.sharding.conformance;

import static io.troupe.sharding.conformance.Run.TIMEOUT;
import static io.troupe.sharding.conformance.TypedShardingTest.askSix;
import static io.troupe.sharding.conformance.TypedShardingTest.filler;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.sharding.conformance.TypedShardingTest.Fill;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.cluster.sharding.ShardCoordinator;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.pattern.Patterns;
import scala.collection.immutable.IndexedSeq;
import scala.collection.immutable.Set$;
import scala.concurrent.Future;

/**
 * Shows each difference from Cluster Sharding. The keys that only a configuration can set are set
 * in conformance.conf.
 */
class DifferencesTest extends Cases {
  private static final String KEY = "pekko.cluster.sharding.";

  private static EntityTypeKey<Fill> start(Run run, String settings) {
    EntityTypeKey<Fill> type = run.typeKey(Fill.class);
    run.init(Entity.of(type, entity -> filler()).withSettings(run.settings(settings)));
    askSix(run.sharding(), type);
    return type;
  }

  private static List<String> shardIds(Run run, EntityTypeKey<?> type) {
    TestProbe<CurrentShardRegionState> states = run.probe();
    for (var system : run.systems()) {
      run.sharding(system).shardState().tell(new GetShardRegionState(type, states.getRef()));
    }
    return states.receiveSeveralMessages(run.systems().size()).stream()
        .flatMap(state -> state.getShards().stream())
        .map(shard -> shard.shardId())
        .sorted()
        .toList();
  }

  private static boolean exists(Run run, String path) {
    return run.systems().stream()
        .map(system -> system.classicSystem().actorSelection(path))
        .map(actor -> (ActorIdentity) get(Patterns.ask(actor, new Identify(""), TIMEOUT)))
        .anyMatch(identity -> identity.getActorRef().isPresent());
  }

  @Case(differs = KEY + "number-of-shards")
  Object the_number_of_shards_is_that_of_the_store(Run run) {
    return shardIds(run, start(run, "number-of-shards = 999"));
  }

  /** Puts all entities into one shard, and notes the threads on which it runs. */
  private static final class OneShard extends ShardingMessageExtractor<Fill, Fill> {
    private final Set<String> threads = ConcurrentHashMap.newKeySet();

    @Override
    public String entityId(Fill message) {
      threads.add(Thread.currentThread().getName().replaceAll("-[0-9]+$", ""));
      return "a";
    }

    @Override
    public String shardId(String entityId) {
      return "only";
    }

    @Override
    public Fill unwrapMessage(Fill message) {
      return message;
    }
  }

  private static void send(Run run, OneShard extractor) {
    TestProbe<String> replies = run.probe();
    run.init(Entity.of(run.typeKey(Fill.class), entity -> filler()).withMessageExtractor(extractor))
        .tell(Fill.small(replies.getRef()));
    replies.receiveMessage();
  }

  @Case(differs = "shardId")
  Object an_extractor_does_not_choose_the_shard(Run run) {
    send(run, new OneShard());
    return shardIds(run, run.typeKey(Fill.class));
  }

  @Case(differs = KEY + "use-dispatcher")
  Object extractors_run_on_troupes_dispatcher(Run run) {
    OneShard extractor = new OneShard();
    send(run, extractor);
    return extractor.threads;
  }

  @Case(
      differs = {
        "allocationStrategy",
        KEY + "rebalance-interval",
        KEY + "least-shard-allocation-strategy",
        KEY + "external-shard-allocation-strategy"
      })
  Object no_allocation_strategy_is_asked(Run run) {
    Set<String> allocated = ConcurrentHashMap.newKeySet();
    EntityTypeKey<Fill> type = run.typeKey(Fill.class);
    run.init(
        Entity.of(type, entity -> filler())
            .withSettings(
                run.settings(
                    "rebalance-interval = 2h, least-shard-allocation-strategy.rebalance-threshold ="
                        + " 2"))
            .withAllocationStrategy(
                new ShardCoordinator.ShardAllocationStrategy() {
                  @Override
                  public Future<ActorRef> allocateShard(
                      ActorRef requester,
                      String shard,
                      scala.collection.immutable.Map<ActorRef, IndexedSeq<String>> now) {
                    allocated.add(shard);
                    return Future.successful(now.keys().head());
                  }

                  @Override
                  public Future<scala.collection.immutable.Set<String>> rebalance(
                      scala.collection.immutable.Map<ActorRef, IndexedSeq<String>> now,
                      scala.collection.immutable.Set<String> moving) {
                    return Future.successful(Set$.MODULE$.empty());
                  }
                }));
    askSix(run.sharding(), type);
    return allocated.isEmpty();
  }

  @Case(
      differs = {
        KEY + "coordinator-failure-backoff",
        KEY + "coordinator-singleton",
        KEY + "coordinator-singleton-role-override",
        KEY + "coordinator-state",
        KEY + "retry-interval",
        KEY + "shard-start-timeout",
        KEY + "shard-failure-backoff",
        KEY + "waiting-for-state-timeout",
        KEY + "updating-state-timeout",
        KEY + "state-store-mode",
        KEY + "distributed-data",
        KEY + "verbose-debug-logging",
        KEY + "fail-on-invalid-entity-state-transition"
      })
  Object there_is_no_coordinator(Run run) {
    start(
        run,
        """
        coordinator-failure-backoff = 6s, coordinator-singleton.hand-over-retry-interval = 2s
        coordinator-singleton-role-override = off, coordinator-state.read-majority-plus = 4
        retry-interval = 300ms, shard-start-timeout = 20s, shard-failure-backoff = 20s
        waiting-for-state-timeout = 20s, updating-state-timeout = 20s
        state-store-mode = persistence
        """);
    return exists(run, "/system/regions/" + run.typeName() + "Coordinator");
  }

  @Case(differs = KEY + "guardian-name")
  Object regions_have_other_paths(Run run) {
    return exists(run, "/system/regions/" + start(run, "").name());
  }

  @Case(
      differs = {
        KEY + "remember-entities-store",
        KEY + "journal-plugin-id",
        KEY + "snapshot-plugin-id",
        KEY + "snapshot-after",
        KEY + "keep-nr-of-batches",
        KEY + "event-sourced-remember-entities-store"
      })
  Object remembered_entities_need_no_store_of_their_own(Run run) {
    start(
        run,
        """
        remember-entities = on, remember-entities-store = eventsourced
        journal-plugin-id = pekko.persistence.journal.inmem
        snapshot-plugin-id = pekko.persistence.snapshot-store.local
        snapshot-after = 500, keep-nr-of-batches = 3
        """);
    return exists(run, "/system/regions/" + run.typeName() + "Coordinator/singleton/coordinator/*");
  }

  /** Is always granted. Pekko creates it. */
  public static final class NotedLease extends Lease {
    private static final Set<String> ACQUIRED = ConcurrentHashMap.newKeySet();
    private final LeaseSettings settings;

    public NotedLease(LeaseSettings settings, ExtendedActorSystem system) {
      this.settings = settings;
    }

    @Override
    public LeaseSettings getSettings() {
      return settings;
    }

    @Override
    public CompletionStage<Boolean> acquire() {
      ACQUIRED.add(settings.leaseName());
      return CompletableFuture.completedStage(true);
    }

    @Override
    public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> whenLost) {
      return acquire();
    }

    @Override
    public CompletionStage<Boolean> release() {
      return CompletableFuture.completedStage(true);
    }

    @Override
    public boolean checkLease() {
      return true;
    }
  }

  @Case(differs = {KEY + "use-lease", KEY + "lease-retry-interval"})
  Object no_lease_of_pekko_is_acquired(Run run) {
    start(run, "use-lease = noted-lease");
    return NotedLease.ACQUIRED.stream().anyMatch(name -> name.contains(run.typeName() + "-"));
  }

  /** Waits for an ask, and returns whether it was answered. */
  private static boolean answers(Run run, CompletionStage<?> ask) {
    return get(ask.handle((reply, failure) -> failure == null));
  }

  @Case(differs = {"dataCenter", "pekko.cluster.multi-data-center.self-data-center"})
  Object entities_of_another_data_center_are_the_same_as_here(Run run) {
    EntityTypeKey<Fill> type = run.typeKey(Fill.class);
    run.init(Entity.of(type, entity -> filler()).withDataCenter("west"));
    Duration timeout = run.isTroupe() ? TIMEOUT : Duration.ofSeconds(1);
    return answers(run, run.sharding().entityRefFor(type, "a", "west").ask(Fill::small, timeout));
  }

  @Case(differs = KEY + "role")
  Object a_node_that_holds_shards_and_lacks_the_role_is_refused(Run run) {
    Entity<Fill, ?> entity = Entity.of(run.typeKey(Fill.class), one -> filler()).withRole("none");
    List<Optional<Throwable>> refusals =
        run.onEachNode(
            system -> Optional.ofNullable(catchThrowable(() -> run.sharding(system).init(entity))));
    if (run.isTroupe()) {
      assertThat(refusals.get(0).orElseThrow())
          .isInstanceOf(TroupeConfigurationException.class)
          .hasMessageContainingAll("role none", run.typeName(), "pekko.cluster.roles");
      assertThat(catchThrowable(() -> run.entity(entity.typeKey(), "a"))).isNotNull();
    }
    return refusals.stream().map(Optional::isPresent).toList();
  }

  @Case(differs = "startProxy", soak = true)
  Object a_proxy_is_not_enough_on_a_node_whose_shards_no_other_can_lead(Run run) {
    return answersThroughProxy(run, 1);
  }

  @Case(soak = true)
  Object a_node_with_a_proxy_leaves_its_shards_to_other_replicas(Run run) {
    return answersThroughProxy(run, 3);
  }

  /** All nodes start a proxy, and all but the last then start the type. */
  private static Object answersThroughProxy(Run run, int replicas) {
    return run.onOwnNodes(
        3,
        node -> "pekko.cluster.min-nr-of-members = 1, troupe.sharding.replicas = " + replicas,
        own -> {
          String type = own.typeName();
          List<ActorRef> proxies =
              own.onEachNode(system ->
                  own.classic(system).startProxy(type, Optional.empty(), Counter.EXTRACTOR));
          for (var system : own.systems().subList(0, 2)) {
            own.classic(system).start(type, Counter.props(type, event -> {}), Counter.EXTRACTOR);
          }
          Duration timeout = own.isTroupe() && replicas == 1 ? Duration.ofSeconds(3) : TIMEOUT;
          List<CompletionStage<Object>> asked =
              IntStream.range(0, 40)
                  .mapToObj(id -> new Counter.Envelope("c" + id, "get"))
                  .map(message -> Patterns.ask(proxies.get(2), message, timeout))
                  .toList();
          return asked.stream().allMatch(ask -> answers(own, ask));
        });
  }

  /** Returns the settings with which Pekko's cluster and one type work in untrusted mode. */
  static String untrusted(String type, String morePaths) {
    return """
    pekko.remote.artery.untrusted-mode = on
    pekko.remote.artery.trusted-selection-paths = [
      "/system/cluster/core/daemon", "/system/cluster/heartbeatReceiver"
      "/system/regions/replicator", "/system/regions/%1$sCoordinator"
      "/system/regions/%1$sCoordinator/singleton/coordinator", %2$s]
    """
        .formatted(type, morePaths);
  }

  /** The sender is a node without shards. */
  @Case(differs = "pekko.remote.artery.untrusted-mode", soak = true)
  Object untrusted_mode_needs_one_more_trusted_path(Run run) {
    return run.onOwnNodes(
        1,
        node -> untrusted("Untrusted", ""),
        own -> {
          var sender = own.startNodeWithoutShards(untrusted("Untrusted", ""));
          EntityTypeKey<Fill> type = EntityTypeKey.create(Fill.class, "Untrusted");
          own.init(Entity.of(type, entity -> filler()));
          Duration timeout = own.isTroupe() ? Duration.ofSeconds(3) : TIMEOUT;
          return answers(
              own, own.sharding(sender).entityRefFor(type, "a").ask(Fill::small, timeout));
        });
  }
}
