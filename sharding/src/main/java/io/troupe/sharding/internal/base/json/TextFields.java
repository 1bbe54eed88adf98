package io.troupe.sharding.internal.base.json;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import scala.Product;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Takes an object's {@code toString} apart into JSON. Each value of that JSON is cut from the text,
 * so the JSON hides whatever the text hides, and no getter runs. The object only tells where a part
 * ends, so a comma or a bracket in a user's string makes no field. A text that cannot be taken
 * apart stays whole. Runs users' code.
 */
public final class TextFields {
  private static final int MAX_DEPTH = 50;

  /** As in {@code Cart[}, {@code List(} and {@code Cart@1f3a[}. */
  private static final Pattern HEAD =
      Pattern.compile("(?:[\\w.$]*[.$])?([\\p{L}\\d_]*)(?:@\\p{XDigit}+)?([\\[({])");

  private static final Pattern NAME = Pattern.compile("([\\p{L}_$][\\p{L}\\d_$]*)=");
  private static final Pattern NEXT_NAME = Pattern.compile(", ?" + NAME.pattern());
  private static final Pattern NEXT_ITEM = Pattern.compile(",");
  private static final Pattern LITERAL =
      Pattern.compile("true|false|null|-?(0|[1-9]\\d*)([.]\\d+)?([eE][+-]?\\d+)?");

  /**
   * A part of a text.
   *
   * @param value whose text it is; null if the text has something else in its place
   * @param isClassKnown whether the declared type tells the class
   */
  private record Part(String name, String text, @Nullable Object value, boolean isClassKnown) {}

  private final JsonText out;

  private TextFields(JsonText out) {
    this.out = out;
  }

  /**
   * Returns an object or a list; empty if the text has no parts, or the JSON would be longer.
   *
   * @param text the whole {@code toString} of the value
   */
  public static Optional<String> of(Object value, String text, int maxCharacters) {
    if (text.length() > maxCharacters) {
      return Optional.empty();
    }
    JsonText out = new JsonText(maxCharacters);
    try {
      new TextFields(out).write(new Part("", text, value, false), 0);
      return Optional.of(out.toString()).filter(it -> it.startsWith("{") || it.startsWith("["));
    } catch (IOException | RuntimeException | LinkageError | StackOverflowError notTakenApart) {
      return Optional.empty();
    }
  }

  private void write(Part whole, int depth) throws IOException {
    Object value = whole.value();
    Matcher head = HEAD.matcher(whole.text());
    Optional<List<Part>> parts =
        value == null
                || value instanceof CharSequence
                || depth > MAX_DEPTH
                || !isEnclosed(head, whole.text())
            ? Optional.empty()
            : new Splitter(whole.text(), head.end()).partsOf(value);
    if (parts.isEmpty()) {
      out.write(leaf(whole));
    } else if (isOption(value) && parts.get().size() == 1) {
      write(parts.get().getFirst(), depth + 1);
    } else if (isMap(value)) {
      writeObject(parts.get(), "", depth);
    } else if (value instanceof Collection || value instanceof scala.collection.Iterable) {
      writeList(parts.get(), depth);
    } else {
      writeObject(parts.get(), whole.isClassKnown() ? "" : head.group(1), depth);
    }
  }

  private static boolean isEnclosed(Matcher head, String text) {
    return head.lookingAt()
        && text.charAt(text.length() - 1) == "])}".charAt("[({".indexOf(head.group(2)));
  }

  private static boolean isOption(@Nullable Object value) {
    return value instanceof Optional || value instanceof scala.Option;
  }

  private static boolean isMap(@Nullable Object value) {
    return value instanceof Map || value instanceof scala.collection.Map;
  }

  /** The hash in the text of an array, or of a class without a text, differs in each copy. */
  private static String leaf(Part part) {
    String text = part.text();
    if (part.value() != null && text.startsWith(part.value().getClass().getName() + "@")) {
      text = text.replaceFirst("@\\p{XDigit}+$", "");
    }
    return LITERAL.matcher(text).matches() ? text : JsonText.quoted(text);
  }

  private void writeList(List<Part> items, int depth) throws IOException {
    out.write("[");
    for (int at = 0; at < items.size(); at++) {
      out.write(at == 0 ? "" : ",");
      write(items.get(at), depth + 1);
    }
    out.write("]");
  }

  private void writeObject(List<Part> fields, String className, int depth) throws IOException {
    String separator = "";
    out.write("{");
    for (Part field : fields) {
      out.write(separator + JsonText.quoted(field.name()) + ":");
      write(field, depth + 1);
      separator = ",";
    }
    if (!className.isEmpty()) {
      out.write(separator + JsonText.quoted(ClassNames.FIELD) + ":" + JsonText.quoted(className));
    }
    out.write("}");
  }

  /** Cuts what stands between the outer brackets of one text. */
  private static final class Splitter {
    private final String text;
    private final int end;
    private final List<Part> parts = new ArrayList<>();
    private int at;

    private Splitter(String text, int from) {
      this.text = text;
      this.at = from;
      this.end = text.length() - 1;
    }

    /** Returns the parts, if they cover the whole text and their names differ. */
    private Optional<List<Part>> partsOf(Object value) {
      boolean fits =
          switch (value) {
            case Optional<?> optional -> items(optional.stream().iterator());
            case Map<?, ?> map -> entries(map, "=");
            case scala.collection.Map<?, ?> map ->
                entries(CollectionConverters.asJava(map), " -> ");
            case Collection<?> items -> items(items.iterator());
            case scala.collection.Iterable<?> items ->
                items(CollectionConverters.asJava(items.iterator()));
            case Product product when !beginsWithField(product) -> elements(product);
            default -> fields(value);
          };
      Set<String> names = new HashSet<>();
      return Optional.of(parts)
          .filter(all -> fits && at == end && all.stream().allMatch(it -> names.add(it.name())));
    }

    private boolean items(Iterator<?> items) {
      while (items.hasNext()) {
        if (!take(Integer.toString(parts.size()), items.next(), false)) {
          return false;
        }
      }
      return true;
    }

    private boolean entries(Map<?, ?> map, String arrow) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        String key = String.valueOf(entry.getKey());
        if (!pass(key + arrow) || !take(key, entry.getValue(), false)) {
          return false;
        }
      }
      return true;
    }

    private boolean beginsWithField(Product product) {
      return IntStream.range(0, product.productArity())
          .anyMatch(it -> text.startsWith(product.productElementName(it) + "=", at));
    }

    /** The text of a case class has no names, so it must have something for each element. */
    private boolean elements(Product product) {
      for (int index = 0; index < product.productArity(); index++) {
        String name = product.productElementName(index);
        Object element = product.productElement(index);
        if (!take(name, element, isClassKnown(fieldOf(product, name), element))) {
          if (at == end) {
            return false;
          }
          takeText(name, NEXT_ITEM);
        }
      }
      return true;
    }

    private boolean fields(Object value) {
      while (at < end) {
        Matcher name = NAME.matcher(text).region(at, end);
        if (!name.lookingAt()) {
          return false;
        }
        at = name.end();
        if (!takeField(value, name.group(1))) {
          takeText(name.group(1), NEXT_NAME);
        }
      }
      return true;
    }

    private boolean takeField(Object owner, String name) {
      Optional<Field> field = fieldOf(owner, name);
      try {
        if (field.isEmpty() || !field.get().trySetAccessible()) {
          return false;
        }
        Object value = field.get().get(owner);
        return take(name, value, isClassKnown(field, value));
      } catch (IllegalAccessException closed) {
        return false;
      }
    }

    private static boolean isClassKnown(Optional<Field> field, @Nullable Object value) {
      return value != null && field.filter(it -> it.getType() == value.getClass()).isPresent();
    }

    private static Optional<Field> fieldOf(Object owner, String name) {
      for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (field.getName().equals(name) && !Modifier.isStatic(field.getModifiers())) {
            return Optional.of(field);
          }
        }
      }
      return Optional.empty();
    }

    /** Takes a value if its whole text comes next, perhaps in single quotes. */
    private boolean take(String name, @Nullable Object value, boolean isClassKnown) {
      String own = String.valueOf(value);
      for (String form : List.of(own, "'" + own + "'")) {
        int after = at + form.length();
        if (text.startsWith(form, at) && (after == end || text.startsWith(",", after))) {
          add(new Part(name, own, value, isClassKnown), after);
          return true;
        }
      }
      return false;
    }

    /** Takes whatever stands before the next separator outside of brackets. */
    private void takeText(String name, Pattern separator) {
      Matcher next = separator.matcher(text);
      int depth = 0;
      int after = at;
      while (after < end && (depth > 0 || !next.region(after, end).lookingAt())) {
        char character = text.charAt(after++);
        depth += "[({".indexOf(character) >= 0 ? 1 : "])}".indexOf(character) >= 0 ? -1 : 0;
      }
      add(new Part(name, text.substring(at, after), null, false), after);
    }

    private void add(Part part, int after) {
      parts.add(part);
      at = after;
      if (pass(",")) {
        pass(" ");
      }
    }

    private boolean pass(String expected) {
      boolean isNext = text.startsWith(expected, at) && at + expected.length() <= end;
      at += isNext ? expected.length() : 0;
      return isNext;
    }
  }
}
