package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.spi.PeerFilter;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.FindingCode;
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
 * Keeps the nodes of a restored store apart from those of any other store, which may have the same
 * names and addresses. Both sides say so, and nobody ends for it. Thread-safe.
 *
 * <p>Two stores of which neither was restored are left to {@link StoreIdentity}. A refusal has the
 * evidence that it needs, so a restored store still ends a second store.
 */
public final class Strangers implements PeerFilter {
  private static final Logger LOG = LoggerFactory.getLogger(Strangers.class);

  /** A stranger that runs is heard in every seek interval. */
  static final Duration FORGET_AFTER = Duration.ofSeconds(30);

  /** Further strangers are turned away, but not named. */
  private static final int MAX_NAMED = 1_000;

  private record Stranger(
      NodeId node, long incarnation, Optional<Standing> standing, long heardNanos) {}

  private final boolean awaitsRestore;
  private final List<NodeId> foundersOfRestore;
  private final Runnable onRestored;
  private final Map<String, Stranger> byAddress = new HashMap<>();
  private final Set<String> logged = new HashSet<>();
  private Predicate<NodeId> isReachable = node -> false;
  private LongSupplier nanoTime = () -> 0;
  private BiConsumer<NodeId, KnownStore> onEvidence = (node, store) -> {};
  private RingState state = RingState.getDefaultInstance();
  private boolean wasRestored;

  /** The store that a fellow founder has, while this node knows none. */
  private long storeOfFounder;

  /**
   * @param foundersOfRestore the founding nodes, if this node may found a store for a restore
   * @param onRestored runs when it becomes known that the store was restored; maybe repeatedly
   */
  Strangers(boolean awaitsRestore, List<NodeId> foundersOfRestore, Runnable onRestored) {
    this.awaitsRestore = awaitsRestore;
    this.foundersOfRestore = foundersOfRestore;
    this.onRestored = onRestored;
  }

  /** Call it before the node meets others. */
  synchronized void connect(Predicate<NodeId> isReachable, LongSupplier nanoTime) {
    this.isReachable = isReachable;
    this.nanoTime = nanoTime;
  }

  /** Has what the stores that turn this node away know of it passed on. Must not block. */
  synchronized void onEvidence(BiConsumer<NodeId, KnownStore> listener) {
    onEvidence = listener;
  }

  synchronized void onState(RingState known) {
    state = known;
    if (known.getIsRestored()) {
      noteRestored();
    }
  }

  /** Notes that the data of this node's store has come from a backup or an export. */
  synchronized void noteRestored() {
    if (!wasRestored) {
      wasRestored = true;
      onRestored.run();
    }
  }

  synchronized boolean wasRestored() {
    return wasRestored;
  }

  boolean awaitsRestore() {
    return awaitsRestore;
  }

  /** Returns whether this node's store was restored, or the node waits for a restore. */
  public synchronized boolean isRestored() {
    return wasRestored || awaitsRestore;
  }

  synchronized boolean hasStore() {
    return own().hasStore();
  }

  private Standing own() {
    return new Standing(state.getFoundedMillis(), isRestored());
  }

  @Override
  public synchronized String introduction() {
    return own().toText();
  }

  @Override
  public synchronized Optional<String> refusal(Visitor visitor) {
    forgetSilent();
    Optional<Stranger> known =
        Optional.ofNullable(byAddress.get(visitor.address()))
            .filter(it -> it.incarnation() == visitor.incarnation());
    Optional<Standing> said = Standing.parse(visitor.says());
    // A hello may be older than the node's store, and an earlier release tells none.
    Optional<Standing> theirs =
        said.filter(Standing::hasStore).or(() -> known.flatMap(Stranger::standing)).or(() -> said);
    boolean isStranger =
        visitor.refuses()
            || theirs
                .map(it -> isOfOtherStore(visitor.node(), it))
                .orElseGet(() -> known.isPresent() || mayBeOld(visitor));
    if (!isStranger) {
      byAddress.computeIfPresent(
          visitor.address(), (address, it) -> it.incarnation() > visitor.incarnation() ? it : null);
      return Optional.empty();
    }
    note(visitor.node(), visitor.address(), visitor.incarnation(), theirs);
    said.flatMap(Standing::evidence).ifPresent(it -> onEvidence.accept(visitor.node(), it));
    return Optional.of(
        new Standing(state.getFoundedMillis(), isRestored(), evidenceFor(visitor.node())).toText());
  }

  private boolean isOfOtherStore(NodeId node, Standing theirs) {
    if (!theirs.hasStore()) {
      return false;
    } else if (hasStore()) {
      return theirs.foundedMillis() != state.getFoundedMillis()
          && (isRestored() || theirs.isRestored());
    } else if (foundersOfRestore.contains(node)) {
      storeOfFounder = theirs.foundedMillis();
    }
    return !foundersOfRestore.isEmpty() && theirs.foundedMillis() != storeOfFounder;
  }

  /** Judges a node that does not tell its store. */
  private boolean mayBeOld(Visitor visitor) {
    boolean isFounding = !hasStore() && !foundersOfRestore.isEmpty() && storeOfFounder == 0;
    return (isRestored() && visitor.isTooOld())
        || (isFounding
            && visitor.isOfEarlierRelease()
            && !foundersOfRestore.contains(visitor.node()));
  }

  /** A node has not taken the place of a member that runs. */
  private Optional<KnownStore> evidenceFor(NodeId node) {
    return state.hasTable() && isRestored() && !isReachable.test(node)
        ? Optional.of(KnownStore.of(state, node))
        : Optional.empty();
  }

  /**
   * Takes the answer of a peer that was asked for its store. A peer of a later store stays, so that
   * it can find out whether its store is a second one.
   */
  synchronized void onAnswer(NodeId peer, String address, long incarnation, KnownStore store) {
    if (isRestored() && store.foundedMillis() < state.getFoundedMillis()) {
      note(peer, address, incarnation, Optional.of(new Standing(store.foundedMillis(), false)));
    }
  }

  private void note(NodeId node, String address, long incarnation, Optional<Standing> standing) {
    Stranger stranger = new Stranger(node, incarnation, standing, nanoTime.getAsLong());
    if (byAddress.size() < MAX_NAMED || byAddress.containsKey(address)) {
      byAddress.put(address, stranger);
    }
    String kind = address + " " + standing.map(Standing::foundedMillis).orElse(0L);
    if (logged.size() < MAX_NAMED && logged.add(kind)) {
      LOG.error("{}", describe(address, stranger));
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

  synchronized Set<NodeId> nodes() {
    return byAddress.values().stream().map(Stranger::node).collect(Collectors.toSet());
  }

  /** Returns a line for health for each stranger that runs. */
  public synchronized List<Finding> problems() {
    forgetSilent();
    return byAddress.entrySet().stream()
        .map(it -> describe(it.getKey(), it.getValue()))
        .sorted()
        .map(line -> FindingCode.FOREIGN_NODE.of(line, ""))
        .toList();
  }

  private String describe(String address, Stranger stranger) {
    String node = "node " + stranger.node() + " at " + address;
    Standing theirs = stranger.standing().orElse(null);
    if (theirs == null) {
      return ("%s is turned away: it runs an earlier release, and may be left over from the store"
              + " that this restored one replaces. Stop it, and start it with this release")
          .formatted(node);
    } else if (isReplacedBy(theirs)) {
      return ("this node cannot join %s, which %s. Its own data is of the store that was founded at"
              + " %s, and is kept. If that node was started by mistake, stop it. Only if its store"
              + " replaces this one, stop this node, set its directory aside, and start it with an"
              + " empty troupe.data-dir")
          .formatted(node, tell(theirs), Instant.ofEpochMilli(state.getFoundedMillis()));
    }
    return ("%s is turned away: it %s, and this node %s. Stop it. To add it to the restored store,"
            + " start it with an empty troupe.data-dir")
        .formatted(node, tell(theirs), tell(own()));
  }

  private boolean isReplacedBy(Standing theirs) {
    return hasStore()
        && theirs.isRestored()
        && (!isRestored()
            || !theirs.hasStore()
            || theirs.foundedMillis() > state.getFoundedMillis());
  }

  private static String tell(Standing standing) {
    return standing.hasStore()
        ? "belongs to the %sstore that was founded at %s"
            .formatted(
                standing.isRestored() ? "restored " : "",
                Instant.ofEpochMilli(standing.foundedMillis()))
        : "waits for a restore into a new store";
  }
}
