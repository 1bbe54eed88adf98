package io.troupe.bench.size;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a {@link Dataset} from PostgreSQL, and returns checksums. Each job streams one query in
 * binary, which is faster than the pages of the plugin.
 */
record PostgresReads(String url, Dataset data) {
  private static final int ROWS_AT_ONCE = 1_000;
  private static final String SELECT =
      """
      select persistence_id, sequence_number, event_payload, ordering, write_timestamp, event_ser_id, event_ser_manifest
      from event_journal
      """;

  /** Each job reads a range of the log. */
  long all(long limit) {
    long each = Math.ceilDiv(Math.min(limit, data.events()), Side.JOBS);
    return sumOf(
        IntStream.range(0, Side.JOBS)
            .mapToObj(job ->
                "where ordering > %d and ordering <= %d".formatted(job * each, (job + 1) * each)));
  }

  long tags(long limit) {
    String upTo =
        limit < data.events()
            ? " and ordering <= %1$d and event_id <= %1$d".formatted(limit * Dataset.TAGS)
            : "";
    return sumOf(
        IntStream.range(0, Dataset.TAGS)
            .mapToObj(tag ->
                "join event_tag on ordering = event_id where tag = '%s'%s"
                    .formatted(Dataset.tag(tag), upTo)));
  }

  private long sumOf(Stream<String> selections) {
    try (ExecutorService jobs = Executors.newFixedThreadPool(Side.JOBS)) {
      List<CompletableFuture<Long>> sums =
          selections.map(it -> CompletableFuture.supplyAsync(() -> read(it), jobs)).toList();
      return sums.stream().mapToLong(CompletableFuture::join).sum();
    }
  }

  private long read(String selection) {
    try (Connection connection = DriverManager.getConnection(url + "&prepareThreshold=-1");
        PreparedStatement query =
            connection.prepareStatement(SELECT + selection + " order by ordering")) {
      connection.setAutoCommit(false); // or the driver would load all rows at once
      query.setFetchSize(ROWS_AT_ONCE);
      long sum = 0;
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          sum += data.checksumOf(rows.getString(1), rows.getLong(2), rows.getBytes(3));
        }
      }
      return sum;
    } catch (SQLException e) {
      throw new IllegalStateException("PostgreSQL cannot be read", e);
    }
  }
}
