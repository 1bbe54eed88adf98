package io.troupe.sharding.conformance;

import static io.troupe.sharding.conformance.Run.TIMEOUT;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.sharding.conformance.Counter.Envelope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.ShardRegion.ClusterShardingStats;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.ShardRegion.ShardRegionStats;
import org.apache.pekko.cluster.sharding.ShardRegion.StartEntityAck;
import org.apache.pekko.japi.pf.PFBuilder;
import org.apache.pekko.pattern.Patterns;
import scala.Option;
import scala.PartialFunction;
import scala.Tuple2;
import scala.jdk.javaapi.DurationConverters;

/** Classic sharding, with persistent actors. */
class ClassicShardingTest extends Cases {
  private static final Consumer<String> IGNORE = event -> {};

  private static List<ActorRef> start(Run run, Consumer<String> lifecycle) {
    return run.onEachNode(system -> start(run, system, lifecycle));
  }

  private static ActorRef start(Run run, ActorSystem<?> system, Consumer<String> lifecycle) {
    ClusterSharding sharding = run.classic(system);
    ClusterShardingSettings settings = ClusterShardingSettings.create(system.classicSystem());
    return sharding.start(
        run.typeName(),
        Counter.props(run.typeName(), lifecycle),
        settings,
        Counter.EXTRACTOR,
        sharding.defaultShardAllocationStrategy(settings),
        "handed off");
  }

  static Object ask(ActorRef region, Object message) {
    return get(Patterns.ask(region, message, TIMEOUT));
  }

  private static List<Object> askSix(ActorRef region, String command) {
    return IntStream.range(0, 6)
        .mapToObj(id -> ask(region, new Envelope("c" + id, command)))
        .toList();
  }

  @Case
  Object entities_get_the_content_of_an_envelope_and_reply_to_its_sender(Run run) {
    List<Object> replies = new ArrayList<>();
    for (ActorRef region : start(run, IGNORE)) {
      replies.addAll(askSix(region, "add"));
      run.pause();
      replies.add(ask(region, new Envelope("a b/ü", "name")));
    }
    assertThat(replies).startsWith(1, 1, 1, 1, 1, 1, "a+b%2F%C3%BC");
    return replies;
  }

  @Case
  Object a_passivated_entity_gets_its_stop_message_and_recovers(Run run) {
    TestProbe<String> lifecycle = run.probe();
    ActorRef region = start(run, lifecycle.getRef()::tell).get(0);
    ask(region, new Envelope("a", "add"));
    run.pause();
    region.tell(new Envelope("a", "passivate"), ActorRef.noSender());
    return List.of(lifecycle.receiveSeveralMessages(2), ask(region, new Envelope("a", "add")));
  }

  @Case
  Object start_entity_is_acknowledged_and_not_delivered(Run run) {
    List<ActorRef> regions = start(run, IGNORE);
    StartEntityAck ack = (StartEntityAck) ask(regions.get(0), new ShardRegion.StartEntity("a"));
    assertThat(entityIds(regions)).containsExactly("a");
    return ack.entityId();
  }

  private static TreeSet<String> entityIds(List<ActorRef> regions) {
    TreeSet<String> ids = new TreeSet<>();
    for (ActorRef region : regions) {
      ((CurrentShardRegionState) ask(region, ShardRegion.getShardRegionStateInstance()))
          .getShards()
          .forEach(shard -> ids.addAll(shard.getEntityIds()));
    }
    return ids;
  }

  @Case
  Object queries_show_the_regions_shards_and_entities_that_run(Run run) {
    List<ActorRef> regions = start(run, IGNORE);
    ActorRef region = regions.get(0);
    untilAsserted(() ->
        assertThat(
                ((ShardRegion.CurrentRegions) ask(region, ShardRegion.getCurrentRegionsInstance()))
                    .getRegions())
            .containsExactlyInAnyOrderElementsOf(run.onEachNode(ActorSystem::address)));
    ask(region, new Envelope("a", "add"));
    ClusterShardingStats all =
        (ClusterShardingStats)
            ask(
                region,
                new ShardRegion.GetClusterShardingStats(DurationConverters.toScala(TIMEOUT)));
    return List.of(
        entityIds(regions),
        all.getRegions().size(),
        entitiesByShard(List.copyOf(all.getRegions().values())),
        entitiesByShard(
            regions.stream()
                .map(each -> (ShardRegionStats) ask(each, ShardRegion.getRegionStatsInstance()))
                .toList()));
  }

  private static List<Object> entitiesByShard(List<ShardRegionStats> regions) {
    return regions.stream().flatMap(region -> region.getStats().values().stream()).toList();
  }

  /** Each of the three shards keeps one entity. */
  @Case
  Object the_limit_of_active_entities_can_be_lowered(Run run) {
    ClusterShardingSettings settings =
        ClusterShardingSettings.create(
            run.shardingConfig(
                """
                passivation.strategy = limited
                passivation.limited { active-entity-limit = 1000, replacement.policy = least-recently-used }
                """));
    Props props = Counter.props(run.typeName(), IGNORE);
    List<ActorRef> regions =
        run.onEachNode(system ->
            run.classic(system).start(run.typeName(), props, settings, Counter.EXTRACTOR));
    IntStream.range(0, 30).forEach(id -> ask(regions.get(0), new Envelope("c" + id, "get")));
    int before = entityIds(regions).size();
    regions.forEach(one ->
        one.tell(new ShardRegion.SetActiveEntityLimit(3 / regions.size()), ActorRef.noSender()));
    untilAsserted(() -> assertThat(entityIds(regions)).hasSize(3));
    return before;
  }

  @Case
  Object a_region_is_found_by_the_name_of_its_type(Run run) {
    ClusterSharding sharding = run.classic(run.system());
    Throwable early = catchThrowable(() -> sharding.shardRegion(run.typeName()));
    ActorRef region = start(run, IGNORE).get(0);
    return List.of(
        early.getClass(),
        sharding.shardRegion(run.typeName()).equals(region),
        ClusterSharding.get(run.system()).shardRegion(run.typeName()).equals(region),
        sharding.start(run.typeName(), Counter.props("", IGNORE), Counter.EXTRACTOR).equals(region),
        sharding.getShardTypeNames().contains(run.typeName()),
        sharding.shardTypeNames().contains(run.typeName()));
  }

  @Case
  Object messages_that_the_extractor_does_not_know_are_skipped(Run run) {
    ActorRef region = start(run, IGNORE).get(0);
    region.tell("unknown", ActorRef.noSender());
    region.tell(new Envelope("", "add"), ActorRef.noSender());
    return askSix(region, "add");
  }

  @Case
  Object the_extractors_of_scala_work_and_may_give_an_entity_a_poison_pill(Run run) {
    TestProbe<String> lifecycle = run.probe();
    PartialFunction<Object, Tuple2<String, Object>> extract =
        new PFBuilder<Object, Tuple2<String, Object>>()
            .matchEquals("poison", poison -> new Tuple2<>("a", PoisonPill.getInstance()))
            .match(Envelope.class, all -> new Tuple2<>("a", Counter.EXTRACTOR.entityMessage(all)))
            .build();
    ActorRef region =
        run.onEachNode(system ->
                run.classic(system)
                    .start(
                        run.typeName(),
                        Counter.props(run.typeName(), lifecycle.getRef()::tell),
                        extract,
                        message -> "0"))
            .get(0);
    ActorRef proxy =
        run.classic(run.system()).startProxy(run.typeName(), Option.empty(), extract, any -> "0");
    List<Object> counts = askSix(proxy, "add");
    region.tell("poison", ActorRef.noSender());
    return List.of(counts, lifecycle.receiveMessage());
  }

  @Case
  Object a_node_may_start_a_proxy_and_then_the_type(Run run) {
    ClusterSharding sharding = run.classic(run.system());
    ActorRef proxy = sharding.startProxy(run.typeName(), Optional.empty(), Counter.EXTRACTOR);
    List<Boolean> asProxy =
        List.of(
            sharding.shardRegion(run.typeName()).equals(proxy),
            sharding.getShardTypeNames().contains(run.typeName()));
    run.pause();
    ActorRef region = start(run, IGNORE).get(0);
    return List.of(
        asProxy,
        sharding.shardRegion(run.typeName()).equals(region),
        askSix(proxy, "add"),
        askSix(region, "add"));
  }

  /** On Troupe, the last node is no seed node and so holds no shards. */
  @Case(soak = true)
  Object nodes_without_the_role_reach_the_entities_of_those_that_have_it(Run run) {
    return run.onOwnNodes(
        1,
        node -> "pekko.cluster.roles = [back]",
        own -> {
          ActorSystem<?> front = own.startNodeWithoutShards("pekko.cluster.roles = [front]");
          ClusterShardingSettings settings =
              ClusterShardingSettings.create(front.classicSystem()).withRole("back");
          List<ActorRef> regions =
              own.onEachNode(system ->
                  own.classic(system)
                      .start(
                          own.typeName(),
                          Counter.props(own.typeName(), IGNORE),
                          settings,
                          Counter.EXTRACTOR));
          ActorRef proxy =
              own.classic(front).startProxy(own.typeName(), Optional.of("back"), Counter.EXTRACTOR);
          return List.of(
              askSix(proxy, "add"),
              proxy.equals(regions.get(1)),
              own.classic(front).getShardTypeNames().contains(own.typeName()),
              entityIds(regions.subList(0, 1)),
              entityIds(regions.subList(1, 2)));
        });
  }

  @Case
  Object graceful_shutdown_stops_the_entities_and_then_the_region(Run run) {
    TestProbe<String> lifecycle = run.probe();
    List<ActorRef> regions = start(run, lifecycle.getRef()::tell);
    ask(regions.get(0), new Envelope("a", "add"));
    ActorRef host =
        regions.stream()
            .filter(each -> !entityIds(List.of(each)).isEmpty())
            .findAny()
            .orElseThrow();
    run.pause();
    host.tell(ShardRegion.gracefulShutdownInstance(), ActorRef.noSender());
    run.probe().expectTerminated(Adapter.toTyped(host));
    return lifecycle.receiveSeveralMessages(2);
  }

  /** The extractor holds the region for the first second of the phase in which regions stop. */
  @Case(soak = true)
  Object a_message_that_was_sent_before_a_shutdown_reaches_its_entity(Run run) {
    return run.onOwnNodes(
        1,
        node -> "",
        own -> {
          CompletableFuture<Done> stopping = new CompletableFuture<>();
          CoordinatedShutdown.get(own.system())
              .addTask(
                  CoordinatedShutdown.PhaseClusterShardingShutdownRegion(),
                  "release",
                  () -> stopping.completeOnTimeout(Done.done(), 1, TimeUnit.SECONDS));
          List<String> lifecycle = new CopyOnWriteArrayList<>();
          PartialFunction<Object, Tuple2<String, Object>> extract =
              new PFBuilder<Object, Tuple2<String, Object>>()
                  .match(
                      Envelope.class,
                      all -> new Tuple2<>("a", Counter.EXTRACTOR.entityMessage(all)))
                  .match(
                      String.class,
                      late ->
                          stopping.thenApply(done -> new Tuple2<String, Object>("a", late)).join())
                  .build();
          Props props = Counter.props(own.typeName(), lifecycle::add);
          ActorRef region =
              own.classic(own.system()).start(own.typeName(), props, extract, message -> "0");
          ask(region, new Envelope("a", "get"));
          region.tell("last", ActorRef.noSender());
          own.stop(0);
          return List.copyOf(lifecycle);
        });
  }

  @Case(differs = "GracefulShutdown", soak = true)
  Object graceful_shutdown_moves_no_shard(Run run) {
    return run.onOwnNodes(
        3,
        node -> "",
        own -> {
          List<ActorRef> regions = start(own, IGNORE);
          ask(regions.get(0), new Envelope("a", "add"));
          List<ActorRef> others = new ArrayList<>(regions);
          others.removeIf(region -> !entityIds(List.of(region)).isEmpty());
          ActorRef host = regions.stream().filter(one -> !others.contains(one)).findAny().get();
          host.tell(ShardRegion.gracefulShutdownInstance(), ActorRef.noSender());
          own.probe().expectTerminated(Adapter.toTyped(host));
          ask(others.get(0), new Envelope("a", "get"));
          boolean hasMoved = entityIds(others).contains("a");
          for (ActorRef other : others) {
            other.tell(ShardRegion.gracefulShutdownInstance(), ActorRef.noSender());
            own.probe().expectTerminated(Adapter.toTyped(other));
          }
          return hasMoved;
        });
  }
}
