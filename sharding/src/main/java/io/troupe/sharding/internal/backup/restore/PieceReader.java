package io.troupe.sharding.internal.backup.restore;

import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Manifest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/**
 * Gives the pieces of a chain in their order, while other threads fetch and parse the next ones.
 * Blocks. For one thread.
 */
final class PieceReader implements AutoCloseable {
  private final Iterator<Callable<List<BackupRecord>>> unread;
  private final Deque<Future<List<BackupRecord>>> begun = new ArrayDeque<>();
  private final int ahead;

  /**
   * @param ahead the number of further pieces in memory; with 0, the caller's thread reads
   */
  PieceReader(Catalog catalog, List<Manifest> chain, int ahead) {
    this.ahead = ahead;
    this.unread =
        chain.stream()
            .flatMap(backup ->
                IntStream.range(0, backup.getPiecesCount())
                    .<Callable<List<BackupRecord>>>mapToObj(
                        index -> () -> catalog.records(backup, index)))
            .iterator();
  }

  List<BackupRecord> next() throws IOException, InterruptedException {
    while (begun.size() <= ahead && unread.hasNext()) {
      FutureTask<List<BackupRecord>> read = new FutureTask<>(unread.next());
      begun.add(read);
      if (ahead == 0) {
        read.run();
      } else {
        Blocking.newThread(read).start();
      }
    }
    try {
      List<BackupRecord> records = begun.element().get();
      var _ = begun.remove();
      return records;
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof IOException unreadable) {
        throw unreadable;
      }
      throw Blocking.unchecked(Objects.requireNonNullElse(failed.getCause(), failed));
    }
  }

  @Override
  public void close() {
    begun.forEach(read -> read.cancel(true));
  }
}
