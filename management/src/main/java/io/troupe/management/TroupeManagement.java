package io.troupe.management;

import com.typesafe.config.Config;
import io.troupe.management.internal.node.ManagementNode;
import io.troupe.management.internal.node.ManagementSettings;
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
   * Checks the settings of {@code troupe.management} before an ActorSystem is made of them, and so
   * before any port is bound. The start of the system does the same.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if one is wrong; the message names it
   */
  public static void check(Config config) {
    ManagementSettings.read(config);
  }

  /**
   * Returns the management of {@code system}.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if a setting is wrong
   */
  public static TroupeManagement get(ActorSystem<?> system) {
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
