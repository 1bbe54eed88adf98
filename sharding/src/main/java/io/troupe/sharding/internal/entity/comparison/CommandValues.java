package io.troupe.sharding.internal.entity.comparison;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import scala.concurrent.duration.Deadline;

/**
 * Hashes the values of a command, by the rule that {@code CommandComparison.byFields} states.
 * Receipts store the hash, so a change needs a further rule in {@link CommandDigests}.
 */
final class CommandValues implements ValueWalk.Form<Long> {
  // Each kind of value begins its hash with another number.
  private static final long NULL = 0;
  private static final long LEFT_OUT = 1;
  private static final long TEXT = 2;
  private static final long VALUE = 3;
  private static final long IN_ORDER = 4;
  private static final long IN_ANY_ORDER = 5;
  private static final long OPTIONAL = 6;

  private final FirstValues.OfKey first;

  private CommandValues(FirstValues.OfKey first) {
    this.first = first;
  }

  static ValueWalk.Result<Long> of(Object command, FirstValues.OfKey first) {
    return ValueWalk.of(command, new CommandValues(first));
  }

  @Override
  public Long ofNull() {
    return NULL;
  }

  @Override
  public Long leftOut() {
    return LEFT_OUT;
  }

  /** Leaves out a value that is made anew for each ask, or is filled later. */
  @Override
  public Optional<Long> special(Object value) {
    return value instanceof Instant
            || value instanceof Deadline
            || CommandFields.isFilledLater(value)
        ? Optional.of(LEFT_OUT)
        : Optional.empty();
  }

  @Override
  public Long ofString(String text) {
    return hash(TEXT, text);
  }

  @Override
  public Long ofPlain(String text) {
    return hash(VALUE, text);
  }

  @Override
  public Long ofList(List<Long> elements) {
    return inOrder(IN_ORDER, elements);
  }

  @Override
  public Long ofOptional(List<Long> content) {
    return inOrder(OPTIONAL, content);
  }

  @Override
  public Long ofSet(List<Long> elements) {
    return Fingerprints.add(
        mixed(IN_ANY_ORDER), elements.stream().mapToLong(CommandValues::mixed).sum());
  }

  @Override
  public Long ofMap(List<Long> entries) {
    return Fingerprints.add(mixed(IN_ANY_ORDER), entries.stream().mapToLong(it -> it).sum());
  }

  @Override
  public Long ofContainer(String name, List<Long> parts) {
    return inOrder(hash(VALUE, name), parts);
  }

  @Override
  public Map<String, @Nullable Object> fieldsOf(Object owner) {
    return ComparedFields.valuesOf(owner, first);
  }

  @Override
  public Long ofObject(Class<?> type, List<Long> fields) {
    return inOrder(hash(VALUE, type.getName()), fields);
  }

  private static long inOrder(long kind, List<Long> parts) {
    long hash = mixed(mixed(kind));
    for (long part : parts) {
      hash = Fingerprints.add(hash, mixed(part));
    }
    return hash;
  }

  private static long hash(long kind, String text) {
    return Fingerprints.add(mixed(kind), mixed(Fingerprints.hash(text)));
  }

  /** {@link Fingerprints#add} treats its two numbers alike, so small ones are spread first. */
  private static long mixed(long value) {
    return Fingerprints.add(Fingerprints.add(0, value), 0);
  }
}
