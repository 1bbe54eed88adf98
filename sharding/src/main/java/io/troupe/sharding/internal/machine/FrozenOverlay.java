package io.troupe.sharding.internal.machine;

import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.persistence.database.StateDatabase.Visitor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An {@link Overlay} at one moment: the frozen database, with the changes that it lacked. */
final class FrozenOverlay implements Frozen {
  private final Frozen written;
  private final NavigableMap<byte[], Optional<ByteBuffer>> changed;

  FrozenOverlay(Frozen written, NavigableMap<byte[], Optional<ByteBuffer>> changed) {
    this.written = written;
    this.changed = changed;
  }

  @Override
  public void scan(byte[] from, Visitor visitor) {
    Merge merge = new Merge(from, visitor);
    written.scan(from, merge);
    while (merge.goesOn && merge.next != null) {
      merge.visitChange(merge.next);
    }
  }

  private final class Merge implements Visitor {
    private final Visitor visitor;
    private Map.@Nullable Entry<byte[], Optional<ByteBuffer>> next;
    private boolean goesOn = true;

    private Merge(byte[] from, Visitor visitor) {
      this.visitor = visitor;
      this.next = changed.ceilingEntry(from);
    }

    @Override
    public boolean visit(byte[] key, ByteBuffer value) {
      boolean isChanged = false;
      while (goesOn && next != null && Arrays.compareUnsigned(next.getKey(), key) <= 0) {
        isChanged = Arrays.equals(next.getKey(), key);
        visitChange(next);
      }
      if (goesOn && !isChanged) {
        goesOn = visitor.visit(key, value);
      }
      return goesOn;
    }

    private void visitChange(Map.Entry<byte[], Optional<ByteBuffer>> change) {
      byte[] key = change.getKey();
      goesOn = change.getValue().map(value -> visitor.visit(key, value.duplicate())).orElse(true);
      next = changed.higherEntry(key);
    }
  }

  @Override
  public void close() {
    written.close();
  }
}
