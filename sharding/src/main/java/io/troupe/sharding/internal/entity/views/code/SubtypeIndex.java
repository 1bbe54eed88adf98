package io.troupe.sharding.internal.entity.views.code;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The direct subtypes among the classes of a top package, such as {@code com.acme} or {@code shop},
 * in all jars and directories. A class file names its subtypes only if Java has sealed it.
 * Thread-safe.
 */
final class SubtypeIndex {
  /** A domain such as {@code com} is no top package. */
  private static final Pattern TOP_PACKAGE = Pattern.compile("([^/]{1,3}/[^/]+/|[^/]+/)?");

  private static final String SUFFIX = ".class";
  private static final Map<ClassLoader, Map<String, SubtypeIndex>> KNOWN = new WeakHashMap<>();

  private final String top;
  private final Set<String> places = new HashSet<>();
  private final Map<String, Set<String>> subtypes = new HashMap<>();

  private SubtypeIndex(String top) {
    this.top = top;
  }

  /** Returns the index of the top package of a type. */
  static SubtypeIndex near(String type, ClassLoader loader) {
    Matcher top = TOP_PACKAGE.matcher(type);
    SubtypeIndex index;
    synchronized (KNOWN) {
      index =
          KNOWN
              .computeIfAbsent(loader, _ -> new HashMap<>())
              .computeIfAbsent(top.lookingAt() ? top.group() : "", SubtypeIndex::new);
    }
    try {
      index.complete(type, loader);
    } catch (IOException | UncheckedIOException | URISyntaxException | IllegalArgumentException e) {
      throw new UnreadableCodeException(
          "the classes beside %s cannot be listed".formatted(type.replace('/', '.')), e);
    }
    return index;
  }

  synchronized List<String> of(String type) {
    return List.copyOf(subtypes.getOrDefault(type, Set.of()));
  }

  /** A jar need not have entries for its directories, so the type's own file is asked for too. */
  private synchronized void complete(String type, ClassLoader loader)
      throws IOException, URISyntaxException {
    for (String resource : List.of(top, type + SUFFIX)) {
      for (URL url : Collections.list(loader.getResources(resource))) {
        if (url.getProtocol().equals("file")) {
          Path root = Path.of(url.toURI());
          for (long up = Pattern.compile("[^/]+").matcher(resource).results().count();
              up > 0;
              up--) {
            root = root.resolve("..").normalize();
          }
          addDirectory(root, loader);
        } else if (url.openConnection() instanceof JarURLConnection jar) {
          addJar(jar, loader);
        } else if (!resource.isEmpty()) {
          throw new IOException(url + " is in no jar and no directory");
        }
      }
    }
  }

  private void addDirectory(Path root, ClassLoader loader) throws IOException {
    if (!places.contains(root.toString())) {
      try (Stream<Path> files = Files.walk(root.resolve(top), top.isEmpty() ? 1 : 100)) {
        add(files.map(it -> root.relativize(it).toString().replace(File.separator, "/")), loader);
      }
      places.add(root.toString());
    }
  }

  private void addJar(JarURLConnection connection, ClassLoader loader) throws IOException {
    String place = connection.getJarFileURL().toString();
    if (!places.contains(place)) {
      connection.setUseCaches(false); // or closing the jar would close it for others
      try (JarFile jar = connection.getJarFile()) {
        add(jar.stream().map(JarEntry::getName), loader);
      }
      places.add(place);
    }
  }

  private void add(Stream<String> files, ClassLoader loader) throws IOException {
    for (String file : files.filter(this::includes).toList()) {
      try (InputStream bytes = loader.getResourceAsStream(file)) {
        if (bytes == null) {
          throw new IOException("the class loader does not find " + file);
        }
        ClassModel type = ClassFile.of().parse(bytes.readAllBytes());
        List<String> parents = new ArrayList<>();
        type.superclass().ifPresent(it -> parents.add(it.asInternalName()));
        type.interfaces().forEach(it -> parents.add(it.asInternalName()));
        parents.removeIf(ClassFiles::isOfLibrary);
        parents.forEach(
            it -> subtypes.computeIfAbsent(it, _ -> new HashSet<>()).add(ClassFiles.nameOf(type)));
      }
    }
  }

  private boolean includes(String file) {
    return file.endsWith(SUFFIX)
        && (top.isEmpty() ? !file.contains("/") : file.startsWith(top))
        && !ClassFiles.isOfLibrary(file);
  }
}
