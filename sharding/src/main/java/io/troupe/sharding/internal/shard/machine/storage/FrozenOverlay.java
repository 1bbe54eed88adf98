package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.persistence.database.StateDatabase.Visitor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An {@link Overlay} at one moment: the frozen database, with the changes that it lacked. */
final class FrozenOverlay implements Frozen {
  private final Frozen written;
  private final byte[][] keys;
  private final byte[] @Nullable [] values;

  /**
   * @param keys of the changes, in their order
   * @param values of those keys; null for one that is deleted
   */
  FrozenOverlay(Frozen written, byte[][] keys, byte[] @Nullable [] values) {
    this.written = written;
    this.keys = keys;
    this.values = values;
  }

  @Override
  public Optional<ByteBuffer> get(byte[] key) {
    int found = Arrays.binarySearch(keys, key, Arrays::compareUnsigned);
    return found < 0 ? written.get(key) : Optional.ofNullable(values[found]).map(ByteBuffer::wrap);
  }

  @Override
  public void scan(byte[] from, Visitor visitor) {
    Merge merge = new Merge(from, visitor);
    written.scan(from, merge);
    while (merge.goesOn && merge.next < keys.length) {
      merge.visitChange();
    }
  }

  private final class Merge implements Visitor {
    private final Visitor visitor;
    private int next;
    private boolean goesOn = true;

    private Merge(byte[] from, Visitor visitor) {
      int found = Arrays.binarySearch(keys, from, Arrays::compareUnsigned);
      this.visitor = visitor;
      this.next = found >= 0 ? found : -found - 1;
    }

    @Override
    public boolean visit(byte[] key, ByteBuffer value) {
      boolean isChanged = false;
      while (goesOn && next < keys.length && Arrays.compareUnsigned(keys[next], key) <= 0) {
        isChanged = Arrays.equals(keys[next], key);
        visitChange();
      }
      if (goesOn && !isChanged) {
        goesOn = visitor.visit(key, value);
      }
      return goesOn;
    }

    private void visitChange() {
      byte[] value = values[next];
      goesOn = value == null || visitor.visit(keys[next], ByteBuffer.wrap(value));
      next++;
    }
  }

  @Override
  public void close() {
    written.close();
  }
}
