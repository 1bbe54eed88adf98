package io.troupe.sharding.internal.ring;

import io.troupe.actors.Group;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.Leadership;
import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Outcome;
import io.troupe.actors.Troupe;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Member;
import io.troupe.sharding.internal.proto.ring.Proposal;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingQuery;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the cluster founded, and says which nodes hold which shard. Runs on each node; what has to be
 * done once is done where the ring group's leader is, and goes on at the next leader if that one
 * dies. The others ask for news, also those that hear them from their replica: it may be none any
 * more, and not know it.
 */
final class RingCoordinatorActor extends AbstractBehavior<RingCoordinatorActor.Event> {
  private static final Logger LOG = LoggerFactory.getLogger(RingCoordinatorActor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The pause between two questions of a node that knows no table yet. */
  private static final Duration ASK_AGAIN = Duration.ofMillis(200);

  /** The number of attempts to found the cluster after which the log says what is missing. */
  private static final int PATIENCE = 10;

  /** The messages to a coordinator. */
  sealed interface Event {}

  /** The ring group's state, as this node's replica has it now. */
  record StateChanged(RingState state) implements Event {}

  /** The ring group has another leader. */
  record LeaderChanged(Leadership leadership) implements Event {}

  /** A command that is to be written to the ring group. */
  record Write(RingCommand command) implements Event {}

  private record Tick() implements Event {}

  private record Propose(Optional<String> objection) implements Event {}

  private record Ask() implements Event {}

  private record Answered(Optional<RingState> state) implements Event {}

  private record StatusFound(Optional<GroupStatus> status) implements Event {}

  private record PartChanged(boolean isKeeper, List<NodeId> called) implements Event {}

  /**
   * The parts that a coordinator works with.
   *
   * @param wanted what this node's configuration says
   * @param holder this node, if it can hold shards
   * @param isKeeper whether the ring group has a replica here already
   * @param settings for what the leader of the ring group does
   * @param onState told of each state that has a table
   */
  public record Setup(
      NodeId self,
      Founding wanted,
      Optional<Member> holder,
      boolean isKeeper,
      Group<RingCommand, RingQuery, RingState> ring,
      Troupe troupe,
      RingSettings settings,
      OnState onState) {}

  /** Told which nodes hold which shard. */
  interface OnState {
    /**
     * Takes a state that has a table; must return soon.
     *
     * @param coordinator the actor that says so
     * @param isCurrent whether the ring group has confirmed the state since this node started
     */
    void accept(ActorRef<Event> coordinator, RingState state, boolean isCurrent);
  }

  private final Setup setup;
  private final TimerScheduler<Event> timers;
  private RingState state = RingState.getDefaultInstance();

  /** The leader of the ring group. */
  private Leadership leadership = new Leadership(0, Optional.empty());

  /** Whether the ring group has answered since this node started. */
  private boolean isCurrent;

  private boolean hasMetOtherStore;
  private int attempts;
  private String reported = "";

  /** Whether the ring group has a replica here. */
  private boolean isKeeper;

  /** The nodes that this one calls if it is no keeper. */
  private List<NodeId> called = List.of();

  private boolean isChangingPart;

  /** The number of ticks for which members have been away in a row. The next leader counts, too. */
  private final Map<String, Integer> away = new HashMap<>();

  private RingCoordinatorActor(
      ActorContext<Event> context, TimerScheduler<Event> timers, Setup setup) {
    super(context);
    this.setup = setup;
    this.timers = timers;
    this.isKeeper = setup.isKeeper();
    timers.startTimerWithFixedDelay(new Tick(), Duration.ZERO, INTERVAL);
    ask();
  }

  static Behavior<Event> create(Setup setup) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new RingCoordinatorActor(context, timers, setup)));
  }

  @Override
  public Receive<Event> createReceive() {
    return newReceiveBuilder()
        .onMessage(StateChanged.class, changed -> onState(changed.state()))
        .onMessage(LeaderChanged.class, changed -> onLeader(changed.leadership()))
        .onMessage(Write.class, write -> write(write.command()))
        .onMessage(Tick.class, tick -> onTick())
        .onMessage(Propose.class, propose -> propose(propose.objection()))
        .onMessage(Ask.class, ask -> ask())
        .onMessage(Answered.class, answered -> onAnswer(answered.state()))
        .onMessage(StatusFound.class, found -> onStatus(found.status()))
        .onMessage(PartChanged.class, this::onPartChanged)
        .build();
  }

  private Behavior<Event> onState(RingState next) {
    if (isOfOtherStore(next)) {
      return onOtherStore(next);
    } else if (next.getVersion() <= state.getVersion()) {
      return this;
    }
    boolean isFoundedNow = next.hasFounding() && !state.hasFounding();
    boolean isDrainedNow = isDrained(next) && !isDrained(state);
    state = next;
    if (isDrainedNow) {
      LOG.info("This node is drained: it takes no shards until it is admitted again");
    }
    if (isFoundedNow) {
      OtherStores.mark(getContext().getSystem());
      compare();
    }
    publish();
    lead();
    return this;
  }

  private boolean isOfOtherStore(RingState other) {
    return state.getFoundedMillis() != 0
        && other.getFoundedMillis() != 0
        && state.getFoundedMillis() != other.getFoundedMillis();
  }

  /**
   * Ends this node if most of the keepers that it knows keep another store. Otherwise it may be the
   * node that answered which has the wrong directory.
   */
  private Behavior<Event> onOtherStore(RingState other) {
    boolean ends =
        !isCurrent && Ring.hasMajority(Ring.keepers(state), Ring.keepers(other)::contains);
    if (ends || !hasMetOtherStore) {
      LOG.error(
          "The troupe.data-dir of this node belongs to a store that was founded at {}, but {}"
              + " answer for one that was founded at {}. {}",
          Instant.ofEpochMilli(state.getFoundedMillis()),
          Ring.keepers(other),
          Instant.ofEpochMilli(other.getFoundedMillis()),
          ends
              ? "This node ends: give it its own directory, or an empty one"
              : "They are ignored: check the directories of this node and of those");
    }
    hasMetOtherStore = true;
    if (ends) {
      getContext().getSystem().terminate();
    }
    return ends ? Behaviors.ignore() : this;
  }

  private void publish() {
    if (state.hasTable()) {
      setup.onState().accept(getContext().getSelf(), state, isCurrent);
    }
  }

  /** Plans at the next tick: other groups may be changing their leaders now, and need the CPU. */
  private Behavior<Event> onLeader(Leadership now) {
    leadership = now;
    return this;
  }

  /** Returns whether this node leads the ring group, and so does what has to be done once. */
  private boolean leads() {
    return leadership.isOf(setup.self());
  }

  private boolean isDrained(RingState which) {
    return which.getDrainedList().contains(setup.self().value());
  }

  /** Harmless to repeat, and at two nodes at once: every command says what it is based on. */
  private void lead() {
    if (leads() && state.hasFounding()) {
      Planning.next(state, setup.settings().movesAtOnce(), setup.troupe()::isReachable)
          .ifPresent(this::write);
    }
  }

  private Behavior<Event> onTick() {
    if (!state.hasFounding() && isKeeper) {
      getContext().pipeToSelf(objection(), (objection, failure) -> new Propose(objection));
    }
    if (state.hasTable()) {
      join();
      changePart();
      replaceWhoIsAway();
    }
    lead();
    if (leads() && state.hasTable()) {
      getContext()
          .pipeToSelf(
              setup.ring().status(),
              (status, failure) -> new StatusFound(Optional.ofNullable(status)));
    }
    return this;
  }

  /** Returns why this node must not found the cluster now, or empty if it may. */
  private CompletionStage<Optional<String>> objection() {
    return setup.settings().mayFound()
        ? OtherStores.objection(getContext().getSystem(), Ring.nodes(setup.wanted()))
        : CompletableFuture.completedStage(
            Optional.of(
                "this node has found no store, and troupe.sharding.may-found is off. Check"
                    + " troupe.data-dir and the seed nodes. Switch it on only to begin with an"
                    + " empty store"));
  }

  private Behavior<Event> propose(Optional<String> objection) {
    if (objection.isEmpty()) {
      Proposal proposal =
          Proposal.newBuilder().setNode(setup.self().value()).setFounding(setup.wanted()).build();
      write(RingCommand.newBuilder().setPropose(proposal).build());
    }
    attempts++;
    if (attempts >= PATIENCE && !state.hasFounding()) {
      report(objection.orElseGet(this::whatIsMissing));
    }
    return this;
  }

  /** A node that can hold shards takes part, unless it is drained. */
  private void join() {
    setup
        .holder()
        .filter(holder -> isCurrent && !isDrained(state))
        .filter(holder -> !state.getMembersList().contains(holder))
        .ifPresent(holder -> write(RingCommand.newBuilder().setJoin(holder).build()));
  }

  /**
   * Ticks are counted, not time, so that the pause of this node is not taken for theirs. Without a
   * leader none counts, as this node may be the one that is cut off.
   */
  private void replaceWhoIsAway() {
    long patience = setup.settings().replaceAfter().toSeconds() / INTERVAL.toSeconds();
    List<String> members = state.getMembersList().stream().map(Member::getNode).toList();
    away.keySet().retainAll(members);
    for (String node : members) {
      int ticks = away.getOrDefault(node, 0) + 1;
      if (setup.troupe().isReachable(new NodeId(node))) {
        away.remove(node);
      } else if (leadership.leader().isPresent()) {
        away.put(node, ticks);
        if (leads() && ticks >= patience) {
          giveAway(node, ticks == patience);
        }
      }
    }
  }

  /** If there is no room for the shards yet, there may be later. */
  private void giveAway(String node, boolean isNews) {
    if (Ring.canSpareOne(state)) {
      LOG.warn(
          "Node {} has been away for {}: other nodes take over its shards",
          node,
          setup.settings().replaceAfter());
      write(RingCommand.newBuilder().setReplace(node).build());
    } else if (isNews) {
      LOG.error(
          "Node {} has been away for {}. Its shards have one replica less until it is back, as"
              + " there is no other node for them: start it, or a new one",
          node,
          setup.settings().replaceAfter());
    }
  }

  /** Becomes a keeper of the ring group's state, or ceases to be one. */
  private void changePart() {
    List<NodeId> keepers = Ring.keepers(state);
    boolean shallKeep = keepers.contains(setup.self());
    List<NodeId> others = keepers.stream().filter(node -> !node.equals(setup.self())).toList();
    if (isChangingPart || (shallKeep == isKeeper && (isKeeper || called.equals(others)))) {
      return;
    }
    isChangingPart = true;
    CompletionStage<Done> change =
        shallKeep
            ? setup
                .troupe()
                .startReplica(setup.ring().id(), RingClient.joining(others, setup.self()))
            : setup.troupe().deleteReplica(setup.ring().id(), RingClient.votersOf(others));
    getContext()
        .pipeToSelf(
            change,
            (done, failure) -> {
              if (failure == null) {
                return new PartChanged(shallKeep, others);
              }
              // Only a refusal leaves all as it was. After anything else it is begun anew.
              boolean isRefused =
                  failure instanceof MembersChangeException
                      || failure.getCause() instanceof MembersChangeException;
              return isRefused
                  ? new PartChanged(isKeeper, called)
                  : new PartChanged(false, List.of());
            });
  }

  private Behavior<Event> onPartChanged(PartChanged changed) {
    isChangingPart = false;
    called = changed.called();
    isKeeper = changed.isKeeper();
    return this;
  }

  /** Has the ring group move to its new keepers. */
  private Behavior<Event> onStatus(Optional<GroupStatus> status) {
    List<NodeId> keepers = Ring.keepers(state);
    boolean isOther =
        status.map(GroupStatus::members).filter(it -> !it.next().equals(keepers)).isPresent();
    if (leads() && isOther && Ring.hasMajority(keepers, setup.troupe()::isReachable)) {
      setup
          .ring()
          .changeMembers(keepers)
          .whenComplete(
              (members, refusal) -> LOG.debug("ring group: {} {}", members, refusal, refusal));
    }
    return this;
  }

  private Behavior<Event> write(RingCommand command) {
    long now = setup.troupe().surroundings().currentTimeMillis();
    setup
        .ring()
        .write(
            command.toBuilder().setMillis(now).build(),
            getContext().getSelf(),
            outcome -> new Answered(reply(outcome)));
    return this;
  }

  private Behavior<Event> ask() {
    if (!leads() || !isCurrent) {
      RingQuery query = RingQuery.newBuilder().setKnown(state.getVersion()).build();
      setup.ring().read(query, getContext().getSelf(), outcome -> new Answered(reply(outcome)));
    }
    timers.startSingleTimer(new Ask(), state.hasTable() ? INTERVAL : ASK_AGAIN);
    return this;
  }

  private static Optional<RingState> reply(Outcome<RingState> outcome) {
    return outcome.match(
        committed -> Optional.of(committed.reply()),
        rejected -> Optional.empty(),
        unknown -> Optional.empty());
  }

  private Behavior<Event> onAnswer(Optional<RingState> answer) {
    if (answer.filter(this::isOfOtherStore).isPresent()) {
      return onOtherStore(answer.orElseThrow());
    }
    boolean isFirst = answer.isPresent() && !isCurrent;
    long before = state.getVersion();
    isCurrent |= answer.isPresent();
    answer.ifPresent(this::onState);
    if (isFirst && state.getVersion() == before) {
      publish(); // what was known is confirmed; anything newer was published already
    }
    return this;
  }

  /** Logs why the cluster is not founded, unless that was the last reason, too. */
  private void report(String reason) {
    if (!reason.equals(reported)) {
      reported = reason;
      LOG.warn("The cluster is not founded yet: {}", reason);
    }
  }

  private String whatIsMissing() {
    String others =
        state.getProposalsList().stream()
            .filter(proposal -> !proposal.getNode().equals(setup.self().value()))
            .sorted(Comparator.comparing(Proposal::getNode))
            .map(
                proposal ->
                    proposal.getFounding().equals(setup.wanted())
                        ? proposal.getNode() + " wants the same"
                        : proposal.getNode()
                            + " wants "
                            + Difference.between(setup.wanted(), proposal.getFounding()))
            .collect(Collectors.joining("; "));
    return "all founding nodes %s must run at the same time once, with equal settings. %s"
        .formatted(
            Ring.nodes(setup.wanted()),
            others.isEmpty() ? "No other one has been heard of" : others);
  }

  /** Reports a configuration that differs from what was founded, which counts. */
  private void compare() {
    Founding wanted = Ring.lasting(setup.wanted());
    Founding founded = Ring.lasting(state.getFounding());
    boolean isFounder = Ring.nodes(founded).contains(setup.self());
    if (isFounder && !founded.equals(wanted)) {
      LOG.error(
          "The configuration of this node differs from what the cluster was founded with, which"
              + " counts and cannot be changed there: {}. Correct the configuration",
          Difference.between(wanted, founded));
    }
  }
}
