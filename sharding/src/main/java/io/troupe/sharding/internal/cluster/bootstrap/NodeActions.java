package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.cluster.health.Notes;
import io.troupe.sharding.internal.cluster.ring.KnownStore;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.ring.BeginNote;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.cluster.Cluster;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the {@link Actions} on a real node, whose parts start one by one. Thread-safe. */
final class NodeActions implements Actions {
  private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);

  /** The topic of the notes that carry a {@link BeginNote}, in Base64. */
  static final String TOPIC = "troupe-begin";

  /** The parts of a store that has started. */
  record Store(
      RingClient client,
      long run,
      Notes notes,
      IntFunction<Optional<CompletionStage<LoadStatus>>> statusOfShard) {}

  private final ActorSystem system;
  private final PekkoAccess pekko;
  private final ForeignNodeFilter foreignNodes;
  private final Consumer<BiConsumer<Bootstrap, Facts>> inputs;
  private final AtomicReference<Runnable> start = new AtomicReference<>(() -> {});
  private volatile @Nullable ReplicaHost host;
  private volatile @Nullable Store store;
  private volatile boolean hasFoundSecondStore;

  NodeActions(
      ActorSystem system,
      PekkoAccess pekko,
      ForeignNodeFilter foreignNodes,
      Consumer<BiConsumer<Bootstrap, Facts>> inputs) {
    this.system = system;
    this.pekko = pekko;
    this.foreignNodes = foreignNodes;
    this.inputs = inputs;
  }

  void setHost(ReplicaHost started, Runnable startStore) {
    start.set(startStore);
    host = started;
  }

  void setStore(Store started) {
    store = started;
  }

  boolean hasHost() {
    return host != null;
  }

  /** Returns the node once its gateway runs. */
  Optional<ReplicaHost> running() {
    return Optional.ofNullable(host).filter(node -> node.self().isPresent());
  }

  Optional<Store> store() {
    return Optional.ofNullable(store);
  }

  boolean hasFoundSecondStore() {
    return hasFoundSecondStore;
  }

  @Override
  public PekkoAccess pekko() {
    return pekko;
  }

  @Override
  public void startStore() {
    try {
      Objects.requireNonNull(start.getAndSet(() -> {})).run();
    } catch (RuntimeException failed) {
      LOG.error(
          "The store does not start, so this node cannot help to form a Pekko Cluster", failed);
    }
  }

  @Override
  public void lookFor(String address) {
    running().ifPresent(node -> node.lookFor(AddressFromURIString.parse(address)));
  }

  @Override
  public void raiseLevel(List<NodeId> founders) {
    running().orElseThrow().compatibility().raiseIfUnderstoodBy(founders);
  }

  @Override
  public void send(NodeId node, BeginNote note) {
    store().orElseThrow().notes().send(node, TOPIC, encode(note));
  }

  static String encode(BeginNote note) {
    return Base64.getEncoder().encodeToString(note.toByteArray());
  }

  /** Returns empty for a malformed text. */
  static Optional<BeginNote> decode(String text) {
    try {
      return Optional.of(BeginNote.parseFrom(Base64.getDecoder().decode(text)));
    } catch (IOException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  @Override
  public void beginRing() {
    store().orElseThrow().client().beginGroup();
  }

  @Override
  public void permitGroups() {
    var _ =
        running()
            .orElseThrow()
            .init()
            .exceptionally(failure -> {
              LOG.error(
                  "This node may not bootstrap a group yet: run `troupe init` again", failure);
              return Done.getInstance();
            });
  }

  @Override
  public void write(RingCommand command) {
    store().orElseThrow().client().submit(command);
  }

  @Override
  public void reply(BeginCommand command, AdminResult<Done> result) {
    command.result().complete(result);
  }

  @Override
  public void askForStore(NodeId peer) {
    store().orElseThrow().client().askForStore(peer);
  }

  @Override
  public void askShard(int shard) {
    store()
        .orElseThrow()
        .statusOfShard()
        .apply(shard)
        .ifPresent(answer ->
            answer.thenAccept(status -> inputs.accept((it, now) -> it.identity().onShard(status))));
  }

  @Override
  public void turnAway(NodeId peer, KnownStore other) {
    running()
        .flatMap(node -> node.linkTo(peer))
        .ifPresent(link -> foreignNodes.onAnswer(peer, link.address(), link.incarnation(), other));
  }

  @Override
  public void noteSecondStore(RingState own, KnownStore first) {
    hasFoundSecondStore = true;
    SecondStore.note(running().orElseThrow(), own.getFoundedMillis(), first);
  }

  @Override
  public void endNode() {
    system.terminate();
  }

  /** A member in quarantine cannot leave, and would stay behind as unreachable. */
  @Override
  public void endForQuarantine(String by) {
    LOG.warn(
        "This node downs itself, as it has no store yet, and the node at {} has quarantined it."
            + " Start it again",
        by);
    if (pekko.members().isEmpty()) {
      var _ = CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.clusterDowningReason());
    } else {
      Cluster.get(system).down(pekko.address());
    }
  }
}
