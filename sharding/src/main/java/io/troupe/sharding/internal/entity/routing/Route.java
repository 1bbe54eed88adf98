package io.troupe.sharding.internal.entity.routing;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LeaderSearch;
import io.troupe.sharding.internal.entity.routing.RegionMessage.FindHost;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Returned;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages of one region to the entities of one shard, and keeps their order (I31).
 * Belongs to the region.
 *
 * <p>Messages go to one host at a time, which returns those that it does not deliver. Before any
 * goes to the next host, the node of the last one must say that it has returned them all. If that
 * node is silent, the route goes on without it. A message that it returns later is dropped if a
 * newer one has gone to the same entity. Asks with a key that have no answer go to the next host
 * again, in their order: see {@link UnansweredAsks}.
 */
public final class Route {
  /** A node that is reachable counts as silent after so many retries. */
  static final int MAX_RETRIES = 100;

  /** After messages to more entities than this, all that a silent node returns is dropped. */
  static final int MAX_ENTITIES = 4096;

  /** The most held messages that are sent before an answer comes. Artery's queue is short. */
  static final int MAX_AT_ONCE = 256;

  private static final Duration CHECK_HOST_AFTER = Duration.ofSeconds(1);

  private static final String NO_LEADER = "their shard had no leader that could be reached";

  /**
   * The parts that the routes of a region share.
   *
   * @param post sends to the region on a node, and does not call the route
   * @param questions gives numbers that no life of this node has used
   */
  public record Setup(
      String type,
      NodeId self,
      BiConsumer<NodeId, RegionMessage> post,
      Predicate<NodeId> isReachable,
      LongSupplier questions,
      Backlog backlog) {}

  private record Question(NodeId node, Origin origin) {}

  private record Host(NodeId node, Origin origin, long id) {}

  /**
   * A host that may still return messages.
   *
   * @param sinceNanos no message that it got came to the region later
   * @param newest the number of the newest message that went to another host since, by entity
   */
  private record SilentHost(Origin origin, long sinceNanos, Map<String, Long> newest) {}

  private final Setup setup;
  private final int shard;
  private final HeldMessages held;
  private final UnansweredAsks unanswered = new UnansweredAsks();
  private @Nullable NodeId knownLeader;

  /** Follows the leaders that other nodes name since. A removed replica hears of no leader. */
  private final LeaderSearch search = new LeaderSearch(List::of, this::isSilent);

  private @Nullable Host host;
  private boolean hasHostLeft;
  private @Nullable SilentHost silent;
  private @Nullable Question question;
  private int retries;
  private int heldAfterPart;
  private boolean hasSentSinceQuestion;
  private long newestSentNanos = Long.MIN_VALUE;
  private String whyHeld = NO_LEADER;

  public Route(Setup setup, int shard) {
    this.setup = setup;
    this.shard = shard;
    this.held = new HeldMessages(setup.backlog());
  }

  /** Sends a message, or holds it. */
  public void send(EntityMessage message) {
    forgetSilentLeader();
    if (host != null && takesMessages(host) && held.isEmpty() && isReachable(host.node())) {
      post(host, message);
    } else {
      held.add(message);
      advance();
    }
  }

  public boolean holdsMessages() {
    return !held.isEmpty();
  }

  /** Returns whether the route holds messages or waits for the node of its last host. */
  public boolean isBusy() {
    return holdsMessages() || (host != null && question != null);
  }

  /** Keeps the route busy until the messages that it has sent have arrived or come back. */
  public void checkHost() {
    if (host != null && hasSentSinceQuestion) {
      ask(host.node());
    }
  }

  /** Returns whether asks that were sent may still wait for their answers. */
  public boolean awaitsAnswers() {
    return !unanswered.isEmpty();
  }

  /**
   * Looks after the asks that wait for answers. Call it at intervals while there are any. A host
   * may end without a change of leader, so its node is asked if an ask with a key has waited long.
   */
  public void checkAnswers(long nowNanos) {
    unanswered.sweep();
    Host last = host;
    if (last != null && unanswered.hasKeyedBefore(nowNanos - CHECK_HOST_AFTER.toNanos())) {
      if (takesMessages(last) && isReachable(last.node())) {
        unanswered.remind(
            nowNanos,
            reminder -> {
              if (!setup.backlog().isGivenUp(reminder)) {
                setup.post().accept(last.node(), new ToHost(last.origin(), last.id(), reminder));
              }
            });
      }
      ask(last.node());
    }
    advance();
  }

  public void leaderIs(Optional<NodeId> now) {
    knownLeader = now.orElse(null);
    search.follow(Optional.empty());
    hasSentSinceQuestion |= question != null; // its answer will not count
    question = null;
    whyHeld = NO_LEADER;
    advance();
  }

  public void onReturned(Returned returned) {
    boolean isFromHost = host != null && host.origin().equals(returned.origin());
    if (returned.message().isKeyedAsk()) { // it is held again when the route leaves that host
      hasHostLeft |= isFromHost;
      advance();
      return;
    }
    EntityMessage message = unanswered.takeBack(returned.message());
    if (isFromHost) {
      hasHostLeft = true;
      held.add(message);
    } else if (mayBeOvertaken(returned)) {
      setup
          .backlog()
          .drop(
              message,
              "they came back from a node that was silent, and newer ones may have been delivered");
    } else {
      held.add(message);
    }
    advance();
  }

  private boolean mayBeOvertaken(Returned late) {
    return silent == null
        || !silent.origin().equals(late.origin())
        || silent.newest().getOrDefault(late.message().entityId(), 0L) > late.message().number();
  }

  public void onHostFound(HostFound found) {
    if (question == null || !question.origin().equals(found.origin())) {
      return;
    }
    whyHeld =
        found.hasType()
            ? NO_LEADER
            : "node "
                + question.node()
                + " leads their shard, but has not called ReplicatedSharding.init for that type."
                + " Call it on every node that holds shards";
    NodeId asked = question.node();
    if (!found.hasType() && asked.equals(leader())) {
      held.failDeliveries(whyHeld);
    }
    if (leader() == null) {
      search.follow(found.leader());
    }
    if (found.host() == RegionMessage.NO_HOST) {
      onNoHost(asked, found.leader());
    } else if (host == null || host.id() != found.host()) {
      use(new Host(asked, found.origin(), found.host()));
      advance();
    } else if (isCurrent(host)) {
      question = null;
      advance();
    }
  }

  /** Nodes may name each other for a while, so a search goes on only with the next retry. */
  private void onNoHost(NodeId asked, Optional<NodeId> itsLeader) {
    if (asked.equals(leader())) {
      search.follow(itsLeader);
    }
    if (host != null) {
      use(null);
      advance();
    } else if (!asked.equals(leader())) {
      question = null;
    }
  }

  private @Nullable NodeId leader() {
    return search.hint().orElse(knownLeader);
  }

  private void forgetSilentLeader() {
    if (search.forgetHintIfDown() && host == null) {
      question = null;
    }
  }

  /** Repeats the open question. Call it at intervals while the route is busy. */
  public void retry() {
    if (question != null) {
      retries++;
      setup.post().accept(question.node(), new FindHost(question.origin()));
    }
    advance();
  }

  private void advance() {
    held.expire(whyHeld);
    forgetSilentLeader();
    NodeId leader = leader();
    Host last = host;
    if (leader != null) {
      unanswered.interrupt(leader, this::isReachable, setup.type());
    }
    if (last == null) {
      if (leader != null && holdsMessages()) {
        ask(leader);
      }
    } else if (takesMessages(last)) {
      sendHeld(last);
    } else if (isSilent(last.node())) {
      silent = new SilentHost(last.origin(), newestSentNanos, new HashMap<>());
      use(null);
      advance();
    } else {
      ask(last.node());
    }
  }

  /**
   * Also sends as many as have come since the last part, so that the route catches up. Sends none
   * to a node that seems to have died: they would be lost, and a new leader is about to be known.
   */
  private void sendHeld(Host to) {
    if (!isReachable(to.node())) {
      return;
    }
    int added = heldAfterPart == 0 ? 0 : Math.max(0, held.size() - heldAfterPart);
    held.drainTo(MAX_AT_ONCE + added, message -> post(to, message));
    heldAfterPart = held.size();
    if (holdsMessages()) {
      ask(to.node());
    }
  }

  private boolean takesMessages(Host last) {
    return question == null && isCurrent(last);
  }

  private boolean isCurrent(Host last) {
    return !hasHostLeft && last.node().equals(leader());
  }

  private boolean isSilent(NodeId node) {
    return !isReachable(node)
        || (!node.equals(setup.self()) && question != null && retries >= MAX_RETRIES);
  }

  private boolean isReachable(NodeId node) {
    return node.equals(setup.self()) || setup.isReachable().test(node);
  }

  private void use(@Nullable Host next) {
    unanswered.leaveHost(held::add);
    if (next != null) {
      held.sortTimers();
    }
    host = next;
    heldAfterPart = 0;
    hasHostLeft = false;
    question = null;
  }

  /** No message is sent while a question is open, so its answer covers all that were sent. */
  private void ask(NodeId node) {
    if (question == null) {
      Origin origin = new Origin(setup.type(), shard, setup.self(), setup.questions().getAsLong());
      question = new Question(node, origin);
      retries = 0;
      hasSentSinceQuestion = false;
      setup.post().accept(node, new FindHost(origin));
    }
  }

  private void post(Host to, EntityMessage message) {
    if (setup.backlog().isGivenUp(message)) {
      return;
    } else if (message.ask() != null && (message.isKeyedAsk() || !to.node().equals(setup.self()))) {
      unanswered.add(message, to.node(), setup.backlog().nowNanos());
    }
    if (silent != null) {
      silent.newest().merge(message.entityId(), message.number(), Math::max);
      if (silent.newest().size() > MAX_ENTITIES
          || setup.backlog().hasExpired(silent.sinceNanos())) {
        silent = null;
      }
    }
    hasSentSinceQuestion = true;
    newestSentNanos = Math.max(newestSentNanos, message.sinceNanos());
    setup.post().accept(to.node(), new ToHost(to.origin(), to.id(), message));
  }
}
