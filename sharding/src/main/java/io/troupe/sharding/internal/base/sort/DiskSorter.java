package io.troupe.sharding.internal.base.sort;

import io.troupe.persistence.internal.settings.Heap;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Sorts more entries than memory holds, by merging temporary files. Entries with equal keys keep
 * their order. Not thread-safe.
 */
public final class DiskSorter implements Closeable {
  /** The number of runs of one size in a merge. It bounds open files and their buffers. */
  private static final int RUNS_IN_MERGE = 32;

  private static final int ENTRY_OVERHEAD_BYTES = 48;

  public interface Visitor {
    void visit(long key, byte[] value) throws IOException;
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Entry(long key, byte[] value) {}

  private final Path directory;
  private final int memoryBytes;
  private final List<Entry> unsorted = new ArrayList<>();

  /** Oldest first. */
  private final List<SortedRun> runs = new ArrayList<>();

  private long unsortedBytes;
  private long spills;

  /**
   * @param memoryBytes so many are sorted in memory at a time, and fewer in a small heap
   */
  public DiskSorter(Path directory, int memoryBytes) {
    this.directory = directory;
    this.memoryBytes = Heap.ofJvm().budget(memoryBytes);
  }

  public void add(long key, byte[] value) throws IOException {
    unsorted.add(new Entry(key, value));
    unsortedBytes += value.length + ENTRY_OVERHEAD_BYTES;
    if (unsortedBytes >= memoryBytes) {
      spill();
    }
  }

  private void spill() throws IOException {
    unsorted.sort(Comparator.comparingLong(Entry::key));
    SortedRun run = newRun();
    for (Entry entry : unsorted) {
      run.add(entry.key(), entry.value());
    }
    run.flush();
    unsorted.clear();
    unsortedBytes = 0;
    spills++;
    for (long carry = spills; carry % RUNS_IN_MERGE == 0; carry /= RUNS_IN_MERGE) {
      mergeNewest();
    }
  }

  private void mergeNewest() throws IOException {
    SortedRun merged = newRun();
    List<SortedRun> parts = runs.subList(runs.size() - 1 - RUNS_IN_MERGE, runs.size() - 1);
    merge(parts, merged::add);
    merged.flush();
    closeAll(parts);
  }

  private SortedRun newRun() throws IOException {
    SortedRun run = new SortedRun(directory);
    runs.add(run);
    return run;
  }

  /** Visits all entries in order, and removes them. */
  public void drain(Visitor visitor) throws IOException {
    if (runs.isEmpty()) {
      unsorted.sort(Comparator.comparingLong(Entry::key));
      for (Entry entry : unsorted) {
        visitor.visit(entry.key(), entry.value());
      }
      unsorted.clear();
      unsortedBytes = 0;
      return;
    }
    spill();
    merge(runs, visitor);
    close();
  }

  private static void merge(List<SortedRun> parts, Visitor visitor) throws IOException {
    PriorityQueue<Integer> next =
        new PriorityQueue<>(
            Comparator.<Integer>comparingLong(at -> parts.get(at).nextKey())
                .thenComparing(at -> at));
    for (int at = 0; at < parts.size(); at++) {
      if (parts.get(at).hasNext()) {
        next.add(at);
      }
    }
    while (!next.isEmpty()) {
      int at = next.remove();
      SortedRun run = parts.get(at);
      visitor.visit(run.nextKey(), run.takeValue());
      if (run.hasNext()) {
        next.add(at);
      }
    }
  }

  private static void closeAll(List<SortedRun> parts) throws IOException {
    for (SortedRun run : parts) {
      run.close();
    }
    parts.clear();
  }

  @Override
  public void close() throws IOException {
    closeAll(runs);
  }
}
