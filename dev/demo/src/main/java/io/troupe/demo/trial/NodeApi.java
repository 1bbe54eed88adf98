package io.troupe.demo.trial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.protocols.Bytes;
import io.troupe.testkit.multijvm.TrialFailure;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Asks nodes over HTTP. Thread-safe. */
final class NodeApi {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);
  private static final Duration JSON_TIMEOUT = Duration.ofSeconds(2);

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(CONNECT_TIMEOUT)
          .build();

  /** The outcome of a write as a client knows it. */
  enum Result {
    /** It was done, and must never be lost. */
    DONE,

    /** It was not done, and never will be. */
    REFUSED,

    /** There was no answer, or none that decides. It may have been done, or not. */
    UNKNOWN
  }

  /**
   * Makes a deposit or a transfer. Fails only for an answer that makes no sense.
   *
   * @param timeout after which the result is unknown
   */
  CompletableFuture<Result> put(URI resource, Duration timeout) {
    return put(resource, new byte[0], timeout);
  }

  /** Does the same with a body, such as the value of a key. */
  CompletableFuture<Result> put(URI resource, byte[] body, Duration timeout) {
    HttpRequest request =
        HttpRequest.newBuilder(resource)
            .timeout(timeout)
            .PUT(BodyPublishers.ofByteArray(body))
            .build();
    return http.sendAsync(request, BodyHandlers.discarding())
        .handle((response, failure) -> failure == null ? result(response) : Result.UNKNOWN);
  }

  private static Result result(HttpResponse<?> response) {
    return switch (response.statusCode()) {
      case 201, 204 -> Result.DONE;
      case 409, 503 -> Result.REFUSED;
      case 504 -> Result.UNKNOWN;
      default ->
          throw new TrialFailure("PUT " + response.uri() + " answered " + response.statusCode());
    };
  }

  /** Returns whether the resource can be read within {@code timeout}. */
  CompletionStage<Boolean> answers(URI resource, Duration timeout) {
    HttpRequest request = HttpRequest.newBuilder(resource).timeout(timeout).build();
    return http.sendAsync(request, BodyHandlers.discarding())
        .handle((response, failure) -> failure == null && response.statusCode() == 200);
  }

  /**
   * Reads the value of a key; returns empty if it has none.
   *
   * @throws IOException if there is no answer that says either
   */
  Optional<Bytes> value(URI key, Duration timeout) throws IOException {
    HttpResponse<byte[]> response = get(key, timeout);
    return switch (response.statusCode()) {
      case 200 -> Optional.of(Bytes.wrap(response.body()));
      case 404 -> Optional.empty();
      default -> throw new IOException(key + " answered " + response.statusCode());
    };
  }

  /** Reads JSON; returns empty if there is no answer. */
  Optional<JsonNode> json(URI resource) {
    try {
      HttpResponse<byte[]> response = get(resource, JSON_TIMEOUT);
      return response.statusCode() == 200
          ? Optional.of(MAPPER.readTree(response.body()))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private HttpResponse<byte[]> get(URI resource, Duration timeout) throws IOException {
    try {
      return http.send(
          HttpRequest.newBuilder(resource).timeout(timeout).build(), BodyHandlers.ofByteArray());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrialFailure("interrupted");
    }
  }
}
