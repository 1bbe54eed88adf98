package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.proto.store.Item;
import java.util.function.Supplier;

/** Names the event or state at which a serializer or an adapter has failed a query. */
public final class UnreadableException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private UnreadableException(String kind, Item item, Throwable cause) {
    super(
        "the %s %d of %s cannot be read (%s): correct its serializer or adapter%s"
            .formatted(
                kind,
                item.getNumber(),
                Printable.of(item.getPersistenceId()),
                Printable.of(cause.toString()),
                item.getOffset() == 0
                    ? ""
                    : ", or skip it by going on after the offset " + item.getOffset()),
        cause);
  }

  /**
   * Runs the application's code that decodes an item.
   *
   * @param kind what the item's number counts
   */
  static <T> T naming(String kind, Item item, Supplier<T> decode) {
    try {
      return decode.get();
    } catch (JournalException ofStore) {
      throw ofStore;
    } catch (Exception | LinkageError e) { // Pekko would end the JVM for a missing class
      throw new UnreadableException(kind, item, e);
    }
  }
}
