package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ReplicatedLease;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;

/**
 * Two owners on each node compete for one lease, and an operator tries to erase it. The lease must
 * never have two holders while clocks keep their speed (I50), and its tokens must only grow (I51).
 */
final class LeaseClients implements Workload {
  private static final String NAME = "contested";

  /** The default of {@code troupe.sharding.lease.heartbeat-timeout}. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final List<String> OWNERS = List.of("first", "second");

  /** All nodes use the same names for their owners. */
  private record Owner(NodeProcess process, String name) {
    Lease lease() {
      return LeaseProvider.get(process.system()).getLease(NAME, ReplicatedLease.CONFIG_PATH, name);
    }

    OptionalLong token() {
      return ReplicatedLease.fencingToken(process.system(), NAME, name);
    }

    @Override
    public String toString() {
      return name + " on " + process.node();
    }
  }

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final boolean keepsClocks;
  private final Set<Owner> busy = new HashSet<>();
  private final Set<Long> tokens = new HashSet<>();
  private long greatestToken;
  private boolean isReleased = true;

  /** While set, no owner releases the lease. */
  private boolean isKept;

  LeaseClients(StoreSimulation world) {
    this.world = world;
    this.random = world.stream("leases");
    this.keepsClocks = world.scenario().first().plan().keepsClocks();
  }

  @Override
  public void load(Duration length, int bursts) {
    world.spread(random, length, Math.min(length.toMillis() / 250, 300), this::operate);
  }

  private void operate(NodeProcess at) {
    requireOneHolder();
    Owner owner = new Owner(at, OWNERS.get(random.nextInt(OWNERS.size())));
    if (busy.add(owner)) {
      step(owner).whenComplete((done, failure) -> busy.remove(owner));
    }
  }

  @Override
  public void settle() {
    int before = tokens.size();
    world.insist(
        () -> operate(world.anyProcess(random)),
        () -> tokens.size() > before,
        () -> "nobody acquires the lease");
  }

  /** The messages of a holder's node arrive just when it stops trusting, or when the lease ends. */
  @Override
  public void exercise() {
    if (!world.has(Ingredient.OLD_MESSAGES)) {
      return;
    }
    for (Duration edge : List.of(OldMessages.trustIn(TIMEOUT), TIMEOUT)) {
      isKept = true;
      world.insist(
          () -> operate(world.anyProcess(random)),
          () -> !holders().isEmpty(),
          () -> "nobody acquires the lease");
      NodeId node = holders().get(0).process().node();
      world.pass(Duration.ofMillis(random.nextInt(4_000))); // with or without a heartbeat
      Duration age = world.evidence().store().leases().ageAt(NAME, node);
      OldMessages.hold(world, random, node, edge.minus(age));
      isKept = false;
      world.settle();
    }
  }

  private CompletionStage<?> step(Owner owner) {
    if (random.nextInt(50) == 0 && world.scenario().allowsErasuresUnderLoad()) {
      return erase(owner.process());
    } else if (isKept && owner.lease().checkLease()) {
      return CompletableFuture.completedStage(null);
    } else if (owner.lease().checkLease() || random.nextInt(10) == 0) {
      isReleased |= owner.lease().checkLease();
      return owner.lease().release();
    }
    long earlier = greatestToken;
    return owner
        .lease()
        .acquire(why -> onLost(owner))
        .whenComplete((isHeld, failure) -> {
          if (failure != null) {
            world.count(TransferCase.LEASE_NOT_ACQUIRED_IN_TIME);
          } else if (isHeld && !owner.process().isOver()) {
            owner.token().ifPresent(token -> onAcquired(owner, token, earlier));
          }
        });
  }

  /** Without load, the clocks may leap over a quiet time. */
  private void onLost(Owner owner) {
    world.count(TransferCase.LEASE_LOST);
    if (world.loadNanosLeft() > 0) {
      world.requireFault(owner + " loses the lease");
    }
  }

  /** A holder whose clock stands still may hear of its acquisition after its successor. */
  private void onAcquired(Owner owner, long token, long greatestBeforeCall) {
    world.trace().record(owner.process().node().value(), "lease", owner + " has " + token);
    long least = keepsClocks ? greatestToken : greatestBeforeCall;
    if (token <= least || !tokens.add(token)) {
      world.fail("I51", owner + " gets the token " + token + " after " + greatestToken);
    }
    greatestToken = Math.max(greatestToken, token);
    world.count(isReleased ? TransferCase.LEASE_HANDED_OVER : TransferCase.LEASE_TAKEN_OVER);
    isReleased = false;
    requireOneHolder();
  }

  /** Paused nodes count, too. */
  private List<Owner> holders() {
    return world.processes().stream()
        .flatMap(LeaseClients::ownersOn)
        .filter(owner -> owner.lease().checkLease())
        .toList();
  }

  private void requireOneHolder() {
    List<Owner> holders = holders();
    if (keepsClocks && holders.size() > 1) {
      world.fail("I50", "the lease is held by " + holders);
    } else if (keepsClocks) {
      holders.forEach(it ->
          world.evidence().store().leases().requireHeld(NAME, it.name(), it.process().node()));
    }
  }

  private static Stream<Owner> ownersOn(NodeProcess process) {
    return OWNERS.stream().map(name -> new Owner(process, name));
  }

  private CompletionStage<?> erase(NodeProcess process) {
    return process
        .admin()
        .erase("troupe-lease", NAME, progress -> {})
        .thenAccept(result -> {
          if (result instanceof AdminResult.Done) {
            world.fail("I50", "the lease was erased, so it is free whoever holds it");
          }
          world.count(TransferCase.LEASE_NOT_ERASED);
        });
  }
}
