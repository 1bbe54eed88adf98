package io.troupe.persistence.plugin;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.jspecify.annotations.Nullable;

/**
 * Tells the parts of an event apart that an adapter has split. Pekko's envelopes have no field for
 * that, but each of their forms passes on the same object as the offset. So a part is known by the
 * identity of its offset, for as long as that object is in use. Thread-safe.
 */
@InternalApi
public final class EventParts {
  /**
   * The place of an envelope in its stored event.
   *
   * @param index from 0
   * @param eventOffset the offset of the stored event, which only its last part shows
   */
  public record Part(int index, boolean isLast, long eventOffset) {}

  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object offset, @Nullable ReferenceQueue<Object> queue) {
      super(offset, queue);
      this.hash = System.identityHashCode(offset);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      Object offset = get();
      return this == other || (offset != null && other instanceof Key key && key.refersTo(offset));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  private static final Map<Key, Part> PARTS = new ConcurrentHashMap<>();
  private static final ReferenceQueue<Object> UNUSED = new ReferenceQueue<>();

  private EventParts() {}

  /**
   * Returns the offset for one of several parts. All but the last have the number before the
   * event's offset, so a query that resumes from them gives the event again, and no earlier event.
   */
  static Offset offsetOf(Part part) {
    for (Reference<?> unused = UNUSED.poll(); unused != null; unused = UNUSED.poll()) {
      PARTS.remove(unused);
    }
    Sequence offset = new Sequence(part.isLast() ? part.eventOffset() : part.eventOffset() - 1);
    PARTS.put(new Key(offset, UNUSED), part);
    return offset;
  }

  /** Returns the part that an envelope's offset stands for; empty if its event is not split. */
  public static Optional<Part> of(Object offset) {
    return PARTS.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(PARTS.get(new Key(offset, null)));
  }
}
