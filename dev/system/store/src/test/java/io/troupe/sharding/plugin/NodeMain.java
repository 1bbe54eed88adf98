package io.troupe.sharding.plugin;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.internal.node.StoreNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** A node that keeps shards and does nothing else, until it is killed. */
final class NodeMain {
  private NodeMain() {}

  /**
   * Starts the node, and creates a file when it has reached every shard.
   *
   * @param arguments the ActorSystem's name, its configuration, and the file to create
   */
  public static void main(String[] arguments) {
    ActorSystem system =
        ActorSystem.create(
            arguments[0],
            ConfigFactory.parseFile(Path.of(arguments[1]).toFile())
                .withFallback(ConfigFactory.load()));
    StoreNode.get(Adapter.toTyped(system))
        .shards()
        .open()
        .thenCompose(shards ->
            CompletableFuture.allOf(
                shards.all().stream()
                    .map(shard -> shard.findLeader().toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new)))
        .thenRun(() -> create(Path.of(arguments[2])));
  }

  private static void create(Path file) {
    try {
      Files.createFile(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
