package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Mark;
import io.troupe.sharding.internal.cluster.ring.FoundingDifference;
import io.troupe.sharding.internal.cluster.ring.FoundingRule;
import io.troupe.sharding.internal.cluster.ring.RingSettings;
import io.troupe.sharding.internal.proto.ring.BeginAnswer;
import io.troupe.sharding.internal.proto.ring.BeginNote;
import io.troupe.sharding.internal.proto.ring.Proposal;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a node from founding a store beside another one. Each member and each peer must have just
 * said that it has no store. For a command, each founder must also have said that it waits for one,
 * with the same settings. Belongs to {@link Bootstrap}.
 */
final class FoundingCheck {
  /** The number of ticks for which an answer counts. */
  private static final int ANSWER_TICKS = 3;

  /**
   * The number of ticks for which a founder waits to join a Pekko Cluster. Nodes of an existing
   * store that it does not list greet it in that time.
   */
  private static final int TICKS_BEFORE_JOIN = 6;

  /**
   * @param isFinal whether it is of no use to wait for further answers
   */
  record Objection(String reason, boolean isFinal) {}

  private record Answer(boolean hasStore, long tick) {}

  private final BootstrapSettings settings;
  private final ForeignNodeFilter foreignNodes;
  private final Actions actions;
  private final Map<String, Answer> answers = new TreeMap<>();
  private final Map<NodeId, BeginAnswer> ofFounders = new TreeMap<>();

  /** The addresses and the names of the nodes that were asked in this tick. */
  private final Set<Object> asked = new HashSet<>();

  private long tick = 1;
  private long oldestTick = 1;

  FoundingCheck(BootstrapSettings settings, ForeignNodeFilter foreignNodes, Actions actions) {
    this.settings = settings;
    this.foreignNodes = foreignNodes;
    this.actions = actions;
  }

  void onTick() {
    tick++;
    oldestTick = Math.max(oldestTick, tick - ANSWER_TICKS);
    answers.values().removeIf(answer -> answer.tick() < oldestTick);
    asked.clear();
  }

  /** From now on, only the answers to later questions count. */
  void forgetAnswers() {
    oldestTick = tick + 1;
    onTick();
    ofFounders.clear();
  }

  void onAnswer(String address, long askedInTick, boolean hasStore) {
    if (askedInTick >= oldestTick) {
      answers.merge(
          address,
          new Answer(hasStore, askedInTick),
          (earlier, next) -> next.tick() < earlier.tick() ? earlier : next);
    }
  }

  void onAnswer(NodeId founder, BeginAnswer answer) {
    ofFounders.put(founder, answer);
  }

  /** Returns the run of each founder that has answered. */
  Map<NodeId, Long> runsOfFounders() {
    Map<NodeId, Long> runs = new TreeMap<>();
    ofFounders.forEach((founder, answer) -> runs.put(founder, answer.getRun()));
    return runs;
  }

  /** Asks each node once in a tick. The level rises only where no node has a store to roll back. */
  void ask(Facts facts, Optional<BeginCommand> command) {
    met(facts).filter(asked::add).forEach(it -> actions.pekko().askForMark(it, Mark.FOUNDED, tick));
    if (command.isEmpty() || ofOtherNodes(facts, command.get()).isPresent()) {
      return;
    }
    RingSettings ring = facts.started().settings();
    actions.raiseLevel(ring.nodes());
    BeginNote question =
        BeginNote.newBuilder().setCommand(command.get().id()).setQuestion(ring.founding()).build();
    ring.nodes().stream()
        .filter(founder -> !ofFounders.containsKey(founder) && asked.add(founder))
        .forEach(founder -> actions.send(founder, question));
  }

  /** Returns the other members and peers. A peer may be about to join. */
  private Stream<String> met(Facts facts) {
    return Stream.concat(facts.pekko().members().stream(), facts.peers().values().stream())
        .filter(address -> settings.hasNetwork() && !address.equals(settings.address()))
        .distinct()
        .sorted();
  }

  /** Returns why this node must not found a store now. */
  Optional<Objection> objection(Facts facts, Optional<BeginCommand> command) {
    return command.isPresent()
        ? ofOtherNodes(facts, command.get()).or(() -> ofFounders(facts))
        : toProposal(facts).map(reason -> new Objection(reason, false));
  }

  /** Other founders are not asked: the ring group cannot begin if one of them has a store. */
  private Optional<String> toProposal(Facts facts) {
    RingSettings ring = facts.started().settings();
    if (!settings.hasNetwork() || (!settings.hasCluster() && ring.nodes().size() > 1)) {
      return Optional.empty();
    }
    // A sole founder is its own majority, so no other founder remembers the store for it.
    boolean needsAllSeeds = ring.nodes().size() == 1;
    Predicate<String> isOther = Predicate.not(facts.gateway().ofFounders()::contains);
    List<String> met = met(facts).filter(isOther).toList();
    List<String> unheard =
        settings.listed().stream()
            .filter(isOther)
            .filter(it -> needsAllSeeds && !met.contains(it))
            .toList();
    boolean mustJoin =
        settings.hasCluster()
            && facts.pekko().members().isEmpty()
            && (settings.seeds().isEmpty() || settings.otherSeeds().stream().anyMatch(isOther));
    return (mustJoin ? whyJoinFirst(facts) : Optional.<String>empty())
        .map(why -> "this node has not joined a Pekko Cluster. " + why)
        .or(this::soughtByStore)
        .or(() ->
            withStore(met)
                .map(member ->
                    ("the member %s has a store already. If this node has lost its disk,"
                            + " %s. If it is not one of that store's bootstrap nodes, give it an"
                            + " empty data directory and the same %s as that member")
                        .formatted(member, SecondStore.REMEDY, RingSettings.KEY)))
        .or(() -> silent(met))
        .or(() ->
            unless(
                unheard,
                "this node is the only bootstrap node, and has not heard from %s, which may have"
                    + " its store. Start those nodes, or take them out of the seed nodes and"
                    + " contact points"));
  }

  /**
   * An application without seed nodes may join only after its first write. Its contact points then
   * stand for the members: all of them must be peers, which are asked for their store.
   */
  private Optional<String> whyJoinFirst(Facts facts) {
    String fix = "To bootstrap the cluster before the node joins, ";
    if (facts.pekko().discovery().isPresent()
        && (tick <= TICKS_BEFORE_JOIN || settings.contactPoints().isEmpty())) {
      return facts.pekko().discovery();
    } else if (!settings.seeds().isEmpty() || tick <= TICKS_BEFORE_JOIN) {
      return Optional.of("See " + RingSettings.SEED_NODES);
    } else if (settings.contactPoints().isEmpty()) {
      return Optional.of(
          "See %s. %slist all nodes in %s"
              .formatted(RingSettings.SEED_NODES, fix, BootstrapSettings.CONTACT_POINTS));
    }
    Stream<String> contacts =
        settings.listed().stream().filter(it -> !facts.peers().containsValue(it));
    return unless(
        Stream.concat(missingFounders(facts).stream().map(NodeId::value), contacts).toList(),
        fix + "start Troupe on %s");
  }

  /** A founder cannot tell its own lost disk from an address that it has inherited. */
  private Optional<String> soughtByStore() {
    String fix =
        settings.rule().isByCommand()
            ? "Check that this node's volume is mounted. If its disk is lost, add that address to %s, unless that node is a front end. To give that store up, stop that node. If it is of another deployment, start this node at another address"
                .formatted(BootstrapSettings.CONTACT_POINTS)
            : "If it is of another deployment, start this node at another address. If this node has"
                + " lost its disk, "
                + SecondStore.REMEDY;
    return foreignNodes.deferred().stream()
        .findFirst()
        .map(address ->
            "the node at %s has a store already, and looks for a node at this address. %s"
                .formatted(address, fix));
  }

  /** A restore follows a loss, so it does not wait for silent nodes other than the founders. */
  private Optional<Objection> ofOtherNodes(Facts facts, BeginCommand command) {
    boolean isRestore = command.isForRestore();
    List<String> met = met(facts).toList();
    Optional<ClusterFormation.Listed> discovered =
        facts.pekko().contactPoints().filter(any -> !isRestore);
    List<String> unheard =
        Stream.concat(
                settings.listed().stream(),
                discovered.stream().flatMap(it -> it.addresses().stream()))
            .filter(address -> settings.hasNetwork() && !isRestore && !met.contains(address))
            .distinct()
            .sorted()
            .toList();
    Optional<String> store =
        withStore(met)
            .map(address ->
                "the node at %s has a store already. Mount the volumes of the other nodes, or follow `troupe status` at that node. Only to give that store up, stop all its nodes"
                    .formatted(address))
            .or(() -> isRestore ? Optional.empty() : soughtByStore());
    Optional<String> silence =
        unless(missingFounders(facts), "the bootstrap nodes %s do not answer: start them")
            .or(() ->
                silent(
                    met.stream()
                        .filter(it -> !isRestore || facts.peers().containsValue(it))
                        .toList()))
            .or(() ->
                unless(
                    unheard,
                    "the nodes at %s do not answer, and may have a store: start them, or take"
                        + " them out of the seed nodes and contact points"))
            .or(() ->
                discovered
                    .filter(it -> !it.isComplete())
                    .map(any ->
                        "a contact point of Cluster Bootstrap does not answer, and may have"
                            + " a store: start its node"));
    return store
        .map(reason -> new Objection(reason, true))
        .or(() -> silence.map(reason -> new Objection(facts.withDiscovery(reason), false)));
  }

  private Optional<Objection> ofFounders(Facts facts) {
    Optional<String> refusal =
        ofFounders.values().stream()
            .map(BeginAnswer::getRefusal)
            .filter(it -> !it.isEmpty())
            .findFirst();
    if (refusal.isPresent()) {
      return Optional.of(new Objection(refusal.get(), true));
    }
    return unless(
            facts.started().settings().nodes().stream()
                .filter(it -> !ofFounders.containsKey(it))
                .toList(),
            "the bootstrap nodes %s have not started their store: see their logs, and"
                + " troupe.sharding.auto-start")
        .map(reason -> new Objection(reason, false));
  }

  /** Returns a founder's answer to a node that carries out a command. */
  static BeginNote answerTo(BeginNote question, Facts facts) {
    RingSettings own = facts.started().settings();
    String refusal = "";
    if (facts.store().hasFounding()) {
      refusal = "has a store already: follow `troupe status` at that node";
    } else if (!own.rule().isByCommand()) {
      refusal = "does not wait for a command: set " + FoundingRule.SETTING + " on all nodes";
    } else if (!own.founding().equals(question.getQuestion())) {
      refusal =
          "has %s: give all nodes the same settings"
              .formatted(FoundingDifference.between(question.getQuestion(), own.founding()));
    }
    BeginAnswer.Builder answer =
        BeginAnswer.newBuilder()
            .setRun(facts.started().run())
            .setRefusal(refusal.isEmpty() ? "" : "node " + facts.self() + " " + refusal);
    return BeginNote.newBuilder().setCommand(question.getCommand()).setAnswer(answer).build();
  }

  private Optional<String> withStore(List<String> addresses) {
    return addresses.stream()
        .filter(it -> Optional.ofNullable(answers.get(it)).filter(Answer::hasStore).isPresent())
        .findFirst();
  }

  private Optional<String> silent(List<String> addresses) {
    return addresses.stream()
        .filter(address -> !answers.containsKey(address))
        .findFirst()
        .map(it ->
            "the member " + it + " does not say whether it has a store: start it, or down it");
  }

  private static List<NodeId> missingFounders(Facts facts) {
    return facts.started().settings().nodes().stream()
        .filter(node -> !node.equals(facts.self()) && !facts.peers().containsKey(node))
        .toList();
  }

  /** Returns a reason about some nodes, unless there are none. */
  private static Optional<String> unless(List<?> nodes, String reason) {
    return nodes.isEmpty() ? Optional.empty() : Optional.of(reason.replace("%s", nodes.toString()));
  }

  /** Returns why a node that founds no store by itself has none. */
  String whyNoStore(Facts facts) {
    return facts.peers().isEmpty()
        ? facts.withDiscovery(adviceWithoutStore(facts))
        : adviceWithoutStore(facts);
  }

  private String adviceWithoutStore(Facts facts) {
    RingSettings ring = facts.started().settings();
    return withStore(met(facts).toList())
        .map(address ->
            "this node has no store yet, and waits for that of the node at %s, which takes it in once most of its nodes run with their data. Check troupe.data-dir, and follow `troupe status` at that node"
                .formatted(address))
        .or(() -> soughtByStore().filter(any -> ring.rule().isByCommand()))
        .orElseGet(() ->
            ring.rule().isByCommand()
                ? "this node has found no store, and waits for one. If the cluster had a store,"
                    + " start its nodes with their volumes, or run `troupe backup restore"
                    + " SOURCE`. To bootstrap a cluster with an empty store, run `troupe init`;"
                    + " with the data of a database, run `troupe migrate start`"
                : "this node has found no store yet, and is none of the bootstrap nodes %s. Start these. If it is meant to be one of them, correct troupe.node-id or %s"
                    .formatted(ring.nodes(), RingSettings.KEY));
  }

  /** Returns why the ring group has not founded what this node wants. */
  static String missingProposals(Facts facts) {
    RingSettings ring = facts.started().settings();
    String others =
        facts.store().getProposalsList().stream()
            .filter(proposal -> !proposal.getNode().equals(facts.self().value()))
            .sorted(Comparator.comparing(Proposal::getNode))
            .map(proposal ->
                proposal.getNode()
                    + (proposal.getFounding().equals(ring.founding())
                        ? " has the same settings"
                        : " wants "
                            + FoundingDifference.between(ring.founding(), proposal.getFounding())))
            .collect(Collectors.joining("; "));
    return "all bootstrap nodes %s must run at the same time once, with equal settings. %s"
        .formatted(ring.nodes(), others.isEmpty() ? "No other one has been heard of" : others);
  }
}
