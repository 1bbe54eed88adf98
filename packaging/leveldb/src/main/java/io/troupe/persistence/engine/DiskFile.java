package io.troupe.persistence.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.iq80.leveldb.env.File;

/** A file or directory of the Java engine. */
record DiskFile(Path path) implements File {
  static Path pathOf(File file) {
    return ((DiskFile) file).path;
  }

  /** The port writes the numbers of its files with the digits of the default locale. */
  static String withAsciiDigits(String name) {
    StringBuilder ascii = new StringBuilder();
    name.codePoints()
        .map(each -> Character.isDigit(each) ? '0' + Character.digit(each, 10) : each)
        .forEach(ascii::appendCodePoint);
    return ascii.toString();
  }

  /** The port would name new tables {@code .ldb}, which the native engine does not know. */
  @Override
  public File child(String given) {
    String name = withAsciiDigits(given);
    boolean isRenamed = name.endsWith(".ldb") && !Files.exists(path.resolve(name));
    return new DiskFile(path.resolve(isRenamed ? name.replace(".ldb", ".sst") : name));
  }

  @Override
  public boolean mkdirs() {
    return path.toFile().mkdirs();
  }

  @Override
  public String getName() {
    return path.toFile().getName();
  }

  @Override
  public File getParentFile() {
    return new DiskFile(path.resolve("..").normalize());
  }

  @Override
  public String getPath() {
    return path.toString();
  }

  @Override
  public boolean canRead() {
    return path.toFile().canRead();
  }

  @Override
  public boolean exists() {
    return Files.exists(path);
  }

  @Override
  public boolean isDirectory() {
    return Files.isDirectory(path);
  }

  @Override
  public boolean isFile() {
    return Files.isRegularFile(path);
  }

  /** Throws rather than return 0, for which the port would leave a new table out. */
  @Override
  public long length() {
    try {
      return Files.size(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean delete() {
    return path.toFile().delete();
  }

  @Override
  public List<File> listFiles() {
    try (Stream<Path> files = Files.list(path)) {
      return files.<File>map(DiskFile::new).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Throws rather than return false, for which the port would overwrite {@code CURRENT}. */
  @Override
  public boolean renameTo(File target) {
    try {
      Files.move(path, pathOf(target), StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean deleteRecursively() {
    throw new UnsupportedOperationException(
        "an open database must not delete a directory: " + path);
  }

  @Override
  public String toString() {
    return getPath();
  }
}
