package io.troupe.persistence.snapshot;

import com.typesafe.config.Config;
import io.troupe.persistence.CorruptFileException;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.Printable;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.persistence.plugin.Interception;
import io.troupe.persistence.plugin.PortableSnapshotStore;
import io.troupe.persistence.plugin.ReferenceCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/**
 * The plugin {@code troupe.persistence.leveldb.snapshot-store}, which Pekko creates.
 *
 * <p>A saved snapshot is on the disk before it is confirmed, and older ones stay until they are
 * deleted. If the newest snapshot that matches is damaged, loading fails and names the file: a
 * recovery from an older snapshot, or from none, could miss deleted events in silence.
 */
public final class DurableSnapshotStore extends PortableSnapshotStore {
  private static final ReferenceCounts<Path, SnapshotDirectory> OPEN = new ReferenceCounts<>();

  private final ReferenceCounts.Lease<Path, SnapshotDirectory> lease;
  private final SnapshotDirectory files;
  private final SnapshotCodec codec;
  private final ExecutionContext io;

  public DurableSnapshotStore(Config config, String path) throws IOException {
    Path directory =
        PluginSections.check(config, path, "troupe.persistence.leveldb.snapshot-store")
            .directory("dir");
    this.codec = new SnapshotCodec(context().system());
    this.io = context().system().dispatchers().lookup(config.getString("io-dispatcher"));
    this.lease =
        OPEN.acquire(
            directory,
            directory,
            ReferenceCounts.withFileAccess(
                context().system().settings().config(), directory, SnapshotDirectory::open));
    this.files = lease.value();
    Interception.installInSnapshotStore(this, (message, pekko) -> pekko.accept(message));
  }

  @Override
  public void postStop() throws Exception {
    try {
      lease.release();
    } finally {
      super.postStop();
    }
  }

  @Override
  protected Future<Optional<SelectedSnapshot>> loadSnapshot(
      String persistenceId, SnapshotSelectionCriteria criteria) {
    return Futures.future(() -> load(persistenceId, criteria), io);
  }

  private Optional<SelectedSnapshot> load(String persistenceId, SnapshotSelectionCriteria criteria)
      throws IOException {
    Optional<SnapshotDirectory.Entry> newest =
        files.list(persistenceId).stream().filter(matching(criteria)).findFirst();
    if (newest.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(codec.read(newest.get().file(), persistenceId));
    } catch (CorruptFileException e) {
      throw new IOException(
          ("the newest snapshot of persistence id %s is damaged: %s; restore the file from a"
                  + " backup, or delete it if no event after the snapshot before it is deleted")
              .formatted(Printable.of(persistenceId), e.getMessage()),
          e);
    }
  }

  @Override
  protected Future<Void> saveSnapshot(SnapshotMetadata metadata, Object snapshot) {
    return run(() -> {
      Path file =
          files.fileFor(metadata.persistenceId(), metadata.sequenceNr(), metadata.timestamp());
      codec.write(file, metadata, snapshot);
      return null;
    });
  }

  @Override
  protected Future<Void> deleteSnapshot(SnapshotMetadata metadata) {
    return run(() ->
        delete(
            metadata.persistenceId(),
            entry ->
                entry.sequenceNr() == metadata.sequenceNr()
                    && (metadata.timestamp() == 0 || entry.timestamp() == metadata.timestamp())));
  }

  @Override
  protected Future<Void> deleteSnapshots(String persistenceId, SnapshotSelectionCriteria criteria) {
    return run(() -> delete(persistenceId, matching(criteria)));
  }

  private @Nullable Void delete(String persistenceId, Predicate<SnapshotDirectory.Entry> which)
      throws IOException {
    for (SnapshotDirectory.Entry entry : files.list(persistenceId)) {
      if (which.test(entry)) {
        DurableFile.delete(entry.file());
      }
    }
    return null;
  }

  private static Predicate<SnapshotDirectory.Entry> matching(SnapshotSelectionCriteria criteria) {
    return entry ->
        entry.sequenceNr() <= criteria.maxSequenceNr()
            && entry.timestamp() <= criteria.maxTimestamp()
            && entry.sequenceNr() >= criteria.minSequenceNr()
            && entry.timestamp() >= criteria.minTimestamp();
  }

  @SuppressWarnings("NullAway") // Void has no other value
  private Future<Void> run(Callable<@Nullable Void> task) {
    return Futures.future(task, io);
  }
}
