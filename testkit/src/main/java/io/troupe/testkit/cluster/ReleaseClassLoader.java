package io.troupe.testkit.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Loads one release of an application. A jar or directory of the test's class path is hidden if it
 * has a class of the release: it is another release, whose further classes this one must not know.
 */
final class ReleaseClassLoader extends URLClassLoader {
  private static final String PEKKO = "org/apache/pekko/actor/ActorSystem.class";

  static {
    registerAsParallelCapable();
  }

  private final ClassLoader shared;

  /** The beginnings of the URLs of the hidden jars and directories. */
  private final Set<String> hidden = new HashSet<>();

  private ReleaseClassLoader(ClassLoader shared) {
    super(new URL[0], shared);
    this.shared = shared;
  }

  static ReleaseClassLoader of(List<Path> classPath) {
    ReleaseClassLoader loader =
        new ReleaseClassLoader(Thread.currentThread().getContextClassLoader());
    for (Path entry : classPath) {
      try {
        loader.add(entry);
      } catch (IOException unreadable) {
        throw new IllegalArgumentException(
            entry.toAbsolutePath()
                + " is neither a jar nor a directory: build or fetch the release first",
            unreadable);
      }
    }
    return loader;
  }

  private void add(Path entry) throws IOException {
    for (String file : filesIn(entry)) {
      if (file.equals(PEKKO)) {
        throw new IllegalArgumentException(
            entry + " contains Pekko: give the application's own jar, without its libraries");
      } else if (file.endsWith(".class") && !file.endsWith("-info.class")) {
        for (URL other : Collections.list(shared.getResources(file))) {
          hidden.add(rootOf(other, file));
        }
      }
    }
    addURL(entry.toUri().toURL());
  }

  /** Counts the parts of the name, as the URL may have escaped their characters. */
  private static String rootOf(URL place, String file) {
    String url = place.toString();
    int end = url.length();
    for (int parts = file.split("/", -1).length; parts > 0; parts--) {
      end = url.lastIndexOf('/', end - 1);
    }
    return url.substring(0, end + 1);
  }

  private static List<String> filesIn(Path entry) throws IOException {
    if (Files.isDirectory(entry)) {
      try (Stream<Path> files = Files.walk(entry)) {
        return files.map(it -> entry.relativize(it).toString().replace('\\', '/')).toList();
      }
    }
    try (ZipFile jar = new ZipFile(entry.toFile())) {
      return jar.stream().map(ZipEntry::getName).toList();
    }
  }

  private boolean isHidden(@Nullable URL place) {
    return place != null && hidden.stream().anyMatch(place.toString()::startsWith);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    return isHidden(shared.getResource(name.replace('.', '/') + ".class"))
        ? findClass(name)
        : super.loadClass(name, resolve);
  }

  /** Returns a class of the release itself. */
  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : super.findClass(name);
    }
  }

  /** The test's own resources come first, as they do on Maven's class path. */
  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    List<URL> all = Collections.list(shared.getResources(name));
    all.removeIf(this::isHidden);
    int ofTheTest = (int) all.stream().takeWhile(it -> it.getProtocol().equals("file")).count();
    all.addAll(ofTheTest, Collections.list(findResources(name)));
    return Collections.enumeration(all);
  }

  @Override
  public @Nullable URL getResource(String name) {
    return resources(name).findFirst().orElse(null);
  }

  @Override
  public void close() {
    try {
      super.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
