package io.troupe.bench.jgroups;

import io.troupe.bench.group.AppliedValues;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jgroups.raft.StateMachine;

/** Applies entries one by one, and answers with nothing. */
final class CountingStateMachine implements StateMachine {
  private static final byte[] NOTHING = new byte[0];

  private final AppliedValues applied = new AppliedValues();

  AppliedValues applied() {
    return applied;
  }

  @Override
  public byte[] apply(byte[] data, int offset, int length, boolean serializeResponse) {
    applied.apply(ByteBuffer.wrap(data, offset, length).slice());
    return NOTHING;
  }

  @Override
  public void readContentFrom(DataInput in) throws IOException {
    applied.readFrom(in);
  }

  @Override
  public void writeContentTo(DataOutput out) throws IOException {
    applied.writeTo(out);
  }
}
