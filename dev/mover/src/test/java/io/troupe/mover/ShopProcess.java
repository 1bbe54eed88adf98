package io.troupe.mover;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One node of the {@link Shop} in a JVM of its own, with a port on which a test pays and migrates.
 */
final class ShopProcess {
  private ShopProcess() {}

  /** Takes the file with the settings, and the port. */
  public static void main(String[] arguments) throws IOException {
    ShopNode node = ShopNode.start(Files.readString(Path.of(arguments[0])));
    ActorSystem<Void> system = node.system();
    Shop.startCarts(system);
    Shop.startProjection(system);
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[1])),
            0);
    server.setExecutor(Executors.newFixedThreadPool(8));
    server.createContext("/", exchange -> answer(system, exchange));
    server.start();
  }

  private static void answer(ActorSystem<?> system, HttpExchange exchange) throws IOException {
    String[] words = exchange.getRequestURI().getPath().substring(1).split("/", -1);
    ShardingAdmin admin = ShardingAdmin.get(system);
    CompletionStage<?> result =
        switch (words[0]) {
          case "pay" -> Shop.ask(system, words[1], Long.parseLong(words[2]), Duration.ofSeconds(5));
          case "start" -> admin.startMigration(progress -> {});
          case "verify" -> admin.verifyMigration(progress -> {});
          case "cutover" -> admin.cutOver(Set.of(), progress -> {});
          case "rollback" -> admin.rollBack(Set.of(), progress -> {});
          case "threads" ->
              CompletableFuture.completedStage(
                  Thread.getAllStackTraces().keySet().stream()
                      .filter(it -> it.getName().equals("troupe-job"))
                      .count());
          default -> admin.migration();
        };
    byte[] body =
        result
            .handle((value, failure) -> String.valueOf(failure == null ? value : failure))
            .toCompletableFuture()
            .join()
            .getBytes(UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(body);
    }
  }
}
