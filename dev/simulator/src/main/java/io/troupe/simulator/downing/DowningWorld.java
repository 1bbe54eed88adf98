package io.troupe.simulator.downing;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.downing.Downing;
import io.troupe.sharding.internal.cluster.downing.Ending;
import io.troupe.sharding.internal.cluster.downing.PeerReport;
import io.troupe.sharding.internal.cluster.downing.StoreView;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Members that run {@link Downing} in rounds, under a {@link DowningCheck}. The members x and y
 * have no Troupe. A downed member that has a link to another learns that from the gossip. Otherwise
 * it is removed and quarantined, and runs on with the members that it knew. Reports of downing and
 * of health take Artery, and also Troupe's own port if there is one.
 */
final class DowningWorld {

  static final int DOWN_AFTER = 8;

  /** Health forgets an answer after so many rounds. */
  private static final int ANSWER_ROUNDS = 2;

  /**
   * @param singletonHosts the members that may run a singleton
   * @param hasDirectPort whether nodes of the store still hear each other in a quarantine
   */
  record Setup(String members, String singletonHosts, boolean hasDirectPort) {}

  /** A node's last answer to the health of another, in a round of that other node. */
  private record Answer(int round, Set<NodeId> heard) {}

  /** One run of a member's ActorSystem. */
  private final class Life {
    private final NodeId node;
    private final long uid = ++uids;
    private final Downing downing;
    private final List<Life> members = new ArrayList<>();
    private final List<Life> quarantined = new ArrayList<>();
    private final Map<NodeId, Answer> answers = new HashMap<>();
    private int round;
    private boolean hasHadReport;
    private boolean isDowned;
    private boolean hasEnded;

    private Life(NodeId node) {
      this.node = node;
      this.downing =
          new Downing(
              DOWN_AFTER,
              new Downing.Self(
                  uid,
                  /* isOnlySeed= */ false,
                  () -> hostsSingleton(node),
                  this::notCounting,
                  this::areLinksWhole));
    }

    private void survey() {
      round++;
      for (Life other : lives.values()) {
        boolean isHeard = hears(node, other.node);
        if (other.equals(this) || (isHeard && (hasOwnPort() || hasArtery(this, other)))) {
          answers.put(other.node, new Answer(round, heardBy(other.node)));
        } else if (!isHeard) {
          answers.remove(other.node);
        }
      }
      answers.values().removeIf(answer -> round - answer.round() > ANSWER_ROUNDS);
    }

    private Set<NodeId> notCounting() {
      return nodes().stream()
          .filter(other -> wiped.contains(other) || !answers.containsKey(other))
          .collect(Collectors.toSet());
    }

    private boolean areLinksWhole() {
      Set<NodeId> heard = heardBy(node);
      return heard.stream()
          .map(answers::get)
          .allMatch(answer -> answer != null && answer.heard().equals(heard));
    }

    private boolean isAwake() {
      return !hasEnded && !paused.contains(node);
    }
  }

  /** The members that others have downed. */
  final Set<NodeId> downed = new TreeSet<>();

  /** The members that have downed themselves, with the reasons. */
  final Map<NodeId, Ending> downedItself = new TreeMap<>();

  private final Setup setup;
  private final DowningCheck check = new DowningCheck(this);
  private final Map<NodeId, Life> lives = new TreeMap<>();
  private final BitSet cuts = new BitSet();
  private final BitSet arteryCuts = new BitSet();
  private final Set<NodeId> paused = new HashSet<>();
  private final Set<NodeId> wiped = new HashSet<>();
  private Placement placement;
  private long uids;

  DowningWorld(Placement placement, Setup setup) {
    this.placement = placement;
    this.setup = setup;
    Letters.nodes(setup.members()).forEach(this::start);
    run(2);
  }

  private void start(NodeId node) {
    Life life = new Life(node);
    lives.remove(node);
    for (Life other : lives.values()) {
      if (!other.isDowned) {
        other.members.removeIf(former -> former.node.equals(node));
        other.members.add(life);
        life.members.add(other);
      }
    }
    lives.put(node, life);
    check.onStart(node);
  }

  private Life life(NodeId node) {
    return Optional.ofNullable(lives.get(node)).orElseThrow();
  }

  private DowningWorld changed(Runnable change) {
    change.run();
    check.onChange();
    return this;
  }

  DowningWorld cut(String some, String others) {
    return changed(() -> cuts.or(links(some, others)));
  }

  DowningWorld mend(String some, String others) {
    return changed(() -> cuts.andNot(links(some, others)));
  }

  /** Has Artery carry nothing between members, not even the news of a quarantine. */
  DowningWorld cutArtery(String some, String others) {
    return changed(() -> arteryCuts.or(links(some, others)));
  }

  DowningWorld mendArtery() {
    return changed(arteryCuts::clear);
  }

  private static BitSet links(String some, String others) {
    BitSet links = new BitSet();
    for (NodeId one : Letters.nodes(some)) {
      Letters.nodes(others).forEach(other -> links.set(link(one, other)));
    }
    return links;
  }

  /** Numbers the pairs of letters, whatever their order. */
  private static int link(NodeId one, NodeId other) {
    int first = one.value().charAt(0);
    int second = other.value().charAt(0);
    return Math.min(first, second) * 128 + Math.max(first, second);
  }

  DowningWorld kill(String nodes) {
    return changed(() -> Letters.nodes(nodes).forEach(node -> life(node).hasEnded = true));
  }

  /** Starts those of the nodes again that have ended. */
  DowningWorld restart(String nodes) {
    return changed(() -> Letters.nodes(nodes).stream().filter(this::hasEnded).forEach(this::start));
  }

  DowningWorld pause(String nodes) {
    return changed(() -> paused.addAll(Letters.nodes(nodes)));
  }

  DowningWorld resume(String nodes) {
    return changed(() -> paused.removeAll(Letters.nodes(nodes)));
  }

  /** Has the replicas of these nodes not count, until they are {@linkplain #fill filled}. */
  DowningWorld wipe(String nodes) {
    return changed(() -> wiped.addAll(Letters.nodes(nodes)));
  }

  DowningWorld fill(String nodes) {
    return changed(() -> wiped.removeAll(Letters.nodes(nodes)));
  }

  DowningWorld place(Placement next) {
    check.onPlacement();
    return changed(() -> placement = next);
  }

  /** Both sides learn of this at once, so the check allows no time for it. */
  DowningWorld quarantine(String by, String others) {
    Life life = life(new NodeId(by));
    for (Life other : life.members) {
      if (others.contains(other.node.value()) && life.isAwake()) {
        life.quarantined.add(other);
        life.downing.onQuarantineOf(other.uid);
      }
    }
    return this;
  }

  DowningWorld run(int rounds) {
    for (int i = 0; i < rounds; i++) {
      check.onRound();
      for (Life life : lives.values()) {
        if (life.isAwake()) {
          step(life);
        }
      }
    }
    return this;
  }

  private void step(Life self) {
    self.survey();
    for (Life other : lives.values()) {
      if (other.quarantined.contains(self) && isArteryLinked(self, other)) {
        self.downing.onQuarantinedBy(other.uid);
      }
    }
    List<Life> gossiping = component(self);
    Map<Downing.Member, Life> members = new HashMap<>();
    List<Downing.Member> inOrder = new ArrayList<>();
    for (Life other : self.members) {
      boolean isUnreachable =
          gossiping.stream().anyMatch(by -> !by.equals(other) && !hasArtery(by, other));
      Downing.Member member =
          new Downing.Member(other.uid, other.node.value(), isUnreachable, hasArtery(self, other));
      members.put(member, other);
      inOrder.add(member);
    }
    Optional<StoreView> view = viewOf(self.node);
    long lowestMember = self.members.stream().mapToLong(it -> it.uid).reduce(self.uid, Math::min);
    Downing.Decision decision = self.downing.decide(inOrder, lowestMember, view);
    decision
        .report()
        .ifPresent(report -> send(self, report, Downing.beyondArtery(view.orElseThrow(), inOrder)));
    decision.down().keySet().forEach(member -> down(self, members.getOrDefault(member, self)));
    decision.downSelf().ifPresent(why -> downItself(self, why));
  }

  /** As in Artery, a member's actor selections still reach those that it has quarantined. */
  private void send(Life self, PeerReport report, List<NodeId> beyondArtery) {
    for (Life to : lives.values()) {
      boolean isAddressed = self.members.contains(to) || hears(self.node, to.node);
      boolean takesArtery =
          isAddressed
              && !report.lacksQuorum()
              && isArteryLinked(self, to)
              && !to.quarantined.contains(self);
      if (takesArtery || (hasOwnPort() && beyondArtery.contains(to.node))) {
        to.downing.onReport(self.node, report);
        to.hasHadReport |= takesArtery;
      }
    }
  }

  private void down(Life by, Life member) {
    by.members.remove(member);
    boolean isIgnored = by.isDowned && isLinked(by, member);
    if (isIgnored || member.isDowned || !life(member.node).equals(member)) {
      return;
    }
    check.onDown(member.node);
    downed.add(member.node);
    member.isDowned = true;
    for (Life other : lives.values()) {
      if (!other.isDowned) {
        member.hasEnded |= hasArtery(other, member);
        other.members.remove(member);
        other.quarantined.add(member);
        other.downing.onQuarantineOf(member.uid);
      }
    }
  }

  private void downItself(Life self, Ending why) {
    boolean isInQuarantine = self.members.stream().anyMatch(other -> isQuarantine(self, other));
    check.onDownItself(self.node, why.words(), isInQuarantine || self.isDowned);
    downedItself.put(self.node, why);
    self.hasEnded = true;
  }

  private boolean isLinked(Life one, Life other) {
    return !one.equals(other)
        && one.isAwake()
        && other.isAwake()
        && !cuts.get(link(one.node, other.node));
  }

  private boolean isArteryLinked(Life one, Life other) {
    return isLinked(one, other) && !arteryCuts.get(link(one.node, other.node));
  }

  /** Returns whether reports can take Troupe's own port. */
  boolean hasOwnPort() {
    return setup.hasDirectPort();
  }

  /** Returns the nodes with replicas that a node hears, itself included. */
  private Set<NodeId> heardBy(NodeId node) {
    return store().nodes().stream()
        .filter(other -> other.equals(node) || hears(node, other))
        .collect(Collectors.toSet());
  }

  /** Returns whether the awake nodes hear each other, and no quarantine is between members. */
  boolean isCalm() {
    List<Life> awake =
        lives.values().stream().filter(it -> it.isAwake() && hasTroupe(it.node)).toList();
    return awake.stream()
        .allMatch(one ->
            awake.stream()
                .filter(other -> !other.equals(one))
                .allMatch(other ->
                    isLinked(one, other)
                        && (one.isDowned || other.isDowned || !isQuarantine(one, other))));
  }

  boolean isDowned(NodeId node) {
    return life(node).isDowned;
  }

  private static boolean isQuarantine(Life one, Life other) {
    return one.quarantined.contains(other) || other.quarantined.contains(one);
  }

  private boolean hasArtery(Life one, Life other) {
    return isArteryLinked(one, other) && !isQuarantine(one, other);
  }

  private List<Life> component(Life start) {
    List<Life> found = new ArrayList<>(List.of(start));
    for (int i = 0; i < found.size(); i++) {
      Life from = found.get(i);
      for (Life other : from.members) {
        if (!found.contains(other) && hasArtery(from, other)) {
          found.add(other);
        }
      }
    }
    return found;
  }

  private Optional<StoreView> viewOf(NodeId self) {
    Map<NodeId, String> peers = new HashMap<>();
    nodes().stream().filter(it -> hears(self, it)).forEach(it -> peers.put(it, it.value()));
    return hasTroupe(self) ? Optional.of(new StoreView(self, placement, peers)) : Optional.empty();
  }

  /** Returns whether the gateways of two different nodes hear each other. */
  boolean hears(NodeId one, NodeId other) {
    return lives.containsKey(other)
        && hasTroupe(one)
        && hasTroupe(other)
        && (setup.hasDirectPort()
            ? isLinked(life(one), life(other))
            : hasArtery(life(one), life(other)));
  }

  /** Returns whether a member is awake, and has no cut link and no quarantine. */
  boolean reachesAll(NodeId node) {
    Life self = life(node);
    return self.isAwake()
        && lives.values().stream()
            .allMatch(other ->
                other.hasEnded
                    || !(cuts.get(link(node, other.node))
                        || arteryCuts.get(link(node, other.node))
                        || isQuarantine(self, other))
                    || other.equals(self));
  }

  boolean isQuorum(Predicate<NodeId> nodes) {
    return store().isQuorum(nodes);
  }

  boolean hasReplicas(NodeId node) {
    return store().nodes().contains(node);
  }

  private StoreView store() {
    return new StoreView(nodes().iterator().next(), placement, Map.of());
  }

  Set<NodeId> nodes() {
    return lives.keySet();
  }

  boolean hasTroupe(NodeId node) {
    return !"xy".contains(node.value());
  }

  /** Until its first report, a member without Troupe cannot know that there is a store. */
  boolean hostsSingleton(NodeId node) {
    return setup.singletonHosts().contains(node.value())
        && (hasTroupe(node) || life(node).hasHadReport);
  }

  boolean counts(NodeId node) {
    return !wiped.contains(node);
  }

  boolean isAwake(NodeId node) {
    return life(node).isAwake();
  }

  boolean hasEnded(NodeId node) {
    return life(node).hasEnded;
  }
}
