package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.DynamicAccess;
import org.apache.pekko.actor.EmptyLocalActorRef;
import org.apache.pekko.actor.LocalActorRefProvider;
import org.apache.pekko.actor.ProviderSelection;
import org.apache.pekko.event.EventStream;

/**
 * Pekko's local provider, which also resolves the paths that have its simulated node's address, as
 * a remote provider does. The {@code replyTo} of another node's ask has such a path.
 */
public final class AddressedProvider extends LocalActorRefProvider {
  private static final String CLASS = AddressedProvider.class.getName();

  /** Leaves {@code pekko.actor.provider} as "local", which Troupe reads. */
  static final ProviderSelection SELECTION = new ProviderSelection(CLASS, CLASS, false) {};

  private final String ownRoot;

  /** Nearly all parcels go to the gateway, and parsing its path would take most of their time. */
  private final Map<String, ActorRef> gateways = new ConcurrentHashMap<>();

  /** Made by Pekko, with this signature. */
  public AddressedProvider(
      String name, ActorSystem.Settings settings, EventStream events, DynamicAccess access) {
    super(name, settings, events, access);
    NodeId node = new NodeId(settings.config().getString("simulated-host"));
    this.ownRoot = ActorWorld.addressOf(node) + "/";
  }

  @Override
  public ActorRef resolveActorRef(String path) {
    ActorRef known = gateways.get(path);
    if (known != null) {
      return known;
    }
    ActorRef found =
        super.resolveActorRef(
            path.startsWith(ownRoot) ? rootPath() + path.substring(ownRoot.length()) : path);
    // A parcel may arrive before the gateway has started.
    if (!(found instanceof EmptyLocalActorRef) && found.path().name().equals("gateway")) {
      gateways.put(path, found);
    }
    return found;
  }
}
