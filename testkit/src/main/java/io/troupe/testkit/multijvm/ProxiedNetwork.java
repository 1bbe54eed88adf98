package io.troupe.testkit.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A network between processes on this machine, in which each direction between two of them can be
 * broken by itself.
 *
 * <p>In front of every node is a TCP proxy. Others know the node by the proxy's port; the node
 * itself listens on a port of its own. A proxy tells nodes apart by the source address of their
 * connections, so every node must bind its outgoing connections to a loopback address of its own.
 * {@link Endpoint#config} says that to a node of Troupe; it has a second port behind a proxy, for
 * its direct connections. Linux has these addresses; see {@link #whyUnavailable} for other systems.
 *
 * <p>A {@link Link} from a to b governs every byte that a sends to b, on connections that either
 * has opened. Bytes are never lost, repeated or reordered within a connection, as TCP promises;
 * what a proxy holds of a connection is bounded to 256 KiB each way, beyond which TCP's own
 * back-pressure reaches the sender.
 *
 * <p>All proxies share one daemon thread. Thread-safe. At most {@value #CONNECTIONS_MAX}
 * connections at a time; a further one ends the oldest forgotten connection, or else is reset.
 */
public final class ProxiedNetwork implements AutoCloseable {
  static final int CONNECTIONS_MAX = 512;

  private static final int FIRST_CLIENT = 11;
  private static final int NODES_MAX = 200;

  private final ProxyLoop loop;
  private final Map<String, Endpoint> endpoints = new LinkedHashMap<>();
  private final Map<String, List<Gate>> gates = new HashMap<>();
  private final List<Link> links = new ArrayList<>();

  /**
   * The ports with which one node takes part.
   *
   * @param publishedPort of 127.0.0.1, where others reach it: its proxy
   * @param boundPort of 127.0.0.1, where the node itself must listen
   * @param clientAddress that the node must bind its outgoing connections to
   * @param publishedDirectPort where others reach its second port; 0 if that is not behind a proxy
   * @param boundDirectPort the second port, or 0
   */
  public record Endpoint(
      String node,
      int publishedPort,
      int boundPort,
      InetAddress clientAddress,
      int publishedDirectPort,
      int boundDirectPort) {
    /** Returns what the configuration of a node of Troupe must say, in HOCON. */
    public String config() {
      return """
      pekko.remote.artery {
        transport = tcp
        canonical { hostname = "127.0.0.1", port = %s }
        bind.port = %s
        advanced.tcp.outbound-client-hostname = "%s"
      }
      troupe.gateway.direct { port = %s, bind-port = %s }
      """
          .formatted(
              publishedPort,
              boundPort,
              clientAddress.getHostAddress(),
              publishedDirectPort,
              boundDirectPort);
    }
  }

  private ProxiedNetwork(ProxyLoop loop) {
    this.loop = loop;
  }

  /**
   * Says why this machine cannot have a network of so many nodes, and how to change that. The nodes
   * need the addresses from 127.0.0.11 upward, and macOS has only 127.0.0.1 by default. To skip a
   * test of JUnit there, call {@code whyUnavailable(3).ifPresent(Assumptions::abort)}.
   *
   * @param nodes from 0 to 200
   * @return empty if all addresses can be bound
   */
  public static Optional<String> whyUnavailable(int nodes) {
    if (nodes < 0 || nodes > NODES_MAX) {
      throw new IllegalArgumentException("a network takes 0 to 200 nodes, not " + nodes);
    }
    for (int i = 0; i < nodes; i++) {
      try (Socket probe = new Socket()) {
        probe.bind(new InetSocketAddress(clientAddress(i), 0));
      } catch (BindException e) {
        return Optional.of(
            ("the proxies tell nodes apart by the addresses 127.0.0.%s to 127.0.0.%s, and this"
                    + " machine cannot bind 127.0.0.%s (%s): add each of them to the loopback"
                    + " interface, on macOS as in `sudo ifconfig lo0 alias 127.0.0.%3$s`")
                .formatted(
                    FIRST_CLIENT, FIRST_CLIENT + nodes - 1, FIRST_CLIENT + i, e.getMessage()));
      } catch (IOException e) {
        throw new TrialFailure("cannot open a socket: " + e.getMessage(), e);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a network of these nodes, in which nothing is broken yet.
   *
   * @throws TrialFailure if its ports or {@linkplain #whyUnavailable addresses} cannot be bound
   */
  public static ProxiedNetwork between(List<String> nodes) {
    if (nodes.size() > NODES_MAX || new HashSet<>(nodes).size() < nodes.size()) {
      throw new IllegalArgumentException(
          "a network takes at most 200 nodes, with different names: " + nodes);
    }
    Optional<String> obstacle = whyUnavailable(nodes.size());
    if (obstacle.isPresent()) {
      throw new TrialFailure(obstacle.get());
    }
    try {
      ProxiedNetwork network = new ProxiedNetwork(ProxyLoop.start());
      try {
        network.open(nodes);
      } catch (IOException e) {
        network.close();
        throw e;
      }
      return network;
    } catch (IOException e) {
      throw new TrialFailure("cannot open the proxies: " + e.getMessage(), e);
    }
  }

  private void open(List<String> nodes) throws IOException {
    for (String from : nodes) {
      for (String to : nodes) {
        if (!from.equals(to)) {
          links.add(new Link(from, to, loop));
        }
      }
    }
    List<Integer> boundPorts = FreePorts.take(2 * nodes.size());
    for (int i = 0; i < nodes.size(); i++) {
      publish(nodes, i, boundPorts.get(2 * i), boundPorts.get(2 * i + 1));
    }
  }

  /** Opens new proxies in front of the node with that index. */
  private synchronized Endpoint publish(
      List<String> nodes, int index, int boundPort, int boundDirectPort) throws IOException {
    String node = nodes.get(index);
    Map<InetAddress, Gate.Sender> senders = new HashMap<>();
    for (int j = 0; j < nodes.size(); j++) {
      if (j != index) {
        senders.put(
            clientAddress(j),
            new Gate.Sender(
                link(nodes.get(j), node).traffic(), link(node, nodes.get(j)).traffic()));
      }
    }
    Gate first = loop.open(boundPort, senders);
    Gate direct = loop.open(boundDirectPort, senders);
    Endpoint endpoint =
        new Endpoint(
            node, first.port(), boundPort, clientAddress(index), direct.port(), boundDirectPort);
    gates.put(node, List.of(first, direct));
    endpoints.put(node, endpoint);
    return endpoint;
  }

  private static InetAddress clientAddress(int index) throws IOException {
    return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) (FIRST_CLIENT + index)});
  }

  /** Returns all nodes, in the order in which they were given. */
  public synchronized List<Endpoint> endpoints() {
    return List.copyOf(endpoints.values());
  }

  /** Returns the addresses of a node of this network. */
  public synchronized Endpoint endpoint(String node) {
    Endpoint endpoint = endpoints.get(node);
    if (endpoint == null) {
      throw new IllegalArgumentException(node + " is not one of " + endpoints.keySet());
    }
    return endpoint;
  }

  /** Returns the links between all nodes, one for each direction. */
  public List<Link> links() {
    return List.copyOf(links);
  }

  /** Returns the links over which this node sends. */
  public List<Link> linksFrom(String node) {
    return links.stream().filter(link -> link.from().equals(node)).toList();
  }

  /** Returns the links over which others send to this node. */
  public List<Link> linksTo(String node) {
    return links.stream().filter(link -> link.to().equals(node)).toList();
  }

  /** Returns the links of this node, in both directions. */
  public List<Link> linksOf(String node) {
    return Stream.concat(linksFrom(node).stream(), linksTo(node).stream()).toList();
  }

  /** Returns the link over which {@code from} sends to {@code to}. */
  public Link link(String from, String to) {
    return links.stream()
        .filter(link -> link.from().equals(from) && link.to().equals(to))
        .findAny()
        .orElseThrow(() -> new IllegalArgumentException("no link from " + from + " to " + to));
  }

  /** {@linkplain Link#forget Forgets} all connections that exist, at the same instant. */
  public void forgetConnections() {
    loop.call(() -> loop.forget(links));
  }

  /**
   * Gives a node other published ports, as if it had moved to another machine. Its connections are
   * {@linkplain Link#forget forgotten}, and connections to its old ports seem to open and stay
   * silent. Kill the node after this call, and start it with the new endpoint.
   *
   * @return the node's endpoint from now on
   * @throws TrialFailure if no further ports can be bound
   */
  public synchronized Endpoint move(String node) {
    Endpoint old = endpoint(node);
    List<Gate> oldGates = gates.getOrDefault(node, List.of());
    loop.call(() -> {
      oldGates.forEach(Gate::abandon);
      loop.forget(linksOf(node));
    });
    List<String> nodes = List.copyOf(endpoints.keySet());
    try {
      return publish(nodes, nodes.indexOf(node), old.boundPort(), old.boundDirectPort());
    } catch (IOException e) {
      throw new TrialFailure("cannot open the proxies: " + e.getMessage(), e);
    }
  }

  /** Ends all faults of all links. Forgotten connections and old addresses stay silent. */
  public void heal() {
    links.forEach(Link::heal);
  }

  /**
   * Returns how many connections were reset because their source is no node's client address. More
   * than 0 means that a node is configured wrongly, and that cutting its links would test nothing.
   */
  public long strangers() {
    return loop.strangers();
  }

  /** Closes all proxies and connections. */
  @Override
  public void close() {
    try {
      loop.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
