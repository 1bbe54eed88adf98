package io.troupe.management.internal.routes;

import io.troupe.management.spi.Problem;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.StorePresence;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/** The sharded store of an application, which may have none. Thread-safe. */
public final class Store {
  private final ActorSystem<?> system;
  private final boolean isConfigured;

  public Store(ActorSystem<?> system) {
    this.system = system;
    this.isConfigured = StorePresence.isConfigured(system.settings().config());
  }

  /**
   * Returns the store if it runs. Starts it if the configuration names it: a node must be able to
   * become ready before its first persistent actor. Do not call this while extensions are loaded.
   */
  public Optional<ShardingAdmin> find() {
    return isConfigured || StorePresence.isStarted(system)
        ? Optional.of(ShardingAdmin.get(system))
        : Optional.empty();
  }

  /** Returns the store, or ends the request with 404. */
  public ShardingAdmin admin() {
    return find()
        .orElseThrow(
            () ->
                new Problem(
                        404,
                        "No store",
                        "This application has not started Troupe's sharded store. Its groups are"
                            + " at /troupe/groups.")
                    .raised());
  }

  /** Returns the store, or ends the request with 503 while it does not know the placement. */
  public ShardingAdmin placed() {
    ShardingAdmin admin = admin();
    if (admin.health().isEmpty()) {
      throw new Problem(
              503,
              "Not founded",
              "Node %s does not know yet where the shards are. /troupe/ready says what it waits for."
                  .formatted(admin.self()))
          .raised();
    }
    return admin;
  }
}
