package io.troupe.projection.internal.pekko;

import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;

/**
 * The envelopes of which this JVM has lately made keys. They tell which worker uses such keys,
 * which the name in a key does not: a handler may give any name. Thread-safe.
 */
public final class KeyedEnvelopes {
  /** A worker looks for its envelope as soon as that, or its group, is handled. */
  private static final int MAX_ENVELOPES = 16_384;

  private static final LinkedHashMap<Integer, WeakReference<Object>> BY_IDENTITY =
      new LinkedHashMap<>();

  private KeyedEnvelopes() {}

  public static synchronized void add(Object envelope) {
    BY_IDENTITY.putLast(System.identityHashCode(envelope), new WeakReference<>(envelope));
    if (BY_IDENTITY.size() > MAX_ENVELOPES) {
      BY_IDENTITY.pollFirstEntry();
    }
  }

  /** Returns whether a key was made of this very envelope, and forgets that. */
  static synchronized boolean remove(Object envelope) {
    int identity = System.identityHashCode(envelope);
    WeakReference<Object> keyed = BY_IDENTITY.get(identity);
    return keyed != null && keyed.refersTo(envelope) && BY_IDENTITY.remove(identity, keyed);
  }
}
