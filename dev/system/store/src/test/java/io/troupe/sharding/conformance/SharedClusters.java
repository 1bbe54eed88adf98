package io.troupe.sharding.conformance;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The clusters that all cases share. Each starts when the first case needs it. Thread-safe. */
final class SharedClusters implements AutoCloseable {
  private record Kind(boolean isTroupe, int nodes) {}

  private final Map<Kind, CompletableFuture<Contender>> started = new ConcurrentHashMap<>();

  Contender get(boolean isTroupe, int nodes) {
    return started
        .computeIfAbsent(
            new Kind(isTroupe, nodes),
            kind -> Cases.inThread(() -> new Contender(isTroupe, nodes, false, node -> "")))
        .join();
  }

  @Override
  public void close() {
    started.values().stream()
        .map(cluster -> cluster.thenAcceptAsync(Contender::close, end -> new Thread(end).start()))
        .toList()
        .forEach(CompletableFuture::join);
    started.clear();
  }
}
