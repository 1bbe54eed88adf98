package io.troupe.persistence.database;

import io.troupe.persistence.engine.JavaLeveldb;
import io.troupe.persistence.engine.Leveldb;
import io.troupe.persistence.internal.settings.Heap;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An implementation of LevelDB. Both write the same files, so a directory may change its engine.
 */
enum Engine {
  /** LevelDB itself, through JNI. It runs on x86-64 only. */
  NATIVE {
    @Override
    Leveldb open(Path directory, DatabaseOptions options) throws IOException {
      MergedTables.requireNoneKept(directory); // a scrub reopens the database without a check
      return new VerifiedIndexes(
          NativeLeveldb.open(directory, options), directory, System::nanoTime);
    }
  },

  /** The port to Java. It is slower, and runs everywhere. */
  JAVA {
    @Override
    Leveldb open(Path directory, DatabaseOptions options) throws IOException {
      long share = Heap.ofJvm().bytes() / SHARE_OF_HEAP;
      int bufferBytes = (int) Math.min(options.writeBufferBytes(), share);
      return JavaLeveldb.open(directory, bufferBytes, options.verifyChecksums());
    }
  };

  /** The environment variable that puts a process and its children on the Java engine. */
  private static final String VARIABLE = "TROUPE_LEVELDB";

  /** A write buffer of the Java engine takes at most the heap divided by this. */
  private static final int SHARE_OF_HEAP = 16;

  /** Opens the database in a directory, or makes one there. */
  abstract Leveldb open(Path directory, DatabaseOptions options) throws IOException;

  static boolean isJavaDemanded(@Nullable String value) {
    if (value == null || value.isEmpty() || value.equals("native")) {
      return false;
    } else if (value.equals("java")) {
      return true;
    }
    throw new IllegalArgumentException(
        "the environment variable %s is \"%s\": set it to java or native, or unset it"
            .formatted(VARIABLE, value));
  }

  /** Returns the native engine if it is wanted and can be loaded, or else the Java engine. */
  static Engine choose(boolean useNative, Path database) {
    return useNative && !isJavaDemanded(System.getenv(VARIABLE)) && NativeLibrary.load(database)
        ? NATIVE
        : JAVA;
  }
}
