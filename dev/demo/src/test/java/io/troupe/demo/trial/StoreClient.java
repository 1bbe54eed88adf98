package io.troupe.demo.trial;

import io.troupe.cli.client.NoAnswer;
import io.troupe.demo.trial.Answer.Answered;
import io.troupe.demo.trial.Answer.Unknown;
import io.troupe.demo.trial.Answer.WithoutEffect;
import io.troupe.demo.trial.Reply.Compared;
import io.troupe.demo.trial.Reply.Deleted;
import io.troupe.demo.trial.Reply.Found;
import io.troupe.demo.trial.Reply.Stored;
import io.troupe.demo.trial.Request.CompareAndSet;
import io.troupe.demo.trial.Request.Delete;
import io.troupe.demo.trial.Request.Get;
import io.troupe.demo.trial.Request.Put;
import io.troupe.testkit.multijvm.TrialFailure;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/** Translates the requests and answers of a history to and from HTTP. Thread-safe. */
final class StoreClient {
  static final Duration USUAL_TIMEOUT = Duration.ofSeconds(2);

  private final NodeApi api = new NodeApi();
  private final Duration timeout;

  StoreClient(Duration timeout) {
    this.timeout = timeout;
  }

  /**
   * Asks one node, and waits no longer than the timeout.
   *
   * @param version of the value that a compare-and-set expects; 0 if it expects none
   * @throws TrialFailure if the answer is none that this request can have
   */
  Answer ask(URI node, Request request, long version) {
    HttpRequest.Builder builder = HttpRequest.newBuilder(node.resolve("kv/" + request.key()));
    try {
      return answer(request, api.send(build(builder, request, version), timeout));
    } catch (NoAnswer e) {
      return e.isUnconnected() ? new WithoutEffect() : undecided(request);
    }
  }

  private static HttpRequest.Builder build(
      HttpRequest.Builder builder, Request request, long version) {
    return switch (request) {
      case Get _ -> builder.GET();
      case Delete _ -> builder.DELETE();
      case Put put -> builder.PUT(BodyPublishers.ofString(put.value()));
      case CompareAndSet compare -> {
        HttpRequest.Builder conditional =
            compare.expected().isEmpty()
                ? builder.header("If-None-Match", "*")
                : builder.header("If-Match", "\"" + version + "\"");
        yield conditional.PUT(BodyPublishers.ofString(compare.value()));
      }
    };
  }

  private static Answer answer(Request request, HttpResponse<byte[]> response) {
    int status = response.statusCode();
    if (status == 503) {
      return new WithoutEffect();
    } else if (status == 504) {
      return undecided(request);
    }
    return reply(request, response)
        .<Answer>map(reply -> new Answered(reply, version(response), isLast(response)))
        .orElseThrow(() -> new TrialFailure(request + " was answered with status " + status));
  }

  private static Answer undecided(Request request) {
    return request instanceof Get ? new WithoutEffect() : new Unknown();
  }

  private static Optional<Reply> reply(Request request, HttpResponse<byte[]> response) {
    int status = response.statusCode();
    boolean stored = status == 201 || status == 204;
    return switch (request) {
      case Get _ when status == 200 ->
          Optional.of(new Found(Optional.of(new String(response.body(), StandardCharsets.UTF_8))));
      case Get _ when status == 404 -> Optional.of(new Found(Optional.empty()));
      case Delete _ when status == 204 || status == 404 -> Optional.of(new Deleted(status == 204));
      case CompareAndSet _ when stored || status == 412 -> Optional.of(new Compared(stored));
      case Put _ when stored -> Optional.of(new Stored(status == 201));
      default -> Optional.empty();
    };
  }

  private static boolean isLast(HttpResponse<byte[]> response) {
    return response.headers().allValues("Connection").contains("close");
  }

  private static long version(HttpResponse<byte[]> response) {
    boolean ofThisValue = response.statusCode() < 300;
    return response
        .headers()
        .firstValue("ETag")
        .filter(tag -> ofThisValue)
        .map(tag -> Long.parseLong(tag.substring(1, tag.length() - 1)))
        .orElse(0L);
  }
}
