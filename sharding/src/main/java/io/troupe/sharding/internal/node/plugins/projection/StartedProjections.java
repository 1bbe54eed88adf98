package io.troupe.sharding.internal.node.plugins.projection;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * The projections that the application has started on this node, so that a test's clock waits also
 * for workers of which the store knows nothing yet. Thread-safe.
 */
public final class StartedProjections implements Extension {
  private static final ExtensionId<StartedProjections> ID =
      new ExtensionId<>() {
        @Override
        public StartedProjections createExtension(ActorSystem<?> system) {
          return new StartedProjections();
        }
      };

  /** One of a fixed number of workers. */
  public record Worker(String name, int number) {}

  /** A projection that runs here, and tells whether its handler is behind the stored offset. */
  public record Run(Slot slot, BooleanSupplier isHandling) {}

  private final Set<String> bySlices = ConcurrentHashMap.newKeySet();
  private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
  private final Map<Worker, Slot> slots = new ConcurrentHashMap<>();
  private final Set<Run> runs = ConcurrentHashMap.newKeySet();

  private StartedProjections() {}

  public static StartedProjections get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  public void addBySlices(String name) {
    bySlices.add(name);
  }

  public void add(Worker worker) {
    workers.add(worker);
  }

  /** Notes the slot of a worker that has started on this node, or has failed to. */
  public void put(Worker worker, Slot slot) {
    slots.put(worker, slot);
  }

  /** Notes a projection until the result is called. */
  public Runnable add(Run run) {
    runs.add(run);
    return () -> runs.remove(run);
  }

  /** Returns the names of the projections whose slots follow from their stored ranges. */
  public Set<String> bySlices() {
    return Set.copyOf(bySlices);
  }

  public Set<Worker> workers() {
    return Set.copyOf(workers);
  }

  public Map<Worker, Slot> slots() {
    return Map.copyOf(slots);
  }

  public List<Run> runs() {
    return List.copyOf(runs);
  }
}
