package io.troupe.compatibility.host;

import java.io.File;
import java.io.ObjectStreamClass;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a service such as {@link CounterService} as a build tool or an application server would:
 * each time in a new class loader, whose parent is the platform's.
 */
final class Reloader {
  private static final long THREADS_END_MILLIS = 30_000;
  private static final int MAX_COLLECTIONS = 10;
  private static final long BETWEEN_COLLECTIONS_NANOS = 500_000_000;

  /** The system property that asks how many of the class loaders cannot be collected. */
  static final String COUNTS_LOADERS = "counts-loaders";

  private Reloader() {}

  /** Takes the service's class path, the number of runs, and the name of the service's class. */
  public static void main(String[] arguments) throws Exception {
    List<URL> classPath = new ArrayList<>();
    for (String entry : arguments[0].split(File.pathSeparator, -1)) {
      classPath.add(Path.of(entry).toUri().toURL());
    }
    // The JDK starts this thread once, with the class loader of whoever needs it first.
    CompletableFuture.delayedExecutor(0, TimeUnit.SECONDS, Runnable::run).execute(() -> {});
    List<WeakReference<ClassLoader>> loaders = new ArrayList<>();
    for (int run = 0; run < Integer.parseInt(arguments[1]); run++) {
      loaders.add(runOnce(classPath, arguments[2]));
    }
    if (Boolean.getBoolean(COUNTS_LOADERS)) {
      // The JDK's method handles remember the types of their last use, and so keep the last loader.
      loaders.remove(loaders.size() - 1);
      System.out.println("earlier class loaders that stay: " + countThoseThatStay(loaders));
    }
  }

  private static WeakReference<ClassLoader> runOnce(List<URL> classPath, String name)
      throws Exception {
    ClassLoader loader =
        new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Thread.currentThread().setContextClassLoader(loader);
    Callable<?> service = (Callable<?>) loader.loadClass(name).getConstructor().newInstance();
    System.out.println("the count is " + service.call());
    Thread.currentThread().setContextClassLoader(Reloader.class.getClassLoader());
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (before.contains(thread) || !loader.equals(thread.getContextClassLoader())) {
        continue;
      } else if (isOfJdk(thread)) {
        thread.setContextClassLoader(null); // as a servlet container does
      } else {
        thread.join(THREADS_END_MILLIS);
        if (thread.isAlive()) {
          System.out.println("a thread is left: " + thread.getName());
        }
      }
    }
    return new WeakReference<>(loader);
  }

  /** Finalizers and cleaners keep a loader for a further collection each. */
  private static long countThoseThatStay(List<WeakReference<ClassLoader>> loaders) {
    for (int i = 0;
        i < MAX_COLLECTIONS && loaders.stream().anyMatch(it -> !it.refersTo(null));
        i++) {
      System.gc();
      ObjectStreamClass.lookup(Date.class); // Java serialization empties its caches only when used
      LockSupport.parkNanos(BETWEEN_COLLECTIONS_NANOS);
    }
    return loaders.stream().filter(it -> !it.refersTo(null)).count();
  }

  /** The JDK starts these threads once, for whoever needs them first. */
  private static boolean isOfJdk(Thread thread) {
    return thread.getName().matches("process reaper.*|CompletableFutureDelayScheduler");
  }
}
