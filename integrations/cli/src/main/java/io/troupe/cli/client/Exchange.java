package io.troupe.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends one HTTP request to one node, for all commands and trials. The JDK repeats only reads by
 * itself, so one request makes at most one change. Thread-safe.
 */
public final class Exchange {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final HttpClient http;
  private final @Nullable String token;

  public Exchange(Duration connectTimeout, Optional<String> token, Optional<SSLContext> tls) {
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
    tls.ifPresent(builder::sslContext);
    this.http = builder.build();
    this.token = token.orElse(null);
  }

  /**
   * Returns the response, whatever its status.
   *
   * @param timeout for the whole response, with its body
   */
  public HttpResponse<byte[]> send(HttpRequest.Builder request, Duration timeout) throws NoAnswer {
    if (token != null) {
      request.setHeader("Authorization", "Bearer " + token);
    }
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    try {
      return http.send(request.timeout(timeout).build(), head -> new BoundedBody(deadlineNanos));
    } catch (IOException | IllegalArgumentException e) { // the latter for a malformed header
      throw NoAnswer.of(e, System.nanoTime() - deadlineNanos >= 0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw NoAnswer.of(e, false);
    }
  }

  /** Returns the body as JSON; a missing node if it is empty or no JSON. */
  public static JsonNode json(HttpResponse<byte[]> response) {
    try {
      return MAPPER.readTree(response.body());
    } catch (IOException noJson) {
      return MissingNode.getInstance();
    }
  }
}
