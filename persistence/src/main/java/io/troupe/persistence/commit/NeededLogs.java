package io.troupe.persistence.commit;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the files of the {@link CommitLog} open that a start needs, so that they can be written
 * again if another program deletes them. Clean-up jobs take {@code *.log} for text.
 *
 * <p>Threads: any.
 */
final class NeededLogs implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NeededLogs.class);

  private final Map<Path, FileChannel> files = new TreeMap<>();

  synchronized void add(Path file) throws IOException {
    remove(file);
    files.put(file, FileChannel.open(file, StandardOpenOption.READ));
  }

  /** Call it before the file is deleted or renamed. */
  synchronized void remove(Path file) throws IOException {
    FileChannel open = files.remove(file);
    if (open != null) {
      open.close();
    }
  }

  synchronized Optional<String> whyLost() {
    return files.keySet().stream()
        .filter(this::isLost)
        .findFirst()
        .map(file -> file + " was deleted or moved");
  }

  /** Log rotation leaves an empty file in the place of the one that it takes. */
  private boolean isLost(Path file) {
    try {
      return Files.notExists(file)
          || (Objects.requireNonNull(files.get(file)).size() > 0 && Files.size(file) == 0);
    } catch (IOException unknown) {
      return false;
    }
  }

  /** Writes the missing files again. Nothing may write to the log any more. */
  synchronized void putBack(Path directory) throws IOException {
    for (Map.Entry<Path, FileChannel> each : files.entrySet()) {
      Path file = each.getKey();
      if (isLost(file) && Files.isDirectory(directory)) {
        try (FileChannel copy =
            FileAccess.inheritedBy(file)
                .open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
          Channels.newInputStream(each.getValue()).transferTo(Channels.newOutputStream(copy));
          copy.force(true);
        }
        Directories.sync(directory);
        LOG.error(
            "{} was deleted, and has been written again. It holds data: keep clean-up jobs away"
                + " from this directory",
            file);
      }
    }
  }

  @Override
  public synchronized void close() throws IOException {
    for (Path file : List.copyOf(files.keySet())) {
      remove(file);
    }
  }
}
