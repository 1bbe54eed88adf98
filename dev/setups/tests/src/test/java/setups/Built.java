package setups;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files that the other modules have built. */
final class Built {
  /** The option of the JVM that Artery needs in Pekko 2. */
  static final String FOR_PEKKO_2 = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

  private Built() {}

  static String file(String module, String name) {
    return Path.of("..", module, "target", name).toAbsolutePath().normalize().toString();
  }

  static String jar(String module) {
    return file(module, module + "-1.jar");
  }

  /** Returns the jars that Maven has resolved for a module, without the module's own jar. */
  static List<String> libraries(String module) throws IOException {
    return List.of(
        Files.readString(Path.of(file(module, "classpath.txt"))).split(File.pathSeparator));
  }

  /** Returns a class path of the given jars, followed by the libraries of a module. */
  static String classPath(String module, String... first) throws IOException {
    return join(Stream.concat(Stream.of(first), libraries(module).stream()).toList());
  }

  static String join(List<String> jars) {
    return String.join(File.pathSeparator, jars);
  }

  static String name(String jar) {
    return Path.of(jar).getFileName().toString();
  }
}
