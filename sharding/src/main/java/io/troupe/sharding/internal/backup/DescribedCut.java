package io.troupe.sharding.internal.backup;

import io.troupe.sharding.internal.backup.cut.Cut;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A cut that is a base, with the summaries of its shards.
 *
 * @param summaries by shard
 */
record DescribedCut(Cut cut, List<ShardSummary> summaries) {

  CutPosition position() {
    return CutPosition.newBuilder()
        .setCut(cut.id())
        .addAllGenerations(summaries.stream().map(ShardSummary::getGeneration).toList())
        .build();
  }

  /** Returns how many cuts of backups a shard has seen. The rounds of a migration do not count. */
  long bases(int shard) {
    return summaries.get(shard).getGeneration() - summaries.get(shard).getRounds();
  }

  /** Returns the most of any shard. */
  long bases() {
    return IntStream.range(0, summaries.size()).mapToLong(this::bases).max().orElse(0);
  }

  Moment moment() {
    Moment.Builder moment = Moment.newBuilder().setMillis(cut.millis()).setShards(cut.shards());
    for (ShardSummary shard : summaries) {
      moment.setPassedOffset(Math.max(moment.getPassedOffset(), shard.getPassedOffset()));
      moment.setClockShift(Math.max(moment.getClockShift(), shard.getClockShift()));
    }
    return moment.setPosition(position().toByteString()).build();
  }

  /** Returns numbers that no other cut gives. */
  RandomGenerator random() {
    return new SplittableRandom(cut.id());
  }
}
