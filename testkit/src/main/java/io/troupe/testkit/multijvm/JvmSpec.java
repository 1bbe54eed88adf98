package io.troupe.testkit.multijvm;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * A JVM to start: always the same, so that a restart finds the same ports and directories in its
 * arguments. It runs on this JVM's Java and, unless told otherwise, with this JVM's class path.
 *
 * @param name identifies it in messages, and in a {@link JvmGroup}
 * @param mainClass its {@code main} need not be public
 * @param arguments of {@code main}
 * @param options of the JVM, such as {@code -Xmx256m}
 * @param classPath must have this package on it
 * @param log where output and errors go; every start appends
 * @param environment variables that it has beside those of this JVM
 */
public record JvmSpec(
    String name,
    String mainClass,
    List<String> arguments,
    List<String> options,
    String classPath,
    Path log,
    Map<String, String> environment) {
  public JvmSpec {
    arguments = List.copyOf(arguments);
    options = List.copyOf(options);
    environment = Map.copyOf(environment);
  }

  /** Describes a JVM without arguments and options. */
  public static JvmSpec of(String name, Class<?> mainClass, Path log) {
    return new JvmSpec(
        name,
        mainClass.getName(),
        List.of(),
        List.of(),
        System.getProperty("java.class.path"),
        log,
        Map.of());
  }

  /** Returns the same JVM with other arguments. */
  public JvmSpec withArguments(String... replacements) {
    return new JvmSpec(
        name, mainClass, List.of(replacements), options, classPath, log, environment);
  }

  /** Returns the same JVM with other options. */
  public JvmSpec withOptions(String... replacements) {
    return new JvmSpec(
        name, mainClass, arguments, List.of(replacements), classPath, log, environment);
  }

  /** Returns the same JVM with other additions to its environment. */
  public JvmSpec withEnvironment(Map<String, String> replacements) {
    return new JvmSpec(name, mainClass, arguments, options, classPath, log, replacements);
  }

  /**
   * Returns the same JVM with a disk that can be broken: see {@link Disruption#disk}. Its class
   * path must have ASM on it, as that of this JVM has.
   *
   * @param packages whose classes see the faults when they sync a {@code FileChannel}, such as
   *     {@code io.troupe.persistence}
   */
  public JvmSpec withDiskFaults(String packages) {
    Path agent = log.resolveSibling(name + "-disk-agent.jar").toAbsolutePath();
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(new Attributes.Name("Premain-Class"), DiskAgent.class.getName());
    try {
      new JarOutputStream(Files.newOutputStream(agent), manifest).close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<String> more = new ArrayList<>(options);
    more.add("-javaagent:" + agent + "=" + packages + "=" + diskControl());
    return new JvmSpec(name, mainClass, arguments, more, classPath, log, environment);
  }

  /** Returns the file whose siblings say what is wrong with the disk. */
  Path diskControl() {
    return log.resolveSibling(name + "-disk").toAbsolutePath();
  }

  boolean hasDiskFaults() {
    return options.stream().anyMatch(option -> option.endsWith("=" + diskControl()));
  }

  /** Returns the same JVM with these files and directories as its class path. */
  public JvmSpec withClassPath(List<Path> entries) {
    List<String> texts = entries.stream().map(Path::toString).toList();
    return new JvmSpec(
        name,
        mainClass,
        arguments,
        options,
        String.join(File.pathSeparator, texts),
        log,
        environment);
  }

  List<String> command() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(List.of("-cp", classPath, Child.class.getName(), mainClass));
    command.addAll(arguments);
    return command;
  }
}
