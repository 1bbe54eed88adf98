package io.troupe.persistence.database;

import org.fusesource.leveldbjni.internal.NativeWriteBatch;
import org.jspecify.annotations.Nullable;

/**
 * Lets the first call of each kind into native LevelDB run alone.
 *
 * <p>The library looks up the fields of a class when it first gets an object of that class.
 * Meanwhile it keeps a reference that belongs to the calling thread in a global variable. If two
 * threads do so at once, the JVM can crash. Each kind of call has its own class of options.
 *
 * <p>Threads: any.
 */
final class NativeCall {
  static final NativeCall OPEN = new NativeCall();
  static final NativeCall READ = new NativeCall();
  static final NativeCall WRITE = new NativeCall();

  static {
    // Calls of several kinds pass keys, so the class of keys is looked up before any of them.
    NativeWriteBatch batch = new NativeWriteBatch();
    batch.delete(new byte[1]);
    batch.delete();
  }

  interface Work<T extends @Nullable Object, E extends Exception> {
    T run() throws E;
  }

  private volatile boolean hasReturned;

  private NativeCall() {}

  <T extends @Nullable Object, E extends Exception> T run(Work<T, E> work) throws E {
    if (!hasReturned) {
      synchronized (this) {
        if (!hasReturned) {
          T result = work.run();
          hasReturned = true;
          return result;
        }
      }
    }
    return work.run();
  }
}
