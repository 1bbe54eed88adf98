package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.actors.spi.PeerFilter.Visitor;
import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whom a node deals with while it has no store: the nodes that its own configuration or
 * Pekko Cluster names. Any other node may be looking for an earlier owner of this node's address.
 * It gets no answer, and is no stranger either, as this node may only be slow to join. Belongs to
 * {@link ForeignNodeFilter}.
 */
final class JoiningNodeFilter {
  private static final Logger LOG = LoggerFactory.getLogger(JoiningNodeFilter.class);

  /** A node that gets no answer greets again in every seek interval. */
  private static final Duration FORGET_AFTER = Duration.ofSeconds(10);

  private static final Duration LOG_AFTER = Duration.ofSeconds(30);
  private static final int MAX_KEPT = 1_000;

  /**
   * The facts of this node's configuration.
   *
   * @param listed the other seed nodes and contact points
   * @param fellows the founding nodes, if this node is one of them
   * @param isGuest whether it has no node-id and is no founder, so that no node knows it from
   *     before
   * @param willJoin whether it uses the store, and has a Pekko Cluster that will name all nodes
   * @param mustBeFound whether it can neither find a store nor found one
   */
  record Settings(
      Set<String> listed,
      List<NodeId> fellows,
      boolean isGuest,
      boolean willJoin,
      boolean mustBeFound) {
    static Settings of(BootstrapSettings node) {
      List<NodeId> fellows = node.isFounder() ? node.founders() : List.of();
      boolean isGuest = !node.hasNodeId() && !node.isFounder();
      boolean findsOthers =
          !node.listed().isEmpty() || (node.hasCluster() && node.seeds().isEmpty());
      return new Settings(
          Set.copyOf(node.listed()),
          fellows,
          isGuest,
          node.hasCluster() && findsOthers && (isGuest || node.usesStore()),
          !findsOthers && (!node.isFounder() || node.rule().isByCommand()));
    }
  }

  private record Greeted(long firstNanos, long lastNanos) {}

  private final Settings settings;
  private final Set<Long> namedStores = new HashSet<>();
  private final Map<String, Greeted> waiting = new TreeMap<>();
  private boolean hasLogged;

  JoiningNodeFilter(Settings settings) {
    this.settings = settings;
  }

  /** Returns whether a hello gets no answer. */
  boolean defers(Visitor visitor, boolean isNamed, long nowNanos) {
    long store =
        StoreAnnouncement.parse(visitor.says()).map(StoreAnnouncement::foundedMillis).orElse(0L);
    Greeted before = waiting.remove(visitor.address());
    if (isNamed || settings.listed().contains(visitor.address()) || settings.mustBeFound()) {
      if (namedStores.size() < MAX_KEPT) {
        namedStores.add(store);
      }
      return false;
    } else if (store == 0) {
      return settings.willJoin() && !settings.fellows().contains(visitor.node());
    } else if (namedStores.contains(store) && !settings.isGuest()) {
      return false;
    }
    keep(visitor, new Greeted(before == null ? nowNanos : before.firstNanos(), nowNanos));
    return true;
  }

  private void keep(Visitor visitor, Greeted greeted) {
    if (waiting(greeted.lastNanos()).size() < MAX_KEPT) {
      waiting.put(visitor.address(), greeted);
    }
    if (!hasLogged && greeted.lastNanos() - greeted.firstNanos() > LOG_AFTER.toNanos()) {
      hasLogged = true;
      LOG.warn(
          "This node has no store yet, and does not take that of node {} at {}, which neither its"
              + " configuration nor its Pekko Cluster names. If that is its store, add the address"
              + " to troupe.gateway.contact-points",
          visitor.node(),
          visitor.address());
    }
  }

  /** Returns the addresses of the nodes with a store that greet this one, and get no answer. */
  List<String> waiting(long nowNanos) {
    waiting.values().removeIf(it -> nowNanos - it.lastNanos() > FORGET_AFTER.toNanos());
    return List.copyOf(waiting.keySet());
  }
}
