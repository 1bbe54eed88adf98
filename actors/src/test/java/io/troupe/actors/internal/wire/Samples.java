package io.troupe.actors.internal.wire;

import io.troupe.actors.internal.wire.CarriedOutcome.Committed;
import io.troupe.actors.internal.wire.CarriedOutcome.Reason;
import io.troupe.actors.internal.wire.CarriedOutcome.Rejected;
import io.troupe.actors.internal.wire.CarriedOutcome.Unknown;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.LogEvent.FrameAppended;
import io.troupe.protocols.raft.LogEvent.LogCompacted;
import io.troupe.protocols.raft.LogEvent.SnapshotInstalled;
import io.troupe.protocols.raft.LogEvent.Started;
import io.troupe.protocols.raft.LogEvent.SuffixTruncated;
import io.troupe.protocols.raft.LogEvent.TermStarted;
import io.troupe.protocols.raft.LogEvent.VoteCast;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftHeader;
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
import io.troupe.protocols.raft.Vote;
import io.troupe.protocols.raft.Vote.VotedFor;
import io.troupe.protocols.support.SupportTiming;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * One value for everything that the formats can express, by the name of its golden file. No two
 * neighbouring fields have one value, so that fields that change places are noticed.
 */
public final class Samples {
  private static final NodeId NODE = new NodeId("node-2");
  private static final NodeId PEER = new NodeId("node-3");
  private static final GroupId GROUP = new GroupId("accounts");
  private static final LogPosition POSITION = new LogPosition(6, 1_000_000_007);
  private static final Frame COMMANDS = Frame.commands(6, 1_000_000_008, 3, bytes("abc"));
  private static final Frame NO_OP = Frame.noOp(7, 1_000_000_011);
  private static final RaftHeader HEADER = new RaftHeader(2, 3, 1);
  private static final Members MEMBERS = Members.of(List.of(NODE, PEER));

  private Samples() {}

  public static Map<String, Object> all() {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put(
        "Hello",
        new Hello(
            "bank",
            NODE,
            new UUID(0x0123_4567_89AB_CDEFL, -2),
            4,
            "pekko://bank@10.0.0.2:2551",
            true,
            false,
            -1_234_567,
            Optional.of(new DirectAccess(7356, -42)),
            new Levels(1, 1),
            SupportTiming.DEFAULT));
    all.put(
        "Hello-level-2",
        new Hello(
            "bank",
            NODE,
            new UUID(1, 2),
            4,
            "pekko://bank@10.0.0.2:2551",
            true,
            false,
            7,
            Optional.empty(),
            new Levels(2, 2),
            SupportTiming.DEFAULT));
    all.put(
        "Hello-with-timing",
        new Hello(
            "bank",
            NODE,
            new UUID(1, 2),
            4,
            "pekko://bank@10.0.0.2:2551",
            true,
            false,
            7,
            Optional.empty(),
            new Levels(3, 3),
            new SupportTiming(500, 3_000)));
    all.put(
        "Hello-refusal",
        new Hello(
            "bank",
            NODE,
            new UUID(1, 2),
            4,
            "pekko://bank@10.0.0.2:2551",
            true,
            false,
            7,
            Optional.empty(),
            new Levels(5, 5),
            SupportTiming.DEFAULT,
            "1800000000000 true",
            true,
            List.of(),
            Optional.empty()));
    all.put(
        "Hello-of-duplicate",
        new Hello(
            "bank",
            NODE,
            new UUID(1, 2),
            4,
            "pekko://bank@10.0.0.2:2551",
            true,
            false,
            7,
            Optional.empty(),
            new Levels(7, 7),
            SupportTiming.DEFAULT,
            "",
            false,
            List.of(),
            Optional.of(new DuplicateRun(NODE, 4, "pekko://bank@10.0.0.3:2551"))));
    all.put(
        "Hello-with-histories",
        new Hello(
            "bank",
            NODE,
            new UUID(1, 2),
            4,
            "pekko://bank@10.0.0.2:2551",
            true,
            false,
            7,
            Optional.empty(),
            new Levels(6, 6),
            SupportTiming.DEFAULT,
            "1800000000000 false",
            false,
            List.of(
                new RunHistory(
                    NODE, new UUID(1, 2), 4, true, List.of(new RunHistory.Run(3, 9)), 2)),
            Optional.empty()));
    all.put(
        "Envelope-with-round",
        new Envelope(NODE, 5, PEER, List.of(), Optional.empty(), 3, new SharedRound(12, 34, 56)));
    all.put(
        "ActorMessage",
        new Envelope(
            NODE,
            5,
            PEER,
            List.of(
                new ActorMessage(
                    "/system/troupe-health", 1_742_004, "Q", Bytes.wrap(new byte[] {8, 1}))),
            Optional.empty(),
            5,
            SharedRound.NONE));
    all.put(
        "BulkChunk",
        new Envelope(
            NODE,
            5,
            PEER,
            List.of(
                new BulkChunk(9, BulkChunk.Kind.REQUEST, "cut-page", 70_000, 65_536, bytes("part")),
                new BulkChunk(9, BulkChunk.Kind.ANSWER, "", 4, 0, bytes("page")),
                new BulkChunk(10, BulkChunk.Kind.FAILURE, "", 3, 0, bytes("why")),
                new BulkChunk(11, BulkChunk.Kind.BUSY, "", 0, 0, Bytes.EMPTY)),
            Optional.empty(),
            8,
            SharedRound.NONE));
    RunHistory history =
        new RunHistory(
            NODE, new UUID(1, -2), 5, true, List.of(new RunHistory.Run(3, 40)), /* settled= */ 2);
    all.put(
        "Envelope-with-histories",
        new Envelope(
            NODE,
            5,
            PEER,
            List.of(),
            Optional.empty(),
            5,
            SharedRound.NONE,
            Optional.of(new HistoryNews(9, 8, 1, 6, 7, List.of(history)))));
    all.put(
        "Envelope-level-2",
        new Envelope(NODE, 5, PEER, List.of(), Optional.empty(), 2, SharedRound.NONE));
    all.put(
        "Hello-guest",
        new Hello(
            "bank",
            NODE,
            new UUID(0x0123_4567_89AB_CDEFL, -2),
            4,
            "pekko://bank@10.0.0.2:2551",
            false,
            true,
            0,
            Optional.empty(),
            new Levels(1, 1),
            SupportTiming.DEFAULT));
    all.put(
        "Envelope-of-three",
        new Envelope(
            NODE,
            5,
            PEER,
            List.of(
                new RaftItem(GROUP, HEADER, new TimeoutNow(9)),
                new ClientRequest(-1, GROUP, ClientRequest.Kind.READ, bytes("get")),
                new ClientReply(12, GROUP, new Unknown(""))),
            Optional.empty(),
            1,
            SharedRound.NONE));
    all.put(
        "Envelope-empty",
        new Envelope(NODE, 5, PEER, List.of(), Optional.empty(), 1, SharedRound.NONE));
    messages()
        .forEach(
            (name, message) -> all.put(name, inEnvelope(new RaftItem(GROUP, HEADER, message))));
    items().forEach((name, item) -> all.put(name, inEnvelope(item)));
    all.putAll(events());
    all.putAll(PaxosSamples.all());
    return all;
  }

  public static Envelope inEnvelope(Item item) {
    return new Envelope(NODE, 5, PEER, List.of(item), Optional.empty(), 1, SharedRound.NONE);
  }

  static Bytes bytes(String text) {
    return Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  private static Map<String, RaftMessage> messages() {
    Map<String, RaftMessage> messages = new LinkedHashMap<>();
    messages.put("RequestPreVote", new RequestPreVote(7, POSITION));
    messages.put("RequestPreVote-of-empty-log", new RequestPreVote(0, LogPosition.ORIGIN));
    messages.put("PreVoteReply", new PreVoteReply(7, 8, true));
    messages.put("RequestVote", new RequestVote(7, POSITION, true));
    messages.put("VoteReply", new VoteReply(7, true, 0));
    messages.put("VoteReply-no", new VoteReply(7, false, 0));
    messages.put(
        "AppendEntries", new AppendEntries(7, POSITION, List.of(COMMANDS, NO_OP), 999, 41, false));
    messages.put(
        "AppendEntries-heartbeat", new AppendEntries(7, POSITION, List.of(), 999, 42, false));
    messages.put("AppendAccepted", new AppendAccepted(7, 41, 1_000_000_011, 0));
    messages.put("AppendRejected", new AppendRejected(7, 41, 500, new LogPosition(3, 400)));
    messages.put(
        "InstallSnapshot",
        new InstallSnapshot(
            7,
            new SnapshotFile(POSITION, MEMBERS, 65_541, 0xCAFE_BABE),
            65_536,
            bytes("state"),
            43));
    messages.put(
        "InstallSnapshot-of-stream",
        new InstallSnapshot(
            7,
            new SnapshotFile(POSITION, MEMBERS, 90_000, 0, (7L << 32) + 1, true),
            65_536,
            bytes("state"),
            43));
    messages.put("SnapshotChunkAccepted", new SnapshotChunkAccepted(7, 43, POSITION, 65_541));
    messages.put("TimeoutNow", new TimeoutNow(Long.MAX_VALUE));
    messages.put("KeepLog", new RaftMessage.KeepLog(7, 1_000_000_011));
    return messages;
  }

  private static Map<String, Item> items() {
    Map<String, Item> items = new LinkedHashMap<>();
    items.put(
        "ClientRequest-write",
        new ClientRequest(0x0102_0304_0506_0708L, GROUP, ClientRequest.Kind.WRITE, bytes("put")));
    items.put(
        "ClientRequest-read", new ClientRequest(9, GROUP, ClientRequest.Kind.READ, bytes("get")));
    items.put(
        "ClientRequest-index",
        new ClientRequest(9, GROUP, ClientRequest.Kind.READ_INDEX, Bytes.EMPTY));
    items.put(
        "ClientRequest-index-watched",
        new ClientRequest(9, GROUP, ClientRequest.Kind.READ_INDEX, Bytes.wrap(new byte[] {1})));
    items.put(
        "ClientRequest-members",
        new ClientRequest(9, GROUP, ClientRequest.Kind.CHANGE_MEMBERS, bytes("node-2 ")));
    items.put(
        "Committed", new ClientReply(9, GROUP, new Committed(1_000_000_010, bytes("old value"))));
    for (Reason reason : Reason.values()) {
      items.put(
          "Rejected-" + reason,
          new ClientReply(9, GROUP, new Rejected(reason, "sorry: 上限", Optional.of(NODE))));
    }
    items.put(
        "Rejected-without-leader",
        new ClientReply(9, GROUP, new Rejected(Reason.NOT_LEADER, "", Optional.empty())));
    items.put("Unknown", new ClientReply(9, GROUP, new Unknown("the leader was lost")));
    return items;
  }

  private static Map<String, LogEvent> events() {
    Map<String, LogEvent> events = new LinkedHashMap<>();
    Vote vote = new VotedFor(NODE);
    LogPosition start = new LogPosition(5, 999_000);
    events.put("Started", new Started(4));
    events.put("TermStarted", new TermStarted(7));
    events.put("VoteCast", new VoteCast(7, NODE));
    events.put("FrameAppended", new FrameAppended(COMMANDS));
    events.put("FrameAppended-no-op", new FrameAppended(NO_OP));
    events.put(
        "FrameAppended-members",
        new FrameAppended(Frame.members(7, 1_000_000_011, MEMBERS.encode())));
    events.put("SuffixTruncated", new SuffixTruncated(1_000_000_008));
    events.put("LogCompacted", new LogCompacted(POSITION, start, MEMBERS, 7, vote, 4, 1));
    events.put(
        "LogCompacted-not-voted",
        new LogCompacted(POSITION, start, MEMBERS, 7, Vote.NOT_VOTED, 4, 1));
    events.put("SnapshotInstalled", new SnapshotInstalled(POSITION, MEMBERS, 7, vote, 4, 1));
    events.put(
        "SnapshotInstalled-not-voted",
        new SnapshotInstalled(POSITION, MEMBERS, 7, Vote.NOT_VOTED, 4, 1));
    return events;
  }
}
