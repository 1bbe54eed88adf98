package io.troupe.actors.internal.wire.gateway;

import io.troupe.actors.internal.wire.format.Fields;
import io.troupe.actors.internal.wire.proto.RaftProto;
import io.troupe.protocols.Frame;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftMessage.AppendAccepted;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.AppendRejected;
import io.troupe.protocols.raft.RaftMessage.InstallSnapshot;
import io.troupe.protocols.raft.RaftMessage.PreVoteReply;
import io.troupe.protocols.raft.RaftMessage.RequestPreVote;
import io.troupe.protocols.raft.RaftMessage.RequestVote;
import io.troupe.protocols.raft.RaftMessage.SnapshotChunkAccepted;
import io.troupe.protocols.raft.RaftMessage.TimeoutNow;
import io.troupe.protocols.raft.RaftMessage.VoteReply;
import io.troupe.protocols.raft.SnapshotFile;

/** Encodes a message between replicas; payloads are shared, not copied. */
final class RaftMessageEncoder {

  private RaftMessageEncoder() {}

  static RaftProto.RaftMessage encode(RaftMessage message) {
    RaftProto.RaftMessage.Builder builder =
        RaftProto.RaftMessage.newBuilder().setTerm(message.term());
    switch (message) {
      case AppendEntries append -> builder.setAppendEntries(encodeAppend(append));
      case AppendAccepted reply ->
          builder.setAppendAccepted(
              RaftProto.AppendAccepted.newBuilder()
                  .setRound(reply.round())
                  .setMatch(reply.match())
                  .setSupport(reply.support()));
      case AppendRejected reply ->
          builder.setAppendRejected(
              RaftProto.AppendRejected.newBuilder()
                  .setRound(reply.round())
                  .setRejected(reply.rejected())
                  .setHint(Fields.encode(reply.hint())));
      case InstallSnapshot request ->
          builder.setInstallSnapshot(
              RaftProto.InstallSnapshot.newBuilder()
                  .setFile(encode(request.file()))
                  .setOffset(request.offset())
                  .setChunk(Fields.encode(request.chunk()))
                  .setRound(request.round()));
      case SnapshotChunkAccepted reply ->
          builder.setSnapshotChunkAccepted(
              RaftProto.SnapshotChunkAccepted.newBuilder()
                  .setRound(reply.round())
                  .setPosition(Fields.encode(reply.position()))
                  .setNextOffset(reply.nextOffset()));
      case RequestPreVote request ->
          builder.setRequestPreVote(
              RaftProto.RequestPreVote.newBuilder().setLast(Fields.encode(request.last())));
      case PreVoteReply reply ->
          builder.setPreVoteReply(
              RaftProto.PreVoteReply.newBuilder()
                  .setProposedTerm(reply.proposedTerm())
                  .setGranted(reply.granted()));
      case RequestVote request ->
          builder.setRequestVote(
              RaftProto.RequestVote.newBuilder()
                  .setLast(Fields.encode(request.last()))
                  .setTransfer(request.transfer()));
      case VoteReply reply ->
          builder.setVoteReply(
              RaftProto.VoteReply.newBuilder()
                  .setGranted(reply.granted())
                  .setPromisedNanos(reply.promisedNanos()));
      case TimeoutNow _ -> builder.setTimeoutNow(RaftProto.TimeoutNow.getDefaultInstance());
      case RaftMessage.KeepLog advice ->
          builder.setKeepLog(RaftProto.KeepLog.newBuilder().setIndex(advice.index()));
    }
    return builder.build();
  }

  private static RaftProto.SnapshotFile encode(SnapshotFile file) {
    return RaftProto.SnapshotFile.newBuilder()
        .setPosition(Fields.encode(file.position()))
        .setMembers(Fields.encode(file.members()))
        .setLength(file.lengthBytes())
        .setChecksum(file.checksum())
        .setStream(file.stream())
        .setIsOpen(file.isOpen())
        .build();
  }

  private static RaftProto.AppendEntries.Builder encodeAppend(AppendEntries message) {
    RaftProto.AppendEntries.Builder append =
        RaftProto.AppendEntries.newBuilder()
            .setPrev(Fields.encode(message.prev()))
            .setCommit(message.commit())
            .setRound(message.round())
            .setRest(message.rest());
    for (Frame frame : message.frames()) {
      append.addFrames(Fields.encode(frame));
    }
    return append;
  }
}
