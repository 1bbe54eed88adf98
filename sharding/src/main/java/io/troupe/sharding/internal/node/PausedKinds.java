package io.troupe.sharding.internal.node;

import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.cluster.health.HealthMonitor;
import io.troupe.sharding.internal.proto.rows.CallsOfKind;
import io.troupe.sharding.internal.proto.rows.PausedCalls;
import io.troupe.sharding.internal.proto.rows.StoredCalls;
import io.troupe.sharding.internal.shard.machine.rows.CallKinds;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says in health which kinds of call are paused, so that nobody forgets to resume them. */
public final class PausedKinds {
  /** Begins the entity type as which a node reports a kind of call that it serves. */
  public static final String TYPE_PREFIX = "call:";

  private PausedKinds() {}

  /** Returns the kinds of call that the reachable nodes serve. */
  public static Set<String> served(HealthMonitor health) {
    return health.candidates().values().stream()
        .flatMap(node -> node.types().stream())
        .filter(type -> type.startsWith(TYPE_PREFIX))
        .map(type -> type.substring(TYPE_PREFIX.length()))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Shards differ only while an operator's change is under way, or after it was interrupted. */
  static List<Finding> problems(List<StoredCalls> shards, Supplier<Set<String>> served) {
    return shards.stream()
        .filter(shard -> shard.getPaused().getAll() || shard.getPaused().getExceptionsCount() > 0)
        .flatMap(shard ->
            shard.getPaused().getExceptionsList().contains(CallKinds.RESTORED)
                ? afterRestore(shard, served.get())
                : Stream.of(describe(shard.getPaused())))
        .distinct()
        .limit(3)
        .toList();
  }

  /**
   * A restore's pause counts while it holds back a kind that is served or waits. So an application
   * without calls hears of the pause when it gets its first kind.
   */
  private static Stream<Finding> afterRestore(StoredCalls shard, Set<String> served) {
    return Stream.concat(served.stream(), shard.getKindsList().stream().map(CallsOfKind::getKind))
        .filter(kind -> CallKinds.isPaused(shard.getPaused(), kind))
        .limit(1)
        .map(_ ->
            FindingCode.RESTORED_CALLS_PAUSED.of(
                "this store was restored from a backup, so " + allPaused(shard.getPaused()),
                "if it is the production store, run `troupe calls resume --all`. For a trial,"
                    + " `troupe calls pause --all` keeps them paused"));
  }

  private static Finding describe(PausedCalls paused) {
    return paused.getAll()
        ? FindingCode.CALLS_PAUSED.of(
            allPaused(paused), "`troupe calls resume --all` lets them go on")
        : FindingCode.CALLS_PAUSED.of(
            "calls of %s are paused".formatted(String.join(", ", CallKinds.namedIn(paused))),
            "`troupe calls resume KIND` lets them go on");
  }

  private static String allPaused(PausedCalls paused) {
    String named = String.join(", ", CallKinds.namedIn(paused));
    return "all calls are paused" + (named.isEmpty() ? "" : ", except for " + named);
  }
}
