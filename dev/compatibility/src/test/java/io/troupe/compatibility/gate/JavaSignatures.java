package io.troupe.compatibility.gate;

import static java.util.stream.Collectors.joining;

import com.google.common.reflect.TypeToken;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The facts about a Java type on which source code and class files outside its package depend.
 *
 * <p>Inherited members count as the type's own, so a member may move to a supertype. A line has the
 * generic signature, which source code needs, and the erased one where that differs, which class
 * files need. The comparison errs on the strict side: it also reports a renamed type variable.
 */
final class JavaSignatures {
  private static final String EXTENSIBLE = "can be extended";
  private static final String ABSTRACT = "abstract ";
  private static final String CONSTANT = "constant ";
  private static final Pattern WELL_KNOWN_PACKAGE =
      Pattern.compile("\\bjava\\.(lang|util)\\.(?=[A-Z])|\\bio\\.troupe\\.");

  private JavaSignatures() {}

  /** Returns the facts to keep for a release, without what is inherited from other libraries. */
  static Set<String> toRecord(Class<?> type) {
    return describe(type, false);
  }

  /** Returns all facts about a type; none if programs cannot see it. */
  static Set<String> of(Class<?> type) {
    return isVisible(type) ? describe(type, true) : Set.of();
  }

  private static Set<String> today(String name) {
    try {
      return of(Class.forName(name, false, JavaSignatures.class.getClassLoader()));
    } catch (ClassNotFoundException gone) {
      return Set.of();
    }
  }

  /** Returns a line for each change of these types that breaks a program. */
  static List<String> breaks(Listing released) {
    List<String> breaks = new ArrayList<>();
    released.subjects().forEach((name, facts) -> breaks.addAll(breaks(name, facts, today(name))));
    return breaks;
  }

  /**
   * Compares two versions of a type. Besides a loss, two additions break programs: an abstract
   * method where they may have a subtype, and a constant of an enum over which they may switch.
   */
  static List<String> breaks(String name, Set<String> released, Set<String> today) {
    Set<String> promised = new TreeSet<>(released);
    promised.removeIf(fact -> fact.startsWith(ABSTRACT));
    List<String> breaks = new Listing(Map.of(name, promised)).lostIn(same -> today);
    for (String fact : today) {
      boolean obliges =
          fact.startsWith(CONSTANT) || (fact.startsWith(ABSTRACT) && released.contains(EXTENSIBLE));
      if (obliges && !released.contains(fact)) {
        breaks.add(name + " gained " + fact);
      }
    }
    return breaks;
  }

  static boolean isVisible(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return isVisible(type.getModifiers()) && (outer == null || isVisible(outer));
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  /**
   * @param withImplied whether to add the members inherited from other libraries, and the weaker
   *     facts that follow from the others
   */
  private static Set<String> describe(Class<?> type, boolean withImplied) {
    TypeToken<?> token = TypeToken.of(type);
    boolean extensible = isExtensible(type);
    Set<String> facts = new TreeSet<>();
    facts.add((kind(type) + " " + variables(type.getTypeParameters())).strip());
    if (extensible) {
      facts.add(EXTENSIBLE);
    }
    for (TypeToken<?> parent : token.getTypes()) {
      Class<?> raw = parent.getRawType();
      boolean isOurs = raw.getName().startsWith("io.troupe.");
      if (raw != type && raw != Object.class && isVisible(raw)) {
        facts.add("is " + name(parent.getType()));
      }
      if (isOurs || withImplied) {
        Stream.of(raw.getDeclaredFields())
            .filter(field -> isReachable(field.getModifiers(), extensible))
            .forEach(field -> facts.add(field(token, field)));
      }
    }
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      if (isReachable(constructor.getModifiers(), extensible)) {
        boolean forAll =
            Modifier.isPublic(constructor.getModifiers())
                && !Modifier.isAbstract(type.getModifiers());
        if (forAll) {
          facts.add("new" + signature(token, constructor));
        }
        if (extensible) {
          facts.add("super" + signature(token, constructor));
        }
      }
    }
    for (Method method : methods(type, extensible)) {
      int modifiers = method.getModifiers();
      if (extensible && Modifier.isAbstract(modifiers)) {
        facts.add(ABSTRACT + method.getName() + parameters(token, method));
      }
      // A bridge is what class files link to after a return type was narrowed.
      boolean isOwn =
          method.getDeclaringClass().getName().startsWith("io.troupe.") && !method.isBridge();
      if (isOwn || withImplied) {
        String line = method.getName() + signature(token, method);
        if (withImplied && !extensible) {
          String prefix = Modifier.isStatic(modifiers) ? "static " : "method ";
          narrowed(method, line).forEach(narrower -> facts.add(prefix + narrower));
        }
        if (Modifier.isStatic(modifiers)) {
          facts.add("static " + line);
        } else if (extensible && Modifier.isFinal(modifiers)) {
          facts.add("final " + line);
        } else {
          facts.add((Modifier.isPublic(modifiers) ? "method " : "protected ") + line);
          if (withImplied) {
            facts.add("final " + line);
            facts.add("protected " + line);
          }
        }
      }
    }
    return facts;
  }

  /**
   * Returns the narrower signatures that a method accepts as well: a parameter {@code List<?
   * extends S>} takes a {@code List<T>} of each T that S permits.
   */
  private static List<String> narrowed(Method method, String line) {
    List<String> lines = new ArrayList<>();
    for (Type parameter : method.getGenericParameterTypes()) {
      if (parameter instanceof ParameterizedType generic
          && generic.getActualTypeArguments()[0] instanceof WildcardType wildcard
          && wildcard.getUpperBounds()[0] instanceof Class<?> bound
          && bound.isSealed()) {
        for (Class<?> permitted : bound.getPermittedSubclasses()) {
          lines.add(
              line.replaceFirst(
                  Pattern.quote(name(wildcard)), Matcher.quoteReplacement(name(permitted))));
        }
      }
    }
    return lines;
  }

  private static String kind(Class<?> type) {
    if (type.isInterface()) {
      return "interface";
    }
    boolean isInner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    return isInner ? "inner class" : "class";
  }

  private static boolean isExtensible(Class<?> type) {
    return !type.isSealed()
        && !Modifier.isFinal(type.getModifiers())
        && (type.isInterface()
            || Stream.of(type.getDeclaredConstructors())
                .anyMatch(constructor -> isVisible(constructor.getModifiers())));
  }

  private static boolean isReachable(int modifiers, boolean extensible) {
    return Modifier.isPublic(modifiers) || (extensible && Modifier.isProtected(modifiers));
  }

  /** Returns the public methods, and the protected ones that no subclass has overridden. */
  private static List<Method> methods(Class<?> type, boolean extensible) {
    List<Method> methods = new ArrayList<>(List.of(type.getMethods()));
    for (Class<?> owner = type; extensible && owner != null; owner = owner.getSuperclass()) {
      for (Method method : owner.getDeclaredMethods()) {
        if (Modifier.isProtected(method.getModifiers())
            && methods.stream().noneMatch(known -> overrides(known, method))) {
          methods.add(method);
        }
      }
    }
    return methods;
  }

  private static boolean overrides(Method one, Method other) {
    return one.getName().equals(other.getName())
        && List.of(one.getParameterTypes()).equals(List.of(other.getParameterTypes()));
  }

  private static String field(TypeToken<?> owner, Field field) {
    if (field.isEnumConstant()) {
      return CONSTANT + field.getName();
    }
    int shown = Modifier.PROTECTED | Modifier.STATIC | Modifier.FINAL;
    String modifiers = Modifier.toString(field.getModifiers() & shown);
    String type = name(owner.resolveType(field.getGenericType()).getType());
    return ("field " + modifiers).strip() + " " + field.getName() + ": " + type;
  }

  private static String signature(TypeToken<?> owner, Executable member) {
    StringBuilder line = new StringBuilder(variables(member.getTypeParameters()));
    line.append(parameters(owner, member));
    List<Type> generic = new ArrayList<>(List.of(member.getGenericParameterTypes()));
    if (member instanceof Method method) {
      generic.add(method.getGenericReturnType());
      line.append(": ").append(name(owner.resolveType(method.getGenericReturnType()).getType()));
    }
    String checked =
        Stream.of(member.getExceptionTypes())
            .filter(thrown -> !RuntimeException.class.isAssignableFrom(thrown))
            .map(JavaSignatures::name)
            .sorted()
            .collect(joining(", "));
    if (!checked.isEmpty()) {
      line.append(" throws ").append(checked);
    }
    if (!generic.stream().allMatch(type -> erasure(owner, type).equals(erasure(type)))) {
      line.append(" erased to ")
          .append(generic.stream().map(JavaSignatures::erasure).collect(joining(", ")));
    }
    return line.toString();
  }

  private static String parameters(TypeToken<?> owner, Executable member) {
    String list =
        Stream.of(member.getGenericParameterTypes())
            .map(type -> name(owner.resolveType(type).getType()))
            .collect(joining(", "));
    return "(" + (member.isVarArgs() ? list.replaceFirst("\\[]$", "...") : list) + ")";
  }

  private static String variables(TypeVariable<?>[] variables) {
    if (variables.length == 0) {
      return "";
    }
    return Stream.of(variables).map(JavaSignatures::variable).collect(joining(", ", "<", ">"));
  }

  private static String variable(TypeVariable<?> variable) {
    String bounds =
        Stream.of(variable.getBounds()).map(JavaSignatures::name).collect(joining(" & "));
    return variable.getName() + (bounds.equals("Object") ? "" : " extends " + bounds);
  }

  private static String erasure(TypeToken<?> owner, Type type) {
    return erasure(owner.resolveType(type).getType());
  }

  private static String erasure(Type type) {
    return name(TypeToken.of(type).getRawType());
  }

  static String name(Type type) {
    return WELL_KNOWN_PACKAGE.matcher(type.getTypeName()).replaceAll("");
  }
}
