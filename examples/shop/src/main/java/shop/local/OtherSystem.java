package shop.local;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import shop.Http.Request;
import shop.Http.Response;

/**
 * A system that the shop calls. It does the work of each {@code Idempotency-Key} once, and gives a
 * repeat the first answer. While it is broken, it does the work of a new key but loses the answer,
 * and refuses each repeat. It keeps only its latest work, in memory. Thread-safe.
 */
public abstract class OtherSystem {
  private static final int MAX_KEPT = 100_000;

  private final Map<String, Response> answers = latest();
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
  abstract Response work(String path, String key, JsonNode body) throws IOException;

  public synchronized Response answer(Request request) throws IOException {
    String key =
        request
            .header("Idempotency-Key")
            .orElseThrow(() -> new IllegalArgumentException("Give an Idempotency-Key."));
    requests++;
    if (answers.containsKey(key)) {
      return isBroken ? Response.error(503, "Come back later.") : answers.get(key);
    }
    answers.put(key, work(request.uri().getPath(), key, request.json()));
    return isBroken ? Response.error(500, "Something has gone wrong.") : answers.get(key);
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
