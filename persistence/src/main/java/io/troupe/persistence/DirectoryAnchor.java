package io.troupe.persistence;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * Ties the path of a {@link DataDirectory} to the directory that is there now, until this is
 * closed. While the path leads to nothing or to another directory, even to a copy, this JVM opens
 * no data directory below the path, and creates no directory or durable file there. So an owner
 * that opens its files again after a failure does not go on with empty or older files.
 *
 * <p>Threads: any.
 */
@InternalApi
public final class DirectoryAnchor implements AutoCloseable {
  private static final Set<DirectoryAnchor> ALL = ConcurrentHashMap.newKeySet();

  /** One file of the directory: by the path as it was given, and by the path without links. */
  private final List<FilePlace> places = new ArrayList<>();

  private final @Nullable FileChannel keptOpen;

  private DirectoryAnchor(@Nullable FileChannel keptOpen) {
    this.keptOpen = keptOpen;
  }

  /**
   * Anchors a directory that its owner may close and open again, and whose format is never raised.
   * A path without a data directory gets an anchor that holds nothing.
   */
  public static DirectoryAnchor of(Path directory) throws IOException {
    Path identity = directory.resolve(Identity.FILE);
    return Files.exists(identity)
        ? new DirectoryAnchor(FileChannel.open(identity, StandardOpenOption.READ))
            .tieTo(directory, Identity.FILE)
        : new DirectoryAnchor(null);
  }

  /** Anchors a directory that stays open as long as the anchor. */
  public static DirectoryAnchor ofOpen(Path directory) throws IOException {
    return new DirectoryAnchor(null).tieTo(directory, DirectoryLock.FILE);
  }

  private DirectoryAnchor tieTo(Path directory, String file) throws IOException {
    try {
      Path given = directory.toAbsolutePath();
      Path real = directory.toRealPath();
      places.add(FilePlace.of(given.resolve(file)));
      if (!real.equals(given)) {
        places.add(FilePlace.of(real.resolve(file)));
      }
    } catch (IOException failed) {
      close();
      throw failed;
    }
    ALL.add(this);
    return this;
  }

  /** Returns why nothing may be stored at a path, and the fix; empty if its anchors hold. */
  public static Optional<String> whyLost(Path path) {
    Path absolute = path.toAbsolutePath();
    return ALL.stream()
        .filter(anchor -> anchor.covers(absolute))
        .flatMap(anchor -> anchor.places.stream())
        .flatMap(place -> place.whyLost().stream())
        .sorted()
        .findFirst()
        .map(what ->
            "a directory that is in use is not in its place any more: "
                + what
                + ". Nothing is stored there until that same directory is back. If it is gone"
                + " for good, restart this process");
  }

  /**
   * Does nothing if the anchors above a path hold.
   *
   * @throws DataDirectoryException if one of them does not
   */
  public static void require(Path path) throws DataDirectoryException {
    Optional<String> why = whyLost(path);
    if (why.isPresent()) {
      throw new DataDirectoryException(why.get());
    }
  }

  private boolean covers(Path path) {
    return places.stream().anyMatch(place -> path.startsWith(DurableFile.parentOf(place.path())));
  }

  /** Closing twice does no harm. */
  @Override
  public void close() {
    ALL.remove(this);
    try {
      if (keptOpen != null) {
        keptOpen.close();
      }
    } catch (IOException e) {
      // The descriptor is gone either way, and nothing was written through it.
    }
  }
}
