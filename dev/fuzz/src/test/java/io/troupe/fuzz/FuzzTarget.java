package io.troupe.fuzz;

import com.sun.management.ThreadMXBean;
import io.troupe.actors.internal.wire.SerializerDecoder;
import io.troupe.persistence.DurableFileDecoder;
import io.troupe.persistence.commit.CommitLogDecoder;
import io.troupe.persistence.store.JournalRecordDecoder;
import io.troupe.sharding.internal.backup.format.BackupDecoder;
import io.troupe.sharding.internal.cluster.ring.RingStateDecoder;
import io.troupe.sharding.internal.entity.EntityMessageDecoder;
import io.troupe.sharding.internal.migration.export.ImportDecoder;
import io.troupe.sharding.internal.shard.machine.ShardSnapshotDecoder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

/** All decoders, and what is demanded of each. Jazzer calls the two public methods. */
public enum FuzzTarget {
  WIRE(SerializerDecoder::ofWire),
  LOG_EVENTS(SerializerDecoder::ofEvents),
  ENTITY_MESSAGES(EntityMessageDecoder::new),
  COMMIT_LOG(CommitLogDecoder::new),
  DURABLE_FILES(DurableFileDecoder::new),
  JOURNAL_RECORDS(JournalRecordDecoder::new),
  RING_STATE(RingStateDecoder::new),
  SHARD_SNAPSHOT(ShardSnapshotDecoder::new),
  BACKUP(BackupDecoder::new),
  IMPORT(ImportDecoder::new);

  /** A decoder may allocate its buffers, and so much for each byte of the input. */
  private static final long BUFFER_BYTES = 16 << 20;

  private static final long BYTES_PER_BYTE = 1_000;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static Decoder fuzzed;

  @SuppressWarnings("ImmutableEnumChecker") // a constructor has no state
  private final Supplier<Decoder> decoder;

  FuzzTarget(Supplier<Decoder> decoder) {
    this.decoder = decoder;
  }

  Decoder newDecoder() {
    return decoder.get();
  }

  /** Loads the decoder's classes, whose instrumentation would else use up the fuzzer's time. */
  public static void fuzzerInitialize(String[] name) throws IOException {
    fuzzed = valueOf(name[0]).newDecoder();
    for (byte[] seed : fuzzed.seeds()) {
      check(fuzzed, seed);
    }
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    check(fuzzed, input);
  }

  /** Measures twice, since the first time may load classes. */
  static void check(Decoder decoder, byte[] input) throws IOException {
    long limit = BUFFER_BYTES + BYTES_PER_BYTE * input.length;
    if (input.length > 0
        && allocation(decoder, input) > limit
        && allocation(decoder, input) > limit) {
      throw new AssertionError(input.length + " bytes made it allocate more than " + limit);
    }
  }

  private static long allocation(Decoder decoder, byte[] input) throws IOException {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    try {
      decoder.decode(input.clone());
    } catch (IOException | RuntimeException e) {
      if (decoder.declared().stream().noneMatch(type -> type.isInstance(e))) {
        throw e;
      }
    }
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }
}
