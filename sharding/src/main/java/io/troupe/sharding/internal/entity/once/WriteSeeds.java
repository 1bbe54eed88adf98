package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.shard.machine.records.EntityTypes;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import troupe.shaded.protobuf.ByteString;

/**
 * Gives the rows of one write their seeds and keys. Only rows of one kind are counted together, so
 * a release that adds a mail to an event leaves the key of its charge as it is. The id of a
 * receiver and the name of a timer have no part in a seed, as they may be random. The rows of a
 * kind are counted in the order of {@link EffectOrder}, if the seed of their cause says so.
 */
final class WriteSeeds {

  private final NodeRun run;
  private final ByteString cause;
  private final boolean isSorted;
  private final Map<String, Integer> listedCalls = new HashMap<>();

  /** The commands and requests of the write, if their order counts. */
  private final Map<Serialized, Object> commands = new HashMap<>();

  /**
   * @param cause the seed of the command; empty if that has come from outside
   */
  WriteSeeds(NodeRun run, ByteString cause) {
    this.run = run;
    this.cause = cause;
    this.isSorted = cause.isEmpty() || Seeds.isSorted(cause);
  }

  private boolean hasCause() {
    return !cause.isEmpty();
  }

  /** Returns a key that {@link #addTo} may exchange with that of another call of this kind. */
  String keyOfCall(String kind) {
    return hasCause() ? Seeds.asKey(next(listedCalls, "call " + kind)) : run.newKey();
  }

  /** Notes the command or the request of a row, and returns its serialized form. */
  Serialized note(Object command, Serialized serialized) {
    if (sortsRows()) {
      commands.putIfAbsent(serialized, command);
    }
    return serialized;
  }

  private boolean sortsRows() {
    return isSorted && hasCause();
  }

  /** Call it once, when the write has all its sends, timers and calls. */
  void addTo(Rows.Builder rows) {
    Map<String, Integer> counts = new HashMap<>();
    for (int i :
        inOrder(rows.getSendsList(), it -> EffectOrder.ofSend(it, commandOf(it.getCommand())))) {
      NewSend send = rows.getSends(i);
      String type = EntityTypes.of(send.getReceiver());
      rows.setSends(i, send.toBuilder().setSeed(next(counts, "send " + type)));
    }
    for (int i :
        inOrder(rows.getTimersList(), it -> EffectOrder.ofTimer(it, commandOf(it.getCommand())))) {
      TimerChange timer = rows.getTimers(i);
      if (timer.hasCommand() && !timer.hasCall()) {
        rows.setTimers(i, timer.toBuilder().setSeed(next(counts, "timer")));
      } else if (timer.hasCall() && isSorted) {
        Call call = timer.getCall();
        String kind = "call " + call.getKind();
        rows.setTimers(
            i, withKey(timer, hasCause() ? Seeds.asKey(next(counts, kind)) : call.getKey()));
      }
    }
  }

  /** A cancellation has no command, and gets no place. */
  private Object commandOf(Serialized serialized) {
    return commands.getOrDefault(serialized, "");
  }

  /** A call without a name of its own is named by its key. */
  private static TimerChange.Builder withKey(TimerChange call, String key) {
    return call.toBuilder()
        .setName(call.getName().equals(call.getCall().getKey()) ? key : call.getName())
        .setCall(call.getCall().toBuilder().setKey(key))
        .setSeed(Seeds.ofOutcome(key, true));
  }

  /** Returns the indexes of rows in the order in which they are counted. */
  private <R> List<Integer> inOrder(List<R> rows, Function<R, EffectOrder> order) {
    Stream<Integer> indexes = IntStream.range(0, rows.size()).boxed();
    if (!sortsRows() || rows.size() < 2) {
      return indexes.toList();
    }
    List<EffectOrder> places = rows.stream().map(order).toList();
    return indexes.sorted(Comparator.comparing(places::get, EffectOrder.ASCENDING)).toList();
  }

  private ByteString next(Map<String, Integer> counts, String kind) {
    return hasCause()
        ? Seeds.derive(cause, kind, counts.merge(kind, 1, Integer::sum))
        : Seeds.fresh(run);
  }
}
