package io.troupe.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.regex.Pattern;

/** Loads the command anew, without the libraries that the runnable jar leaves out. */
final class JarClasses extends ClassLoader {
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          "org\\.apache\\.pekko\\.|scala\\.|com\\.typesafe\\.|troupe\\.shaded\\.(?!protobuf|tink|gson|commons)|org\\.fusesource\\.|org\\.rocksdb\\.|net\\.jpountz\\.");

  JarClasses() {
    super(JarClasses.class.getClassLoader());
  }

  Ran run(String... arguments) throws ReflectiveOperationException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Class<?> command = loadClass(OperatorCommand.class.getName());
    Object exitCode =
        command
            .getMethod("run", PrintWriter.class, PrintWriter.class, String[].class)
            .invoke(
                command.getConstructor(Map.class).newInstance(Map.of()),
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                arguments);
    return new Ran((Integer) exitCode, out.toString(), err.toString());
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (LEFT_OUT.matcher(name).lookingAt()) {
      throw new ClassNotFoundException(name + " is not in the jar");
    } else if (!name.startsWith("io.troupe.")) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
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
