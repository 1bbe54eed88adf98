package shop;

import io.troupe.sharding.DurableCall;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The HTTP requests of calls. No failure names an address, which may hold a secret. */
final class Posts {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** The three forms of a date in RFC 9110. */
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern(
              "[EEE, dd MMM yyyy HH:mm:ss 'GMT'][EEEE, dd-MMM-yy HH:mm:ss 'GMT']"
                  + "[EEE MMM ppd HH:mm:ss yyyy]",
              Locale.US)
          .withZone(ZoneOffset.UTC);

  private Posts() {}

  /** Keeps nothing of the answer's body, which may have any length. */
  static CompletionStage<Void> send(String address, Object body, String key) throws IOException {
    return post(address, body, key, BodyHandlers.discarding()).thenAccept(Posts::check);
  }

  /** Cancelling the stage, or one that is derived from it, closes the connection. */
  static <T> CompletionStage<HttpResponse<T>> post(
      String address, Object body, String key, BodyHandler<T> answer) throws IOException {
    return HTTP.sendAsync(
        requestTo(address)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .POST(BodyPublishers.ofByteArray(Http.JSON.writeValueAsBytes(body)))
            .build(),
        answer);
  }

  private static HttpRequest.Builder requestTo(String address) {
    try {
      return HttpRequest.newBuilder(URI.create(address));
    } catch (IllegalArgumentException namesAddress) {
      throw new IllegalArgumentException("the address is no HTTP URL");
    }
  }

  static void check(HttpResponse<?> response) {
    if (response.statusCode() / 100 != 2) {
      String why = response.uri().getHost() + " answers " + response.statusCode();
      Optional<Duration> pause =
          response.headers().firstValue("Retry-After").flatMap(it -> pauseOf(it, Instant.now()));
      throw pause.isPresent()
          ? new DurableCall.RetryAfter(pause.get(), why)
          : new IllegalStateException(why);
    }
  }

  static Optional<Duration> pauseOf(String retryAfter, Instant now) {
    try {
      return Optional.of(
          retryAfter.matches("\\d{1,18}")
              ? Duration.ofSeconds(Long.parseLong(retryAfter))
              : Duration.between(now, DATE.parse(retryAfter, Instant::from)));
    } catch (DateTimeParseException unreadable) {
      return Optional.empty();
    }
  }
}
