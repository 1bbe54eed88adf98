package io.troupe.app.http;

import io.troupe.actors.Group;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.app.bank.Bank;
import io.troupe.app.kv.KvCommand;
import io.troupe.app.kv.KvQuery;
import io.troupe.app.kv.KvReply;
import io.troupe.management.spi.ApplicationServer;
import io.troupe.management.spi.HttpLimits;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;

/**
 * Serves the accounts and the key-value store, at every node the same, behind the guard of the
 * management port.
 */
public final class ApiServer {
  /** Clients are told so long to ask elsewhere before the port is closed. */
  private static final int LAST_ANSWERS_MILLIS = 300;

  private static final int MAX_CONNECTIONS = 1024;

  private ApiServer() {}

  /**
   * Binds the port; stops with the ActorSystem, after requests under way are answered. Fails if the
   * port cannot be bound.
   *
   * @param members the Pekko Cluster as this node sees it, for {@code /status}
   */
  public static CompletionStage<InetSocketAddress> bind(
      ActorSystem<?> system,
      HttpSettings settings,
      Group<KvCommand, KvQuery, KvReply> group,
      Bank bank,
      Supplier<List<MemberView>> members) {
    InetSocketAddress address = new InetSocketAddress(settings.host(), settings.port());
    if (address.isUnresolved()) {
      throw new TroupeConfigurationException(
          "%s.host = %s is unknown: use an address of this machine, such as 127.0.0.1"
              .formatted(HttpSettings.PATH, settings.host()));
    }
    ApplicationServer server = new ApplicationServer(system);
    ApiRoutes routes =
        new ApiRoutes(
            new KeyResource(group), new NodeResource(group, members), new AccountResource(bank));
    AtomicBoolean isStopping = new AtomicBoolean();
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeServiceUnbind(),
            "troupe-app-say-goodbye",
            () -> {
              isStopping.set(true);
              return CompletableFuture.supplyAsync(
                  Done::getInstance,
                  CompletableFuture.delayedExecutor(LAST_ANSWERS_MILLIS, TimeUnit.MILLISECONDS));
            });
    Function<HttpRequest, CompletionStage<HttpResponse>> answer =
        request ->
            routes
                .handle(request)
                .thenApply(response -> isStopping.get() ? last(response) : response);
    HttpLimits limits =
        new HttpLimits(
            HttpSettings.PATH,
            MAX_CONNECTIONS,
            server.managementLimits().idleTimeout(),
            settings.maxBodyBytes(),
            settings.bodyTimeout(),
            server.managementLimits().requestTimeout());
    return server.bind(address, limits, settings.shutdownTimeout(), ApiRoutes::accessOf, answer);
  }

  /**
   * Has the client ask elsewhere next. Else its next request could meet a connection that is being
   * closed, and the client would not know whether it was carried out.
   */
  private static HttpResponse last(HttpResponse response) {
    return response.addHeader(Connection.create("close"));
  }
}
