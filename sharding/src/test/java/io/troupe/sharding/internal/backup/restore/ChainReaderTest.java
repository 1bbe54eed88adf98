package io.troupe.sharding.internal.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.MemoryTarget;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Erased;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.backup.SavedBlock;
import io.troupe.sharding.internal.proto.store.EventBlock;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;

class ChainReaderTest {
  private static final long STORE = 1_800_000_000_000L;
  private static final Moment MOMENT = Moment.newBuilder().setMillis(STORE).setShards(1).build();

  private final MemoryTarget target = new MemoryTarget();
  private final Random random = new Random(1);

  /** An interrupted restore goes on at any node, and compares a checksum of all these bytes. */
  @Test
  void a_block_without_an_erased_id_has_the_same_bytes_with_and_without_native_lz4()
      throws IOException, InterruptedException {
    EventBlock stored = Packing.pack(IntStream.rangeClosed(1, 60).mapToObj(this::event).toList());

    EventBlock restored = restoredWithout("a|0", stored);

    assertThat(Packing.unpack(restored)).hasSize(40);
    LZ4Factory inJava = LZ4Factory.safeInstance();
    byte[] packed = restored.getPacked().toByteArray();
    byte[] clear = inJava.safeDecompressor().decompress(packed, restored.getClearBytes());
    assertThat(packed).isEqualTo(inJava.fastCompressor().compress(clear));
  }

  private PackedEvent event(int offset) {
    return PackedEvent.of(
        "a|" + offset % 3,
        EventRecord.newBuilder()
            .setOffset(offset)
            .setWriter(random.ints(30, 0, 20).boxed().toList().toString())
            .build());
  }

  private EventBlock restoredWithout(String erasedId, EventBlock block)
      throws IOException, InterruptedException {
    BackupWriter full = BackupWriter.full(target, STORE, random);
    full.useBlocks();
    full.add(BackupRecord.newBuilder().setBlock(SavedBlock.newBuilder().setBlock(block)).build());
    BackupWriter increment = BackupWriter.increment(target, full.complete(MOMENT), random);
    increment.useBlocks();
    increment.add(
        BackupRecord.newBuilder()
            .setErased(Erased.newBuilder().setHash(IdHashes.of(erasedId)))
            .build());

    List<BackupRecord> records = new ArrayList<>();
    ChainReader.of(new Catalog(target), increment.complete(MOMENT), LaterErasures.NONE, _ -> {})
        .readInto((record, _) -> records.add(record), /* keepsBlocks= */ true);
    return records.getFirst().getBlock().getBlock();
  }
}
