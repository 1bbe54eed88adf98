package io.troupe.sharding.internal.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.spi.PeerLink;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Measurements;
import io.troupe.sharding.internal.base.RemoteActors;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.base.pekko.LargeMessages;
import io.troupe.sharding.internal.entity.link.Batch;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.FindHost;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Returned;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.PossiblyHarmful;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries messages between the regions of different nodes: as {@link BatchedTraffic}, or one by one
 * through Artery for types with large messages, and if Artery has instruments. Those add metadata
 * such as a tracing context to each message, and agents tie them to Artery's own stages. Replies to
 * single messages take Artery too. Thread-safe.
 */
final class RegionTransport {
  private static final Logger LOG = LoggerFactory.getLogger(RegionTransport.class);
  private static final String NAME = "troupe-entities";

  /** The actor to which other nodes send. */
  static final String PATH = "/system/" + NAME;

  /**
   * Bounds the cache of destinations: a node without shards may get a new address at each start.
   */
  private static final int MAX_DESTINATIONS = 4096;

  /**
   * @param isLarge whether all messages of the type take Artery's stream for large ones, and so
   *     keep their order
   */
  private record Region(ActorRef<Object> actor, boolean isLarge) {}

  private static final String INSTRUMENTS = "pekko.remote.artery.advanced.instruments";

  private record Destination(String address, boolean isLarge) {}

  private final ActorSystem<?> system;
  private final ReplicaHost host;
  private final Measurements measurements;
  private final boolean isUntrusted;
  private final boolean isInstrumented;
  private final BatchedTraffic batches;
  private final Map<Destination, Consumer<Object>> destinations = new ConcurrentHashMap<>();
  private final Map<String, Region> regions = new ConcurrentHashMap<>();

  /** Starts the actor that receives other nodes' messages. */
  RegionTransport(ActorSystem<?> system, NodeId self, Measurements measurements) {
    this.system = system;
    this.host = ReplicaHost.get(system);
    this.measurements = measurements;
    this.isUntrusted = RemoteActors.isUntrusted(system.classicSystem());
    this.isInstrumented = !system.settings().config().getStringList(INSTRUMENTS).isEmpty();
    this.batches = new BatchedTraffic(system, self, measurements, this::toRegion);
    SystemActors.startStateless(
        system,
        Behaviors.receive((_, message) -> onMessage(message)),
        NAME,
        ShardingDispatcher.SELECTOR);
  }

  /** Passes other nodes' messages for this type to {@code region} from now on. */
  void add(String type, ActorRef<Object> region) {
    regions.put(type, new Region(region, takesLargeMessages(type)));
  }

  /** The configuration may name the region by the path that it has in Cluster Sharding. */
  private boolean takesLargeMessages(String type) {
    String guardian = system.settings().config().getString(ShardingKeys.PREFIX + "guardian-name");
    return Stream.of(guardian + "/" + URLEncoder.encode(type, UTF_8), Regions.actorName(type), NAME)
        .anyMatch(path -> LargeMessages.isDestination(system.classicSystem(), path));
  }

  /** Sends to the region on another node; or returns why the message is dropped. */
  Optional<String> send(NodeId node, RegionMessage message) {
    PeerLink peer = host.linkTo(node).orElse(null);
    if (peer == null) {
      return Optional.of(
          message instanceof Returned
              ? "their shard has moved, and the node that sent them is gone"
              : "the node of their shard is gone");
    }
    Region region = regions.get(message.origin().type());
    boolean isLarge = region != null && region.isLarge();
    if (!isLarge && !isInstrumented) {
      return batches.send(node, withSupport(message, node));
    }
    senderTo(new Destination(peer.address(), isLarge)).accept(withSupport(message, node));
    return Optional.empty();
  }

  /** The number is read as the message leaves, and so after its sender has sent it. */
  private RegionMessage withSupport(RegionMessage message, NodeId node) {
    return message instanceof ToHost sent ? sent.withSupport(host.supportFor(node)) : message;
  }

  private Consumer<Object> senderTo(Destination destination) {
    if (destinations.size() > MAX_DESTINATIONS) {
      destinations.clear();
    }
    return destinations.computeIfAbsent(
        destination,
        to ->
            to.isLarge()
                ? LargeMessages.to(system.classicSystem(), to.address() + PATH)
                : host.surroundings().actorAt(to.address(), PATH));
  }

  private Behavior<Object> onMessage(Object message) {
    switch (message) {
      case Batch batch -> batches.receive(batch.content());
      case RegionMessage single -> toRegion(single);
      default -> {
        return Behaviors.unhandled();
      }
    }
    return Behaviors.same();
  }

  private void toRegion(RegionMessage message) {
    Region region = regions.get(message.origin().type());
    if (isUntrusted && isPossiblyHarmful(message)) {
      drop(message, "it is PossiblyHarmful, and pekko.remote.artery.untrusted-mode is on");
    } else if (region != null) {
      region.actor().tell(message);
    } else {
      refusal(message)
          .flatMap(answer -> send(message.origin().node(), answer))
          .filter(why -> message instanceof ToHost)
          .ifPresent(why -> drop(message, "its type is not started here, and it cannot go back"));
    }
  }

  /** Artery cannot tell, as it does not look into the messages of regions. */
  private static boolean isPossiblyHarmful(RegionMessage message) {
    return switch (message) {
      case ToHost sent -> sent.message().content() instanceof PossiblyHarmful;
      case Returned back -> back.message().content() instanceof PossiblyHarmful;
      case FindHost _, HostFound _ -> false;
    };
  }

  private void drop(RegionMessage message, String why) {
    String type = message.origin().type();
    LOG.warn(
        "a message from another node to an entity of type {} is dropped: {}",
        Printable.of(type),
        why);
    measurements.ofAnyType(type).dropped();
  }

  /** Returns the answer of a node that runs no entities of the message's type. */
  static Optional<RegionMessage> refusal(RegionMessage message) {
    return switch (message) {
      case FindHost(Origin origin) ->
          Optional.of(new HostFound(origin, RegionMessage.NO_HOST, false, Optional.empty()));
      case ToHost sent -> Optional.of(sent.returned());
      case HostFound _, Returned _ -> Optional.empty();
    };
  }
}
