package io.troupe.simulator.actors;

import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.jspecify.annotations.Nullable;

/**
 * Changes, deletes and reads one durable state, each time from any node. Each revision that it
 * finds must come from a change that it made, and no change may count twice (I32, I33).
 */
final class StateWriter implements StoreClient {
  private static final long DELETED = 0;
  private static final long ANY_REVISION = 0;

  /** A change to {@code value}, which is the id of a payload or {@link #DELETED}. */
  private record Change(long revision, long value) {}

  private static final Change DELETE_NEWEST = new Change(ANY_REVISION, DELETED);

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final String name;

  /** The changes that may take effect once, at any time. */
  private final List<Change> open = new ArrayList<>();

  private Change known = new Change(0, DELETED);
  private boolean mustRead;

  /** Whether a {@link #DELETE_NEWEST} was acknowledged since the last read. */
  private boolean isDeleted;

  private @Nullable NodeProcess busyAt;
  private long successes;

  StateWriter(StoreSimulation world, String name, RandomGenerator random) {
    this.world = world;
    this.random = random;
    this.name = name;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public long successes() {
    return successes;
  }

  @Override
  public void relocate() {
    mustRead = true;
  }

  @Override
  @SuppressWarnings("deprecation") // applications still delete without a revision
  public void step() {
    if (busyAt != null && !busyAt.isOver()) {
      return;
    }
    NodeProcess process = world.anyProcess(random);
    ReplicatedStateStore store = storeAt(process);
    long next = known.revision() + 1;
    switch (mustRead ? 0 : random.nextInt(6)) {
      case 0 -> await(process, store.getObject(name), this::onRead);
      case 1 -> change(process, DELETE_NEWEST, store.deleteObject(name));
      case 2 -> change(process, new Change(next, DELETED), store.deleteObject(name, next));
      default -> {
        Change change = new Change(next, world.nextId());
        String payload = Payloads.draw(change.value(), 200, random);
        change(process, change, store.upsertObject(name, next, payload, ""));
      }
    }
  }

  /** Writes an empty state under the first of some new ids that belongs to a shard. */
  static CompletionStage<Done> writeTo(
      NodeProcess at, Shards shards, int shard, Supplier<String> ids) {
    String id =
        Stream.generate(ids).filter(it -> shards.numberOf(it) == shard).findAny().orElseThrow();
    return storeAt(at).upsertObject(id, 1, "", "");
  }

  static ReplicatedStateStore storeAt(NodeProcess process) {
    return DurableStateStoreRegistry.get(process.system())
        .getDurableStateStoreFor(ReplicatedStateStore.class, ReplicatedStateStore.IDENTIFIER);
  }

  private void change(NodeProcess process, Change change, CompletionStage<Done> done) {
    world.trace().record(process.node().value(), name + " changes", change);
    open.add(change);
    mustRead = true;
    await(
        process,
        done,
        acknowledged -> {
          world.written(process, name);
          world.countIf(change.value() == DELETED, StoreCase.STATE_DELETED);
          isDeleted = change.revision() == ANY_REVISION;
          if (!isDeleted) {
            known = change;
            mustRead = false;
          }
        });
  }

  private <T> void await(NodeProcess process, CompletionStage<T> result, Consumer<T> onSuccess) {
    busyAt = process;
    result.whenComplete((value, failure) -> {
      if (!process.isOver()) {
        busyAt = null;
        world.trace().record(process.node().value(), name + " is answered", "" + failure);
        if (failure == null) {
          successes++;
          onSuccess.accept(value);
        }
      }
    });
  }

  private void onRead(GetObjectResult<Object> result) {
    long value = result.value().map(state -> Payloads.idIn((String) state, world)).orElse(DELETED);
    Change found = new Change(result.revision(), value);
    if (found.revision() < known.revision() + (isDeleted ? 1 : 0)) {
      world.fail("I32", name + " is " + found + " after " + known + (isDeleted ? ", deleted" : ""));
    } else if (!isExplained(found)) {
      world.fail("I33", name + " is " + found + " after " + known + "; only open: " + open);
    }
    known = found;
    open.removeIf(
        change -> change.revision() != ANY_REVISION && change.revision() <= found.revision());
    mustRead = false;
    isDeleted = false;
  }

  /** Takes an open change for each revision between the known one and the one that was found. */
  private boolean isExplained(Change found) {
    if (found.revision() == known.revision()) {
      return found.equals(known);
    }
    boolean owesDeletion = isDeleted;
    for (long next = known.revision() + 1; next <= found.revision(); next++) {
      long revision = next;
      boolean isLast = revision == found.revision();
      if (open.stream().noneMatch(it -> isLast ? it.equals(found) : it.revision() == revision)) {
        if ((isLast && found.value() != DELETED) || !open.remove(DELETE_NEWEST)) {
          return false;
        }
        owesDeletion = false;
      }
    }
    return !owesDeletion || open.remove(DELETE_NEWEST);
  }
}
