package io.troupe.cli.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Sends one request to one node, and tells a request that was not sent from one that may be. */
final class Exchange {
  static final String MAY_HAVE_HAPPENED =
      "The change may have happened, or not: look at the status, or repeat it";

  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(40);

  /** A node tries each step of a change for up to 30 seconds. */
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(90);

  private static final int MAX_BODY_BYTES = 32 << 20;

  private final HttpClient http;
  private final @Nullable String token;

  Exchange(HttpClient http, Optional<String> token) {
    this.http = http;
    this.token = token.orElse(null);
  }

  /**
   * Returns the answer, whatever its status.
   *
   * @throws CommandFailure with {@link ExitCode#UNKNOWN} if a change may have reached the node, and
   *     otherwise with {@link ExitCode#UNAVAILABLE}
   */
  Answer send(NodeAddress node, Request request) throws CommandFailure {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(node.resolve(request.path()))
            .method(request.method(), BodyPublishers.ofString(request.body()));
    if (!request.body().isEmpty()) {
      builder.header("Content-Type", "application/json");
    }
    if (token != null) {
      builder.header("Authorization", "Bearer " + token);
    }
    Duration timeout = request.isChange() ? CHANGE_TIMEOUT : READ_TIMEOUT;
    try {
      return http.sendAsync(builder.timeout(timeout).build(), BodyHandlers.ofInputStream())
          .thenApplyAsync(response -> new Answer(node, response.statusCode(), read(response)))
          .get(timeout.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw explain(node, request, Objects.requireNonNullElse(e.getCause(), e));
    } catch (TimeoutException e) {
      throw lost(node, request, "within " + timeout.toSeconds() + " s");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw lost(node, request, "before this command was interrupted");
    }
  }

  private static JsonNode read(HttpResponse<InputStream> response) {
    try (InputStream body = response.body()) {
      return MAPPER.readTree(body.readNBytes(MAX_BODY_BYTES));
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static CommandFailure explain(NodeAddress node, Request request, Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    if (failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException) {
      String why = root instanceof UnresolvedAddressException ? ", whose host is not known" : "";
      return new CommandFailure(
          ExitCode.UNAVAILABLE,
          "no node answers at %s%s: name one that runs with --at".formatted(node, why));
    } else if (failure instanceof SSLHandshakeException) {
      return new CommandFailure(
          ExitCode.UNAVAILABLE,
          "no TLS connection to %s (%s): check --ca, --cert and the host name"
              .formatted(node, root.getMessage()));
    }
    String reason = Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
    return lost(node, request, "(" + reason + ")");
  }

  private static CommandFailure lost(NodeAddress node, Request request, String how) {
    String what = "no answer from " + node + " " + how + ". ";
    return request.isChange()
        ? new CommandFailure(ExitCode.UNKNOWN, what + MAY_HAVE_HAPPENED)
        : new CommandFailure(
            ExitCode.UNAVAILABLE,
            what + "Check that it is a management port, and whether it needs --ca and --cert");
  }
}
