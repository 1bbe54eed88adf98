package io.troupe.bench.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/** A process that runs tallies, and does what a {@link BackupRun} asks for over HTTP. */
final class BackupNode {
  private static final int BUSY_ENTITIES = 1_000;
  private static final int BUSY_EVENT_BYTES = 100;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ActorSystem<?> system;
  private final AtomicLong written = new AtomicLong();
  private final AtomicLong longestNanos = new AtomicLong();

  private BackupNode(ActorSystem<?> system) {
    this.system = system;
  }

  /** Arguments: directory, HTTP port, own port, ports of all. */
  public static void main(String[] args) throws IOException {
    List<Integer> ports = Arrays.stream(args).skip(3).map(Integer::valueOf).toList();
    BackupNode node =
        new BackupNode(
            EntityNode.start(
                ShardingContestant.TROUPE, Integer.parseInt(args[2]), ports, Path.of(args[0])));
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[1])), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", node::handle);
    server.start();
  }

  /** Serves {@code /COMMAND?ARGUMENT}. */
  private void handle(HttpExchange exchange) throws IOException {
    int status = 200;
    String text;
    try {
      text = answer(exchange.getRequestURI().getPath(), exchange.getRequestURI().getQuery());
    } catch (RuntimeException failed) {
      status = 500;
      text = failed.toString();
    }
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(text.getBytes(UTF_8));
    }
  }

  private String answer(String command, String argument) {
    ShardingAdmin admin = ShardingAdmin.get(system);
    return switch (command) {
      case "/placed" -> join(admin.status().thenApply(status -> ""));
      case "/restore" -> sizeOf(admin.restore(Path.of(argument).toUri(), progress -> {}));
      case "/backup" -> sizeOf(admin.backup(Path.of(argument).toUri(), false, progress -> {}));
      case "/count" -> String.valueOf(join(ask(argument, false)).count());
      case "/write" -> {
        IntStream.range(0, Integer.parseInt(argument)).forEach(writer -> keepWriting());
        yield "";
      }
      case "/written" -> written.getAndSet(0) + " " + longestNanos.getAndSet(0);
      default -> throw new IllegalArgumentException(command);
    };
  }

  private static String sizeOf(CompletionStage<AdminResult<Backup>> work) {
    AdminResult<Backup> result = join(work);
    if (result instanceof AdminResult.Done<Backup> done) {
      return done.value().records() + " " + done.value().bytes();
    }
    throw new IllegalStateException(result.toString());
  }

  private void keepWriting() {
    long askedNanos = System.nanoTime();
    ask("busy-" + ThreadLocalRandom.current().nextInt(BUSY_ENTITIES), true)
        .whenCompleteAsync(
            (answer, failure) -> {
              written.addAndGet(failure == null ? 1 : 0);
              longestNanos.accumulateAndGet(System.nanoTime() - askedNanos, Math::max);
              keepWriting();
            },
            system.executionContext());
  }

  private CompletionStage<Tally.Answer> ask(String entity, boolean isMore) {
    return ShardingContestant.TROUPE
        .sharding(system)
        .entityRefFor(Tally.TYPE, entity)
        .ask(replyTo -> new Tally.Count(isMore, BUSY_EVENT_BYTES, replyTo), TIMEOUT);
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
