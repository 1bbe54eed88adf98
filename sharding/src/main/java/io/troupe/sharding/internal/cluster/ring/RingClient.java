package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.GroupOptions;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.ProtobufCodec;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.cluster.health.Notes;
import io.troupe.sharding.internal.cluster.replica.LocalReplica;
import io.troupe.sharding.internal.proto.ring.AuditKey;
import io.troupe.sharding.internal.proto.ring.Begun;
import io.troupe.sharding.internal.proto.ring.Erased;
import io.troupe.sharding.internal.proto.ring.Move;
import io.troupe.sharding.internal.proto.ring.Refill;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingQuery;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.Scrubbed;
import io.troupe.sharding.internal.proto.ring.SetReplicas;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.AuditKeys;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import troupe.shaded.protobuf.ByteString;

/** This node's way to the ring group. Thread-safe. */
public final class RingClient {
  private static final String NAME = "ring";

  private final ActorSystem<?> system;
  private final ReplicaHost host;
  private final LocalNode.Joined self;
  private final RingSettings settings;
  private final RingFile file;
  private final RingState stored;
  private final Notes notes;
  private final LocalReplica<RingCommand, RingQuery, RingState> replica;

  /** The state machine may report a state before the coordinator, which needs the group, exists. */
  private final DeferredConsumer<RingCoordinatorActor.Event> coordinator = new DeferredConsumer<>();

  private volatile boolean hasLeader;
  private volatile RingState newest = RingState.getDefaultInstance();

  /**
   * Starts this node's replica of the ring group, or calls the group. Call {@link #watch} next.
   *
   * @throws TroupeConfigurationException if a setting is missing or wrong; the message names it
   */
  public RingClient(ActorSystem<?> system, LocalNode.Joined self, Notes notes) {
    this.system = system;
    this.host = ReplicaHost.get(system);
    this.self = self;
    this.notes = notes;
    this.settings =
        RingSettings.read(system.settings().config(), self, LocalNode.hasNetwork(system));
    if (self.holds()) {
      host.openJournal(); // no shard must be moved to a node that cannot store it
    }
    this.file = new RingFile(host);
    RingState known = file.read();
    if (known.hasFounding()) {
      onState(known);
    }
    List<NodeId> founders =
        known.hasFounding() ? RingRecords.nodes(known.getFounding()) : settings.nodes();
    this.stored = known;
    this.replica =
        LocalReplica.open(
            host,
            description(this::onState),
            GroupOptions.DEFAULT,
            known.hasTable() ? RingRecords.voters(known) : founders,
            pastOf(known),
            /* hasState= */ false);
    if (!known.hasFounding()) {
      // The others may be waiting for this node.
      replica.group().offerLeadership(self.node());
    }
  }

  /**
   * An empty node that waits for a command does not help to begin the group: a store whose volumes
   * return would then have two logs.
   */
  private LocalReplica.Past pastOf(RingState known) {
    if (known.hasFounding()) {
      return known.hasTable() ? LocalReplica.Past.MOVED : LocalReplica.Past.NONE;
    }
    return settings.rule().isByCommand() ? LocalReplica.Past.BEGUN : LocalReplica.Past.NONE;
  }

  /** Lets this founding node help to begin the ring group from now on. */
  public void beginGroup() {
    host.beginReplica(replica.group().id(), GroupOptions.DEFAULT, settings.nodes())
        .thenRun(() -> replica.group().offerLeadership(self.node()));
  }

  /** Returns the state that this node had stored when it started. */
  public RingState storedState() {
    return stored;
  }

  public LocalNode.Joined self() {
    return self;
  }

  public RingSettings settings() {
    return settings;
  }

  /** Writes a command once, without a result. Its answer becomes the {@link #newestState}. */
  public void submit(RingCommand command) {
    coordinator.accept(new RingCoordinatorActor.Write(command));
  }

  /** Asks a peer for its store. The answer is a {@link RingEvent.StoreOfPeer}. */
  public void askForStore(NodeId peer) {
    notes.send(peer, RingCoordinatorActor.QUESTION, "");
  }

  private void onState(RingState state) {
    coordinator.accept(new RingCoordinatorActor.StateChanged(state));
  }

  /**
   * Starts the coordinator. Call it once.
   *
   * @param onPlacement takes the first placement and each later one, in order, on internal threads
   * @param onEvent is called on the same threads
   */
  public void watch(Consumer<Placement> onPlacement, Consumer<RingEvent> onEvent) {
    AuditKeys auditKeys = AuditKeys.get(system);
    BiConsumer<RingState, Boolean> onState =
        (state, isCurrent) -> {
          file.write(state);
          auditKeys.setStoreKey(state.getAuditKey().toByteArray());
          newest = state;
          onPlacement.accept(RingRecords.placement(state, isCurrent));
        };
    ActorRef<RingCoordinatorActor.Event> actor =
        SystemActors.start(
            system,
            RingCoordinatorActor.create(
                new RingCoordinatorActor.Setup(
                    self,
                    stored.hasTable(),
                    replica.group(),
                    host,
                    settings,
                    notes,
                    onEvent,
                    onState)),
            "troupe-ring",
            ShardingDispatcher.SELECTOR);
    coordinator.to(actor::tell);
    replica
        .group()
        .watchLeader(now -> {
          hasLeader = now.leader().isPresent();
          actor.tell(new RingCoordinatorActor.LeaderChanged(now));
        });
  }

  /** Returns the problems, for health, of a store that has a sole founder. */
  public List<Finding> problems() {
    return Stream.of(
            LoneFounder.problem(self.node(), newest, hasLeader, host::isReachable).stream(),
            SecondNode.problem(newest, host::isReachable).stream())
        .flatMap(lines -> lines)
        .toList();
  }

  /** Returns this node's replica of the ring group. */
  public LocalReplica<?, ?, ?> replica() {
    return replica;
  }

  /** Reports that the group of a shard has these members now. Harmless to repeat. */
  public void finished(int shard, List<NodeId> nodes) {
    Move move = Move.newBuilder().setShard(shard).setRow(RingRecords.row(nodes)).build();
    submit(RingCommand.newBuilder().setFinish(move).build());
  }

  /**
   * Reports that the groups of these shards have committed an entry; see {@link #writeState}. The
   * answer becomes the {@link #newestState} without a poll.
   */
  public CompletionStage<?> reportBegun(Collection<Integer> shards) {
    Begun begun = Begun.newBuilder().addAllShards(shards).build();
    return writeState(RingCommand.newBuilder().setBegun(begun).build()).thenAccept(this::onState);
  }

  /** Returns which shards have begun, by the newest placement. The result never changes. */
  public IntPredicate begunShards() {
    RingState known = newest;
    return shard -> known.hasTable() && RingRecords.hasBegun(known, shard);
  }

  /** Tells all nodes whether this one is being refilled. Harmless to repeat. */
  public void reportRefill(boolean isUnderWay) {
    Refill refill =
        Refill.newBuilder().setNode(self.node().value()).setIsUnderWay(isUnderWay).build();
    submit(RingCommand.newBuilder().setRefill(refill).build());
  }

  /**
   * Has all nodes remove from their files what these shards have erased; see {@link #writeState}.
   */
  public CompletionStage<RingState> reportErased(Collection<Integer> shards) {
    Erased erased = Erased.newBuilder().addAllShards(shards).build();
    return writeState(RingCommand.newBuilder().setErased(erased).build());
  }

  /** Reports that this node has done so; see {@link #writeState}. */
  public CompletionStage<RingState> reportScrubbed(long upTo) {
    Scrubbed.Builder report =
        Scrubbed.newBuilder()
            .setNode(self.node().value())
            .setUpTo(upTo)
            .setDirectory(ErasureRecords.numberOf(host.directoryId()));
    return writeState(RingCommand.newBuilder().setScrubbed(report).build());
  }

  /**
   * Reads the state linearizably; fails with {@link MembersChangeException.Refused} if the ring
   * group does not answer.
   */
  public CompletionStage<RingState> readState() {
    return replica.group().read(RingQuery.getDefaultInstance()).thenApply(RingClient::stateRead);
  }

  /** Reads the placement, as {@link #readState} does. */
  public CompletionStage<Placement> read() {
    return readState().thenApply(state -> RingRecords.placement(state, true));
  }

  /**
   * Drains a node, unless it is no member or the others are too few.
   *
   * @return the placement afterwards; fails with a {@link MembersChangeException} without an answer
   */
  public CompletionStage<Placement> drain(NodeId node) {
    return write(RingCommand.newBuilder().setDrain(node.value()).build());
  }

  /** Has other nodes take a node's shards until it joins again; returns as {@link #drain} does. */
  public CompletionStage<Placement> replace(NodeId node) {
    return write(RingCommand.newBuilder().setReplace(node.value()).build());
  }

  /** Returns whether this node is a {@link SecondNode} that may {@link #giveBack} its shards. */
  public boolean mayGiveBack() {
    return SecondNode.of(newest).equals(Optional.of(self.node()));
  }

  /** Leaves all shards to the founder, if this node may; returns as {@link #drain} does. */
  public CompletionStage<Placement> giveBack() {
    return write(RingCommand.newBuilder().setGiveBack(self.node().value()).build());
  }

  /** Makes this node a member, unless it is drained; returns as {@link #drain} does. */
  public CompletionStage<Placement> join() {
    return write(
        RingCommand.newBuilder().setJoin(RingRecords.record(settings.self(self.node()))).build());
  }

  /** Lets a drained node join again; returns as {@link #drain} does. */
  public CompletionStage<Placement> admit(NodeId node) {
    return write(RingCommand.newBuilder().setAdmit(node.value()).build());
  }

  /**
   * Replaces the key of the audit trail by that of a backup; see {@link #writeState}.
   *
   * @return false if the compatibility level is too low, so that nothing is changed
   */
  public CompletionStage<Boolean> restoreAuditKey(ByteString key) {
    if (!host.compatibility().supports(Feature.AUDIT_KEY)) {
      return CompletableFuture.completedStage(false);
    }
    AuditKey.Builder restored = AuditKey.newBuilder().setKey(key).setIsRestored(true);
    return writeState(RingCommand.newBuilder().setAuditKey(restored).build())
        .thenAccept(this::onState)
        .thenApply(_ -> true);
  }

  /** Changes the number of replicas, if it is still {@code from}; see {@link #writeState}. */
  public CompletionStage<RingState> setReplicas(int from, int to) {
    SetReplicas change = SetReplicas.newBuilder().setFrom(from).setTo(to).build();
    return writeState(RingCommand.newBuilder().setSetReplicas(change).build());
  }

  private CompletionStage<Placement> write(RingCommand command) {
    return writeState(command).thenApply(state -> RingRecords.placement(state, true));
  }

  /** Returns the state after a command; fails with a {@link MembersChangeException} without it. */
  public CompletionStage<RingState> writeState(RingCommand command) {
    return replica.group().write(command).thenApply(RingClient::stateIn);
  }

  /** Returns the state from which the newest placement was made. */
  public RingState newestState() {
    return newest;
  }

  /** A read changes nothing, whatever its outcome. */
  private static RingState stateRead(Outcome<RingState> outcome) {
    return stateIn(
        outcome instanceof Outcome.Unknown<RingState> unknown
            ? new Outcome.Rejected<>(Outcome.Reason.NO_LEADER, unknown.message())
            : outcome);
  }

  private static RingState stateIn(Outcome<RingState> outcome) {
    return switch (outcome) {
      case Outcome.Committed<RingState> committed -> committed.reply();
      case Outcome.Rejected<RingState> rejected ->
          throw new MembersChangeException.Refused(
              "group ring: " + rejected.message() + "; nothing is changed");
      case Outcome.Unknown<RingState> unknown ->
          throw new MembersChangeException.Unknown(
              "it is not known whether this was done: " + unknown.message());
    };
  }

  private static ReplicatedGroup<RingCommand, RingQuery, RingState> description(
      Consumer<RingState> onChange) {
    return ReplicatedGroup.of(
        NAME,
        () -> new RingMachine(onChange),
        RingCodec.ofCommands(),
        new ProtobufCodec<>(RingQuery.parser()),
        RingCodec.ofStates());
  }
}
