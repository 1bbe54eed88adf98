package io.troupe.sharding.internal.data.export;

import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.admin.job.Blocking;
import io.troupe.sharding.internal.admin.job.Job;
import io.troupe.sharding.internal.data.backup.BackupModule;
import io.troupe.sharding.internal.data.backup.NodeBackups;
import io.troupe.sharding.internal.data.backup.cut.Cut;
import io.troupe.sharding.internal.data.backup.cut.Cuts;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.shard.client.Shards;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** Reads the store at one moment, from a cut as a backup does. All methods block. */
public final class StoreReader {
  private static final Duration MAX_START_WAIT = Duration.ofSeconds(30);
  private static final int MAX_CUTS = 3;

  /** Work that calls {@link #read}, and can begin again if that fails. */
  public interface Attempt {
    Copied run() throws IOException;
  }

  private final ShardAccess access;
  private final NodeBackups backups;

  public StoreReader(ActorSystem<?> system) {
    this.access = StoreNode.get(system).shards();
    this.backups = BackupModule.backupsOf(system);
  }

  /** Writes a part of the store to a new file. */
  public Copied export(Path file, Scope scope, Job job) throws IOException {
    return onLatestCut(() -> write(file, scope, job));
  }

  private Copied write(Path path, Scope scope, Job job) throws IOException {
    try (ExportFile file = new ExportFile(path)) {
      job.onStop(file::abandon);
      ExportWriter writer = new ExportWriter(file.content());
      read(scope, writer::add, job::report);
      if (writer.isEmpty() && scope.type().isPresent()) {
        throw new IOException(
            "nothing is stored for "
                + JsonLine.shown(scope.persistenceId().orElse(scope.type().get()))
                + ": check the spelling");
      }
      Copied counts = writer.end();
      file.complete();
      return counts;
    }
  }

  /** Waits until the store is open and all nodes have compatibility level 2. */
  public Shards shards() {
    Blocking.await(cuts().awaitLevel());
    return whenOpen(access.open());
  }

  private Cuts cuts() {
    return whenOpen(backups.cuts());
  }

  private static <T> T whenOpen(CompletionStage<T> part) {
    return Blocking.await(
        part, MAX_START_WAIT, "the store is not open on this node: see `troupe status`");
  }

  /** Repeats work whose cut is lost, as by an erasure. */
  public Copied onLatestCut(Attempt attempt) throws IOException {
    for (int cuts = 1; ; cuts++) {
      try {
        return attempt.run();
      } catch (Cut.Lost lost) {
        if (cuts == MAX_CUTS) {
          throw new IOException(lost.getMessage(), lost);
        }
      }
    }
  }

  /** Takes a cut, and passes on its records. Throws {@link Cut.Lost}. */
  public void read(Scope scope, RecordSink sink, Consumer<Progress> progress) throws IOException {
    Shards shards = shards();
    Optional<Integer> only = scope.persistenceId().map(shards::numberOf);
    try (Cut cut = Blocking.await(cuts().take())) {
      for (int shard = 0; shard < cut.shards(); shard++) {
        progress.accept(new Progress("reading shards", shard, cut.shards()));
        if (only.orElse(shard) == shard) {
          read(cut.records(shard), scope, sink);
        }
      }
      progress.accept(new Progress("reading shards", cut.shards(), cut.shards()));
    }
  }

  private static void read(Cut.Pages pages, Scope scope, RecordSink sink) throws IOException {
    while (pages.hasNext()) {
      for (BackupRecord record : Blocking.await(pages.next())) {
        if (scope.contains(record)) {
          sink.add(record);
        }
      }
    }
  }
}
