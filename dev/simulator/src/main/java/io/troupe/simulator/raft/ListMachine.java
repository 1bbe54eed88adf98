package io.troupe.simulator.raft;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.simulator.Mix;
import io.troupe.simulator.group.Registers;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.random.RandomGenerator;

/**
 * A state machine that tells everything: a digest of all commands in order, the ids of the
 * proposals applied, and how far it has come. Each proposal's commands begin with its id. To its
 * clients it is a few {@link Registers}: each proposal puts its id into one of them.
 */
final class ListMachine {
  private static final int REGISTERS = 4;

  /** Makes snapshots large enough to travel in several chunks. */
  private static final int FILLER_BYTES = 500;

  /**
   * The most random bytes that are added, so that snapshots of equal states have different bytes.
   */
  private static final int MORE_FILLER_BYTES = 200;

  private long index;
  private long digest;
  private BitSet ids = new BitSet();
  private final long[] registers = new long[REGISTERS];

  /** Returns the register that the operation {@code id} is about. */
  static int keyOf(long id) {
    return (int) (id % REGISTERS);
  }

  long index() {
    return index;
  }

  /** Returns a digest of all commands in order, and of the ids. */
  long digest() {
    return Mix.mix(digest, ids.hashCode());
  }

  /** Returns the commands of proposal {@code id}, {@code size} bytes long, at least 8. */
  static Bytes commands(long id, int size) {
    byte[] bytes = new byte[size];
    ByteBuffer.wrap(bytes).putLong(id);
    Arrays.fill(bytes, Long.BYTES, size, (byte) id);
    return Bytes.wrap(bytes);
  }

  /** Returns the proposal whose commands {@code frame} carries. */
  static long proposalOf(Frame frame) {
    return frame.commands().asReadOnlyBuffer().getLong();
  }

  /** Returns the id in register {@code key}; 0 at first. */
  long read(int key) {
    return registers[key];
  }

  /** Answers what was in the register that the frame's proposal changed; 0 if it has none. */
  long apply(Frame frame) {
    index = frame.lastIndex();
    if (frame.kind() != Frame.Kind.COMMANDS) {
      return 0;
    }
    long id = proposalOf(frame);
    ids.set((int) id);
    digest = Mix.mix(Mix.mix(digest, frame.count()), frame.commands().hashCode());
    long before = registers[keyOf(id)];
    registers[keyOf(id)] = id;
    return before;
  }

  /** Writes the state in one of many ways, as real machines may (R37). */
  Bytes snapshot(RandomGenerator way) {
    byte[] set = ids.toByteArray();
    int filler = FILLER_BYTES + way.nextInt(MORE_FILLER_BYTES);
    ByteBuffer bytes = ByteBuffer.allocate((3 + REGISTERS) * Long.BYTES + filler + set.length);
    bytes.putLong(index).putLong(digest).putLong(filler);
    for (long register : registers) {
      bytes.putLong(register);
    }
    for (int i = 0; i < filler; i++) {
      bytes.put((byte) (digest >>> (i % 8 * 8)));
    }
    bytes.put(set);
    return Bytes.wrap(bytes.array());
  }

  void restore(Bytes snapshot) {
    ByteBuffer bytes = snapshot.asReadOnlyBuffer();
    index = bytes.getLong();
    digest = bytes.getLong();
    int filler = (int) bytes.getLong();
    for (int key = 0; key < REGISTERS; key++) {
      registers[key] = bytes.getLong();
    }
    // A snapshot that was put together of two may end before.
    bytes.position(Math.min(bytes.position() + filler, bytes.limit()));
    ids = BitSet.valueOf(bytes);
  }
}
