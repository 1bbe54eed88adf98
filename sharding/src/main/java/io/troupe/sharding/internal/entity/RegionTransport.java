package io.troupe.sharding.internal.entity;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.FindHost;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The way from one node's regions to another's. Thread-safe. */
final class RegionTransport {
  private static final String NAME = "troupe-entities";

  /** So many addresses are cached. Guests may have a new one at each start. */
  private static final int MOST_DOORS = 4096;

  private final ReplicaHost host;
  private final Map<String, Consumer<Object>> doors = new ConcurrentHashMap<>();
  private final Map<String, ActorRef<Object>> regions = new ConcurrentHashMap<>();

  /** Opens this node's door: from now on other nodes' messages reach the regions here. */
  RegionTransport(ActorSystem<?> system) {
    this.host = ReplicaHost.get(system);
    system.systemActorOf(
        Behaviors.receiveMessage(this::onMessage), NAME, ShardingDispatcher.SELECTOR);
  }

  /** Messages of other nodes for this type go to {@code region}. */
  void add(String type, ActorRef<Object> region) {
    regions.put(type, region);
  }

  /** Sends to the region on another node. Returns false if its address is not known. */
  boolean send(NodeId node, RegionMessage message) {
    Optional<String> address = host.addressOf(node);
    address.ifPresent(at -> doorAt(at).accept(message));
    return address.isPresent();
  }

  private Consumer<Object> doorAt(String address) {
    if (doors.size() > MOST_DOORS) {
      doors.clear();
    }
    return doors.computeIfAbsent(address, at -> host.surroundings().actorAt(at, "/system/" + NAME));
  }

  /** The door answers by itself for a type that is not started here. */
  private Behavior<RegionMessage> onMessage(RegionMessage message) {
    Origin origin = message.origin();
    ActorRef<Object> region = regions.get(origin.type());
    if (region != null) {
      region.tell(message);
    } else if (message instanceof FindHost) {
      send(origin.node(), new HostFound(origin, RegionMessage.NO_HOST, false, Optional.empty()));
    } else if (message instanceof ToHost sent) {
      send(origin.node(), sent.returned());
    }
    return Behaviors.same();
  }
}
