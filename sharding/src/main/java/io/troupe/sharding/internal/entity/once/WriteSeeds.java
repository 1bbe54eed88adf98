package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import io.troupe.sharding.internal.shard.machine.rows.Seeds.Rule;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import troupe.shaded.protobuf.ByteString;

/**
 * Gives the rows of one write their seeds and keys, by the {@link Rule} of their chain.
 *
 * <p>A call or a timer goes by its name, and a send by its receiver, so no other row of the write
 * has a part in a seed. Only several sends to one receiver are counted, in their {@link
 * EffectOrder}. Older chains count all timers, all sends to one type, and all calls of one kind.
 */
final class WriteSeeds {

  private final NodeRun run;
  private final ByteString cause;
  private final Rule rule;
  private final Map<String, Integer> listedCalls = new HashMap<>();

  /** The commands and requests of the write, if their order counts. */
  private final Map<Serialized, Object> commands = new HashMap<>();

  /**
   * @param cause the seed of the command; empty if that has come from outside
   * @param ofNewChains the rule of the chains that a command from outside begins
   */
  WriteSeeds(NodeRun run, ByteString cause, Rule ofNewChains) {
    this.run = run;
    this.cause = cause;
    this.rule = cause.isEmpty() ? ofNewChains : Seeds.ruleOf(cause);
  }

  private boolean hasCause() {
    return !cause.isEmpty();
  }

  /** Returns a key that no other call has, and that {@link #addTo} may replace. */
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
    return rule != Rule.LISTED && hasCause();
  }

  /**
   * Call it once, when the write has all its sends, timers and calls.
   *
   * @throws IllegalArgumentException if only their places could tell two calls apart
   */
  void addTo(Rows.Builder rows) {
    if (rule == Rule.NAMED && hasCause()) {
      CallNames.require(rows);
    }
    Map<String, Integer> counts = new HashMap<>();
    for (int i :
        inOrder(rows.getSendsList(), it -> EffectOrder.ofSend(it, commandOf(it.getCommand())))) {
      NewSend send = rows.getSends(i);
      String to = rule == Rule.NAMED ? send.getReceiver() : EntityTypes.of(send.getReceiver());
      rows.setSends(i, send.toBuilder().setSeed(next(counts, "send " + to)));
    }
    for (int i : timersInOrder(rows.getTimersList())) {
      TimerChange timer = rows.getTimers(i);
      if (timer.hasCommand() && !timer.hasCall()) {
        rows.setTimers(i, timer.toBuilder().setSeed(seedOf(timer, "timer", counts)));
      } else if (timer.hasCall() && rule != Rule.LISTED) {
        Call call = timer.getCall();
        String kind = "call " + call.getKind();
        String key = hasCause() ? Seeds.asKey(seedOf(timer, kind, counts)) : call.getKey();
        rows.setTimers(i, withKey(timer, key));
      }
    }
  }

  private List<Integer> timersInOrder(List<TimerChange> timers) {
    return rule == Rule.NAMED
        ? IntStream.range(0, timers.size()).boxed().toList()
        : inOrder(timers, it -> EffectOrder.ofTimer(it, commandOf(it.getCommand())));
  }

  /** Of the timers and calls with one name, a shard keeps only the last. So none is counted. */
  private ByteString seedOf(TimerChange timer, String kind, Map<String, Integer> counts) {
    return rule == Rule.NAMED && hasCause()
        ? Seeds.derive(cause, kind + " " + CallNames.ownNameOf(timer), 0)
        : next(counts, kind);
  }

  /** A cancellation has no command, and gets no place. */
  private Object commandOf(Serialized serialized) {
    return commands.getOrDefault(serialized, "");
  }

  /** A call without a name of its own is named by its key. */
  private TimerChange.Builder withKey(TimerChange call, String key) {
    return call.toBuilder()
        .setName(CallNames.ownNameOf(call).isEmpty() ? key : call.getName())
        .setCall(call.getCall().toBuilder().setKey(key))
        .setSeed(Seeds.ofOutcome(key, rule));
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
        : Seeds.fresh(run, rule);
  }
}
