package io.troupe.sharding.internal.shard.client;

import io.troupe.persistence.JournalException;
import java.util.stream.Stream;

/**
 * Marks a refusal that is due to the state of the store, and says nothing against the write. Users
 * see a {@link JournalException.Overloaded}, as for a write that is too large.
 */
public final class PassingRefusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private PassingRefusal() {
    super("the same write may succeed later", null, false, false);
  }

  static JournalException of(String message) {
    JournalException refusal = new JournalException.Overloaded(message);
    refusal.addSuppressed(new PassingRefusal()); // no cause: users look for the root cause
    return refusal;
  }

  public static boolean marks(JournalException.Overloaded refusal) {
    return Stream.of(refusal.getSuppressed()).anyMatch(PassingRefusal.class::isInstance);
  }
}
