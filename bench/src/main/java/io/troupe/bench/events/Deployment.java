package io.troupe.bench.events;

/**
 * The nodes of an application, and its store.
 *
 * @param standbys of PostgreSQL's primary server
 * @param shards of Troupe, or of Cluster Sharding without a store
 */
public record Deployment(Store store, int nodes, int standbys, int shards) {
  public Deployment(Store store, int nodes, int standbys) {
    this(store, nodes, standbys, 31);
  }
}
