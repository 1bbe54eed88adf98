package io.troupe.sharding.internal.entity.comparison;

import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The values of a command as a text by which commands can be sorted. It has the fields in the order
 * of their declaration, without their names, and the elements of each set and map sorted. So the
 * first field in which two commands differ decides, and later fields may be random or new.
 *
 * @param needsBytes whether the serialized bytes should count too: they may hold a value that the
 *     text lacks, and the command has no set or map whose order could change them
 */
public record SortText(String text, boolean needsBytes) {
  /** Bounds the text of a command that has the same objects in many places. */
  private static final int MAX_CHARS = 1 << 18;

  /**
   * Reads a command. May load the files of its classes.
   *
   * @param counted returns the part of a value's text that counts
   */
  public static SortText of(Object command, UnaryOperator<String> counted) {
    Texts texts = new Texts(counted);
    ValueWalk.Result<String> read = ValueWalk.of(command, texts);
    return new SortText(read.value(), !read.leftOut().isEmpty() && !texts.hasSorted);
  }

  /** Each text marks its kind and its end, so that what follows a value is never compared to it. */
  private static final class Texts implements ValueWalk.Form<String> {
    private static final String END = "\0";
    private static final String NULL = "\1";
    private static final String LEFT_OUT = "\2";
    private static final String PLAIN = "\3";
    private static final String PARTS = "\4";

    private final UnaryOperator<String> counted;
    private boolean hasSorted;

    private Texts(UnaryOperator<String> counted) {
      this.counted = counted;
    }

    @Override
    public String ofNull() {
      return NULL;
    }

    @Override
    public String leftOut() {
      return LEFT_OUT;
    }

    /** The name of a lambda's class differs between JVMs, and the text of a date between zones. */
    @Override
    @SuppressWarnings("JavaUtilDate") // users have such fields
    public Optional<String> special(Object value) {
      if (value instanceof Date date) {
        return Optional.of(ofPlain(Long.toString(date.getTime())));
      }
      return value.getClass().isHidden() ? Optional.of(LEFT_OUT) : Optional.empty();
    }

    @Override
    public String ofString(String text) {
      return ofPlain(text);
    }

    @Override
    public String ofPlain(String text) {
      return PLAIN + counted.apply(text) + END;
    }

    @Override
    public String ofList(List<String> elements) {
      return ofContainer("", elements);
    }

    @Override
    public String ofOptional(List<String> content) {
      return content.isEmpty() ? NULL : content.get(0);
    }

    @Override
    public String ofSet(List<String> elements) {
      hasSorted |= elements.size() > 1;
      return ofList(elements.stream().sorted().toList());
    }

    @Override
    public String ofMap(List<String> entries) {
      return ofSet(entries);
    }

    @Override
    public String ofContainer(String name, List<String> parts) {
      StringBuilder text = new StringBuilder(PARTS).append(name).append(END);
      for (String part : parts) {
        text.append(part, 0, Math.min(part.length(), MAX_CHARS - text.length()));
      }
      return text.append(END).toString();
    }

    @Override
    public Map<String, @Nullable Object> fieldsOf(Object owner) {
      return ComparedFields.valuesAsDeclared(owner);
    }

    @Override
    public String ofObject(Class<?> type, List<String> fields) {
      return ofContainer(type.getName().substring(type.getName().lastIndexOf('.') + 1), fields);
    }
  }
}
