package io.troupe.sharding.internal.entity.views;

import io.troupe.persistence.Printable;
import io.troupe.sharding.View;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.base.ViewSettings;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.plugins.ReadOnlyStores;
import io.troupe.sharding.internal.shard.client.ConcurrencyLimit;
import io.troupe.sharding.ring.Finding;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/** The views that the types of a node declare, with their builders. Thread-safe. */
public final class NodeViews {

  private final ActorSystem<?> system;
  private final Steps steps;
  private final Executor usersCode;
  private final ViewReads reads;
  private final ConcurrencyLimit recoveries;
  private final Map<String, RecoveredRows> types = new ConcurrentSkipListMap<>();
  private final LeaderWork work;
  private final AtomicLong lastStartNanos = new AtomicLong();
  private final ViewFindings findings = new ViewFindings();
  private @Nullable ReadOnlyStores stores;

  public NodeViews(ActorSystem<?> system, ShardAccess access) {
    ViewSettings settings = ViewSettings.read(system.settings().config());
    this.steps = Steps.of(system);
    this.system = system;
    this.usersCode = system.dispatchers().lookup(ShardingDispatcher.USERS_CODE);
    this.reads = new ViewReads(system, access);
    this.recoveries = new ConcurrencyLimit(settings.recoveriesAtOnce(), steps.executor());
    ViewBuilder.Setup setup =
        new ViewBuilder.Setup(
            steps, reads, types, settings.dropAfter(), lastStartNanos::get, findings);
    this.work = access.leaderWork();
    work.add(lead -> new ViewBuilder(lead, setup));
  }

  /**
   * Checks that the views of a type fit those of the types that were started before.
   *
   * @throws IllegalArgumentException if they do not
   */
  public void check(String type, List<View<?>> views) {
    int count = views.size();
    for (RecoveredRows other : types.values()) {
      count += other.views().views().size();
      for (View<?> view : views) {
        requireSame(view, other.views(), "the type " + Printable.of(type) + " cannot declare");
        requireCommonVersion(view.name(), type, views, other.views());
      }
    }
    if (count > ViewLimits.MAX_VIEWS) {
      throw new IllegalArgumentException(
          "with the type %s there would be %d views, and at most %d are kept: let one view serve several queries, with a first part of its keys for each"
              .formatted(Printable.of(type), count, ViewLimits.MAX_VIEWS));
    }
  }

  /** A type that was left at the old version would be missing from the new one, in silence. */
  private static void requireCommonVersion(
      String name, String type, List<View<?>> views, TypeViews other) {
    List<Integer> own = versionsOf(name, views);
    List<Integer> others = versionsOf(name, other.views());
    if (!others.isEmpty() && Collections.disjoint(own, others)) {
      throw new IllegalArgumentException(
          "the type %s declares the view %s in the versions %s, and the type %s in %s: use one View for both, or two names"
              .formatted(Printable.of(type), name, own, Printable.of(other.type()), others));
    }
  }

  private static List<Integer> versionsOf(String name, List<View<?>> views) {
    return views.stream().filter(it -> it.name().equals(name)).map(View::version).toList();
  }

  private static void requireSame(View<?> view, TypeViews type, String refusal) {
    for (View<?> declared : type.views()) {
      if (ViewNames.of(declared).equals(ViewNames.of(view)) && !declared.equals(view)) {
        throw new IllegalArgumentException(
            "%s the view %s with values of %s, as the type %s declares it with values of %s: use one View for both, or two names"
                .formatted(
                    refusal,
                    ViewNames.of(view),
                    view.valueClass().getName(),
                    Printable.of(type.type()),
                    declared.valueClass().getName()));
      }
    }
  }

  /**
   * Has the views of a type built in the shards that this node leads.
   *
   * @param behaviors makes the behavior of an entity id, without its effects
   */
  public synchronized void add(TypeViews type, Function<String, Behavior<?>> behaviors) {
    if (type.views().isEmpty()) {
      return;
    } else if (stores == null) {
      stores = ReadOnlyStores.ofEntities(system.classicSystem());
    }
    lastStartNanos.set(steps.nowNanos());
    types.put(
        type.type(),
        new RecoveredRows(system, type, behaviors, stores, recoveries, steps.pace(), usersCode));
    work.wakeAll();
  }

  /**
   * Returns the names of the types that declare a view.
   *
   * @throws IllegalStateException if there is none
   * @throws IllegalArgumentException if they declare it with another class of values
   */
  public List<String> typesOf(View<?> view) {
    types.values().forEach(type -> requireSame(view, type.views(), "nobody can read"));
    List<String> names = typesOf(ViewNames.of(view));
    if (names.isEmpty()) {
      throw new IllegalStateException(
          "this node has started no type with the view %s: add it with DurableEffects.view, and call init first"
              .formatted(ViewNames.of(view)));
    }
    return names;
  }

  /** Returns the names of the types that declare a view with this name. */
  public List<String> typesOf(String view) {
    return types.values().stream()
        .map(RecoveredRows::views)
        .filter(type -> type.names().contains(view))
        .map(TypeViews::type)
        .toList();
  }

  /** Returns for the name of each declared view the names of its types. */
  public Map<String, List<String>> typesByView() {
    return types.values().stream()
        .flatMap(type -> type.views().names().stream())
        .distinct()
        .collect(Collectors.toMap(name -> name, name -> typesOf(name)));
  }

  /** Returns the lines for this node's health. */
  public List<Finding> problems() {
    return findings.problems();
  }

  public ViewReads reads() {
    return reads;
  }
}
