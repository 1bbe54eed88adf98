package io.troupe.sharding.architecture;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.CanBeAnnotated;
import com.tngtech.archunit.core.domain.properties.HasParameterTypes;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.reflect.Member;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds uses of what Pekko does not offer: packages named {@code internal}, and what is annotated
 * as internal or is private to one of its packages.
 */
final class PekkoInternals {
  private static final String PEKKO = "org.apache.pekko.";

  private final Map<String, ScalaVisibility> visibilities = new HashMap<>();

  private final Map<String, List<Class<?>>> hierarchies = new HashMap<>();

  private final Map<Class<?>, Set<String>> memberNames = new HashMap<>();

  /** The classes of Pekko that were asked about, as the importer resolves none by itself. */
  private final Map<Class<?>, JavaClass> imported = new HashMap<>();

  /** Returns the internal classes and members that a class uses or overrides. */
  List<String> usedBy(JavaClass user) {
    List<JavaAccess<?>> accesses = List.copyOf(user.getAccessesFromSelf());
    List<JavaMember> members =
        Stream.concat(
                accesses.stream()
                    .flatMap(it ->
                        find(it.getTargetOwner(), it.getName(), parametersOf(it.getTarget()))),
                user.getMethods().stream()
                    .flatMap(it -> find(user, it.getName(), parametersOf(it))))
            .toList();
    // A public object may be the companion of an internal class, which has its static methods.
    Set<String> companions =
        members.stream()
            .collect(groupingBy(member -> member.getOwner().getName()))
            .entrySet()
            .stream()
            .filter(owner -> owner.getValue().stream().allMatch(PekkoInternals::isStatic))
            .map(Map.Entry::getKey)
            .collect(toSet());
    Stream<String> types =
        user.getDirectDependenciesFromSelf().stream()
            .map(use -> use.getTargetClass().getBaseComponentType())
            .filter(type -> type.getName().startsWith(PEKKO))
            .filter(type ->
                (type.getPackageName() + ".").contains(".internal.")
                    || (!companions.contains(type.getName())
                        && (isMarked(whole(type.reflect())) || isPrivate(type, ""))))
            .map(JavaClass::getName);
    return Stream.concat(
            types, members.stream().filter(this::isInternal).map(JavaMember::getFullName))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the nearest declaration of a member in the Pekko classes that a type is or extends. */
  private Stream<JavaMember> find(JavaClass type, String name, List<String> parameters) {
    if (!type.getName().startsWith(PEKKO) && !type.getName().startsWith("io.troupe.")) {
      return Stream.empty();
    }
    List<Class<?>> owners =
        name.equals("<init>")
            ? List.of(type.reflect())
            : hierarchies.computeIfAbsent(
                type.getName(), any -> hierarchy(type.reflect()).distinct().toList());
    return owners.stream()
        .filter(owner -> owner.getName().startsWith(PEKKO))
        .filter(owner -> declares(owner, name))
        .flatMap(owner -> whole(owner).getMembers().stream())
        .filter(member -> member.getName().equals(name) && parametersOf(member).equals(parameters))
        .findFirst()
        .stream();
  }

  /** Reflection is much cheaper than an import, but does not see the annotations of Pekko. */
  private boolean declares(Class<?> type, String name) {
    return name.equals("<init>")
        || memberNames
            .computeIfAbsent(
                type,
                any ->
                    Stream.<Member[]>of(type.getDeclaredMethods(), type.getDeclaredFields())
                        .flatMap(Stream::of)
                        .map(Member::getName)
                        .collect(toSet()))
            .contains(name);
  }

  private static Stream<Class<?>> hierarchy(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .flatMap(PekkoInternals::hierarchy));
  }

  private JavaClass whole(Class<?> type) {
    String file = "/" + type.getName().replace('.', '/') + ".class";
    return imported.computeIfAbsent(
        type, any -> new ClassFileImporter().importUrl(type.getResource(file)).get(type));
  }

  private static List<String> parametersOf(Object member) {
    return member instanceof HasParameterTypes code
        ? code.getRawParameterTypes().stream().map(JavaClass::getName).toList()
        : List.of();
  }

  /** A static method stands for that of the companion object. */
  private boolean isInternal(JavaMember member) {
    JavaClass owner = member.getOwner();
    return isMarked(member)
        || (isStatic(member) && isPrivate(owner, "$"))
        || isPrivate(owner, (isStatic(member) ? "$#" : "#") + member.getName());
  }

  private static boolean isStatic(JavaMember member) {
    return member.getModifiers().contains(JavaModifier.STATIC);
  }

  private static boolean isMarked(CanBeAnnotated element) {
    return element.isAnnotatedWith(PEKKO + "annotation.InternalApi");
  }

  private boolean isPrivate(JavaClass type, String suffix) {
    String name = type.getName().substring(type.getPackageName().length() + 1);
    String topLevel = type.getPackageName() + "." + name.split("\\$", -1)[0];
    return visibilities.computeIfAbsent(topLevel, PekkoInternals::read).isPrivate(name + suffix);
  }

  private static ScalaVisibility read(String className) {
    try {
      return new ScalaVisibility(
          Class.forName(className, false, PekkoInternals.class.getClassLoader()));
    } catch (ClassNotFoundException missing) {
      throw new AssertionError(missing);
    }
  }
}
