package io.troupe.sharding.internal.ring;

import com.typesafe.config.Config;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts Troupe where the configuration has no {@code troupe.node-id}, for trying out and for
 * tests. Such a node is named after its address. If it is a founding node, it has a directory of
 * that name below {@code troupe.data-dir}; else it is a guest, which keeps nothing. Without a
 * network, it has a temporary directory.
 */
public final class LocalNode {
  private static final Logger LOG = LoggerFactory.getLogger(LocalNode.class);
  private static final NodeId ALONE = new NodeId("local");

  /**
   * This node.
   *
   * @param holds whether it can hold shards: a guest cannot
   */
  public record Joined(NodeId node, boolean holds) {}

  private LocalNode() {}

  /** Returns this node, after starting it if need be. */
  public static Joined join(ActorSystem<?> system) {
    ReplicaHost host = ReplicaHost.get(system);
    Optional<NodeId> configured = host.self();
    if (configured.isPresent()) {
      return new Joined(configured.get(), true);
    }
    if (hasNetwork(system)) {
      return joinByAddress(system, host, RingSettings.nameOf(address(system)));
    }
    Path temporary = temporaryDirectory(system);
    LOG.info("No network and no troupe.node-id: all data is in {}, until the end", temporary);
    host.run(ALONE, temporary);
    return new Joined(ALONE, true);
  }

  private static Joined joinByAddress(ActorSystem<?> system, ReplicaHost host, NodeId self) {
    Config config = system.settings().config();
    if (RingSettings.read(config, self, true).nodes().contains(self)) {
      LOG.info("troupe.node-id is not set: this node is called {}, after its address", self);
      host.run(self, Path.of(config.getString("troupe.data-dir")).resolve(self.value()));
      return new Joined(self, true);
    } else {
      LOG.info("Node {} is no founding node: it reaches all shards and keeps none", self);
      host.runAsGuest(self, temporaryDirectory(system));
      return new Joined(self, false);
    }
  }

  static boolean hasNetwork(ActorSystem<?> system) {
    return address(system).hasGlobalScope();
  }

  private static Address address(ActorSystem<?> system) {
    return Adapter.toClassic(system).provider().getDefaultAddress();
  }

  /** Deleted when the ActorSystem ends. */
  private static Path temporaryDirectory(ActorSystem<?> system) {
    try {
      Path temporary = Files.createTempDirectory("troupe-");
      // Called in the reverse order of registration: after the node has closed its files.
      Adapter.toClassic(system).registerOnTermination(() -> deleteAll(temporary));
      return temporary;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void deleteAll(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      List<Path> all = files.sorted(Comparator.reverseOrder()).toList();
      for (Path each : all) {
        Files.deleteIfExists(each);
      }
    } catch (IOException failed) {
      LOG.warn("{} could not be deleted: {}", directory, failed.toString());
    }
  }
}
