package io.troupe.app.http;

import io.troupe.actors.Group;
import io.troupe.actors.Troupe;
import io.troupe.app.bank.Bank;
import io.troupe.app.kv.KvCommand;
import io.troupe.app.kv.KvQuery;
import io.troupe.app.kv.KvReply;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ShardingAdmin;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.japi.function.Function;
import scala.concurrent.duration.Duration;

/** Serves the accounts and the key-value store, at every node the same. */
public final class ApiServer {
  /** Clients are told so long to ask elsewhere before the port is closed. */
  private static final int LAST_ANSWERS_MILLIS = 300;

  private ApiServer() {}

  /**
   * Binds the port; stops with the ActorSystem, after requests under way are answered. Fails if the
   * port cannot be bound.
   *
   * @param members the Pekko Cluster as this node sees it, for {@code /status}
   */
  public static CompletionStage<ServerBinding> bind(
      ActorSystem<?> system,
      HttpSettings settings,
      Group<KvCommand, KvQuery, KvReply> group,
      Bank bank,
      Supplier<List<MemberView>> members) {
    Troupe troupe = Troupe.get(system);
    HttpRouter router =
        new HttpRouter(
            system,
            settings,
            new KeyResource(group),
            new NodeResource(group, members),
            new AccountResource(bank),
            new GroupResource(troupe::groups, node -> isMet(troupe, node)),
            new ShardResource(ShardingAdmin.get(system)));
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
            router
                .handle(request)
                .thenApply(response -> isStopping.get() ? last(response) : response);
    return Http.get(system)
        .newServerAt(settings.host(), settings.port())
        .withSettings(serverSettings(system))
        .bind(answer)
        .thenApply(binding -> binding.addToCoordinatedShutdown(settings.shutdownTimeout(), system));
  }

  /**
   * Has the client ask elsewhere next. Else its next request could meet a connection that is being
   * closed, and the client would not know whether it was carried out.
   */
  private static HttpResponse last(HttpResponse response) {
    return response.addHeader(Connection.create("close"));
  }

  private static boolean isMet(Troupe troupe, NodeId node) {
    return troupe.self().filter(node::equals).isPresent() || troupe.addressOf(node).isPresent();
  }

  /**
   * Pekko HTTP's own request timeout is off: it answers 503, which here means that nothing
   * happened, and the group bounds every request anyway.
   */
  private static ServerSettings serverSettings(ActorSystem<?> system) {
    ServerSettings defaults = ServerSettings.create(system.classicSystem());
    return defaults
        .withServerHeader(Optional.empty())
        .withTransparentHeadRequests(true)
        .withParsingErrorHandler(ParsingErrors.class.getName())
        .withTimeouts(defaults.getTimeouts().withRequestTimeout(Duration.Inf()))
        .withParserSettings(
            defaults
                .getParserSettings()
                .withModeledHeaderParsing(false)
                .withIllegalHeaderWarnings(false));
  }
}
