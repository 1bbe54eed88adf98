package io.troupe.sharding.internal.entity.views;

import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewLimits;
import java.util.Comparator;
import java.util.Optional;
import troupe.shaded.protobuf.ByteString;

/**
 * A page that is wanted.
 *
 * @param after the key after which the page begins, in its direction
 */
public record PageRequest(
    ViewKeys.Range range, boolean isDescending, int limit, Optional<ByteString> after) {

  public PageRequest {
    ViewLimits.requirePage(limit);
  }

  public PageRequest descending() {
    return new PageRequest(range, true, limit, after);
  }

  public PageRequest withLimit(int rows) {
    return new PageRequest(range, isDescending, rows, after);
  }

  public PageRequest within(ViewKeys.Range other) {
    return new PageRequest(range.within(other), isDescending, limit, after);
  }

  public PageRequest after(ByteString key) {
    return new PageRequest(range, isDescending, limit, Optional.of(key));
  }

  /** Returns the part of the range that comes after the cursor. */
  ViewKeys.Range rest() {
    ByteString from = range.from();
    ByteString until = range.until();
    if (after.isPresent() && isDescending && ViewKeys.compare(after.get(), until) < 0) {
      until = after.get();
    } else if (after.isPresent() && !isDescending && ViewKeys.compare(after.get(), from) >= 0) {
      from = ViewKeys.after(after.get());
    }
    return new ViewKeys.Range(from, until);
  }

  Comparator<ByteString> order() {
    Comparator<ByteString> ascending = ViewKeys::compare;
    return isDescending ? ascending.reversed() : ascending;
  }
}
