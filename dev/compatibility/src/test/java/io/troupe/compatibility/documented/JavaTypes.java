package io.troupe.compatibility.documented;

import static java.util.stream.Collectors.joining;

import io.troupe.compatibility.api.TroupeClasses;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The types of the API, each with its supertypes and its public members. */
final class JavaTypes {
  private static final Pattern PACKAGE = Pattern.compile("\\b([a-z]\\w*\\.)+(?=[A-Z])");

  private JavaTypes() {}

  static Map<String, Set<String>> today() {
    Map<String, Set<String>> types = new TreeMap<>();
    TroupeClasses.api().forEach(type -> types.put("type " + type.getName(), factsOf(type)));
    return types;
  }

  private static Set<String> factsOf(Class<?> type) {
    Set<String> facts = new TreeSet<>();
    Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .forEach(parent -> facts.add("is " + name(parent)));
    for (Constructor<?> constructor : type.getConstructors()) {
      facts.add("new " + type.getSimpleName() + parameters(constructor));
    }
    for (Field field : type.getFields()) {
      facts.add("field " + field.getName() + ": " + name(field.getGenericType()));
    }
    Set<String> toImplement = new TreeSet<>();
    for (Method method : type.getMethods()) {
      if (isOffered(method)) {
        facts.add(
            "%s %s%s: %s"
                .formatted(
                    Modifier.isStatic(method.getModifiers()) ? "static" : "method",
                    method.getName(),
                    parameters(method),
                    name(method.getGenericReturnType())));
        if (Modifier.isAbstract(method.getModifiers())) {
          toImplement.add(method.getName());
        }
      }
    }
    // One more abstract method breaks each class that implements the type.
    if (!toImplement.isEmpty() && !type.isSealed()) {
      facts.add("needs " + toImplement);
    }
    return facts;
  }

  private static boolean isOffered(Method method) {
    return method.getDeclaringClass().getName().startsWith("io.troupe.")
        && !method.isBridge()
        && !Set.of("equals", "hashCode", "toString", "values", "valueOf")
            .contains(method.getName());
  }

  private static String parameters(Executable member) {
    return Stream.of(member.getGenericParameterTypes())
        .map(JavaTypes::name)
        .collect(joining(", ", "(", ")"));
  }

  private static String name(Type type) {
    return PACKAGE.matcher(type.getTypeName()).replaceAll("");
  }
}
