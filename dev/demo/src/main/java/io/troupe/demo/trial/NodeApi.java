package io.troupe.demo.trial;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.Exchange;
import io.troupe.cli.client.NoAnswer;
import io.troupe.testkit.multijvm.TrialFailure;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Asks nodes over HTTP, and says what their answers mean for a trial. Thread-safe. */
final class NodeApi {
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);
  private static final Duration JSON_TIMEOUT = Duration.ofSeconds(2);

  private final Exchange exchange =
      new Exchange(CONNECT_TIMEOUT, Optional.empty(), Optional.empty());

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
   * Returns the response, whatever its status.
   *
   * @throws TrialFailure if this thread is interrupted
   */
  HttpResponse<byte[]> send(HttpRequest.Builder request, Duration timeout) throws NoAnswer {
    try {
      return exchange.send(request, timeout);
    } catch (NoAnswer e) {
      if (e.kind() == NoAnswer.Kind.INTERRUPTED) {
        throw new TrialFailure("interrupted", e);
      }
      throw e;
    }
  }

  /**
   * Makes a deposit or a transfer. Fails only for an answer that makes no sense.
   *
   * @param timeout after which the result is unknown
   */
  Result put(URI resource, Duration timeout) {
    return put(resource, new byte[0], timeout);
  }

  /** Does the same with a body, such as the value of a key. */
  Result put(URI resource, byte[] body, Duration timeout) {
    try {
      int status =
          send(HttpRequest.newBuilder(resource).PUT(BodyPublishers.ofByteArray(body)), timeout)
              .statusCode();
      return switch (status) {
        case 201, 204 -> Result.DONE;
        case 409, 503 -> Result.REFUSED;
        case 504 -> Result.UNKNOWN;
        default -> throw new TrialFailure("PUT " + resource + " answered " + status);
      };
    } catch (NoAnswer e) {
      return Result.UNKNOWN;
    }
  }

  /** Reads a resource; returns empty unless it is answered in time, with one of these statuses. */
  Optional<HttpResponse<byte[]>> get(URI resource, Duration timeout, Integer... statuses) {
    try {
      return Optional.of(send(HttpRequest.newBuilder(resource), timeout))
          .filter(response -> List.of(statuses).contains(response.statusCode()));
    } catch (NoAnswer e) {
      return Optional.empty();
    }
  }

  /** Reads JSON; returns empty if there is no answer. */
  Optional<JsonNode> json(URI resource) {
    return get(resource, JSON_TIMEOUT, 200).map(Exchange::json).filter(JsonNode::isContainerNode);
  }
}
