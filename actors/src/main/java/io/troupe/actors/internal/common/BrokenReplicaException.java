package io.troupe.actors.internal.common;

import io.troupe.persistence.Directories;
import io.troupe.persistence.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A replica failed a safety check of Raft. It must not go on, and not start again by itself, in
 * this process or the next: it would have forgotten what it knew to be committed, and might replace
 * it. So a file says that it is broken, until somebody deletes that.
 */
public final class BrokenReplicaException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private BrokenReplicaException(Path mark, String what, @Nullable Throwable cause) {
    super(
        what
            + ". Acknowledged writes may be missing, here or on another node. The replica stays"
            + " stopped, also after a restart, until "
            + mark
            + " is deleted. Before that, compare what the nodes hold, and save their data"
            + " directories; see \"A broken replica\" in docs/operate/recovery.md",
        cause);
  }

  /** Marks the replica whose file is {@code mark} as broken, and returns what to report. */
  public static BrokenReplicaException mark(Path mark, RuntimeException cause) {
    String what = "a Raft safety check failed: " + cause;
    BrokenReplicaException broken = new BrokenReplicaException(mark, what, cause);
    try {
      Directories.create(mark.resolveSibling(""));
      DurableFile.write(mark, out -> out.write(what.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException failed) {
      broken.addSuppressed(failed);
    }
    return broken;
  }

  /**
   * Does nothing if the replica is not marked as broken.
   *
   * @throws BrokenReplicaException if it is
   */
  public static void requireNone(Path mark) {
    if (Files.exists(mark)) {
      throw new BrokenReplicaException(
          mark, "a Raft safety check failed in an earlier run of this replica", null);
    }
  }
}
