package io.troupe.simulator.actors;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Loads Troupe once more, with a planted bug. */
public final class MutantLoader extends ClassLoader {
  /** A change of one class. */
  public interface Bug {
    /** Returns the end of the class's binary name. */
    String inClass();

    byte[] plant(byte[] original);
  }

  private static final String OURS = "io.troupe.";

  private final List<? extends Bug> bug;
  private final Set<Bug> planted = new HashSet<>();

  /**
   * @param bug one call, or several if the code has more than one guard against it
   */
  public MutantLoader(List<? extends Bug> bug) {
    super(MutantLoader.class.getClassLoader());
    this.bug = bug;
  }

  /** Returns whether a method of a class file is the named one, or a lambda in it. */
  static boolean isPartOf(String named, String method) {
    return method.equals(named) || method.startsWith("lambda$" + named + "$");
  }

  /** Returns what {@link MutantRun#violation} finds with the bug. */
  public String violation(String run, long seed) throws ReflectiveOperationException {
    String found =
        (String)
            loadClass(MutantRun.class.getName())
                .getDeclaredMethod("violation", String.class, long.class)
                .invoke(null, run, seed);
    if (!found.isEmpty() && !planted.containsAll(bug)) {
      throw new IllegalStateException("there is no such call: " + bug + "; yet " + found);
    }
    return found;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      // Generated code has no planted bug, and would be loaded and compiled again for each.
      if (!name.startsWith(OURS) || name.contains(".proto.")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? define(name) : loaded;
    }
  }

  private Class<?> define(String name) throws ClassNotFoundException {
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] code = in.readAllBytes();
      for (Bug call : bug) {
        if (name.endsWith("." + call.inClass())) {
          code = call.plant(code);
          planted.add(call);
        }
      }
      return defineClass(name, code, 0, code.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
