package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Vote.VotedFor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** How traces write what a replica does: one line for each output, short enough to be read. */
final class TraceText {
  private final NodeId self;
  private final StringBuilder lines;

  TraceText(NodeId self, StringBuilder lines) {
    this.self = self;
    this.lines = lines;
  }

  private void line(String what) {
    lines.append(self).append(' ').append(what).append('\n');
  }

  void write(Output output) {
    switch (output) {
      case Output.Send send -> line("-> " + send.to() + " " + message(send.message()));
      case Output.Persist persist -> onPersist(persist);
      case Output.Apply apply -> line("applies " + frames(apply.frames()));
      case Output.ProposalAppended appended ->
          line(
              "takes proposal "
                  + appended.id()
                  + " as "
                  + appended.firstIndex()
                  + "@"
                  + appended.term());
      case Output.ReadReady ready -> line("serves reads " + ready.ids() + " at " + ready.index());
      case Output.ProposalRefused refused ->
          line("refuses proposal " + refused.id() + ": " + refused.reason());
      case Output.ReadRefused refused ->
          line("refuses reads " + refused.ids() + ": " + refused.reason());
      case Output.TakeSnapshot take -> line("asks for a snapshot at " + take.position());
      case Output.SendSnapshotChunk chunk ->
          line(
              "-> "
                  + chunk.to()
                  + " snapshot "
                  + chunk.position()
                  + " from byte "
                  + chunk.offset());
      case Output.StoreSnapshotChunk chunk -> onStoreSnapshotChunk(chunk);
      case Output.RestoreSnapshot restore -> line("restores snapshot " + restore.position());
      case Output.RoleChanged changed -> onRoleChanged(changed);
      case Output.MembersCommitted committed ->
          line("knows the members since " + committed.index() + ": " + committed.members());
      case Output.OtherGroup other -> line("hears another group at " + other.node());
      case Output.EntriesLost lost ->
          line("sees that " + lost.node() + " lacks what it had acknowledged");
    }
  }

  private void onPersist(Output.Persist output) {
    String events =
        output.events().stream().map(TraceText::event).collect(Collectors.joining(", "));
    line("persists #" + output.write() + ": " + events);
  }

  private void onStoreSnapshotChunk(Output.StoreSnapshotChunk output) {
    SnapshotFile file = output.file();
    boolean last = output.offset() + output.chunk().size() == file.lengthBytes();
    String end = last ? ", the last" : "";
    line("stores a chunk of snapshot " + file.position() + " at " + output.offset() + end);
  }

  private void onRoleChanged(Output.RoleChanged output) {
    Optional<NodeId> leader = output.leader().filter(id -> !id.equals(self));
    String of = leader.map(id -> " of " + id).orElse("");
    line("is " + output.role() + of + " in term " + output.term() + ": " + output.why());
  }

  private static String event(LogEvent event) {
    return switch (event) {
      case LogEvent.FrameAppended appended -> appended.frame().toString();
      case LogEvent.SuffixTruncated truncated -> "truncate from " + truncated.fromIndex();
      case LogEvent.TermStarted started -> "term " + started.term();
      case LogEvent.VoteCast cast -> "term " + cast.term() + " vote for " + cast.candidate();
      case LogEvent.LogCompacted compacted ->
          "compact " + compacted.snapshot() + " keep after " + compacted.start();
      case LogEvent.SnapshotInstalled installed -> {
        String vote =
            installed.vote() instanceof VotedFor voted ? "" + voted.candidate() : "nobody";
        yield "snapshot "
            + installed.snapshot()
            + " term "
            + installed.term()
            + " vote for "
            + vote;
      }
      case LogEvent.Started _ -> event.toString();
    };
  }

  static String message(RaftMessage message) {
    if (message instanceof RaftMessage.AppendEntries append) {
      return String.format(
          "AppendEntries term %d prev %s %s commit %d round %d",
          append.term(), append.prev(), frames(append.frames()), append.commit(), append.round());
    }
    return message
        .toString()
        .replaceAll("[\\[\\],]", " ")
        .replaceAll("(\\w+)=", "$1 ")
        .replaceAll(" +", " ")
        .replaceAll(" (support|promisedNanos) 0", "") // there are no leases in traces
        .strip();
  }

  static String frames(List<Frame> frames) {
    return frames.stream().map(Frame::toString).collect(Collectors.joining(" ", "[", "]"));
  }
}
