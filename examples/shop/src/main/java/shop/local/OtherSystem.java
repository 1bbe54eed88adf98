package shop.local;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import shop.Http.Request;
import shop.Http.Response;

/**
 * A system that the shop calls. It does the work of each {@code Idempotency-Key} once, and gives a
 * repeat the first answer, also if that was a 500. As Stripe does, it refuses another request with
 * the same key, and forgets a key after 24 hours. While it is broken, it does the work of a new key
 * but loses the answer, and refuses each repeat. It keeps only its latest work, in memory.
 * Thread-safe.
 */
public abstract class OtherSystem {
  private static final int MAX_KEPT = 100_000;

  private static final Duration KEY_RETENTION = Duration.ofHours(24);

  private record Answered(JsonNode request, Response response, Instant time) {}

  private final Map<String, Answered> answers = latest();
  private Clock clock = Clock.systemUTC();
  private boolean isBroken;
  private long requests;

  /** Returns a map that forgets its oldest entries. */
  static <V> Map<String, V> latest() {
    return new LinkedHashMap<>() {
      @Override
      protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
        return size() > MAX_KEPT;
      }
    };
  }

  static <V> List<V> newestFirst(Map<String, V> latest) {
    List<V> all = new ArrayList<>(latest.values());
    Collections.reverse(all);
    return all;
  }

  /** Does the work of a new key, under the lock of this system. */
  abstract Response work(String path, JsonNode body) throws IOException;

  public synchronized Response answer(Request request) throws IOException {
    String key =
        request
            .header("Idempotency-Key")
            .orElseThrow(() -> new IllegalArgumentException("Give an Idempotency-Key."));
    requests++;
    Answered first = answers.get(key);
    if (first == null || first.time().plus(KEY_RETENTION).isBefore(clock.instant())) {
      Response response = work(request.uri().getPath(), request.json());
      answers.put(key, new Answered(request.json(), response, clock.instant()));
      return isBroken ? Response.error(504, "The answer is lost.") : response;
    } else if (!first.request().equals(request.json())) {
      return Response.error(400, "This key was used for another request.");
    }
    return isBroken ? Response.error(503, "Come back later.") : first.response();
  }

  public synchronized void setClock(Clock clock) {
    this.clock = clock;
  }

  public synchronized void setBroken(boolean isBroken) {
    this.isBroken = isBroken;
  }

  public synchronized boolean isBroken() {
    return isBroken;
  }

  /** Returns the number of all requests so far, with the repeats. */
  public synchronized long requests() {
    return requests;
  }
}
