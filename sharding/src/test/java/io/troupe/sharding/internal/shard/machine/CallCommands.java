package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.Commands.object;
import static io.troupe.sharding.internal.shard.machine.RowCommands.TIME;

import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.EndAttempts;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.store.Command;
import troupe.shaded.protobuf.ByteString;

/** Commands about calls. */
public final class CallCommands {
  private CallCommands() {}

  public static TimerChange call(String name, boolean awaitsOutcome) {
    TimerChange.Builder call = RowCommands.timer(name, TIME).toBuilder();
    call.getCallBuilder()
        .setKind("charge")
        .setKey("key of " + name)
        .setAwaitsOutcome(awaitsOutcome)
        .setTrace(ByteString.copyFromUtf8("a:b\n"));
    return call.build();
  }

  public static TimerChange giveUp(String name) {
    return TimerChange.newBuilder().setName(name).setGivesUp("enough").build();
  }

  public static Command outcome(DeliveryId call, String command) {
    EndAttempts.Builder attempts = EndAttempts.newBuilder();
    attempts.addOutcomesBuilder().setId(call).setCommand(object(command)).setTime(TIME + 7);
    return Command.newBuilder().setEndAttempts(attempts).build();
  }
}
