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
 * @param lengthBytes length of the whole file
 * @param checksum of the whole file; CRC-32C in production
 */
@InternalApi
public record SnapshotFile(LogPosition position, Members members, long lengthBytes, int checksum) {
  public SnapshotFile {
    if (lengthBytes < 0) {
      throw new IllegalArgumentException("length must not be negative: " + lengthBytes);
    }
  }
}
