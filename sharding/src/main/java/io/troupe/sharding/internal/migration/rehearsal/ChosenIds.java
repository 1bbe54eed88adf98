package io.troupe.sharding.internal.migration.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.sort.DiskSorter;
import io.troupe.sharding.internal.base.sort.SampleOrder;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Chooses the ids of a rehearsal from more than memory holds. They are sorted by a seeded hash,
 * which brings repetitions together, and makes the first ids of each prefix a random sample. Not
 * thread-safe.
 */
final class ChosenIds implements Closeable {
  private static final int MEMORY_BYTES = 8 << 20;
  private static final int MAX_EXAMPLES = 10;

  private final RehearsalPlan plan;
  private final Path directory;
  private final DiskSorter listed;
  private final DiskSorter chosen;
  private final Map<String, Long> idsByPrefix = new HashMap<>();
  private final Set<String> idsWithLastHash = new HashSet<>();

  /** One id without a behavior for each type; ids without a type count as types. */
  private final Map<String, String> examples = new HashMap<>();

  private long lastHash;
  private long count;
  private long withoutBehavior;

  ChosenIds(RehearsalPlan plan, ScratchSpace scratch) throws IOException {
    this.plan = plan;
    this.directory = scratch.newDirectory("troupe-rehearsal-");
    this.listed = new DiskSorter(directory, MEMORY_BYTES);
    this.chosen = new DiskSorter(directory, MEMORY_BYTES);
  }

  /** Takes an id, which may have been added before. */
  void add(String id) {
    try {
      listed.add(new SampleOrder(plan.seed()).keyOf(id), id.getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Chooses among all that were added, and returns how many were chosen. */
  long choose() throws IOException {
    listed.drain(this::consider);
    return count;
  }

  private void consider(long hash, byte[] bytes) throws IOException {
    if (hash != lastHash) {
      idsWithLastHash.clear();
      lastHash = hash;
    }
    String id = new String(bytes, UTF_8);
    if (!idsWithLastHash.add(id)) {
      return;
    }
    Optional<String> prefix = plan.prefixOf(id);
    if (prefix.isEmpty()) {
      withoutBehavior++;
      if (examples.size() < MAX_EXAMPLES) {
        examples.putIfAbsent(id.split("\\|", 2)[0], id);
      }
    } else if (idsByPrefix.merge(prefix.get(), 1L, Long::sum) <= plan.idsOfEach()) {
      chosen.add(hash, bytes);
      count++;
    }
  }

  /** Visits each chosen id once. */
  void drain(Consumer<String> each) throws IOException {
    chosen.drain((hash, bytes) -> each.accept(new String(bytes, UTF_8)));
  }

  long withoutBehavior() {
    return withoutBehavior;
  }

  List<String> warnings(TypeFilter types) {
    List<String> warnings = new ArrayList<>();
    if (withoutBehavior > 0) {
      warnings.add(
          "No behavior was given for %d of the ids, such as %s"
              .formatted(withoutBehavior, String.join(", ", new TreeSet<>(examples.values()))));
    }
    Set<String> unused = new TreeSet<>(plan.behaviors().keySet());
    unused.removeIf(prefix -> prefix.isEmpty() && plan.isOfAll());
    unused.removeIf(prefix -> idsByPrefix.containsKey(prefix) || !types.includes(prefix));
    if (!plan.isOfAll()) {
      unused.forEach(
          it -> warnings.add("Neither store lists an id that begins with \"%s\"".formatted(it)));
    } else if (!unused.isEmpty()) {
      warnings.add(
          "Neither side has an id TYPE|ID of these entity types, whose data may lie in a plugin"
              + " that was not copied: "
              + String.join(", ", unused).replace("|", ""));
    }
    return warnings;
  }

  @Override
  public void close() throws IOException {
    listed.close();
    chosen.close();
    Files.deleteIfExists(directory);
  }
}
