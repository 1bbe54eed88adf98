package io.troupe.management;

import static java.util.Objects.requireNonNull;

import io.troupe.management.internal.node.ManagementNode;
import io.troupe.management.internal.server.BoundedServer;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The management of one ActorSystem. It starts with the system, so an application needs this class
 * only to learn the port. Thread-safe.
 */
public final class TroupeManagement {
  private final ManagementNode node;

  private TroupeManagement(ManagementNode node) {
    this.node = node;
  }

  /**
   * Returns the management of {@code system}.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if a setting is wrong
   */
  public static TroupeManagement get(ActorSystem<?> system) {
    requireNonNull(system, "system");
    return new TroupeManagement(ManagementNode.get(system));
  }

  /**
   * Returns the address of Troupe's server, once that listens. It is empty if the server is off or
   * could not bind its port, or if the application has started Pekko Management itself.
   */
  public CompletionStage<Optional<InetSocketAddress>> address() {
    return node.port().binding().thenApply(bound -> bound.map(BoundedServer.Binding::address));
  }
}
