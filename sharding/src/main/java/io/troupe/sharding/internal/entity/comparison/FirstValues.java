package io.troupe.sharding.internal.entity.comparison;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which {@link FieldKind#SELF_SET} fields were still unset when this node first sent
 * their object with a key. A repeat with that very object is compared as if they were unset still.
 * Keeps no object alive. If a field is forgotten, the repeat is refused. Thread-safe.
 */
public final class FirstValues {
  static final int MAX_FIELDS = 50_000;

  private static final List<Object> UNSET =
      List.of(false, 0, 0L, 0.0, -1, -1L, -1.0, "", Optional.empty(), scala.Option.empty());

  /** The first values of the asks to one entity with one key. */
  public interface OfKey {
    /** Returns the value with which a field counts that has the value {@code now}. */
    @Nullable Object of(Object owner, Field field, @Nullable Object now);
  }

  private final Map<Slot, @Nullable Object> unset = new LinkedHashMap<>();
  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  /**
   * Returns the first values of one key.
   *
   * @param key with its entity, as another entity may get the same key and object later
   */
  public OfKey ofKey(String key) {
    return (owner, field, now) ->
        first(new Slot(owner, field, Fingerprints.hash(key), collected), now);
  }

  private @Nullable Object first(Slot slot, @Nullable Object now) {
    boolean isUnset = now == null || UNSET.stream().anyMatch(it -> it.equals(now));
    synchronized (unset) {
      for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
        unset.remove(gone);
      }
      if (isUnset && !unset.containsKey(slot)) {
        unset.put(slot, now);
        if (unset.size() > MAX_FIELDS) {
          unset.remove(unset.keySet().iterator().next());
        }
      }
      return unset.getOrDefault(slot, now);
    }
  }

  private static final class Slot extends WeakReference<Object> {
    private final Field field;
    private final long key;
    private final int hash;

    private Slot(Object owner, Field field, long key, ReferenceQueue<Object> collected) {
      super(owner, collected);
      this.field = field;
      this.key = key;
      this.hash = Objects.hash(System.identityHashCode(owner), field, key);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Slot slot
          && key == slot.key
          && field.equals(slot.field)
          && refersTo(slot.get());
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
