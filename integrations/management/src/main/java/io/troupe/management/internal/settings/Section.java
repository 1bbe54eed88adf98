package io.troupe.management.internal.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueType;
import io.troupe.actors.TroupeConfigurationException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The keys below {@code troupe.management}. Each method throws a {@link
 * TroupeConfigurationException} that names the key and the fix, and never its value.
 *
 * @param config the whole configuration
 */
public record Section(Config config) {
  public static final String PATH = "troupe.management";

  /** Returns whether the application has set a key, which is given by its whole path. */
  public boolean isSetByApplication(String path) {
    return !"reference.conf".equals(config.getValue(path).origin().resource());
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

  /** Reads a list, or one text with commas, as an environment variable gives it. */
  public List<String> list(String key) {
    return read(
            key,
            "give a list of texts",
            path ->
                config.getValue(path).valueType() == ConfigValueType.STRING
                    ? Stream.of(config.getString(path).split(",", -1))
                    : config.getStringList(path).stream())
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

  public int number(String key, int min, int max) {
    String fix = "use " + min + " to " + max;
    return within(key, read(key, fix, config::getLong), min, max, fix);
  }

  public int bytes(String key, int min, int max) {
    String fix = "use " + min + " to " + max + " bytes";
    return within(key, read(key, fix, config::getBytes), min, max, fix);
  }

  public Duration duration(String key) {
    String fix = "use 100 ms to 1 h, with a unit";
    Duration duration = read(key, fix, config::getDuration);
    return Duration.ofMillis(within(key, duration.toMillis(), 100, 3_600_000, fix));
  }

  public TroupeConfigurationException invalid(String key, String fix) {
    return new TroupeConfigurationException(PATH + "." + key + " is invalid: " + fix);
  }

  private int within(String key, long value, int min, int max, String fix) {
    if (value < min || value > max) {
      throw invalid(key, fix);
    }
    return (int) value;
  }

  private <T> T read(String key, String fix, Function<String, T> reader) {
    try {
      return reader.apply(PATH + "." + key);
    } catch (ConfigException e) {
      throw invalid(key, fix);
    }
  }
}
