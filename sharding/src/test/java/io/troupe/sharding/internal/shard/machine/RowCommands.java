package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.Commands.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DropDelivery;
import io.troupe.sharding.internal.proto.rows.DueDeliveries;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.EndAttempts;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.FailedAttempt;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.ReadDeliveries;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.rows.ReadKeys;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.rows.WriteRows;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Commands and queries about rows. */
public final class RowCommands {
  /** The time of all writes, in milliseconds since 1970. */
  public static final long TIME = 1_800_000_000_000L;

  private RowCommands() {}

  public static Rows.Builder rows() {
    return Rows.newBuilder().setTime(TIME);
  }

  public static CommandKey given(String key) {
    return CommandKey.newBuilder().setGiven(key).build();
  }

  /** Returns the key of the command of a send or a timer. */
  public static CommandKey keyOf(DeliveryId id) {
    CommandKey.Builder key = CommandKey.newBuilder();
    if (id.hasTimer()) {
      key.getTimerBuilder().setName(id.getTimer()).setNumber(id.getNumber());
    } else {
      key.getSendBuilder().setSender(id.getPersistenceId()).setNumber(id.getNumber());
    }
    return key.build();
  }

  public static Rows.Builder keyed(CommandKey key, long expires) {
    return rows()
        .setKey(key)
        .setReceipt(Receipt.newBuilder().setExpires(expires).setReply(object("reply")));
  }

  /** The rows of a send's command, which a read at an offset has shown as waiting. */
  public static Rows.Builder received(DeliveryId send, int shards, long passed, long expires) {
    int shard = KeySpace.of(shards).shardOf(send.getPersistenceId().getBytes(UTF_8));
    return keyed(keyOf(send), expires)
        .setSeen(SendSeen.newBuilder().setShard(shard).setPassed(passed));
  }

  public static NewSend send(String receiver, String command) {
    return NewSend.newBuilder().setReceiver(receiver).setCommand(object(command)).build();
  }

  public static TimerChange timer(String name, long due) {
    return TimerChange.newBuilder().setName(name).setDue(due).setCommand(object(name)).build();
  }

  public static TimerChange cancel(String name) {
    return TimerChange.newBuilder().setName(name).build();
  }

  /** Adds rows to an append or a change of a state. */
  public static Command with(Command write, Rows.Builder rows) {
    Command.Builder with = write.toBuilder();
    if (write.hasAppend()) {
      with.getAppendBuilder().setRows(rows);
    } else {
      with.getChangeStateBuilder().setRows(rows);
    }
    return with.build();
  }

  public static Command writeRows(String id, Rows.Builder rows) {
    return writeRows(id, 1, 1, rows);
  }

  public static Command writeRows(String id, long run, long term, Rows.Builder rows) {
    return Command.newBuilder()
        .setWriteRows(
            WriteRows.newBuilder().setPersistenceId(id).setRun(run).setTerm(term).setRows(rows))
        .build();
  }

  public static Command delivered(List<Delivery> sends) {
    EndAttempts.Builder attempts = EndAttempts.newBuilder();
    sends.forEach(send -> attempts.addDelivered(send.getId()));
    return Command.newBuilder().setEndAttempts(attempts).build();
  }

  public static Command failed(DeliveryId id, long nextAttempt, String why) {
    FailedAttempt.Builder attempt =
        FailedAttempt.newBuilder().setId(id).setNextAttempt(nextAttempt).setWhy(why);
    return Command.newBuilder().setEndAttempts(EndAttempts.newBuilder().addFailed(attempt)).build();
  }

  public static Command drop(DeliveryId id) {
    return Command.newBuilder()
        .setDropDelivery(
            DropDelivery.newBuilder()
                .setPersistenceId(id.getPersistenceId())
                .setNumber(id.getNumber()))
        .build();
  }

  /** Returns the query for the first page of an index, up to a time. */
  public static Query.Builder readDue(DueOrder index, long now) {
    ReadDue.Builder due = ReadDue.newBuilder().setNow(now).setLimit(2_000);
    due.getRangeBuilder().setIndex(index);
    return Query.newBuilder().setDue(due);
  }

  /** Returns the first page of an index, up to a time. */
  public static DueDeliveries due(OneShard shard, DueOrder index, long now) {
    return shard.machine().query(readDue(index, now).build()).getDue();
  }

  /**
   * Returns the untried deliveries, which are due at any time, and then the others that are due.
   */
  public static List<Delivery> due(OneShard shard, long now) {
    return Stream.of(due(shard, DueOrder.UNTRIED, Long.MAX_VALUE), due(shard, DueOrder.TIMED, now))
        .flatMap(page -> page.getDeliveriesList().stream())
        .toList();
  }

  public static KeyState stateOf(OneShard shard, String id, CommandKey key) {
    ReadKeys.Builder keys =
        ReadKeys.newBuilder().addKeys(EntityKey.newBuilder().setPersistenceId(id).setKey(key));
    return shard.machine().query(Query.newBuilder().setKeys(keys).build()).getKeys().getStates(0);
  }

  /** Returns all sends and timers of an id, page by page. */
  public static List<Delivery> deliveriesOf(OneShard shard, String id) {
    List<Delivery> all = new ArrayList<>();
    ReadDeliveries.Builder query = ReadDeliveries.newBuilder().setPersistenceId(id);
    while (true) {
      Deliveries page =
          shard.machine().query(Query.newBuilder().setDeliveries(query).build()).getDeliveries();
      all.addAll(page.getDeliveriesList());
      if (page.getIsEnd()) {
        return all;
      }
      query.setAfter(all.get(all.size() - 1).getId());
    }
  }
}
