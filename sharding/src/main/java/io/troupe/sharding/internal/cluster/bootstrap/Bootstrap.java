package io.troupe.sharding.internal.cluster.bootstrap;

import static io.troupe.sharding.internal.cluster.bootstrap.Bootstrap.State.AWAITING_COMMAND;
import static io.troupe.sharding.internal.cluster.bootstrap.Bootstrap.State.CHECKING;
import static io.troupe.sharding.internal.cluster.bootstrap.Bootstrap.State.ENDED;
import static io.troupe.sharding.internal.cluster.bootstrap.Bootstrap.State.FOUNDING;
import static io.troupe.sharding.internal.cluster.bootstrap.Bootstrap.State.JOINING_CLUSTER;
import static io.troupe.sharding.internal.cluster.bootstrap.Bootstrap.State.RUNNING;
import static io.troupe.sharding.internal.cluster.bootstrap.Bootstrap.State.SEEKING_STORE;
import static io.troupe.sharding.internal.cluster.bootstrap.Bootstrap.State.STARTING;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Mark;
import io.troupe.sharding.internal.cluster.ring.FoundingRule;
import io.troupe.sharding.internal.proto.ring.BeginNote;
import io.troupe.sharding.internal.proto.ring.FoundByCommand;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Proposal;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that decides whether a node founds a store, joins one, waits or ends. It has no
 * clock, thread or file: {@link Facts} and inputs go in, and {@link Actions} come out. A step is
 * {@link #observe}, one input, and {@link #advance}. Not thread-safe.
 *
 * <p>A node looks for its Pekko Cluster in every state, because its store may be found only through
 * that cluster.
 */
final class Bootstrap {
  enum State {
    /** The store has not started on this node. */
    STARTING,
    /** The node has no store, is no founder, and waits for no command. */
    SEEKING_STORE,
    /** The node has no store, and founds one only by a command. */
    AWAITING_COMMAND,
    /** The node wants to found a store, and asks whether another node has one. */
    CHECKING,
    /** No other node has a store, and the node has asked the ring group to found one. */
    FOUNDING,
    /** The node has a store, and is in no Pekko Cluster yet. */
    JOINING_CLUSTER,
    RUNNING,
    /** The node ends: it has the wrong store, or has none and is quarantined. */
    ENDED
  }

  record Transition(State to, Predicate<Bootstrap> when, List<State> from) {
    Transition(State to, Predicate<Bootstrap> when, State... from) {
      this(to, when, List.of(from));
    }
  }

  /** The first transition that applies is taken. */
  static final List<Transition> TRANSITIONS =
      List.of(
          new Transition(ENDED, it -> it.identity.isWrong(), JOINING_CLUSTER, RUNNING),
          new Transition(RUNNING, it -> !it.join.isUnderWay(), JOINING_CLUSTER),
          new Transition(
              JOINING_CLUSTER,
              it -> it.facts.store().hasFounding(),
              STARTING,
              SEEKING_STORE,
              AWAITING_COMMAND,
              CHECKING,
              FOUNDING),
          new Transition(
              ENDED,
              it -> it.quarantinedBy != null,
              SEEKING_STORE,
              AWAITING_COMMAND,
              CHECKING,
              FOUNDING),
          new Transition(AWAITING_COMMAND, Bootstrap::awaitsCommand, STARTING, CHECKING, FOUNDING),
          new Transition(SEEKING_STORE, Bootstrap::mustNotFound, STARTING, CHECKING, FOUNDING),
          new Transition(
              CHECKING, Bootstrap::wantsToFound, STARTING, SEEKING_STORE, AWAITING_COMMAND),
          new Transition(FOUNDING, it -> it.objection().isEmpty(), CHECKING),
          new Transition(
              CHECKING, it -> it.command == null && it.objection().isPresent(), FOUNDING));

  /** The number of ticks for which a command may be in the state CHECKING, or FOUNDING. */
  private static final int COMMAND_TICKS = 15;

  private static final String NOT_FOUNDED = "the cluster is not bootstrapped yet: ";

  private final Actions actions;
  private final ClusterJoin join;
  private final FoundingCheck check;
  private final StoreIdentity identity;

  private State state = STARTING;
  private Facts facts = Facts.NONE;
  private int ticksInState;

  /** The command that this node carries out. */
  private @Nullable BeginCommand command;

  /** The node that has quarantined this one while it had no store. */
  private @Nullable String quarantinedBy;

  private boolean hasAskedToFound;
  private boolean hasBegunRing;

  Bootstrap(BootstrapSettings settings, ForeignNodeFilter foreignNodes, Actions actions) {
    this.actions = actions;
    this.join = new ClusterJoin(settings, foreignNodes, actions);
    this.check = new FoundingCheck(settings, foreignNodes, actions);
    this.identity = new StoreIdentity(settings.hasNetwork(), foreignNodes, actions);
  }

  State state() {
    return state;
  }

  ClusterJoin join() {
    return join;
  }

  StoreIdentity identity() {
    return identity;
  }

  /** Begins a step. */
  void observe(Facts now) {
    facts = now;
  }

  /** Called once a second while the store runs on this node. */
  void onTick() {
    ticksInState++;
    hasAskedToFound = false;
    check.onTick();
    identity.onTick(facts);
  }

  /** A first leader shows that all founders run, so a request to found need not wait for a tick. */
  void onRing(boolean hasOtherLeader) {
    hasAskedToFound &= !hasOtherLeader;
  }

  void onMark(String address, Mark mark, long tick, boolean isFound) {
    join.onMark(facts, address, mark, isFound);
    if (mark == Mark.FOUNDED) {
      check.onAnswer(address, tick, isFound);
    }
  }

  /**
   * Only a restart ends a quarantine, and no store can be founded across one. Downing ends a node
   * that the store can do without; a node without a store has nothing that another node needs.
   */
  void onQuarantinedBy(String address) {
    if (state != STARTING && !facts.store().hasFounding()) {
      quarantinedBy = address;
    }
  }

  void onCommand(BeginCommand given) {
    advance();
    if (state == AWAITING_COMMAND) {
      command = given;
      check.forgetAnswers();
    } else if (command != null) {
      actions.reply(
          given,
          new AdminResult.Refused<>(
              "node %s is bootstrapping the cluster by another command: wait for its end"
                  .formatted(facts.self())));
    } else if (facts.store().hasFounding()) {
      actions.reply(given, given.resultIn(facts.store()));
    } else if (state == STARTING) {
      actions.reply(given, new AdminResult.Refused<>("this node is still starting: ask again"));
    } else {
      actions.reply(
          given,
          new AdminResult.Refused<>(
              "node %s does not wait for a command: set %s on all nodes"
                  .formatted(facts.self(), FoundingRule.SETTING)));
    }
  }

  /** Takes a note about a command, which may be one that another node carries out. */
  void onNote(NodeId sender, BeginNote note) {
    switch (note.getBodyCase()) {
      case QUESTION -> actions.send(sender, FoundingCheck.answerTo(note, facts));
      case ANSWER -> {
        if (command != null && command.id() == note.getCommand()) {
          check.onAnswer(sender, note.getAnswer());
        }
      }
      case PERMITTED_RUN -> {
        // A note to an earlier run may be older than a store that this run does not know of.
        if (note.getPermittedRun() == facts.started().run()
            && !facts.store().hasFounding()
            && !hasBegunRing) {
          hasBegunRing = true;
          actions.beginRing();
        }
      }
      case BODY_NOT_SET -> {}
    }
  }

  /** Ends a step: takes the transitions that apply, and does the work of the state. */
  void advance() {
    for (Optional<State> next = nextState(); next.isPresent(); next = nextState()) {
      state = next.get();
      ticksInState = 0;
      if (state == JOINING_CLUSTER) {
        actions.pekko().show(Mark.FOUNDED);
        if (hasBegunRing && !facts.store().getAwaitsRestore()) {
          actions.permitGroups();
        }
      } else if (state == ENDED && quarantinedBy != null) {
        actions.endForQuarantine(quarantinedBy);
      } else if (state == ENDED) {
        actions.endNode();
      }
    }
    if (state != STARTING && state != ENDED && !facts.store().hasFounding()) {
      check.ask(facts, Optional.ofNullable(command));
    }
    if (state == FOUNDING && !hasAskedToFound) {
      hasAskedToFound = true;
      askToFound();
    }
    BeginCommand given = command;
    Optional<AdminResult<Done>> result = Optional.ofNullable(given).flatMap(this::endOf);
    if (given != null && result.isPresent()) {
      command = null;
      actions.reply(given, result.get());
      advance();
    }
  }

  private Optional<State> nextState() {
    return TRANSITIONS.stream()
        .filter(it -> it.from().contains(state) && it.when().test(this))
        .map(Transition::to)
        .findFirst();
  }

  private boolean awaitsCommand() {
    return command == null
        && facts.node().filter(it -> it.settings().rule().isByCommand()).isPresent();
  }

  private boolean wantsToFound() {
    return command != null || facts.node().filter(Facts.Node::foundsByItself).isPresent();
  }

  private boolean mustNotFound() {
    return facts.node().isPresent() && !wantsToFound();
  }

  private Optional<FoundingCheck.Objection> objection() {
    return check.objection(facts, Optional.ofNullable(command));
  }

  /** The ring group founds what most founders propose, or what the first command says. */
  private void askToFound() {
    Founding wanted = facts.started().settings().founding();
    BeginCommand given = command;
    if (given == null) {
      Proposal proposal =
          Proposal.newBuilder().setNode(facts.self().value()).setFounding(wanted).build();
      actions.write(RingCommand.newBuilder().setPropose(proposal).build());
      return;
    }
    check
        .runsOfFounders()
        .forEach((founder, run) ->
            actions.send(
                founder,
                BeginNote.newBuilder().setCommand(given.id()).setPermittedRun(run).build()));
    FoundByCommand.Builder found =
        FoundByCommand.newBuilder()
            .setFounding(wanted)
            .setCommand(given.id())
            .setIsForRestore(given.isForRestore());
    actions.write(RingCommand.newBuilder().setFoundByCommand(found).build());
  }

  /** Returns the result of the command; empty while the command goes on. */
  private Optional<AdminResult<Done>> endOf(BeginCommand given) {
    boolean isLate = ticksInState >= COMMAND_TICKS;
    if (facts.store().hasTable()) {
      return Optional.of(given.resultIn(facts.store()));
    } else if (state == CHECKING) {
      return objection()
          .filter(it -> it.isFinal() || isLate)
          .map(it -> new AdminResult.Refused<>(it.reason()));
    }
    return isLate
        ? Optional.of(new AdminResult.Unknown<>("the bootstrap nodes have not agreed in time"))
        : Optional.empty();
  }

  boolean hasCommand() {
    return command != null;
  }

  /** Returns what the node waits for, and what an operator can do; empty if it does not wait. */
  Optional<String> waitsFor() {
    if (command != null) {
      // Most objections pass within a moment. One that lasts is the command's result.
      return Optional.of("a command is bootstrapping the cluster: wait for its result");
    }
    return switch (state) {
      case STARTING, RUNNING, ENDED -> Optional.empty();
      case SEEKING_STORE, AWAITING_COMMAND -> Optional.of(check.whyNoStore(facts));
      case CHECKING -> objection().map(it -> NOT_FOUNDED + it.reason());
      case FOUNDING -> Optional.of(NOT_FOUNDED + FoundingCheck.missingProposals(facts));
      case JOINING_CLUSTER -> join.waitsFor(facts);
    };
  }
}
