package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.Leadership;
import io.troupe.actors.Outcome;
import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.LastResult;
import io.troupe.sharding.internal.cluster.health.Notes;
import io.troupe.sharding.internal.proto.ring.AuditKey;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingQuery;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.AuditKeys;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;

/**
 * Follows the state of the ring group on each node, and writes the commands that {@link
 * OwnMembership}, {@link AbsentNodes} and {@link Planning} derive from it. Every node but the
 * leader polls for the state, even if it has a replica: that replica may have been removed from the
 * group without knowing it.
 */
final class RingCoordinatorActor extends AbstractBehavior<RingCoordinatorActor.Event> {
  private static final Logger LOG = LoggerFactory.getLogger(RingCoordinatorActor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** A node whose replica follows the leader still reads the state after so many intervals. */
  private static final int MAX_SKIPPED_POLLS = 30;

  /** The pause between two polls of a node that knows no table yet. */
  private static final Duration FIRST_POLLS = Duration.ofMillis(200);

  /** The number of ticks after which the log says that a sole founder is left alone. */
  private static final int QUIET_TICKS = 10;

  static final String QUESTION = "troupe-which-store";
  private static final String ANSWER = "troupe-known-store";

  /** The messages to a coordinator. */
  sealed interface Event {}

  /** The ring group's state, as this node's replica has it now. */
  record StateChanged(RingState state) implements Event {}

  /** The ring group has another leader. */
  record LeaderChanged(Leadership leadership) implements Event {}

  /** A command that is to be written to the ring group. */
  record Write(RingCommand command) implements Event {}

  private record Tick() implements Event {}

  private record AskedForStore(NodeId peer) implements Event {}

  private record ToldOfStore(NodeId peer, KnownStore store) implements Event {}

  private record Poll() implements Event {}

  private record Reported(Optional<ReplicaReport> replica) implements Event {}

  private record Answered(Optional<RingState> state) implements Event {}

  /** The result of a poll that began when this node knew {@code known}. */
  private record Polled(RingState known, Optional<RingState> state) implements Event {}

  /**
   * The dependencies of a coordinator.
   *
   * @param knewTable whether this node had stored a table before it started
   * @param onState takes each state that has a table, and whether the ring group has answered since
   *     this node started; must return soon
   */
  record Setup(
      LocalNode.Joined self,
      boolean knewTable,
      HostedGroup<RingCommand, RingQuery, RingState> ring,
      ReplicaHost host,
      RingSettings settings,
      Notes notes,
      Consumer<RingEvent> onEvent,
      BiConsumer<RingState, Boolean> onState) {}

  /** All that a plan depends on. */
  private record Situation(RingState state, Set<NodeId> peers) {}

  private final Setup setup;
  private final LastResult<Situation, Optional<RingCommand>> plans =
      new LastResult<>(this::planFor);
  private final TimerScheduler<Event> timers;
  private final OwnMembership membership;
  private final AbsentNodes absentNodes;
  private final RingSearch search = new RingSearch();
  private RingState state = RingState.getDefaultInstance();
  private Leadership leadership = new Leadership(0, Optional.empty());

  /** Whether the ring group has answered since this node started. */
  private boolean isCurrent;

  /**
   * Whether the ring group may have been recovered since its whole state was last read. Its
   * versions would repeat then, so an equal one proves nothing.
   */
  private boolean mayBeRecovered;

  private int skippedPolls;
  private int ticksAlone;
  private boolean hasComparedSettings;

  private RingCoordinatorActor(
      ActorContext<Event> context, TimerScheduler<Event> timers, Setup setup) {
    super(context);
    NodeId self = setup.self().node();
    RingSettings settings = setup.settings();
    this.setup = setup;
    this.timers = timers;
    this.membership =
        new OwnMembership(RingRecords.record(settings.self(self)), setup.self().role());
    this.absentNodes =
        new AbsentNodes(self, settings.replaceAfter(), INTERVAL, setup.host()::isReachable);
    ActorRef<Event> actor = context.getSelf();
    setup.notes().listen(QUESTION, (peer, text) -> actor.tell(new AskedForStore(peer)));
    setup
        .notes()
        .listen(
            ANSWER,
            (peer, text) ->
                KnownStore.parse(text).ifPresent(it -> actor.tell(new ToldOfStore(peer, it))));
    timers.startTimerWithFixedDelay(new Tick(), Duration.ZERO, INTERVAL);
    poll();
  }

  static Behavior<Event> create(Setup setup) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new RingCoordinatorActor(context, timers, setup)));
  }

  @Override
  public Receive<Event> createReceive() {
    return newReceiveBuilder()
        .onMessage(StateChanged.class, changed -> onState(changed.state()))
        .onMessage(LeaderChanged.class, changed -> onLeader(changed.leadership()))
        .onMessage(Write.class, write -> write(write.command()))
        .onMessage(Tick.class, tick -> onTick())
        .onMessage(Poll.class, poll -> poll())
        .onMessage(AskedForStore.class, asked -> tellStore(asked.peer()))
        .onMessage(ToldOfStore.class, this::onToldOfStore)
        .onMessage(Reported.class, this::onReported)
        .onMessage(Polled.class, this::onPolled)
        .onMessage(Answered.class, answered -> answered.state().map(this::onAnswer).orElse(this))
        .build();
  }

  private Behavior<Event> onState(RingState next) {
    if (RingRecords.areOfTwoStores(state, next)) {
      return onOtherStore(next);
    } else if (next.getVersion() <= state.getVersion()) {
      return this;
    }
    return adopt(next);
  }

  private Behavior<Event> adopt(RingState next) {
    RingState before = state;
    state = next;
    membership.changed(before, next);
    ReplicaCountLog.changed(before, next);
    publish();
    if (next.hasTable() && !before.hasTable()) {
      join();
    }
    plan();
    return this;
  }

  /** A linearizable read lacks what was known before it began only if a recovery has lost that. */
  private Behavior<Event> onPolled(Polled polled) {
    RingState answer = polled.state().orElse(null);
    if (answer == null) {
      mayBeRecovered = true;
      search.nextPeer(state, setup.host().reachablePeers().keySet()).ifPresent(this::askForStore);
      return this;
    } else if (!answer.hasTable()
        || RingRecords.areOfTwoStores(state, answer)
        || !polled.known().equals(state)) {
      return onAnswer(answer);
    }
    mayBeRecovered = false;
    if (answer.getVersion() > state.getVersion() || answer.equals(state)) {
      return onAnswer(answer);
    }
    LOG.warn(
        "The group ring was recovered without its latest changes: this node goes back from version"
            + " {} of the placement to {}",
        state.getVersion(),
        answer.getVersion());
    isCurrent = true;
    return adopt(answer);
  }

  private Behavior<Event> onAnswer(RingState answer) {
    if (RingRecords.areOfTwoStores(state, answer)) {
      return onOtherStore(answer);
    }
    boolean confirmsKnownState = !isCurrent && answer.getVersion() <= state.getVersion();
    isCurrent = true;
    if (confirmsKnownState) {
      publish();
    }
    return onState(answer);
  }

  private Behavior<Event> onOtherStore(RingState other) {
    setup.onEvent().accept(new RingEvent.OtherStore(other));
    return this;
  }

  private Behavior<Event> tellStore(NodeId peer) {
    if (state.hasTable()) {
      setup.notes().send(peer, ANSWER, KnownStore.of(state, peer).toText());
    }
    return this;
  }

  private Behavior<Event> onToldOfStore(ToldOfStore told) {
    if (RingSearch.namesOtherVoters(state, told.store())) {
      setup.ring().askForLeaderAt(told.peer());
    }
    setup.onEvent().accept(new RingEvent.StoreOfPeer(told.peer(), told.store()));
    return this;
  }

  /**
   * A node that has lost its disk gets the ring group's log from its beginning. By an old table, it
   * would help to begin a shard again that has begun since.
   */
  private boolean mustBeConfirmed() {
    String self = setup.self().node().value();
    return !setup.knewTable()
        && IntStream.range(0, state.getTable().getRowsCount())
            .filter(shard -> !RingRecords.hasBegun(state, shard))
            .anyMatch(shard -> state.getTable().getRows(shard).getNodesList().contains(self));
  }

  private void reportStatus() {
    setup.onEvent().accept(new RingEvent.Status(state, isCurrent, leadership.leader()));
  }

  private void publish() {
    reportStatus();
    if (state.hasTable() && (isCurrent || !mustBeConfirmed())) {
      if (isCurrent && !hasComparedSettings) {
        hasComparedSettings = true;
        FoundingDifference.log(setup.self().node(), setup.settings(), state);
      }
      setup.onState().accept(state, isCurrent);
    }
  }

  /**
   * A first leader shows that all founding nodes run. Later ones plan at the next tick: other
   * groups may be changing their leaders now, and need the CPU.
   */
  private Behavior<Event> onLeader(Leadership now) {
    leadership = now;
    mayBeRecovered = true;
    reportStatus();
    if (!state.hasTable() && now.leader().isPresent()) {
      plan();
    }
    return this;
  }

  private boolean leads() {
    return leadership.isOf(setup.self().node());
  }

  private Behavior<Event> onTick() {
    setup.onEvent().accept(new RingEvent.Tick());
    if (state.hasTable()) {
      join();
      absentNodes.tick(state, leadership).forEach(this::write);
      warnIfLeftAlone();
    }
    plan();
    return this;
  }

  /** A developer's node may have only its log. */
  private void warnIfLeftAlone() {
    Optional<Finding> problem =
        LoneFounder.problem(
            setup.self().node(), state, leadership.leader().isPresent(), setup.host()::isReachable);
    ticksAlone = problem.isPresent() ? Math.min(ticksAlone, QUIET_TICKS) + 1 : 0;
    if (ticksAlone == QUIET_TICKS) {
      LOG.warn("This node cannot serve: {}", problem.orElseThrow().line());
    }
  }

  private void askForStore(NodeId peer) {
    setup.notes().send(peer, QUESTION, "");
  }

  /** A node that shuts down may have given its shards away, and must not ask for them again. */
  private void join() {
    if (isCurrent
        && CoordinatedShutdown.get(getContext().getSystem()).getShutdownReason().isEmpty()) {
      membership.join(state).ifPresent(this::write);
    }
  }

  /** Harmless to repeat, and at two nodes at once: every command says what it is based on. */
  private void plan() {
    if (leads() && state.hasFounding()) {
      drawAuditKey()
          .or(() -> plans.apply(new Situation(state, setup.host().reachablePeers().keySet())))
          .ifPresent(this::write);
    }
  }

  /** The key comes before the first table, so that a store of level 8 never serves without it. */
  private Optional<RingCommand> drawAuditKey() {
    ReplicaHost host = setup.host();
    if (!state.getAuditKey().isEmpty() || !host.compatibility().supports(Feature.AUDIT_KEY)) {
      return Optional.empty();
    }
    AuditKey.Builder key =
        AuditKey.newBuilder().setKey(ByteString.copyFrom(AuditKeys.draw(host.surroundings())));
    return Optional.of(RingCommand.newBuilder().setAuditKey(key).build());
  }

  private Optional<RingCommand> planFor(Situation now) {
    return Planning.next(
        now.state(),
        setup.settings().movesAtOnce(),
        node -> node.equals(setup.self().node()) || now.peers().contains(node));
  }

  private Behavior<Event> write(RingCommand command) {
    long now = setup.host().surroundings().currentTimeMillis();
    setup
        .ring()
        .write(
            command.toBuilder().setMillis(now).build(),
            getContext().getSelf(),
            outcome -> new Answered(reply(outcome)));
    return this;
  }

  private Behavior<Event> poll() {
    if (!isCurrent || mayBeRecovered) {
      readState();
    } else if (!leads()) {
      readStateUnlessReplicaFollows();
    }
    timers.startSingleTimer(new Poll(), state.hasTable() ? INTERVAL : FIRST_POLLS);
    return this;
  }

  private void readStateUnlessReplicaFollows() {
    boolean isVoter = RingRecords.voters(state).contains(setup.self().node());
    if (!isVoter || ++skippedPolls > MAX_SKIPPED_POLLS) {
      readState();
    } else if (setup.ring().unchangedReport().filter(this::follows).isEmpty()) {
      getContext()
          .pipeToSelf(
              setup.ring().report(),
              (report, failure) -> new Reported(failure == null ? report : Optional.empty()));
    }
  }

  private Behavior<Event> onReported(Reported reported) {
    if (reported.replica().filter(this::follows).isEmpty()) {
      readState();
    }
    return this;
  }

  /** Such a replica applies each change of the state, and so tells this actor of it. */
  private boolean follows(ReplicaReport replica) {
    return replica.condition() == ReplicaReport.Condition.COUNTS
        && replica.keepsUp()
        && replica.leader().filter(setup.host()::isReachable).isPresent();
  }

  private void readState() {
    skippedPolls = 0;
    RingState known = state;
    RingQuery query =
        RingQuery.newBuilder().setKnown(mayBeRecovered ? 0 : known.getVersion()).build();
    setup.ring().read(query, getContext().getSelf(), outcome -> new Polled(known, reply(outcome)));
  }

  private static Optional<RingState> reply(Outcome<RingState> outcome) {
    return outcome instanceof Outcome.Committed<RingState> committed
        ? Optional.of(committed.reply())
        : Optional.empty();
  }
}
