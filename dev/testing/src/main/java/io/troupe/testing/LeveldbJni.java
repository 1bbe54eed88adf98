package io.troupe.testing;

/** Tells tests that need native LevelDB whether this machine has it. ARM has none. */
public final class LeveldbJni {
  /** The condition for JUnit's {@code EnabledIf}. */
  public static final String LOADS = "io.troupe.testing.LeveldbJni#loads";

  private LeveldbJni() {}

  public static boolean loads() {
    // The JVM would print warnings about a library for another processor.
    if (!System.getProperty("os.arch", "").matches("amd64|x86_64")) {
      return false;
    }
    try {
      Class.forName("org.fusesource.leveldbjni.JniDBFactory");
      return true;
    } catch (LinkageError noLibrary) {
      return false;
    } catch (ClassNotFoundException noJar) {
      throw new IllegalStateException("leveldbjni-all is not on the class path", noJar);
    }
  }
}
