package io.troupe.protocols.raft;

import io.troupe.protocols.InternalApi;
import io.troupe.protocols.LogPosition;

/**
 * Names the bytes that a leader sends as its snapshot. Two nodes may write equal states as
 * different bytes, so chunks fit together only if they are of one file, not if they are of one
 * position.
 *
 * @param position what the snapshot covers
 * @param members the members of the group as of {@code position}
 * @param lengthBytes length of the whole file; while it is open, a guess beyond what was sent
 * @param checksum of the whole file, unless it is open; CRC-32C in production
 * @param stream names bytes that are sent while they are still being read, so that their length and
 *     checksum cannot; 0 for other files
 * @param isOpen whether the leader had not yet read the end of that stream
 */
@InternalApi
public record SnapshotFile(
    LogPosition position,
    Members members,
    long lengthBytes,
    int checksum,
    long stream,
    boolean isOpen) {
  public SnapshotFile {
    if (lengthBytes < 0) {
      throw new IllegalArgumentException("length must not be negative: " + lengthBytes);
    }
    if (isOpen && stream == 0) {
      throw new IllegalArgumentException("only a stream can be open");
    }
  }

  /** Names a file by its length and checksum. */
  public SnapshotFile(LogPosition position, Members members, long lengthBytes, int checksum) {
    this(position, members, lengthBytes, checksum, 0, false);
  }

  /** Returns whether the chunks of both are of the same bytes. */
  public boolean isSameAs(SnapshotFile other) {
    return stream == 0 ? equals(other) : stream == other.stream && position.equals(other.position);
  }
}
