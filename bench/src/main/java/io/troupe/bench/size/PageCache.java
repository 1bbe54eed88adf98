package io.troupe.bench.size;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.File;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.util.stream.Stream;

/**
 * Has Linux forget the pages of some files. That needs no privilege, and leaves other files alone.
 */
final class PageCache {
  private static final int READ_ONLY = 0;
  private static final int DONT_NEED = 4;
  private static final MethodHandle OPEN = function("open", ADDRESS, JAVA_INT);
  private static final MethodHandle ADVISE =
      function("posix_fadvise", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
  private static final MethodHandle CLOSE = function("close", JAVA_INT);

  private PageCache() {}

  @SuppressWarnings("restricted")
  private static MethodHandle function(String name, MemoryLayout... parameters) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters));
  }

  /** Takes a file, or all below a directory. Files that are deleted meanwhile are passed over. */
  static void forget(File file) {
    if (file.isDirectory()) {
      Stream.ofNullable(file.listFiles()).flatMap(Stream::of).forEach(PageCache::forget);
      return;
    }
    try (Arena arena = Arena.ofConfined()) {
      int descriptor = (int) OPEN.invokeExact(arena.allocateFrom(file.getPath()), READ_ONLY);
      if (descriptor >= 0) {
        int _ = (int) ADVISE.invokeExact(descriptor, 0L, 0L, DONT_NEED);
        int _ = (int) CLOSE.invokeExact(descriptor);
      }
    } catch (Throwable e) {
      throw new IllegalStateException("the pages of " + file + " cannot be dropped", e);
    }
  }
}
