package io.troupe.compatibility.api;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.CanBeAnnotated;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells the API from what is internal, and finds internal types in the signatures of the API. */
final class Api {
  /** Packages that are internal by name, and the artifacts that only hold other libraries. */
  private static final Pattern INTERNAL_PACKAGE =
      Pattern.compile("(.*\\.internal|troupe\\.shaded|io\\.troupe\\.persistence\\.engine)(\\..*)?");

  /** The first is for {@code protocols}, which does not depend on Pekko. */
  private static final List<String> ANNOTATIONS =
      List.of("io.troupe.protocols.InternalApi", "org.apache.pekko.annotation.InternalApi");

  private Api() {}

  /** Returns whether users are meant to use the type. */
  static boolean includes(JavaClass type) {
    return isVisible(type) && !isInternal(type);
  }

  /** Returns whether code in other packages can name the type. */
  static boolean isVisible(JavaClass type) {
    return withEnclosing(type).allMatch(Api::isPublicOrProtected);
  }

  static boolean isInternal(JavaClass type) {
    return INTERNAL_PACKAGE.matcher(type.getPackageName()).matches()
        || isAnnotatedInternal(type.getPackage())
        || withEnclosing(type).anyMatch(Api::isAnnotatedInternal);
  }

  private static Stream<JavaClass> withEnclosing(JavaClass type) {
    return Stream.concat(
        Stream.of(type), type.getEnclosingClass().stream().flatMap(Api::withEnclosing));
  }

  /**
   * Returns a line for each internal type in the declaration of {@code type}, or in a public or
   * protected member that it has.
   */
  static Set<String> leaks(JavaClass type) {
    Set<String> leaks = new TreeSet<>();
    Stream<JavaType> declaration =
        Stream.of(
                type.getSuperclass().stream(),
                type.getInterfaces().stream(),
                type.getTypeParameters().stream())
            .flatMap(types -> types);
    declaration
        .flatMap(part -> part.getAllInvolvedRawTypes().stream())
        .filter(Api::isInternal)
        .forEach(used -> leaks.add(type.getName() + " shows " + used.getName()));
    for (JavaMember member : type.getAllMembers()) {
      if (isOffered(member)) {
        signature(member)
            .filter(used -> isInternal(used) || (isOurs(used) && !isVisible(used)))
            .forEach(used -> leaks.add(member.getFullName() + " shows " + used.getName()));
      }
    }
    return leaks;
  }

  private static boolean isOffered(JavaMember member) {
    return isOurs(member.getOwner())
        && isPublicOrProtected(member)
        && !member.getModifiers().contains(JavaModifier.SYNTHETIC);
  }

  private static Stream<JavaClass> signature(JavaMember member) {
    List<JavaClass> thrown =
        member instanceof JavaCodeUnit code ? code.getExceptionTypes() : List.of();
    return Stream.concat(member.getAllInvolvedRawTypes().stream(), thrown.stream());
  }

  static boolean isOurs(JavaClass type) {
    return type.getName().startsWith("io.troupe.");
  }

  private static boolean isPublicOrProtected(HasModifiers element) {
    return element.getModifiers().contains(JavaModifier.PUBLIC)
        || element.getModifiers().contains(JavaModifier.PROTECTED);
  }

  private static boolean isAnnotatedInternal(CanBeAnnotated element) {
    return ANNOTATIONS.stream().anyMatch(element::isAnnotatedWith);
  }
}
