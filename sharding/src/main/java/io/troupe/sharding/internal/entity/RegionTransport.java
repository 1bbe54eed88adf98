package io.troupe.sharding.internal.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.FindHost;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.pekko.LargeMessages;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Carries messages between the regions of different nodes. Thread-safe. */
final class RegionTransport {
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

  private record Destination(String address, boolean isLarge) {}

  private final ActorSystem<?> system;
  private final ReplicaHost host;
  private final Map<Destination, Consumer<Object>> destinations = new ConcurrentHashMap<>();
  private final Map<String, Region> regions = new ConcurrentHashMap<>();

  /** Starts the actor that receives other nodes' messages. */
  RegionTransport(ActorSystem<?> system) {
    this.system = system;
    this.host = ReplicaHost.get(system);
    system.systemActorOf(
        Behaviors.receiveMessage(this::onMessage), NAME, ShardingDispatcher.SELECTOR);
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

  /** Sends to the region on another node. Returns false if its address is not known. */
  boolean send(NodeId node, RegionMessage message) {
    Region region = regions.get(message.origin().type());
    boolean isLarge = region != null && region.isLarge();
    Optional<String> address = host.addressOf(node);
    address.ifPresent(at -> senderTo(new Destination(at, isLarge)).accept(message));
    return address.isPresent();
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

  private Behavior<RegionMessage> onMessage(RegionMessage message) {
    Region region = regions.get(message.origin().type());
    if (region != null) {
      region.actor().tell(message);
    } else {
      refusal(message).ifPresent(answer -> send(message.origin().node(), answer));
    }
    return Behaviors.same();
  }

  /** Returns the answer of a node that runs no entities of the message's type. */
  static Optional<RegionMessage> refusal(RegionMessage message) {
    Origin origin = message.origin();
    if (message instanceof FindHost) {
      return Optional.of(new HostFound(origin, RegionMessage.NO_HOST, false, Optional.empty()));
    }
    return message instanceof ToHost sent ? Optional.of(sent.returned()) : Optional.empty();
  }
}
