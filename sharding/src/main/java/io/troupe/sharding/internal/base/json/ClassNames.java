package io.troupe.sharding.internal.base.json;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import scala.Product;

/** Chooses the names by which JSON tells the classes of values apart. */
final class ClassNames {
  /** The field in which an object names its class. */
  static final String FIELD = "@class";

  private static final List<String> LIBRARIES =
      List.of("java.", "scala.", "org.apache.pekko.", "com.fasterxml.jackson.");

  private static final List<String> USUAL_PACKAGES =
      List.of("java.lang", "java.math", "java.time", "java.util");

  private ClassNames() {}

  static boolean isOfLibrary(Class<?> type) {
    return type.isArray() || LIBRARIES.stream().anyMatch(type.getName()::startsWith);
  }

  /** Names a value whose type nothing declares, such as a whole event or state. */
  static String of(Object value) {
    Class<?> type = value.getClass();
    return of(
        value,
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .filter(it -> !isOfLibrary(it))
            .findFirst()
            .or(() -> Optional.of(type)));
  }

  /**
   * Returns a name such as {@code Order.Paid}. It has a package unless that is the package of the
   * given class, so no two classes in one place have the same name.
   */
  static String of(Object value, Optional<Class<?>> seenFrom) {
    Class<?> type = value instanceof Enum<?> it ? it.getDeclaringClass() : value.getClass();
    String name = type.getTypeName();
    if (value instanceof Product product && name.contains("$$anon")) {
      // A case of an enum of Scala 3.
      name = name.substring(0, name.indexOf("$$anon")) + "." + product.productPrefix();
    }
    String home = type.getPackageName();
    boolean isNear =
        USUAL_PACKAGES.contains(home)
            || seenFrom.filter(it -> it.getPackageName().equals(home)).isPresent();
    name = isNear && name.startsWith(home + ".") ? name.substring(home.length() + 1) : name;
    return (name.endsWith("$") ? name.substring(0, name.length() - 1) : name).replace('$', '.');
  }

  /** Adds the class of a whole value to its JSON, if that is an object that names none. */
  static String addTo(String json, Object value) {
    if (!json.startsWith("{") || (json.contains(JsonText.quoted(FIELD)) && namesClass(json))) {
      return json;
    }
    String fields = json.substring(0, json.length() - 1).stripTrailing();
    return "%s%s%s:%s}"
        .formatted(
            fields,
            fields.length() > 1 ? "," : "",
            JsonText.quoted(FIELD),
            JsonText.quoted(of(value)));
  }

  private static boolean namesClass(String object) {
    JsonScanner scanner = new JsonScanner(object, 0);
    boolean[] isFound = {false};
    scanner.object(name -> {
      isFound[0] |= name.equals(FIELD);
      scanner.skipValue();
    });
    return isFound[0];
  }
}
