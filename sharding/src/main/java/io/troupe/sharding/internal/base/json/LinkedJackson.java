package io.troupe.sharding.internal.base.json;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * Calls a {@link JacksonWriter} that is linked to the Jackson of a given class loader. Troupe's own
 * class loader may see no Jackson, or another one, as in a servlet container. Thread-safe.
 */
public final class LinkedJackson {
  private static final String JACKSON = "com.fasterxml.jackson.";
  private static final String MAPPER = JACKSON + "databind.ObjectMapper";
  private static final String PACKAGE = LinkedJackson.class.getPackageName() + ".";
  private static final ClassLoader TROUPE = LinkedJackson.class.getClassLoader();

  private final Object writer;
  private final Method write;

  private LinkedJackson(Object writer) throws NoSuchMethodException {
    this.writer = writer;
    this.write = method(writer.getClass(), "write", Object.class, Writer.class);
  }

  /** Returns the writer for an {@code ObjectMapper}. */
  static LinkedJackson of(Object mapper) throws ReflectiveOperationException {
    return new LinkedJackson(
        method(writerFor(mapper.getClass().getClassLoader()), "of", Object.class)
            .invoke(null, mapper));
  }

  /** Returns a writer of objects' fields, which calls no getter. */
  public static LinkedJackson ofFields(ClassLoader jackson) {
    try {
      return new LinkedJackson(method(writerFor(jackson), "ofFields").invoke(null));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "jackson-databind cannot be used: take the version that Pekko uses", e);
    }
  }

  private static Method method(Class<?> owner, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    Method method = owner.getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }

  private static Class<?> writerFor(ClassLoader jackson) throws ClassNotFoundException {
    ClassLoader loader =
        isSeenByTroupe(Class.forName(MAPPER, false, jackson)) ? TROUPE : new Bridge(jackson);
    return Class.forName(PACKAGE + "JacksonWriter", true, loader);
  }

  private static boolean isSeenByTroupe(Class<?> type) {
    try {
      return Class.forName(type.getName(), false, TROUPE) == type;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  /** Writes a value, and throws what Jackson or the application's code throws. */
  public void write(Object value, Writer out) throws IOException {
    try {
      write.invoke(writer, value, out);
    } catch (InvocationTargetException e) {
      switch (e.getCause()) {
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case IOException failure -> throw failure;
        case null, default -> throw new IOException(e.getCause());
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Loads this package once more, with another class loader's Jackson. */
  private static final class Bridge extends ClassLoader {
    private final ClassLoader jackson;

    private Bridge(ClassLoader jackson) {
      super(TROUPE);
      this.jackson = jackson;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (name.startsWith(JACKSON)) {
        return Class.forName(name, false, jackson);
      } else if (!name.startsWith(PACKAGE)) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      try (InputStream file = TROUPE.getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (file == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] bytes = file.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
