package io.troupe.actors.internal.wire;

import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.RaftHeader;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.InstallSnapshot;

/** A message between two replicas of a group. */
public record RaftItem(GroupId group, RaftHeader header, RaftMessage message) implements Item {
  private static final int FRAME_OVERHEAD_BYTES = 48;

  @Override
  public int encodedBytesAtMost() {
    int payload = 0;
    if (message instanceof AppendEntries append) {
      for (Frame frame : append.frames()) {
        payload = Math.addExact(payload, FRAME_OVERHEAD_BYTES + frame.commands().size());
      }
    } else if (message instanceof InstallSnapshot install) {
      payload = install.chunk().size() + install.file().members().encode().size();
    }
    return Math.addExact(OVERHEAD_BYTES, payload);
  }

  @Override
  public Addressee addressee() {
    return Addressee.group(group);
  }
}
