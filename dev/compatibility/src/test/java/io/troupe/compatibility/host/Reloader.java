package io.troupe.compatibility.host;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Runs {@link CounterService} as a build tool or an application server would: each time in a new
 * class loader, whose parent is the platform's.
 */
final class Reloader {
  private static final String SERVICE = Reloader.class.getPackageName() + ".CounterService";
  private static final long THREADS_END_MILLIS = 30_000;

  private Reloader() {}

  /** Takes the service's class path, and the number of runs. */
  public static void main(String[] arguments) throws Exception {
    List<URL> classPath = new ArrayList<>();
    for (String entry : arguments[0].split(File.pathSeparator, -1)) {
      classPath.add(Path.of(entry).toUri().toURL());
    }
    for (int run = 0; run < Integer.parseInt(arguments[1]); run++) {
      ClassLoader loader =
          new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
      Set<Thread> before = Thread.getAllStackTraces().keySet();
      Thread.currentThread().setContextClassLoader(loader);
      Callable<?> service = (Callable<?>) loader.loadClass(SERVICE).getConstructor().newInstance();
      System.out.println("the count is " + service.call());
      for (Thread thread : Thread.getAllStackTraces().keySet()) {
        if (!before.contains(thread)
            && loader.equals(thread.getContextClassLoader())
            && !isOfJdk(thread)) {
          thread.join(THREADS_END_MILLIS);
          if (thread.isAlive()) {
            System.out.println("a thread is left: " + thread.getName());
          }
        }
      }
    }
  }

  /** The JDK starts these threads once, for whoever needs them first. */
  private static boolean isOfJdk(Thread thread) {
    return thread.getName().matches("process reaper.*|CompletableFutureDelayScheduler");
  }
}
