package io.troupe.bench.events;

/**
 * The nodes of an application, and its store.
 *
 * @param standbys of PostgreSQL's primary server
 */
public record Deployment(Store store, int nodes, int standbys) {}
