package io.troupe.sharding.internal.entity.views.code;

import io.troupe.sharding.internal.entity.comparison.ClassDefinition;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.PoolEntry;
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
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The classes of a top package, such as {@code com.acme} or {@code shop}, in all jars and
 * directories. What is read from their files is kept for as long as their loader. Thread-safe.
 */
final class TopPackage {
  /** A domain such as {@code com} is no top package. */
  private static final Pattern NAME = Pattern.compile("([^/]{1,3}/[^/]+/|[^/]+/)?");

  private static final String SUFFIX = ".class";
  private static final Map<ClassLoader, Map<String, Place>> KNOWN = new WeakHashMap<>();

  /**
   * The part of a top package that lies in one jar or directory.
   *
   * @param digests of the files, each made when it is first needed
   * @param subtypes the direct ones, by type
   * @param namesOfLambdas the names of the methods that lambdas implement
   */
  private record Place(
      List<String> files,
      Map<String, Long> digests,
      Map<String, Set<String>> subtypes,
      Set<String> namesOfLambdas) {}

  private final String name;
  private final ClassLoader loader;
  private final Map<String, Place> places = new HashMap<>();

  private TopPackage(String name, ClassLoader loader) {
    this.name = name;
    this.loader = loader;
  }

  /** Returns the top package of a type. */
  static TopPackage of(String type, ClassLoader loader) {
    Matcher name = NAME.matcher(type);
    TopPackage top = new TopPackage(name.lookingAt() ? name.group() : "", loader);
    try {
      synchronized (KNOWN) {
        top.findPlaces(type, KNOWN.computeIfAbsent(loader, _ -> new HashMap<>()));
      }
    } catch (IOException | UncheckedIOException | URISyntaxException | IllegalArgumentException e) {
      throw new UnreadableCodeException(
          "the classes beside %s cannot be listed".formatted(type.replace('/', '.')), e);
    }
    return top;
  }

  /** A class file names its subtypes only if Java has sealed it. */
  Stream<String> directSubtypesOf(String type) {
    return places.values().stream()
        .flatMap(it -> it.subtypes().getOrDefault(type, Set.of()).stream());
  }

  boolean hasLambdaFor(String method) {
    return places.values().stream().anyMatch(it -> it.namesOfLambdas().contains(method));
  }

  /** Returns a digest of the fields and the code of each class, in no order. */
  Stream<Long> digests() {
    return places.values().stream()
        .flatMap(place ->
            place.files().stream()
                .map(file -> place.digests().computeIfAbsent(file, this::digestOf)));
  }

  private long digestOf(String file) {
    ClassModel type = read(file);
    List<String> lines = new ArrayList<>();
    for (var field : type.fields()) {
      lines.add(
          field.fieldName()
              + " "
              + field.fieldType()
              + field
                  .findAttribute(Attributes.constantValue())
                  .map(it -> ClassDefinition.textOf(it.constant())));
    }
    for (var method : type.methods()) {
      lines.add(
          ClassFiles.signatureOf(method)
              + method
                  .findAttribute(Attributes.code())
                  .map(code -> new MethodCode(code).text(_ -> Optional.empty())));
    }
    Collections.sort(lines);
    return FunctionDigest.hashOf(file + parentsOf(type) + lines);
  }

  /** A jar need not have entries for its directories, so the type's own file is asked for too. */
  private void findPlaces(String type, Map<String, Place> known)
      throws IOException, URISyntaxException {
    for (String resource : List.of(name, type + SUFFIX)) {
      for (URL url : Collections.list(loader.getResources(resource))) {
        if (url.getProtocol().equals("file")) {
          Path root = rootOf(Path.of(url.toURI()), resource);
          String key = root + "!" + name;
          places.put(key, known.computeIfAbsent(key, _ -> directory(root)));
        } else if (url.openConnection() instanceof JarURLConnection jar) {
          String key = jar.getJarFileURL() + "!" + name;
          places.put(key, known.computeIfAbsent(key, _ -> jar(jar)));
        } else if (!resource.isEmpty()) {
          throw new IOException(url + " is in no jar and no directory");
        }
      }
    }
  }

  private static Path rootOf(Path file, String resource) {
    long depth = Pattern.compile("[^/]+").matcher(resource).results().count();
    return file.resolve("../".repeat((int) depth)).normalize();
  }

  private Place directory(Path root) {
    try (Stream<Path> files = Files.walk(root.resolve(name), name.isEmpty() ? 1 : 100)) {
      return place(files.map(it -> root.relativize(it).toString().replace(File.separator, "/")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Place jar(JarURLConnection connection) {
    connection.setUseCaches(false); // or closing the jar would close it for others
    try (JarFile jar = connection.getJarFile()) {
      return place(jar.stream().map(JarEntry::getName));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Place place(Stream<String> all) {
    List<String> files = all.filter(this::includes).toList();
    Place place = new Place(files, new ConcurrentHashMap<>(), new HashMap<>(), new HashSet<>());
    for (String file : files) {
      ClassModel type = read(file);
      for (String parent : parentsOf(type)) {
        if (!ClassFiles.isOfLibrary(parent)) {
          place
              .subtypes()
              .computeIfAbsent(parent, _ -> new HashSet<>())
              .add(ClassFiles.nameOf(type));
        }
      }
      for (PoolEntry constant : type.constantPool()) {
        if (constant instanceof InvokeDynamicEntry site) {
          place.namesOfLambdas().add(site.name().stringValue());
        }
      }
    }
    return place;
  }

  private boolean includes(String file) {
    return file.endsWith(SUFFIX)
        && (name.isEmpty() ? !file.contains("/") : file.startsWith(name))
        && !ClassFiles.isOfLibrary(file);
  }

  private ClassModel read(String file) {
    try (InputStream bytes = loader.getResourceAsStream(file)) {
      if (bytes == null) {
        throw new IOException("the class loader does not find it");
      }
      return ClassFile.of().parse(bytes.readAllBytes());
    } catch (IOException e) {
      throw new UnreadableCodeException(file + " cannot be read", e);
    }
  }

  private static List<String> parentsOf(ClassModel type) {
    return Stream.concat(type.superclass().stream(), type.interfaces().stream())
        .map(ClassEntry::asInternalName)
        .toList();
  }
}
