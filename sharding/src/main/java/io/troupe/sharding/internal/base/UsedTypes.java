package io.troupe.sharding.internal.base;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The entity types that this node sends messages to, or that run without any. Thread-safe. */
public final class UsedTypes {
  /** A type counts as asked for so long after its last message. */
  private static final Duration MEMORY = Duration.ofSeconds(60);

  /**
   * A type that the leaders of shards need.
   *
   * @param isAsked whether it gets messages; if not, it runs by itself
   * @param shards those in which it runs; none stands for all
   */
  public record Use(String type, boolean isAsked, Set<Integer> shards) {
    public boolean concerns(int shard) {
      return shards.isEmpty() || shards.contains(shard);
    }
  }

  /** The use of one type. */
  public static final class OfType {
    private volatile boolean hasNewMessage;
    private volatile @Nullable Set<Integer> runsIn;
    private long askedUntilNanos = Long.MIN_VALUE;

    private OfType() {}

    /** Notes a message to an entity. Cheap enough to be called for each. */
    public void asked() {
      if (!hasNewMessage) {
        hasNewMessage = true;
      }
    }

    /** Notes that entities start without a message in these shards; none stands for all. */
    public void runsByItselfIn(Set<Integer> shards) {
      runsIn = Set.copyOf(shards);
    }
  }

  private final Map<String, OfType> types = new ConcurrentSkipListMap<>();

  public OfType of(String type) {
    return types.computeIfAbsent(type, name -> new OfType());
  }

  /** Returns the types in use. Call it often: a message counts from the next call. */
  public synchronized List<Use> at(long nowNanos) {
    List<Use> uses = new ArrayList<>();
    types.forEach((name, type) -> {
      if (type.hasNewMessage) {
        type.hasNewMessage = false;
        type.askedUntilNanos = nowNanos + MEMORY.toNanos();
      }
      boolean isAsked = nowNanos < type.askedUntilNanos;
      Set<Integer> shards = type.runsIn;
      if (isAsked || shards != null) {
        uses.add(new Use(name, isAsked, shards == null ? Set.of() : shards));
      }
    });
    return uses;
  }
}
