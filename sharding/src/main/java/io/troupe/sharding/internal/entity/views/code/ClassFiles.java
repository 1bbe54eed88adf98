package io.troupe.sharding.internal.entity.views.code;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The class files of a class loader, by internal names such as {@code shop/Cart}. One thread. */
final class ClassFiles {
  /** All other code counts as the application's. */
  private static final List<String> LIBRARIES =
      List.of(
          "[",
          "java/",
          "javax/",
          "jdk/",
          "sun/",
          "com/sun/",
          "scala/",
          "kotlin/",
          "org/apache/pekko/",
          "org/slf4j/",
          "com/typesafe/",
          "com/fasterxml/",
          "tools/jackson/",
          "com/google/",
          "io/troupe/sharding/View");

  private static final Pattern INSIDE_TROUPE =
      Pattern.compile("io/troupe/(protocols|[a-z]+/internal)/");

  private final ClassLoader loader;
  private final List<String> anchors;
  private final Map<String, Optional<ClassModel>> files = new HashMap<>();
  private final Map<String, TopPackage> tops = new HashMap<>();

  /**
   * @param anchors classes whose top packages are the application
   */
  ClassFiles(ClassLoader loader, List<String> anchors) {
    this.loader = loader;
    this.anchors = List.copyOf(anchors);
  }

  static boolean isOfLibrary(String type) {
    return LIBRARIES.stream().anyMatch(type::startsWith) || INSIDE_TROUPE.matcher(type).lookingAt();
  }

  static String nameOf(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  static String nameOf(ClassModel type) {
    return type.thisClass().asInternalName();
  }

  /** Returns the name and the descriptor, such as {@code size()I}. */
  static String signatureOf(MethodModel method) {
    return method.methodName().stringValue() + method.methodType().stringValue();
  }

  /** Returns empty for a class that does not exist, and whose code therefore cannot run. */
  Optional<ClassModel> find(String type) {
    return files.computeIfAbsent(type, this::read);
  }

  private Optional<ClassModel> read(String type) {
    try (InputStream file = loader.getResourceAsStream(type + ".class")) {
      if (file != null) {
        return Optional.of(ClassFile.of().parse(file.readAllBytes()));
      } else if (!isOfLibrary(type)) {
        Class<?> loaded = Class.forName(type.replace('/', '.'), false, loader);
        throw new UnreadableCodeException(loaded.getName() + " has no class file");
      }
      return Optional.empty();
    } catch (ClassNotFoundException | NoClassDefFoundError _) {
      return Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      throw new UnreadableCodeException(
          "the class file of " + type.replace('/', '.') + " cannot be read", e);
    }
  }

  /** Returns a type, its superclasses, and then all their interfaces. */
  List<ClassModel> withSupertypes(String type) {
    List<ClassModel> all = new ArrayList<>();
    for (Optional<ClassModel> next = find(type);
        next.isPresent();
        next = next.get().superclass().map(ClassEntry::asInternalName).flatMap(this::find)) {
      all.add(next.get());
    }
    for (int at = 0; at < all.size(); at++) {
      for (ClassEntry parent : all.get(at).interfaces()) {
        find(parent.asInternalName()).filter(it -> !all.contains(it)).ifPresent(all::add);
      }
    }
    return all;
  }

  /** Returns a type of the application and all its subtypes, in the order of their names. */
  SortedSet<String> withSubtypes(String type) {
    SortedSet<String> all = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(type));
    while (!open.isEmpty()) {
      String next = open.remove();
      if (!isOfLibrary(next) && all.add(next)) {
        find(next).ifPresent(it -> directSubtypesOf(it).forEach(open::add));
      }
    }
    return all;
  }

  private Stream<String> directSubtypesOf(ClassModel type) {
    if (type.flags().has(AccessFlag.FINAL)) {
      return Stream.empty();
    }
    return type.findAttribute(Attributes.permittedSubclasses())
        .map(sealed -> sealed.permittedSubclasses().stream().map(ClassEntry::asInternalName))
        .orElseGet(() ->
            Stream.concat(Stream.of(topOf(nameOf(type))), application())
                .flatMap(top -> top.directSubtypesOf(nameOf(type))));
  }

  /** Returns the top packages of the anchors. */
  Stream<TopPackage> application() {
    return anchors.stream().filter(it -> !isOfLibrary(it)).map(this::topOf);
  }

  private TopPackage topOf(String type) {
    return tops.computeIfAbsent(type, _ -> TopPackage.of(type, loader));
  }

  /**
   * Returns the methods that a call may run on a type: that of the nearest class, or else those of
   * all interfaces. They may be abstract.
   */
  Set<MethodModel> resolve(String type, String signature) {
    Set<MethodModel> found = new LinkedHashSet<>();
    for (ClassModel each : withSupertypes(type)) {
      each.methods().stream().filter(it -> signatureOf(it).equals(signature)).forEach(found::add);
      if (!found.isEmpty() && !each.flags().has(AccessFlag.INTERFACE)) {
        break;
      }
    }
    return found;
  }

  /** Returns a field that a type has or inherits. */
  Optional<FieldModel> field(String type, String name) {
    return withSupertypes(type).stream()
        .flatMap(it -> it.fields().stream())
        .filter(it -> it.fieldName().equalsString(name))
        .findFirst();
  }
}
