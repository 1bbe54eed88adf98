package io.troupe.sharding.internal.entity.delivery;

import io.troupe.persistence.Printable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the stack trace of an exception in a call, once for each place that throws. A row keeps only
 * the text of a failure, which may be no more than the name of a class. Thread-safe.
 */
final class FirstStackTraces {

  private static final Logger LOG = LoggerFactory.getLogger(DeliveryLog.class);
  private static final int MAX_PLACES_OF_KIND = 32;

  /** The frames that tell two places apart, also if both throw within a library. */
  private static final int TELLING_FRAMES = 4;

  private record Place(String exception, List<StackTraceElement> frames) {}

  /** By kind of call. The stored calls have only the kinds that some release has declared. */
  private final Map<String, Set<Place>> logged = new ConcurrentHashMap<>();

  /** Runs users' code: the methods of their exception. */
  void log(String kind, Throwable thrown) {
    try {
      Set<Place> places = logged.computeIfAbsent(kind, any -> ConcurrentHashMap.newKeySet());
      if (places.size() < MAX_PLACES_OF_KIND && places.add(placeOf(thrown))) {
        LOG.warn(
            "an attempt of the call {} has failed, and is tried again. This stack trace is logged"
                + " once",
            Printable.of(kind),
            thrown);
      }
    } catch (RuntimeException | Error ofException) {
      // The row has the name of its class.
    }
  }

  private static Place placeOf(Throwable thrown) {
    return new Place(
        thrown.getClass().getName(),
        Stream.of(thrown.getStackTrace())
            .filter(frame -> !frame.getClassName().startsWith("java."))
            .limit(TELLING_FRAMES)
            .toList());
  }
}
