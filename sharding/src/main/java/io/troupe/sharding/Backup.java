package io.troupe.sharding;

import java.time.Instant;

/**
 * A complete backup: a full one, or an increment. A full backup and its increments are a chain.
 *
 * @param chain the name of its chain
 * @param number 0 for a full backup; an increment needs all lower numbers of its chain
 * @param store the time at which its cluster was bootstrapped, which identifies that cluster
 * @param time the moment that it holds, by the clock of the node that took it
 * @param shards the number of shards of its cluster
 * @param records the number of its own records, without those of earlier backups. Only the result
 *     of a restore counts those too. Each receipt of a key, each outbox message and each timer is a
 *     record
 * @param bytes the size of these records in the target
 */
public record Backup(
    String chain, int number, Instant store, Instant time, int shards, long records, long bytes) {

  /** Returns the name by which it is restored or verified, such as {@code CHAIN.0}. */
  public String id() {
    return chain + "." + number;
  }

  /** Returns whether it needs no other backup. */
  public boolean isFull() {
    return number == 0;
  }
}
