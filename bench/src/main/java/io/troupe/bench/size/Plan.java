package io.troupe.bench.size;

import io.troupe.bench.driver.ForkedJvm;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of a run, which are the same for both sides.
 *
 * @param rate the events/s of {@link Row#WRITES} and {@link Row#SATURATED_BACKUP}
 * @param lowRate the events/s of {@link Row#BUSY_REBUILD} and {@link Row#BUSY_BACKUP}
 * @param seconds of {@link Row#WRITES}
 * @param replayed the events of {@link Row#REPLAY}
 */
record Plan(
    Dataset data,
    Set<Row> rows,
    int rate,
    int lowRate,
    int seconds,
    int warmupSeconds,
    int replayed,
    ForkedJvm.Options forks) {
  boolean has(Row... any) {
    return Stream.of(any).anyMatch(rows::contains);
  }
}
