package io.troupe.persistence.internal.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValueType;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and checks the keys below one path of a configuration. Bounds are inclusive. Each error
 * names the whole key, its value, the fix, and the file and line. Immutable.
 */
public final class Section {
  /** Counts are sizes of queues in memory. */
  private static final int LARGEST_COUNT = 100_000_000;

  private static final Duration SHORTEST = Duration.ofMillis(1);

  private final Config config;
  private final String path;
  private final @Nullable Function<String, RuntimeException> exception;
  private final boolean showsValues;

  private Section(
      Config config,
      String path,
      @Nullable Function<String, RuntimeException> exception,
      boolean showsValues) {
    this.config = config;
    this.path = path;
    this.exception = exception;
    this.showsValues = showsValues;
  }

  /**
   * Returns a section whose errors are {@link ConfigException}s.
   *
   * @param config the whole configuration
   * @param path of the section; empty if keys are given by their whole paths
   */
  public static Section of(Config config, String path) {
    return new Section(config, path, null, true);
  }

  /** Returns a section whose errors {@code exception} makes from their messages. */
  public static Section of(
      Config config, String path, Function<String, RuntimeException> exception) {
    return new Section(config, path, exception, true);
  }

  /** Returns such a section for keys that may hold secrets: its errors show no value. */
  public static Section ofSecrets(
      Config config, String path, Function<String, RuntimeException> exception) {
    return new Section(config, path, exception, false);
  }

  /** Returns the whole configuration. */
  public Config config() {
    return config;
  }

  /** Returns the whole path of a key. */
  public String pathOf(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  public String text(String key) {
    return read(key, "give a text", config::getString);
  }

  public boolean flag(String key) {
    return read(key, "use on or off", config::getBoolean);
  }

  /** Returns on or off, or empty for auto. */
  public Optional<Boolean> flagOrAuto(String key) {
    return text(key).equals("auto")
        ? Optional.empty()
        : Optional.of(read(key, "use auto, on or off", config::getBoolean));
  }

  /** Returns a size, or empty for auto. */
  public Optional<Long> bytesOrAuto(String key, long least, long most) {
    String fix = "use auto, or a size from " + size(least) + " to " + size(most);
    return text(key).equals("auto")
        ? Optional.empty()
        : Optional.of(within(key, fix, config::getBytes, least, most));
  }

  /** Reads a list, or one text with commas, as an environment variable gives it. */
  public List<String> list(String key) {
    return read(
            key,
            "give a list of texts",
            whole ->
                config.getValue(whole).valueType() == ConfigValueType.STRING
                    ? Stream.of(config.getString(whole).split(",", -1))
                    : config.getStringList(whole).stream())
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .toList();
  }

  /** Returns empty for an empty text. */
  public Optional<Path> file(String key) {
    try {
      return Optional.of(text(key)).filter(name -> !name.isEmpty()).map(Path::of);
    } catch (InvalidPathException e) {
      throw invalid(key, "give the path of a file (" + e.getReason() + ")");
    }
  }

  public Path directory(String key) {
    require(!text(key).isBlank(), key, "name a directory");
    return Path.of(text(key));
  }

  /** Returns a number from 1 to 100,000,000. */
  public int count(String key) {
    return number(key, 1, LARGEST_COUNT);
  }

  public int number(String key) {
    return read(key, "use a whole number", config::getInt);
  }

  public int number(String key, int least) {
    return within(key, "use a number of " + least + " or more", config::getInt, least, null);
  }

  public int number(String key, int least, int most) {
    return within(key, "use a number from " + least + " to " + most, config::getInt, least, most);
  }

  /** Returns a number of 0 or more, which need not be whole. */
  public double factor(String key) {
    return within(key, "use a number of 0 or more, such as 0.5", config::getDouble, 0.0, null);
  }

  public long bytes(String key, long least) {
    return within(key, "use a size of " + size(least) + " or more", config::getBytes, least, null);
  }

  public int bytes(String key, int least, int most) {
    String fix = "use a size from " + size(least) + " to " + size(most);
    return within(key, fix, config::getBytes, (long) least, (long) most).intValue();
  }

  /** Returns a size as {@link #bytes(String, long)} does. Its default follows the heap. */
  public long budget(String key, long least) {
    return Math.max(least, heapFor(key).budget(bytes(key, least)));
  }

  /** Returns a size as {@link #bytes(String, int, int)} does. Its default follows the heap. */
  public int budget(String key, int least, int most) {
    return Math.max(least, heapFor(key).budget(bytes(key, least, most)));
  }

  /** Returns a size beyond which requests are refused. See {@link Heap#queue} for its default. */
  public long queue(String key) {
    return heapFor(key).queue(bytes(key, 1));
  }

  /**
   * Returns the heap that the value of a key follows. A value that the application has set is kept,
   * even if it equals the default: it gets a heap in which nothing shrinks.
   */
  public Heap heapFor(String key) {
    return isDefault(key) ? Heap.of(config) : Heap.USUAL;
  }

  /** Returns whether the application has left a key alone. */
  public boolean isDefault(String key) {
    return "reference.conf".equals(read(key, "give a value", config::getValue).origin().resource());
  }

  /** Returns a duration of 1 ms or more, in nanoseconds. */
  public long nanos(String key) {
    return duration(key, SHORTEST).toNanos();
  }

  public Duration duration(String key) {
    return read(key, "use a duration, such as 5 s", config::getDuration);
  }

  public Duration duration(String key, Duration least) {
    String fix = "use a duration of " + time(least) + " or more";
    return within(key, fix, config::getDuration, least, null);
  }

  public Duration duration(String key, Duration least, Duration most) {
    String fix = "use a duration from " + time(least) + " to " + time(most);
    return within(key, fix, config::getDuration, least, most);
  }

  /** Returns a value whose constructor checks it, and names the key if the constructor refuses. */
  public <T> T checked(String key, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException wrong) {
      throw exception == null
          ? new ConfigException.BadValue(pathOf(key), wrong.getMessage(), wrong)
          : (RuntimeException)
              exception
                  .apply(pathOf(key) + ": " + wrong.getMessage() + placeOf(pathOf(key)))
                  .initCause(wrong);
    }
  }

  /** Refuses the value of a key unless it is right. */
  public void require(boolean isRight, String key, String fix) {
    if (!isRight) {
      throw invalid(key, fix);
    }
  }

  /** Returns the error for the value of a key. */
  public RuntimeException invalid(String key, String fix) {
    String whole = pathOf(key);
    Object value = config.hasPath(whole) ? config.getAnyRef(whole) : "null";
    Object shown = value.toString().isBlank() ? "\"" + value + "\"" : value;
    if (exception == null) {
      return new ConfigException.BadValue(
          config.getValue(whole).origin(), whole, "is " + shown + "; " + fix);
    }
    return exception.apply(
        whole + (showsValues ? " = " + shown : " is invalid") + ": " + fix + placeOf(whole));
  }

  /** Returns where a key is set, in brackets; nothing for a default, or for a text in code. */
  private String placeOf(String whole) {
    try {
      ConfigOrigin origin = config.getValue(whole).origin();
      boolean isInFile = origin.url() != null && !"reference.conf".equals(origin.resource());
      return isInFile || origin.description().matches("system properties|env variables?")
          ? " (" + origin.description() + ")"
          : "";
    } catch (ConfigException notSet) {
      return "";
    }
  }

  /**
   * Refuses keys that {@code known} lacks, so that a misspelt key leaves no default in force.
   *
   * @param known as {@link UnknownKeys} describes it
   */
  public void rejectUnknownKeys(ConfigObject known) {
    Optional<String> complaint = UnknownKeys.find(path, config.getObject(path), known);
    if (complaint.isPresent()) {
      throw exception == null
          ? new ConfigException.BadPath((String) null, complaint.get())
          : exception.apply(complaint.get());
    }
  }

  private <T extends Comparable<T>> T within(
      String key, String fix, Function<String, T> reader, T least, @Nullable T most) {
    T value = read(key, fix, reader);
    require(value.compareTo(least) >= 0 && (most == null || value.compareTo(most) <= 0), key, fix);
    return value;
  }

  private <T> T read(String key, String fix, Function<String, T> reader) {
    try {
      return reader.apply(pathOf(key));
    } catch (ConfigException wrongType) {
      throw exception == null ? wrongType : invalid(key, fix);
    }
  }

  private static String size(long bytes) {
    int unit = bytes == 0 ? 0 : Math.min(3, Long.numberOfTrailingZeros(bytes) / 10);
    return (bytes >> (10 * unit)) + " " + List.of("B", "KiB", "MiB", "GiB").get(unit);
  }

  private static String time(Duration time) {
    if (time.toMillisPart() != 0) {
      return time.toMillis() + " ms";
    } else if (time.isZero() || time.toSeconds() % 3600 != 0) {
      return time.toSeconds() + " s";
    }
    return time.toHoursPart() != 0 ? time.toHours() + " h" : time.toDays() + " days";
  }
}
