package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.spi.DeliveryFilter;
import io.troupe.sharding.spi.StoredDelivery;
import io.troupe.sharding.spi.StuckDeliveries;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.Loss;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.SimulatedNetwork;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.PersistenceQuery;

/** A sharded store of real actors that a test leads step by step, once its shards are at rest. */
final class StoreWorld extends ActorWorld<ActorRef<ShardingEnvelope<String>>> {
  static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Test");

  /** A line for the settings, by which the nodes watch the room on their disks. */
  static final String WITH_VOLUMES = "# with volumes";

  private static final Duration FOUNDING = Duration.ofSeconds(10);
  private static final int BYTE_ARRAY_SERIALIZER = 4;

  private final Function<EntityContext<String>, Behavior<String>> entities;
  private final Runnable test;
  private final Map<NodeId, Duration> clockErrors = new HashMap<>();
  private final Set<NodeId> isolated = new HashSet<>();
  private BiPredicate<NodeId, Parcel> isLost = (_, _) -> false;
  private final Map<NodeId, NarrowLink> narrowLinks = new HashMap<>();
  private final Map<NodeId, Surroundings.Volume> volumes = new HashMap<>();
  private final boolean hasVolumes;
  private boolean startsCold;

  /** Null unless the settings have {@link SimulatedPekko#ON}. */
  private final SimulatedPekko pekko;

  /**
   * @param nodes how many there are; the first three are the founders, and a single node is a store
   *     with one replica
   * @param target the group that {@link #leader} is about
   */
  StoreWorld(
      int nodes,
      String target,
      String settings,
      Function<EntityContext<String>, Behavior<String>> entities,
      Optional<Appendable> trace,
      Runnable test) {
    super(
        new Setup(
            Recipe.of(1),
            settings,
            nodes,
            new GroupId(target),
            FOUNDING.toNanos(),
            FaultPlan.calm(),
            ConfigFactory.parseString(
                    "troupe.sharding { founding-nodes = [n1, n2, n3], shards = 2 }\n"
                        + (nodes == 1
                            ? "troupe.sharding { founding-nodes = [n1], replicas = 1 }\n"
                            : "")
                        + settings)
                .withFallback(ConfigFactory.parseResources(ActorWorld.class, "entities.conf"))),
        trace);
    this.entities = entities;
    this.test = test;
    this.hasVolumes = settings.contains(WITH_VOLUMES);
    this.pekko =
        settings.contains(SimulatedPekko.ON)
            ? new SimulatedPekko(this, new SplittableRandom(settings.hashCode()))
            : null;
  }

  SimulatedPekko pekko() {
    return pekko;
  }

  @Override
  Optional<org.apache.pekko.actor.setup.Setup> setupOf(NodeId node, int life) {
    return Optional.ofNullable(pekko).map(it -> it.setupOf(node, life));
  }

  @Override
  ActorRef<ShardingEnvelope<String>> start(NodeId node, ActorSystem<?> system) {
    if (pekko != null) {
      pekko.start(node, system);
    }
    return ReplicatedSharding.get(system).init(Entity.of(TYPE, entities::apply));
  }

  @Override
  void recover() {
    test.run();
  }

  void setTimeOfDayError(int node, Duration error) {
    clockErrors.put(nodes().get(node), error);
  }

  @Override
  Duration timeOfDayAhead(NodeId node) {
    return clockErrors.getOrDefault(node, Duration.ZERO);
  }

  /** Needs {@link #WITH_VOLUMES}. */
  void setVolume(int node, Surroundings.Volume volume) {
    volumes.put(nodes().get(node), volume);
  }

  @Override
  Optional<Surroundings.Volume> volumeOf(NodeId node) {
    return Optional.of(volumes.getOrDefault(node, new Surroundings.Volume(1L << 40, 1L << 40)))
        .filter(volume -> hasVolumes);
  }

  /** Returns how many frames of a group the journal of a node has. */
  long framesInJournal(int node, String group) {
    String id = "troupe-" + group + "-" + nodes().get(node);
    return all().get(node).disk().of(id).journal().events().stream()
        .filter(
            event -> ((EventOnDisk) event.payload()).wrapped() instanceof LogEvent.FrameAppended)
        .count();
  }

  void kill(int node) {
    node(node).crash(Loss.NOTHING);
  }

  /** Kills a node and starts it again, without the types that the test has started. */
  void restart(int node) {
    kill(node);
    node(node).restart();
  }

  void restartAfter(int node, Duration absence) {
    kill(node);
    pass(absence);
    node(node).restart();
  }

  void restartAll(Loss loss) {
    all().forEach(node -> node.crash(loss));
    all().forEach(ActorNode::restart);
  }

  /** Starts a node that has ended, as in a new JVM. */
  void restartCold(int node) {
    startsCold = true;
    all().get(node).restart();
    startsCold = false;
  }

  @Override
  boolean startsCold() {
    return startsCold;
  }

  /** Shows each parcel to {@code which} from now on, and loses those that it accepts. */
  void lose(Predicate<Parcel> which) {
    isLost = (_, parcel) -> which.test(parcel);
  }

  /** Does the same as {@link #lose} for the parcels to one node, and loses no others. */
  void loseTo(int node, Predicate<Parcel> which) {
    isLost = (to, parcel) -> to.equals(nodes().get(node)) && which.test(parcel);
  }

  /** Loses all parcels from and to a node from now on. Nobody is told. */
  void isolate(int node) {
    isolated.add(nodes().get(node));
  }

  /** Cuts all links of a node, until the result is run. */
  Runnable cutOff(int node) {
    NodeId id = nodes().get(node);
    var block = new SimulatedNetwork.Block((from, to) -> from.equals(id) || to.equals(id));
    network().cut(block);
    return () -> network().mend(block);
  }

  /** Cuts the link between two nodes in both directions. */
  void cut(int one, int other, Duration time) {
    new NetworkFault.CutLink(one, other, time.toNanos()).strike(this);
    new NetworkFault.CutLink(other, one, time.toNanos()).strike(this);
  }

  /** Has all parcels to a node share one link from now on. */
  NarrowLink narrow(int node, long bytesPerSecond) {
    NarrowLink link = new NarrowLink(time(), bytesPerSecond);
    narrowLinks.put(nodes().get(node), link);
    return link;
  }

  @Override
  void post(NodeId from, NodeId to, Parcel parcel) {
    if (!isLost.test(to, parcel) && !isolated.contains(from) && !isolated.contains(to)) {
      if (narrowLinks.containsKey(to)) {
        narrowLinks.get(to).carry(parcel, () -> super.post(from, to, parcel));
      } else {
        super.post(from, to, parcel);
      }
    }
  }

  ActorNode.Life<ActorRef<ShardingEnvelope<String>>> life(int node) {
    return Objects.requireNonNull(all().get(node).life());
  }

  ActorSystem<?> system(int node) {
    return life(node).system();
  }

  StoreNode store(int node) {
    return StoreNode.get(system(node));
  }

  ShardingAdmin admin(int node) {
    return ShardingAdmin.get(system(node));
  }

  ReplicatedSharding sharding(int node) {
    return ReplicatedSharding.get(system(node));
  }

  ReplicatedReadJournal journal(int node) {
    return PersistenceQuery.get(system(node))
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  Shards shards(int node) {
    return store(node).shards().placedNow().orElseThrow();
  }

  /** Returns the shards as a node sees them. */
  List<Shard> shardsAt(int node) {
    return shards(node).all();
  }

  /** Returns the node that leads an entity's shard, as the first node sees it. */
  int leaderOf(String entityId) {
    return leaderOfPersistenceId(TYPE.name() + "|" + entityId);
  }

  int leaderOfPersistenceId(String id) {
    return nodes().indexOf(shards(0).of(id).leader().orElseThrow());
  }

  /** Returns whether a node sees each shard led by the node that the table prefers. */
  boolean areLeadersSpread(int node) {
    return shardsAt(node).stream()
        .allMatch(shard -> shard.leader().equals(Optional.of(shard.preferredLeader())));
  }

  void awaitSpreadLeaders(int node) {
    await("the leaders are not spread", () -> areLeadersSpread(node));
  }

  List<StoredDelivery> stuck(DeliveryFilter filter) {
    return get(StuckDeliveries.read(system(0), filter, Optional.empty(), 100).orElseThrow())
        .items();
  }

  List<String> problemsAt(int node) {
    return store(node).health().now().orElseThrow().problems();
  }

  /** Begins a node's shutdown, at whose end the process is gone. */
  void shutDown(int node) {
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system(node));
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
        "end",
        () -> {
          kill(node);
          return new CompletableFuture<Done>();
        });
    shutdown.runAll(CoordinatedShutdown.jvmExitReason());
    runAll();
  }

  /** Sends a message to an entity from the first node. */
  void tell(String entityId, String message) {
    tellFrom(0, entityId, message);
    runAll();
  }

  /** Sends a message to an entity, and lets no actor run yet. */
  void tellFrom(int node, String entityId, String message) {
    life(node).part().tell(new ShardingEnvelope<>(entityId, message));
  }

  /** Stores events behind the sequence number {@code after}, as a writer with this clock would. */
  void writeEvents(int node, String id, String tag, long clock, int after, int events) {
    Append.Builder append =
        Append.newBuilder().setPersistenceId(id).setAfter(after).setClock(clock);
    for (int number = after + 1; number <= after + events; number++) {
      append
          .addEventsBuilder()
          .setSequenceNr(number)
          .addTags(tag)
          .getEventBuilder()
          .setSerializerId(BYTE_ARRAY_SERIALIZER);
    }
    Command command = Command.newBuilder().setAppend(append).build();
    assertThat(get(shards(node).of(id).write(command)).hasDone()).isTrue();
  }
}
