package io.troupe.persistence.leveldb;

import io.troupe.persistence.migration.Migration;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * The operator's tools for a journal, under their former name.
 *
 * @deprecated Use {@link io.troupe.persistence.tools.JournalFiles}, and {@link Migration#run} for
 *     {@link #migrate}. The methods and records are described there.
 */
@Deprecated
public final class JournalFiles implements AutoCloseable {
  /** See {@link io.troupe.persistence.ProgressListener}. */
  @FunctionalInterface
  public interface Progress {
    void at(long done, long total);
  }

  public record IdStatistics(
      String persistenceId,
      long events,
      long bytes,
      long lowestNr,
      long highestNr,
      long deletedTo) {}

  public record StateStatistics(long states, long deleted, long bytes) {}

  public record Dumped(
      long sequenceNr,
      long timestamp,
      String writerUuid,
      String eventManifest,
      List<String> tags,
      int serializerId,
      String serializerManifest,
      ByteBuffer bytes) {}

  public record Migrated(
      long persistenceIds,
      long events,
      long missing,
      long leftOutOfTags,
      boolean isTailCut,
      List<MigratedTag> tags) {}

  public record MigratedTag(String name, long events, long lastOffsetBefore, long lastOffset) {}

  private final io.troupe.persistence.tools.JournalFiles files;

  private JournalFiles(io.troupe.persistence.tools.JournalFiles files) {
    this.files = files;
  }

  public static JournalFiles open(Path directory) throws IOException {
    return new JournalFiles(io.troupe.persistence.tools.JournalFiles.open(directory));
  }

  public List<IdStatistics> statistics(Progress progress) throws IOException {
    return files.statistics(progress::at).stream()
        .map(id ->
            new IdStatistics(
                id.persistenceId(),
                id.events(),
                id.bytes(),
                id.lowestNr(),
                id.highestNr(),
                id.deletedTo()))
        .toList();
  }

  public StateStatistics stateStatistics() {
    var states = files.stateStatistics();
    return new StateStatistics(states.states(), states.deleted(), states.bytes());
  }

  public List<String> verify(Progress progress) throws IOException {
    return files.verify(progress::at);
  }

  public long dump(String persistenceId, long from, long to, Consumer<Dumped> consumer) {
    return files.dump(
        persistenceId,
        from,
        to,
        event ->
            consumer.accept(
                new Dumped(
                    event.sequenceNr(),
                    event.timestamp(),
                    event.writerUuid(),
                    event.eventManifest(),
                    event.tags(),
                    event.serializerId(),
                    event.serializerManifest(),
                    event.bytes())));
  }

  public long exportTo(OutputStream out, Progress progress) throws IOException {
    return files.exportTo(out, progress::at);
  }

  public static long importFrom(InputStream in, Path directory, Progress progress)
      throws IOException {
    return io.troupe.persistence.tools.JournalFiles.importFrom(in, directory, progress::at);
  }

  public static long backup(Path directory, Path target, Progress progress) throws IOException {
    return io.troupe.persistence.tools.JournalFiles.backup(directory, target, progress::at);
  }

  public static Migrated migrate(Path from, Path directory, Progress progress) throws IOException {
    Migration.Migrated done = Migration.run(from, directory, progress::at);
    List<MigratedTag> tags =
        done.tags().stream()
            .map(tag ->
                new MigratedTag(tag.name(), tag.events(), tag.lastOffsetBefore(), tag.lastOffset()))
            .toList();
    return new Migrated(
        done.persistenceIds(),
        done.events(),
        done.missing(),
        done.leftOutOfTags(),
        done.isTailCut(),
        tags);
  }

  @Override
  public void close() {
    files.close();
  }
}
