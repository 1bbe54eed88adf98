package io.troupe.testkit.cluster;

import io.troupe.testkit.multijvm.TrialFailure;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One release of your application, for a {@link Deployment}: its jars or directories of classes,
 * and the method that starts it on a node. Immutable.
 *
 * <p>Each node loads the release's classes and its {@code application.conf} for itself. It does not
 * see another release, also if that is on the class path of the test. Pekko, Troupe and the
 * libraries that the release does not have come from the class path of the test.
 */
public final class ApplicationRelease {
  private final String startClass;
  private final String startMethod;
  private final List<Path> classPath;

  private ApplicationRelease(String startClass, String startMethod, List<Path> classPath) {
    this.startClass = startClass;
    this.startMethod = startMethod;
    this.classPath = classPath;
  }

  /**
   * Describes a release.
   *
   * @param startClass the full name of a class of the release
   * @param startMethod a static method of that class, which takes a typed {@code ActorSystem} and
   *     starts the entities. {@link Deployment#client} calls the object that it returns
   * @param classPath the application's own jars or directories, without Pekko and Troupe
   * @throws IllegalArgumentException if a path or the method is missing, or a jar contains Pekko
   */
  public static ApplicationRelease of(String startClass, String startMethod, Path... classPath) {
    ApplicationRelease release =
        new ApplicationRelease(startClass, startMethod, List.of(classPath));
    try (ReleaseClassLoader classes = release.load()) {
      release.startMethodIn(classes).setAccessible(true);
    }
    return release;
  }

  ReleaseClassLoader load() {
    return ReleaseClassLoader.of(classPath);
  }

  /** Returns what the start method returns. */
  Optional<Object> start(ReleaseClassLoader classes, ActorSystem<?> system) {
    try {
      Method start = startMethodIn(classes);
      start.setAccessible(true);
      return Optional.ofNullable(start.invoke(null, system));
    } catch (IllegalAccessException | InvocationTargetException failed) {
      Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
      throw new TrialFailure(this + " has not started: " + cause, cause);
    }
  }

  private Method startMethodIn(ReleaseClassLoader classes) {
    try {
      Method method =
          classes.findClass(startClass).getDeclaredMethod(startMethod, ActorSystem.class);
      if (Modifier.isStatic(method.getModifiers())) {
        return method;
      }
      throw new NoSuchMethodException(method + " is not static");
    } catch (ReflectiveOperationException missing) {
      throw new IllegalArgumentException(
          "%s has no static method %s.%s(ActorSystem): name the method that starts the entities"
              .formatted(this, startClass, startMethod),
          missing);
    }
  }

  @Override
  public String toString() {
    return "the release in " + classPath;
  }
}
