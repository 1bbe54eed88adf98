package io.troupe.sharding;

import static java.util.Objects.requireNonNull;

import io.troupe.sharding.internal.node.lease.LeaseOwner;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;

/**
 * Pekko's {@link Lease} on the replicated store. Get it from the {@code LeaseProvider} for Java or
 * for Scala, or name {@value #CONFIG_PATH} in a {@code use-lease} setting of Pekko:
 *
 * <pre>{@code
 * Lease lease = LeaseProvider.get(system).getLease("billing", ReplicatedLease.CONFIG_PATH, owner);
 * }</pre>
 *
 * <p>{@link #checkLease} is true for at most one owner at a time, as long as the monotonic clocks
 * of the nodes keep their speed to within 10%. A holder can be paused right after that check, so
 * give its {@link #fencingToken} to whatever the lease protects.
 *
 * <p>Stages complete, and callbacks run, on {@code troupe.sharding.plugin-dispatcher}. Thread-safe.
 */
public final class ReplicatedLease extends Lease {
  /** The section of the configuration with the default settings. */
  public static final String CONFIG_PATH = "troupe.sharding.lease";

  private final LeaseSettings settings;
  private final LeaseOwner owner;

  /**
   * Makes a lease for Pekko's {@code LeaseProvider}, and starts the store on this node.
   *
   * @throws IllegalArgumentException if a name is blank or longer than 1 KiB, or a time is not
   *     between 10 ms and a day
   */
  public ReplicatedLease(LeaseSettings settings, ExtendedActorSystem system) {
    this.settings = settings;
    this.owner = new LeaseOwner(Adapter.toTyped(system), settings);
  }

  /**
   * Returns the fencing token of a lease from {@value #CONFIG_PATH}, or empty unless that owner
   * holds it on this node. The token stays the same until the lease is released or lost. Each later
   * acquisition, by any owner, has a greater token, whatever the clocks say. That holds across a
   * restore, unless a time of day was wrong by more than a day after the backup.
   */
  public static OptionalLong fencingToken(
      ClassicActorSystemProvider system, String leaseName, String ownerName) {
    return fencingToken(system, leaseName, CONFIG_PATH, ownerName);
  }

  /**
   * Returns the fencing token of a lease that has a section of its own in the configuration.
   *
   * @throws IllegalArgumentException if that section names another {@code lease-class}
   */
  public static OptionalLong fencingToken(
      ClassicActorSystemProvider system, String leaseName, String configPath, String ownerName) {
    requireNonNull(system, "system");
    requireNonNull(leaseName, "leaseName");
    requireNonNull(configPath, "configPath");
    requireNonNull(ownerName, "ownerName");
    if (LeaseProvider.get(system).getLease(leaseName, configPath, ownerName)
        instanceof ReplicatedLease lease) {
      return lease.owner.token();
    }
    throw new IllegalArgumentException(
        "the leases of %s have no fencing token: set %s = ${%s}"
            .formatted(configPath, configPath, CONFIG_PATH));
  }

  @Override
  public LeaseSettings getSettings() {
    return settings;
  }

  /**
   * Acquires the lease if it is free, or if the store has seen it without a heartbeat for the
   * holder's {@code heartbeat-timeout}. Otherwise the result is false; it does not wait.
   *
   * <p>Fails with {@code LeaseTimeoutException} after {@code lease-operation-timeout}. This owner
   * then does not hold the lease, even if its write is stored later.
   */
  @Override
  public CompletionStage<Boolean> acquire() {
    return owner.acquire(Optional.empty());
  }

  /**
   * Acquires the lease as {@link #acquire()} does.
   *
   * @param leaseLostCallback is called once if the lease is lost, and not for a release. It takes
   *     the place of an earlier callback
   */
  @Override
  public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> leaseLostCallback) {
    return owner.acquire(Optional.of(leaseLostCallback));
  }

  /**
   * Gives the lease up at once. The result is true when the store does not name this owner any
   * more. After any other result, the lease is free when its timeout has passed.
   */
  @Override
  public CompletionStage<Boolean> release() {
    return owner.release();
  }

  /** Returns whether this owner holds the lease now. It only reads this node's clock. */
  @Override
  public boolean checkLease() {
    return owner.token().isPresent();
  }
}
