package io.troupe.compatibility.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Loads Troupe anew, with a Pekko in which some names differ, as they may in another version. */
final class ChangedPekko extends ClassLoader {
  private record Change(String files, String name, String other) {}

  private final List<Change> changes = new ArrayList<>();

  ChangedPekko() {
    super(ChangedPekko.class.getClassLoader());
  }

  /** Replaces a name or a text in the classes whose paths below Pekko's begin with a prefix. */
  ChangedPekko with(String prefix, String name, String other) {
    changes.add(new Change("org/apache/pekko/" + prefix, constant(name), constant(other)));
    return this;
  }

  ChangedPekko withVersion(String version) {
    return with("Version", org.apache.pekko.Version.current(), version);
  }

  /** A class file has a tag and the length before each text. */
  private static String constant(String text) {
    return "\1\0" + (char) text.length() + text;
  }

  /** Returns what {@link FeatureUser} says of some features. */
  @SuppressWarnings("unchecked") // as FeatureUser declares it
  String use(String feature) throws ReflectiveOperationException {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(this);
    try {
      return ((Function<String, String>)
              loadClass(FeatureUser.class.getName()).getConstructor().newInstance())
          .apply(feature);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith("org.apache.pekko.") && !name.startsWith("io.troupe.")) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    byte[] bytes = read(name.replace('.', '/') + ".class");
    if (bytes == null) {
      throw new ClassNotFoundException(name);
    }
    return defineClass(name, bytes, 0, bytes.length);
  }

  @Override
  public @Nullable InputStream getResourceAsStream(String file) {
    byte[] bytes = read(file);
    return bytes == null ? null : new ByteArrayInputStream(bytes);
  }

  private byte @Nullable [] read(String file) {
    try (InputStream in = getParent().getResourceAsStream(file)) {
      if (in == null) {
        return null;
      }
      String content = new String(in.readAllBytes(), ISO_8859_1);
      for (Change change : changes) {
        if (file.startsWith(change.files())) {
          content = content.replace(change.name(), change.other());
        }
      }
      return content.getBytes(ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
