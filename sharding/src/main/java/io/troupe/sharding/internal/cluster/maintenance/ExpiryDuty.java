package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Drives the {@link ReceiptExpiry} of a shard that this node leads. A test's clock is never ahead,
 * so under that clock a receipt needs no age by the monotonic one.
 */
final class ExpiryDuty implements LeaderWork.Duty {
  private final LeaderWork.Lead lead;
  private final AgedOffsets trusted = new AgedOffsets();
  private final ReceiptExpiry expiry;

  ExpiryDuty(
      LeaderWork.Lead lead,
      List<Shard> shards,
      NodeRun run,
      AgedOffsets measured,
      Supplier<CompletionStage<Long>> passedMillis) {
    Shard shard = lead.shard();
    this.lead = lead;
    this.expiry =
        new ReceiptExpiry(
            new ReceiptExpiry.Setup(
                shard.number(),
                run.clock(),
                run::currentMillis,
                shard.link()::receipts,
                run.hasTestClock() ? trusted : measured,
                (number, query) ->
                    query.hasExpiring()
                        ? shard.pace().run(BackgroundWork.EXPIRY, () -> shard.readRows(query))
                        : shards.get(number).readRows(query),
                command -> shard.pace().run(BackgroundWork.EXPIRY, () -> shard.write(command)),
                passedMillis,
                lead));
  }

  @Override
  public void advance() {
    lead.wakeWithin(expiry.tick().toNanos());
  }

  @Override
  public Rest hurry() {
    trusted.trust(lead.shard().link().receipts().newestOffset());
    return expiry.hurry() ? Rest.BUSY : Rest.IDLE;
  }
}
