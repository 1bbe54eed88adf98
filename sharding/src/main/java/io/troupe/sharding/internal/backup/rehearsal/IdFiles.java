package io.troupe.sharding.internal.backup.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.ScratchFile;
import io.troupe.sharding.internal.backup.rehearsal.RehearsalReport.Kind;
import io.troupe.sharding.spi.IdListFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the ids of all findings, also more than memory holds. Each kind and type gets a file of
 * its own, as a mend takes one type, and the kind decides which mend is right. Not thread-safe.
 */
final class IdFiles implements Closeable {
  private static final int IDS_IN_PAGE = 250;

  /** The ids of one file. */
  private static final class Ids {
    private final List<ScratchFile.Place> pages = new ArrayList<>();
    private final List<String> newest = new ArrayList<>();
    private @Nullable String last;
  }

  private final Path directory;
  private final Release release;
  private final ScratchFile spool;
  private final Map<String, Ids> byName = new TreeMap<>();

  /**
   * @throws IllegalArgumentException if the directory has files, which would pass for findings
   */
  IdFiles(Path directory, Release release) throws IOException {
    try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
      if (files.findAny().isPresent()) {
        throw new IllegalArgumentException(
            directory + " is not empty: delete its files of ids, or name another directory");
      }
    }
    this.directory = directory;
    this.release = release;
    this.spool = ScratchFile.create(directory);
  }

  /** Takes an id. The findings of one entity mostly follow each other, and then count once. */
  void add(Kind kind, String id) {
    String type = release.prefixOf(id).map(it -> "-" + encoded(Release.nameOf(it))).orElse("");
    Ids ids = byName.computeIfAbsent(kind + type, name -> new Ids());
    if (Objects.equals(ids.last, id)) {
      return;
    }
    ids.last = id;
    ids.newest.add(id);
    if (ids.newest.size() == IDS_IN_PAGE) {
      String page = ids.newest.stream().map(IdFiles::encoded).collect(Collectors.joining(" "));
      try {
        ids.pages.add(spool.append(page.getBytes(UTF_8)));
      } catch (IOException e) {
        throw new UncheckedIOException("cannot write ids to " + directory + ": " + e, e);
      }
      ids.newest.clear();
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  void write() throws IOException {
    for (Map.Entry<String, Ids> entry : byName.entrySet()) {
      Path file = directory.resolve(entry.getKey() + ".csv");
      if (Files.exists(file)) { // the file system ignores case
        file = directory.resolve(entry.getKey() + "-" + entry.getKey().hashCode() + ".csv");
      }
      Ids ids = entry.getValue();
      // The iterator of Stream.concat would read all pages at once.
      Iterable<String> all =
          () ->
              IntStream.rangeClosed(0, ids.pages.size())
                  .boxed()
                  .flatMap(
                      at -> at < ids.pages.size() ? read(ids.pages.get(at)) : ids.newest.stream())
                  .iterator();
      IdListFile.write(file, all);
    }
  }

  private Stream<String> read(ScratchFile.Place page) {
    try {
      return Arrays.stream(new String(spool.read(page), UTF_8).split(" ", -1))
          .map(id -> URLDecoder.decode(id, UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("a temporary file cannot be read: " + e, e);
    }
  }

  @Override
  public void close() throws IOException {
    spool.close();
  }
}
