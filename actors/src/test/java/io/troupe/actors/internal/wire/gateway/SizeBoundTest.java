package io.troupe.actors.internal.wire.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.actors.internal.wire.CarriedOutcome.Reason;
import io.troupe.actors.internal.wire.CarriedOutcome.Rejected;
import io.troupe.actors.internal.wire.ClientReply;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.Encoded;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.HistoryNews;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.PaxosItem;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.actors.internal.wire.RegisterItem;
import io.troupe.actors.internal.wire.RunHistory;
import io.troupe.actors.internal.wire.Samples;
import io.troupe.actors.internal.wire.SharedRound;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.AcceptorMembership;
import io.troupe.protocols.paxos.AcceptorState;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.Introduction;
import io.troupe.protocols.paxos.PaxosMessage;
import io.troupe.protocols.paxos.Proposal;
import io.troupe.protocols.paxos.register.Holdings;
import io.troupe.protocols.paxos.register.RegisterKey;
import io.troupe.protocols.paxos.register.RegisterMessage;
import io.troupe.protocols.paxos.register.RegisterState;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftHeader;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.AppendRejected;
import io.troupe.protocols.raft.RaftMessage.InstallSnapshot;
import io.troupe.protocols.raft.SnapshotFile;
import io.troupe.protocols.support.Beat;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A gateway fills an envelope by the items' bounds: the bytes must never be more. */
class SizeBoundTest {
  private static final long MAX = Long.MAX_VALUE;
  private static final NodeId LONGEST_NODE = new NodeId("n".repeat(64));
  private static final Members LONGEST_MEMBERS =
      Members.of(
          Stream.iterate('a', c -> (char) (c + 1))
              .limit(26)
              .map(c -> new NodeId(String.valueOf(c).repeat(64)))
              .toList());
  private static final GroupId LONGEST_GROUP = new GroupId("g".repeat(128));
  private static final LogPosition FAR = new LogPosition(MAX, MAX - Integer.MAX_VALUE - 1);

  private static final Ballot LOW = new Ballot(Ballot.MAX_ROUND - 1, LONGEST_NODE, MAX);
  private static final Ballot HIGH = new Ballot(Ballot.MAX_ROUND, LONGEST_NODE, MAX);
  private static final RegisterKey LONGEST_KEY = new RegisterKey("限".repeat(RegisterKey.MAX_CHARS));

  private static final Introduction LONGEST_INTRODUCTION =
      new Introduction(
          MAX,
          new AcceptorMembership(
              MAX,
              LONGEST_MEMBERS.voters().stream()
                  .collect(
                      Collectors.toMap(it -> it, it -> MAX, (one, same) -> one, TreeMap::new))),
          HIGH);

  static Stream<Item> items() {
    Stream<Item> samples =
        Samples.all().values().stream()
            .filter(Envelope.class::isInstance)
            .flatMap(envelope -> ((Envelope) envelope).items().stream());
    return Stream.concat(samples, largest());
  }

  private static Stream<Item> largest() {
    Bytes payload = Bytes.wrap(new byte[40_000]);
    Frame frame = Frame.commands(MAX, FAR.index() + 1, Integer.MAX_VALUE, payload);
    SnapshotFile longestFile = new SnapshotFile(FAR, LONGEST_MEMBERS, MAX, -1, -1, true);
    return Stream.of(
        raft(new AppendEntries(MAX, FAR, List.of(frame), MAX, MAX, false)),
        raft(new AppendRejected(MAX, MAX, MAX, FAR)),
        raft(new InstallSnapshot(MAX, longestFile, MAX - payload.size(), payload, MAX)),
        new ClientRequest(MAX, LONGEST_GROUP, ClientRequest.Kind.WRITE, payload),
        new ClientReply(MAX, LONGEST_GROUP, new CarriedOutcome.Committed(MAX, payload)),
        new PaxosItem(LONGEST_GROUP, new PaxosMessage.Rejected(LOW, HIGH)),
        new PaxosItem(LONGEST_GROUP, new PaxosMessage.Promise(HIGH, new Proposal<>(LOW, payload))),
        new PaxosItem(
            LONGEST_GROUP,
            new PaxosMessage.Introduced(
                LONGEST_INTRODUCTION,
                Optional.of(new AcceptorState<>(HIGH, new Proposal<>(LOW, payload))))),
        new RegisterItem(
            LONGEST_GROUP,
            new RegisterMessage.Introduced(
                LONGEST_INTRODUCTION,
                Optional.of(
                    new Holdings(
                        HIGH,
                        Optional.of(LONGEST_KEY),
                        List.of(
                            new Holdings.Accepted(
                                LONGEST_KEY, new Proposal<>(LOW, RegisterState.of(payload)))),
                        true)))),
        new RegisterItem(
            LONGEST_GROUP,
            new RegisterMessage.Accept(
                LONGEST_KEY, new Proposal<>(LOW, RegisterState.of(payload)), HIGH)),
        new RegisterItem(LONGEST_GROUP, new RegisterMessage.Rejected(LONGEST_KEY, LOW, HIGH, true)),
        new ClientReply(
            MAX,
            LONGEST_GROUP,
            new Rejected(Reason.STOPPING, "限".repeat(999), Optional.of(LONGEST_NODE))));
  }

  private static Item raft(RaftMessage message) {
    return new RaftItem(LONGEST_GROUP, new RaftHeader(MAX, MAX, MAX), message);
  }

  @ParameterizedTest
  @MethodSource("items")
  void an_item_takes_no_more_bytes_than_its_bound(Item item) {
    Envelope empty =
        new Envelope(
            LONGEST_NODE, MAX, LONGEST_NODE, List.of(), Optional.empty(), 1, SharedRound.NONE);
    Envelope full =
        new Envelope(
            LONGEST_NODE, MAX, LONGEST_NODE, List.of(item), Optional.empty(), 1, SharedRound.NONE);

    int taken = Encoded.of(full).bytes().length - Encoded.of(empty).bytes().length;

    assertThat(taken).isLessThanOrEqualTo(item.encodedBytesAtMost());
  }

  @Test
  void an_envelope_takes_no_more_bytes_than_its_overhead_and_its_items() {
    List<Item> items = items().toList();
    int bound = items.stream().mapToInt(Item::encodedBytesAtMost).sum() + Envelope.OVERHEAD_BYTES;

    byte[] bytes =
        Encoded.of(
                new Envelope(
                    LONGEST_NODE, MAX, LONGEST_NODE, items, Optional.empty(), 1, SharedRound.NONE))
            .bytes();

    assertThat(bytes.length).isLessThanOrEqualTo(bound);
  }

  @Test
  void a_history_takes_no_more_bytes_than_its_bound() {
    List<RunHistory.Run> runs =
        Collections.nCopies(RunHistory.MAX_RUNS, new RunHistory.Run(MAX, MAX));
    RunHistory history = new RunHistory(LONGEST_NODE, new UUID(-1, -1), MAX, true, runs, MAX);
    Envelope envelope =
        new Envelope(
            LONGEST_NODE,
            MAX,
            LONGEST_NODE,
            List.of(),
            Optional.of(new Beat(MAX, MAX, MAX)),
            5,
            new SharedRound(MAX, MAX, MAX),
            Optional.of(new HistoryNews(MAX, MAX, MAX, MAX, MAX, List.of(history))));

    assertThat(bytesOf(envelope))
        .isLessThanOrEqualTo(Envelope.OVERHEAD_BYTES + history.encodedBytesAtMost());
  }

  @Test
  void a_frame_costs_less_than_48_bytes_beyond_its_commands() {
    Frame frame =
        Frame.commands(MAX, FAR.index() + 1, Integer.MAX_VALUE, Bytes.wrap(new byte[40_000]));
    AppendEntries heartbeat = new AppendEntries(MAX, FAR, List.of(), MAX, MAX, false);
    AppendEntries append = new AppendEntries(MAX, FAR, List.of(frame), MAX, MAX, false);

    int frameBytes = bytesOf(append) - bytesOf(heartbeat);

    assertThat(frameBytes).isLessThanOrEqualTo(40_000 + 48);
  }

  @Test
  void a_buffer_that_is_too_small_overflows_as_artery_expects() {
    Envelope envelope = Samples.inEnvelope(raft(new RaftMessage.TimeoutNow(1)));
    ByteBuffer tooSmall = ByteBuffer.allocateDirect(bytesOf(envelope) - 1);

    assertThatThrownBy(() -> new WireSerializer().toBinary(envelope, tooSmall))
        .isInstanceOf(BufferOverflowException.class);
    assertThat(tooSmall.position()).isZero();
  }

  @Test
  void a_buffer_gets_the_same_bytes_as_an_array_from_its_position_on() {
    Envelope envelope = Samples.inEnvelope(largest().findFirst().orElseThrow());
    byte[] array = Encoded.of(envelope).bytes();
    ByteBuffer buffer = ByteBuffer.allocateDirect(array.length + 5).position(5);

    new WireSerializer().toBinary(envelope, buffer);

    assertThat(buffer.flip().position(5)).isEqualTo(ByteBuffer.wrap(array));
  }

  private static int bytesOf(RaftMessage message) {
    return bytesOf(Samples.inEnvelope(raft(message)));
  }

  private static int bytesOf(Envelope envelope) {
    return Encoded.of(envelope).bytes().length;
  }
}
