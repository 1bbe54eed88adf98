package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.common.NodeRun;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.shard.machine.records.EntityTypes;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import java.util.HashMap;
import java.util.Map;
import troupe.shaded.protobuf.ByteString;

/**
 * Gives the rows of one write their seeds and keys. Only rows of one kind are counted together, so
 * a release that adds a mail to an event leaves the key of its charge as it is. The id of a
 * receiver and the name of a timer have no part in a seed, as they may be random.
 */
final class WriteSeeds {
  private final NodeRun run;
  private final ByteString cause;
  private final Map<String, Integer> counts = new HashMap<>();

  /**
   * @param cause the seed of the command; empty if that has come from outside
   */
  WriteSeeds(NodeRun run, ByteString cause) {
    this.run = run;
    this.cause = cause;
  }

  boolean hasCause() {
    return !cause.isEmpty();
  }

  String keyOfCall(String kind) {
    return hasCause() ? Seeds.asKey(next("call " + kind)) : run.newKey();
  }

  /** Call it once, when the write has all its sends and timers. */
  void addTo(Rows.Builder rows) {
    for (int i = 0; i < rows.getSendsCount(); i++) {
      NewSend send = rows.getSends(i);
      String type = EntityTypes.of(send.getReceiver());
      rows.setSends(i, send.toBuilder().setSeed(next("send " + type)));
    }
    for (int i = 0; i < rows.getTimersCount(); i++) {
      TimerChange timer = rows.getTimers(i);
      if (timer.hasCommand() && !timer.hasCall()) {
        rows.setTimers(i, timer.toBuilder().setSeed(next("timer")));
      }
    }
  }

  private ByteString next(String kind) {
    return hasCause()
        ? Seeds.derive(cause, kind, counts.merge(kind, 1, Integer::sum))
        : Seeds.fresh(run);
  }
}
