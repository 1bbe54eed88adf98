package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.actors.spi.PeerFilter;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.cluster.ring.KnownStore;
import io.troupe.sharding.internal.cluster.ring.RingRecords;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the nodes of two stores apart, which may have the same names and addresses: those of two
 * deployments, of a cluster and its clone, or of a restored store and the old one. Both sides say
 * so, and go on. {@link JoiningNodeFilter} has the rule for a node that has no store yet.
 * Thread-safe.
 *
 * <p>A refusal has the evidence by which {@link StoreIdentity} ends a second store.
 */
public final class ForeignNodeFilter implements PeerFilter {
  private static final Logger LOG = LoggerFactory.getLogger(ForeignNodeFilter.class);

  /** A stranger that runs is heard in every seek interval. */
  static final Duration FORGET_AFTER = Duration.ofSeconds(30);

  /** Further strangers are turned away, but not named. */
  private static final int MAX_NAMED = 1_000;

  /** The clocks of two machines may differ by so much. */
  private static final Duration CLOCK_ERROR = Duration.ofMinutes(1);

  private record Stranger(
      NodeId node, long incarnation, Optional<StoreAnnouncement> standing, long heardNanos) {}

  private final Runnable onRestored;
  private final JoiningNodeFilter joiningNode;
  private final boolean isGuest;

  /** The time of day at which each member of the store was last reachable. */
  private final Map<NodeId, Long> reachedMillis = new HashMap<>();

  private final Map<String, Stranger> byAddress = new HashMap<>();
  private final Set<String> logged = new HashSet<>();
  private Predicate<NodeId> isReachable = node -> false;
  private LongSupplier nanoTime = () -> 0;
  private LongSupplier timeOfDay = () -> 0;
  private Set<NodeId> members = Set.of();
  private BiConsumer<NodeId, KnownStore> onEvidence = (node, store) -> {};
  private RingState state = RingState.getDefaultInstance();
  private boolean wasRestored;

  /**
   * @param onRestored runs when it becomes known that the store was restored; maybe repeatedly
   */
  ForeignNodeFilter(JoiningNodeFilter.Settings joining, Runnable onRestored) {
    this.joiningNode = new JoiningNodeFilter(joining);
    this.isGuest = joining.isGuest();
    this.onRestored = onRestored;
  }

  static ForeignNodeFilter of(BootstrapSettings node, Runnable onRestored) {
    return new ForeignNodeFilter(JoiningNodeFilter.Settings.of(node), onRestored);
  }

  /** Call it before the node meets others. */
  synchronized void connect(
      Predicate<NodeId> isReachable, LongSupplier nanoTime, LongSupplier timeOfDay) {
    this.timeOfDay = timeOfDay;
    this.isReachable = isReachable;
    this.nanoTime = nanoTime;
  }

  /** Has what the stores that turn this node away know of it passed on. Must not block. */
  synchronized void onEvidence(BiConsumer<NodeId, KnownStore> listener) {
    onEvidence = listener;
  }

  public synchronized void onState(RingState known) {
    state = known;
    members = Set.copyOf(RingRecords.nodes(known.getMembersList()));
    reachedMillis.keySet().retainAll(members);
    if (known.getIsRestored()) {
      noteRestored();
    }
  }

  /** Notes that the data of this node's store has come from a backup or an export. */
  public synchronized void noteRestored() {
    if (!wasRestored) {
      wasRestored = true;
      onRestored.run();
    }
  }

  /** Returns whether this node's store was restored. */
  public synchronized boolean isRestored() {
    return wasRestored;
  }

  synchronized boolean hasStore() {
    return own().hasStore();
  }

  private StoreAnnouncement own() {
    return new StoreAnnouncement(state.getFoundedMillis(), isRestored());
  }

  @Override
  public synchronized String introduction() {
    return own().toText();
  }

  @Override
  public synchronized boolean defers(Visitor visitor, boolean isNamed) {
    return !hasStore() && joiningNode.defers(visitor, isNamed, nanoTime.getAsLong());
  }

  /** Returns the addresses of the nodes whose store this node neither takes nor turns away. */
  synchronized List<String> deferred() {
    return hasStore() ? List.of() : joiningNode.waiting(nanoTime.getAsLong());
  }

  @Override
  public synchronized Optional<String> refusal(Visitor visitor) {
    forgetSilent();
    Optional<Stranger> known =
        Optional.ofNullable(byAddress.get(visitor.address()))
            .filter(it -> it.incarnation() == visitor.incarnation());
    Optional<StoreAnnouncement> said = StoreAnnouncement.parse(visitor.says());
    // A hello may be older than the node's store, and a node without a filter tells none.
    Optional<StoreAnnouncement> theirs =
        said.filter(StoreAnnouncement::hasStore)
            .or(() -> known.flatMap(Stranger::standing))
            .or(() -> said);
    boolean isStranger =
        visitor.refuses()
            || visitor.isClone()
            || theirs.map(this::isOfOtherStore).orElse(known.isPresent());
    if (!isStranger) {
      if (members.contains(visitor.node()) && isReachable.test(visitor.node())) {
        reachedMillis.put(visitor.node(), timeOfDay.getAsLong());
      }
      byAddress.computeIfPresent(
          visitor.address(), (address, it) -> it.incarnation() > visitor.incarnation() ? it : null);
      return Optional.empty();
    }
    note(visitor.node(), visitor.address(), visitor.incarnation(), theirs);
    said.flatMap(StoreAnnouncement::evidence)
        .ifPresent(it -> onEvidence.accept(visitor.node(), it));
    return Optional.of(
        new StoreAnnouncement(
                state.getFoundedMillis(),
                isRestored(),
                theirs.flatMap(it -> evidenceFor(visitor.node(), it)))
            .toText());
  }

  private boolean isOfOtherStore(StoreAnnouncement theirs) {
    return hasStore() && theirs.hasStore() && theirs.foundedMillis() != state.getFoundedMillis();
  }

  /** A store has not come from the lost disk of a member that runs, or has run beside it. */
  private Optional<KnownStore> evidenceFor(NodeId node, StoreAnnouncement theirs) {
    boolean hasRunBeside =
        reachedMillis.getOrDefault(node, 0L) > theirs.foundedMillis() + CLOCK_ERROR.toMillis();
    return state.hasTable() && !hasRunBeside && !isReachable.test(node)
        ? Optional.of(KnownStore.of(state, node))
        : Optional.empty();
  }

  /**
   * Takes the answer of a peer that was asked for its store. A peer of a later store stays, so that
   * it can find out whether its store is a second one.
   */
  synchronized void onAnswer(NodeId peer, String address, long incarnation, KnownStore store) {
    if (store.foundedMillis() < state.getFoundedMillis()) {
      note(
          peer,
          address,
          incarnation,
          Optional.of(new StoreAnnouncement(store.foundedMillis(), false)));
    }
  }

  private void note(
      NodeId node, String address, long incarnation, Optional<StoreAnnouncement> standing) {
    Stranger stranger = new Stranger(node, incarnation, standing, nanoTime.getAsLong());
    if (byAddress.size() < MAX_NAMED || byAddress.containsKey(address)) {
      byAddress.put(address, stranger);
    }
    String kind = address + " " + standing.map(StoreAnnouncement::foundedMillis).orElse(0L);
    if (logged.size() < MAX_NAMED && logged.add(kind)) {
      LOG.error("{}", describe(address, stranger).line());
    }
  }

  private void forgetSilent() {
    long now = nanoTime.getAsLong();
    byAddress.values().removeIf(it -> now - it.heardNanos() > FORGET_AFTER.toNanos());
  }

  /** Returns whether this node and the one at an address turn each other away. */
  public synchronized boolean isAt(String address) {
    forgetSilent();
    return byAddress.containsKey(address);
  }

  /** Returns whether the node at an address is turned away, or gets no answer yet. */
  public synchronized boolean ignores(String address) {
    return isAt(address) || deferred().contains(address);
  }

  synchronized Set<NodeId> nodes() {
    return byAddress.values().stream().map(Stranger::node).collect(Collectors.toSet());
  }

  /** Returns a finding for each stranger that runs. */
  public synchronized List<Finding> problems() {
    forgetSilent();
    return byAddress.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(it -> describe(it.getKey(), it.getValue()))
        .toList();
  }

  private Finding describe(String address, Stranger stranger) {
    String node = "node " + stranger.node() + " at " + address;
    StoreAnnouncement theirs = stranger.standing().orElse(null);
    // A node that tells no store is turned away only as a clone.
    if (theirs == null || (hasStore() && theirs.foundedMillis() == state.getFoundedMillis())) {
      return FindingCode.FOREIGN_NODE.of(
          node + " is turned away: its cluster and this one run on clones of the same disks",
          "stop the clone, or give it a network of its own. Change no disk of the original");
    } else if (isReplacedBy(theirs) && isGuest) {
      return FindingCode.FOREIGN_NODE.of(
          "this node cannot join %s, which %s. It has worked for the store that was bootstrapped at %s"
              .formatted(node, tell(theirs), Instant.ofEpochMilli(state.getFoundedMillis())),
          "if that node was started by mistake, stop it. If its store replaces the earlier one,"
              + " restart this node");
    } else if (isReplacedBy(theirs)) {
      return FindingCode.FOREIGN_NODE.of(
          "this node cannot join %s, which %s. Its own data is of the store that was bootstrapped at %s, and is kept"
              .formatted(node, tell(theirs), Instant.ofEpochMilli(state.getFoundedMillis())),
          "if that node was started by mistake, stop it. Only if its store replaces this one, stop"
              + " this node, set its directory aside, and start it with an empty troupe.data-dir");
    }
    return FindingCode.FOREIGN_NODE.of(
        "%s is turned away: it %s, and this node %s".formatted(node, tell(theirs), tell(own())),
        "if it is of another deployment, keep the two apart with a network policy. If the two nodes"
            + " belong together, start the one that has the wrong store with its own directory, or"
            + " with an empty troupe.data-dir");
  }

  private boolean isReplacedBy(StoreAnnouncement theirs) {
    return hasStore()
        && theirs.isRestored()
        && (!isRestored() || theirs.foundedMillis() > state.getFoundedMillis());
  }

  private static String tell(StoreAnnouncement standing) {
    return standing.hasStore()
        ? "belongs to the %sstore that was bootstrapped at %s"
            .formatted(
                standing.isRestored() ? "restored " : "",
                Instant.ofEpochMilli(standing.foundedMillis()))
        : "has no store yet";
  }
}
