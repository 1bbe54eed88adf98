package io.troupe.sharding.conformance;

import static io.troupe.sharding.conformance.Run.TIMEOUT;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.rig.samples.EventScript;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.AllDeadLetters;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ClusterShardingHealthCheck;
import org.apache.pekko.cluster.sharding.ShardRegion.ClusterShardingStats;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.GetClusterShardingStats;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.StartEntity;
import org.apache.pekko.persistence.typed.PersistenceId;
import scala.jdk.javaapi.FutureConverters;

/** The methods of the typed {@code ClusterSharding} and {@code Entity}. */
class TypedShardingTest extends Cases {
  private static final int LARGE = 300_000;

  /** Asks for a text of a length. */
  record Fill(byte[] ballast, int length, ActorRef<String> replyTo) implements Serializable {
    static Fill small(ActorRef<String> replyTo) {
      return new Fill(new byte[0], 1, replyTo);
    }
  }

  static Behavior<Fill> filler() {
    return Behaviors.receiveMessage(fill -> {
      fill.replyTo().tell("x".repeat(fill.length()));
      return Behaviors.same();
    });
  }

  static List<String> askSix(ClusterSharding sharding, EntityTypeKey<Fill> type) {
    return IntStream.range(0, 6)
        .mapToObj(id -> get(sharding.entityRefFor(type, "e" + id).ask(Fill::small, TIMEOUT)))
        .toList();
  }

  @Case
  Object start_entity_starts_it_and_is_not_delivered(Run run) {
    TestProbe<String> events = run.probe();
    ActorRef<ShardingEnvelope<Fill>> region =
        run.init(
            Entity.of(
                run.typeKey(Fill.class),
                entity -> {
                  events.getRef().tell("started " + entity.getEntityId());
                  return filler();
                }));
    region.tell(StartEntity.create(Fill.class, "a"));
    String first = events.receiveMessage();
    run.pause();
    region.tell(StartEntity.create(Fill.class, "a"));
    region.tell(new ShardingEnvelope<>("a", Fill.small(events.getRef())));
    return List.of(first, events.receiveMessage());
  }

  @Case
  Object a_name_is_started_once_and_for_one_class_of_messages(Run run) {
    Entity<Fill, ?> entity = Entity.of(run.typeKey(Fill.class), context -> filler());
    Throwable early = catchThrowable(() -> run.entity(entity.typeKey(), "a"));
    boolean isSameRegion = run.init(entity).equals(run.init(entity));
    Throwable other =
        catchThrowable(
            () -> run.init(Entity.of(run.typeKey(String.class), c -> Behaviors.empty())));
    return List.of(
        early.getClass(), isSameRegion, other.getClass(), askSix(run.sharding(), entity.typeKey()));
  }

  /**
   * conformance.conf names this type's region, and the probe, as destinations of large messages.
   */
  @Case
  Object large_messages_and_replies_arrive_in_order_among_small_ones(Run run) {
    EntityTypeKey<Fill> type = EntityTypeKey.create(Fill.class, "Large" + run.typeName());
    run.init(Entity.of(type, entity -> filler()));
    TestProbe<String> replies = TestProbe.create("large-replies", run.system());
    return IntStream.range(0, 6)
        .mapToObj(id -> {
          run.entity(type, "e" + id).tell(new Fill(new byte[LARGE], LARGE, replies.getRef()));
          run.entity(type, "e" + id).tell(Fill.small(replies.getRef()));
          return replies.receiveSeveralMessages(2).stream().map(String::length).toList();
        })
        .toList();
  }

  /** Has a serializer, which its content has not. */
  record Letter(String id, ActorRef<String> replyTo) implements Serializable {}

  record Content(ActorRef<String> replyTo) {}

  private static final class Letters extends ShardingMessageExtractor<Letter, Content> {
    @Override
    public String entityId(Letter letter) {
      return letter.id();
    }

    @Override
    public String shardId(String entityId) {
      return entityId.substring(entityId.length() - 1).equals("?") ? "0" : "1";
    }

    @Override
    public Content unwrapMessage(Letter letter) {
      return new Content(letter.replyTo());
    }
  }

  /** Replies with the number of its events, and of those that it has persisted since its start. */
  private static Behavior<Content> mailbox(String type, String id) {
    AtomicInteger sinceStart = new AtomicInteger();
    return EventScript.<Content, String, Integer>from(0)
        .onCommand((effect, count, content) ->
            effect
                .persist("got")
                .thenReply(content.replyTo(), all -> all + "/" + sinceStart.incrementAndGet()))
        .onEvent((count, event) -> count + 1)
        .storedAs(PersistenceId.of(type, id));
  }

  private static ActorRef<Letter> startMailboxes(Run run) {
    return run.init(
        Entity.of(run.typeKey(Content.class), one -> mailbox(run.typeName(), one.getEntityId()))
            .withMessageExtractor(new Letters()));
  }

  private static String send(Run run, ActorRef<Letter> region, String id) {
    return get(
        AskPattern.<Letter, String>ask(
            region, replyTo -> new Letter(id, replyTo), TIMEOUT, run.system().scheduler()));
  }

  @Case
  Object an_envelope_is_opened_on_the_node_of_its_entity(Run run) {
    ActorRef<Letter> region = startMailboxes(run);
    return IntStream.range(0, 12).mapToObj(id -> send(run, region, "e" + id % 6)).toList();
  }

  @Case
  Object an_id_with_half_a_surrogate_pair_harms_no_other_entity(Run run) {
    ActorRef<Letter> region = startMailboxes(run);
    String before = send(run, region, "eve?");
    region.tell(new Letter("eve\ud83d", run.<String>probe().getRef()));
    run.pause();
    return List.of(before, send(run, region, "eve?"), send(run, region, "eve\ud83d\ude00"));
  }

  @Case
  Object an_id_with_a_line_break_names_an_entity_of_its_own(Run run) {
    ActorRef<Letter> region = startMailboxes(run);
    return List.of(send(run, region, "eve"), send(run, region, "eve\nERROR forged"));
  }

  @Case
  Object state_and_statistics_show_only_shards_that_run(Run run) {
    EntityTypeKey<Fill> type = run.typeKey(Fill.class);
    List<Object> unknown = List.of(states(run, type), stats(run, type).getRegions());
    run.init(Entity.of(type, entity -> filler()));
    List<Object> unused = List.copyOf(states(run, type));
    get(run.entity(type, "a").ask(Fill::small, TIMEOUT));
    untilAsserted(() -> assertThat(stats(run, type).getRegions()).hasSameSizeAs(run.systems()));
    return List.of(
        unknown,
        unused,
        states(run, type),
        stats(run, type).getRegions().values().stream()
            .flatMap(region -> region.getStats().values().stream())
            .toList());
  }

  /** Returns the ids in each shard of each node. */
  private static List<List<String>> states(Run run, EntityTypeKey<?> type) {
    return run
        .onEachNode(system ->
            AskPattern
                .<org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery,
                    CurrentShardRegionState>
                    ask(
                        run.sharding(system).shardState(),
                        replyTo -> new GetShardRegionState(type, replyTo),
                        TIMEOUT,
                        system.scheduler()))
        .stream()
        .flatMap(state -> get(state).getShards().stream())
        .map(shard -> List.copyOf(shard.getEntityIds()))
        .toList();
  }

  private static ClusterShardingStats stats(Run run, EntityTypeKey<?> type) {
    TestProbe<ClusterShardingStats> stats = run.probe();
    run.sharding().shardState().tell(new GetClusterShardingStats(type, TIMEOUT, stats.getRef()));
    return stats.receiveMessage();
  }

  /** conformance.conf names the type. Pekko Management's routes find a region in the same way. */
  @Case
  Object the_health_check_and_pekkos_own_extension_find_a_region(Run run) {
    EntityTypeKey<Fill> type = EntityTypeKey.create(Fill.class, "Checked");
    run.init(Entity.of(type, entity -> filler()));
    for (ActorSystem<?> system : run.systems()) {
      ClusterShardingHealthCheck check = new ClusterShardingHealthCheck(system.classicSystem());
      untilAsserted(() -> assertThat(get(FutureConverters.asJava(check.apply()))).isEqualTo(true));
    }
    return askSix(ClusterSharding.get(run.system()), type);
  }

  @Case(differs = "entityRefFor")
  Object without_the_switch_the_references_of_pekkos_own_extension_are_others(Run run) {
    return run.withoutSwitch(TypedShardingTest::areReferencesEqual);
  }

  private static Object areReferencesEqual(Run run) {
    EntityTypeKey<Fill> type = run.typeKey(Fill.class);
    run.init(Entity.of(type, entity -> filler()));
    run.systems().forEach(system -> askSix(ClusterSharding.get(system), type));
    return ClusterSharding.get(run.system())
        .entityRefFor(type, "a")
        .equals(run.sharding().entityRefFor(type, "a"));
  }

  @Case
  Object a_role_that_all_nodes_have_and_their_own_data_center_change_nothing(Run run) {
    EntityTypeKey<Fill> type = run.typeKey(Fill.class);
    run.init(
        Entity.of(type, entity -> filler())
            .withEntityProps(Props.empty())
            .withRole("everywhere")
            .withDataCenter("east"));
    Optional<String> dataCenter = run.sharding().entityRefFor(type, "a", "east").getDataCenter();
    return List.of(askSix(run.sharding(), type), dataCenter);
  }

  /** The node is alone in a cluster that has not formed, so its region must hold all messages. */
  @Case(soak = true)
  Object a_region_holds_no_more_messages_than_its_buffer_size(Run run) {
    String waiting =
        """
        pekko.cluster.seed-nodes = [], pekko.cluster.sharding.buffer-size = 10
        troupe { node-id = lonely, sharding.founding-nodes = [lonely, absent] }
        """;
    return run.onOwnNodes(
        0,
        node -> "",
        own -> {
          ActorSystem<?> system = own.startNodeOutsideTheCluster(waiting);
          TestProbe<AllDeadLetters> dropped = own.probe();
          system
              .classicSystem()
              .eventStream()
              .subscribe(Adapter.toClassic(dropped.ref()), AllDeadLetters.class);
          ActorRef<ShardingEnvelope<Integer>> region =
              own.init(Entity.of(own.typeKey(Integer.class), entity -> Behaviors.empty()));
          IntStream.range(0, 11)
              .forEach(number -> region.tell(new ShardingEnvelope<>("a", number)));
          Object first;
          do {
            first = dropped.receiveMessage().message();
            first = first instanceof Dropped wrapped ? wrapped.message() : first;
            first = first instanceof ShardingEnvelope<?> envelope ? envelope.message() : first;
          } while (!(first instanceof Integer));
          return first;
        });
  }

  @Case(soak = true)
  Object entities_are_reached_in_untrusted_mode_through_trusted_paths(Run run) {
    return run.onOwnNodes(
        3,
        node ->
            DifferencesTest.untrusted(
                "Writer",
                "\"/system/troupe-entities\", \"/system/troupe-health\", \"/system/troupe-cuts\""),
        own -> own.onEachNode(system -> Writers.writeOnce(own.sharding(system)).size()));
  }
}
