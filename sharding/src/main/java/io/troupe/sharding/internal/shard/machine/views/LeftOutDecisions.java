package io.troupe.sharding.internal.shard.machine.views;

import io.troupe.sharding.internal.proto.views.LeftOutOf;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.KeysOfView;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The entities that an operator has left out of views (I113). A decision is stored apart from its
 * view, so that a backup can have it. It ends when the entity's rows are made, or it is erased.
 */
public final class LeftOutDecisions {

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Digest digest;
  private final Consumer<BiPredicate<String, String>> publish;

  /** All records, by persistence id. Each took a command of an operator, so they are few. */
  private Map<String, List<String>> viewsById = new ConcurrentHashMap<>();

  /**
   * @param publish takes a test of a persistence id and a view, which any thread may use
   */
  public LeftOutDecisions(
      ShardKeys keys,
      Overlay overlay,
      Digest digest,
      Consumer<BiPredicate<String, String>> publish) {
    this.keys = keys;
    this.overlay = overlay;
    this.digest = digest;
    this.publish = publish;
  }

  /** Takes the decisions that are stored. */
  void read() {
    Map<String, List<String>> stored = new ConcurrentHashMap<>();
    for (byte[] key : overlay.startingWith(KeysOfView.leftOut(keys, "")).keySet()) {
      stored.put(
          ShardKeys.idInState(key),
          overlay.get(key, LeftOutOf.parser()).orElseThrow().getViewsList());
    }
    viewsById = stored;
    publish.accept((id, view) -> stored.getOrDefault(id, List.of()).contains(view));
  }

  boolean isEmpty() {
    return viewsById.isEmpty();
  }

  boolean has(String persistenceId, String view) {
    return viewsOf(persistenceId).contains(view);
  }

  private List<String> viewsOf(String persistenceId) {
    return viewsById.getOrDefault(persistenceId, List.of());
  }

  void add(String persistenceId, String view) {
    if (!has(persistenceId, view)) {
      set(persistenceId, Stream.concat(viewsOf(persistenceId).stream(), Stream.of(view)).toList());
    }
  }

  void end(String persistenceId, String view) {
    if (has(persistenceId, view)) {
      set(persistenceId, viewsOf(persistenceId).stream().filter(it -> !it.equals(view)).toList());
    }
  }

  /** Replaces the decisions about an entity. */
  public void set(String persistenceId, List<String> views) {
    LeftOutOf record = LeftOutOf.newBuilder().addAllViews(views).build();
    byte[] key = KeysOfView.leftOut(keys, persistenceId);
    digest.add(record.toByteArray());
    overlay.put(key, record);
    viewsById.put(persistenceId, record.getViewsList());
  }

  void erase(String persistenceId) {
    if (viewsById.remove(persistenceId) != null) {
      overlay.delete(KeysOfView.leftOut(keys, persistenceId));
    }
  }
}
