package io.troupe.sharding;

import static io.troupe.sharding.internal.shard.machine.RowCommands.delivered;
import static io.troupe.sharding.internal.shard.machine.RowCommands.given;
import static io.troupe.sharding.internal.shard.machine.RowCommands.keyed;
import static io.troupe.sharding.internal.shard.machine.RowCommands.received;
import static io.troupe.sharding.internal.shard.machine.RowCommands.rows;
import static io.troupe.sharding.internal.shard.machine.RowCommands.send;
import static io.troupe.sharding.internal.shard.machine.RowCommands.writeRows;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.rows.DueDeliveries;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.RowCommands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A running node lets receipts expire. {@code ReceiptExpiryTest} has the rules, in virtual time.
 */
@Tag("soak")
class ExpiryInRealTimeTest {
  private static final String ANNA = "Account|anna";
  private static final String BOB = "Account|bob";

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void receipts_go_after_ten_minutes_and_their_send_does_not_count_again(@TempDir Path directory) {
    try (Rig cluster = Rig.of(1, directory).start()) {
      Shards shards = get(StoreNode.get(cluster.system("node-1")).shards().open());
      Shard sender = shards.of(ANNA);
      Shard receiver = shards.of(BOB);
      long beginNanos = System.nanoTime();
      get(sender.write(writeRows(ANNA, rows().addSends(send(BOB, "command")))));
      Query.Builder first = RowCommands.readDue(DueOrder.UNTRIED, Long.MAX_VALUE);
      DueDeliveries due = get(sender.readRows(first)).getDue();
      Command arrival =
          writeRows(
              BOB, received(due.getDeliveries(0).getId(), shards.all().size(), due.getPassed(), 0));
      get(receiver.write(arrival));
      get(receiver.write(writeRows(BOB, keyed(given("key"), 0))));
      get(sender.write(delivered(due.getDeliveriesList())));
      until("both have a receipt", () -> receiver.link().receipts().count() == 2);

      until(
          "the receipts expire",
          Duration.ofMinutes(15),
          () -> Optional.of(receiver.link().receipts()).filter(stored -> stored.count() == 0));

      assertThat(Duration.ofNanos(System.nanoTime() - beginNanos))
          .isGreaterThan(RowLimits.SHORT_RETENTION);
      assertThat(get(receiver.write(arrival)).getRefused().getMessage()).contains("long ago");
    }
  }
}
