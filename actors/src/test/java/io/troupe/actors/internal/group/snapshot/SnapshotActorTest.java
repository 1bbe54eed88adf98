package io.troupe.actors.internal.group.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.FrozenState;
import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.persistence.DurableFile;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftInput.SnapshotChunkStored;
import io.troupe.protocols.raft.RaftMessage.InstallSnapshot;
import io.troupe.protocols.raft.SnapshotFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotActorTest {
  private static final NodeId PEER = new NodeId("peer");
  private static final LogPosition POSITION = new LogPosition(5, 2);
  private static final Members MEMBERS = Members.of(List.of(PEER));
  private static final int CHUNK_BYTES = 64;

  private final ByteBudget budget = new ByteBudget(8 * CHUNK_BYTES);
  private final AtomicBoolean takesStreams = new AtomicBoolean(true);
  private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());
  private final TestProbe<ReplicaCommand> replica = kit.createTestProbe(ReplicaCommand.class);

  @TempDir Path directory;
  private InstallSnapshot first;

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  @Test
  void a_chunk_of_the_snapshot_is_sent() {
    ActorRef<SnapshotCommand> snapshots = withSnapshot();

    snapshots.tell(wanted());

    SnapshotReply.ChunkRead read = replica.expectMessageClass(SnapshotReply.ChunkRead.class);
    assertThat(read.to()).isEqualTo(PEER);
    assertThat(read.message().file().position()).isEqualTo(POSITION);
  }

  @Test
  void a_snapshot_that_is_named_in_the_digits_of_another_locale_is_found() throws IOException {
    withSnapshot();
    Locale arabic = Locale.forLanguageTag("ar-u-nu-arab");
    String name = String.format(arabic, "%019d-%019d.snapshot", POSITION.index(), POSITION.term());
    assumeTrue(
        "UTF-8".equals(System.getProperty("sun.jnu.encoding")), "file names are not Unicode");
    Files.move(fileOf(""), directory.resolve(name));

    spawn("");

    assertThat(snapshotIn("")).endsWith("state");
  }

  @Test
  void several_chunks_are_under_way_and_only_one_after_a_loss() {
    ActorRef<SnapshotCommand> snapshots = spawn("", 3 * CHUNK_BYTES);
    save(snapshots, "state".repeat(100));

    assertThat(offsetsSent(snapshots, 0, 3)).containsExactly(0L, 64L, 128L);
    assertThat(offsetsSent(snapshots, 64, 1)).containsExactly(192L);
    assertThat(offsetsSent(snapshots, 64, 1)).containsExactly(64L);
    assertThat(offsetsSent(snapshots, 128, 3)).containsExactly(128L, 192L, 256L);
    replica.expectNoMessage(Duration.ZERO);
  }

  private List<Long> offsetsSent(ActorRef<SnapshotCommand> snapshots, long held, int chunks) {
    snapshots.tell(
        new SnapshotCommand.SendChunk(
            new Output.SendSnapshotChunk(PEER, 2, POSITION, MEMBERS, held, 0), CHUNK_BYTES));
    return Stream.generate(() -> replica.expectMessageClass(SnapshotReply.ChunkRead.class))
        .limit(chunks)
        .map(read -> read.message().offset())
        .toList();
  }

  @Test
  void a_snapshot_that_was_damaged_is_unavailable_as_one_that_is_gone() throws IOException {
    ActorRef<SnapshotCommand> snapshots = withSnapshot();
    damage("");

    snapshots.tell(wanted());

    replica.expectMessage(
        new ReplicaCommand.Happened(new RaftInput.SnapshotUnavailable(PEER, POSITION)));
  }

  @Test
  void r37_a_leader_with_other_bytes_of_an_equal_state_begins_the_transfer_anew()
      throws IOException {
    ActorRef<SnapshotCommand> first = withSnapshot("first", "abc".repeat(50));
    ActorRef<SnapshotCommand> second = withSnapshot("second", "cba".repeat(50));
    ActorRef<SnapshotCommand> follower = spawn("follower");
    store(follower, read(first, 0));

    receive(follower, second);

    assertThat(snapshotIn("follower")).isEqualTo(snapshotIn("second"));
  }

  @Test
  void r37_a_leader_whose_file_is_shorter_than_what_the_last_one_sent_is_heard()
      throws IOException {
    ActorRef<SnapshotCommand> first = withSnapshot("first", "abc".repeat(50));
    ActorRef<SnapshotCommand> second = withSnapshot("second", "cba");
    ActorRef<SnapshotCommand> follower = spawn("follower");
    store(follower, read(first, 0));

    receive(follower, second);

    assertThat(snapshotIn("follower")).isEqualTo(snapshotIn("second"));
  }

  @Test
  void r37_late_chunks_of_another_file_change_nothing() throws IOException {
    ActorRef<SnapshotCommand> first = withSnapshot("first", "abc".repeat(50));
    ActorRef<SnapshotCommand> second = withSnapshot("second", "cba".repeat(50));
    ActorRef<SnapshotCommand> follower = spawn("follower");
    store(follower, read(second, 0));

    SnapshotChunkStored late = store(follower, read(first, CHUNK_BYTES));
    SnapshotChunkStored repeated = store(follower, read(second, 0));

    assertThat(late.nextOffset()).isZero();
    assertThat(repeated.nextOffset()).isEqualTo(CHUNK_BYTES);
  }

  @Test
  void a_file_that_is_damaged_while_it_is_sent_is_refused_and_then_unavailable()
      throws IOException {
    ActorRef<SnapshotCommand> leader = withSnapshot("leader", "a state");
    ActorRef<SnapshotCommand> follower = spawn("follower");
    InstallSnapshot whole = read(leader, 0);
    damage("leader");

    InstallSnapshot altered =
        new InstallSnapshot(2, whole.file(), 0, Bytes.wrap(new byte[whole.chunk().size()]), 0);
    SnapshotChunkStored refused = store(follower, altered);
    leader.tell(wanted());

    assertThat(refused).isEqualTo(new SnapshotChunkStored(whole.file(), 0, false));
    replica.expectMessage(
        new ReplicaCommand.Happened(new RaftInput.SnapshotUnavailable(PEER, POSITION)));
  }

  @Test
  void a_state_is_read_once_and_its_last_chunk_brings_the_checksum() throws IOException {
    AtomicInteger reads = new AtomicInteger();
    ActorRef<SnapshotCommand> leader =
        withState(
            "leader",
            2,
            () -> {
              reads.incrementAndGet();
              return streamOf("abcd".repeat(42)); // with the header, it ends where a chunk does
            });
    ActorRef<SnapshotCommand> follower = spawn("follower");
    store(follower, first);

    assertThat(first.file().isOpen()).isTrue();
    assertThat(store(follower, read(leader, 64)).complete()).isFalse();
    InstallSnapshot last = read(leader, 128);
    assertThat(last.file().lengthBytes()).isEqualTo(192);
    assertThat(store(follower, last).complete()).isTrue();
    assertThat(snapshotIn("follower")).endsWith("abcd".repeat(42));
    assertThat(reads).hasValue(1);
  }

  @Test
  void below_level_8_the_first_chunk_of_a_state_names_its_length_and_checksum() throws IOException {
    takesStreams.set(false);
    ActorRef<SnapshotCommand> leader = withState("leader", 2, () -> streamOf("abc".repeat(50)));

    receive(spawn("follower"), leader);

    try (DurableFile file = DurableFile.open(fileOf("follower"))) {
      assertThat(first.file())
          .isEqualTo(new SnapshotFile(POSITION, MEMBERS, file.length(), file.checksum()));
    }
  }

  @Test
  void r37_a_leader_with_another_stream_of_an_equal_state_begins_the_transfer_anew()
      throws IOException {
    ActorRef<SnapshotCommand> follower = spawn("follower");
    ActorRef<SnapshotCommand> former = withState("first", 1, () -> streamOf("abc".repeat(50)));
    store(follower, first);
    ActorRef<SnapshotCommand> leader = withState("second", 2, () -> streamOf("cba".repeat(50)));
    store(follower, first);

    assertThat(store(follower, read(former, CHUNK_BYTES)).nextOffset()).isZero();
    receive(follower, leader);

    assertThat(snapshotIn("follower")).endsWith("cba".repeat(50));
  }

  @Test
  void a_stream_that_was_altered_on_its_way_is_refused_at_its_end() {
    ActorRef<SnapshotCommand> leader = withState("leader", 2, () -> streamOf("abc".repeat(20)));
    ActorRef<SnapshotCommand> follower = spawn("follower");
    store(follower, new InstallSnapshot(2, first.file(), 0, Bytes.wrap(new byte[CHUNK_BYTES]), 0));

    SnapshotChunkStored refused = store(follower, read(leader, CHUNK_BYTES));

    assertThat(refused.complete()).isFalse();
    assertThat(refused.nextOffset()).isZero();
  }

  @Test
  void a_state_that_fails_while_it_is_sent_is_frozen_again_and_sent_from_its_start() {
    AtomicInteger reads = new AtomicInteger();
    InputStream failing =
        new InputStream() {
          @Override
          public int read() {
            throw new IllegalStateException("a table is damaged");
          }

          @Override
          public int read(byte[] into, int offset, int length) {
            return read();
          }
        };
    FrozenState state =
        () ->
            reads.incrementAndGet() == 1
                ? new SequenceInputStream(streamOf("abc".repeat(20)), failing)
                : streamOf("abc".repeat(50));
    ActorRef<SnapshotCommand> leader = withState("leader", 2, state);

    leader.tell(
        new SnapshotCommand.SendChunk(
            new Output.SendSnapshotChunk(PEER, 2, POSITION, MEMBERS, CHUNK_BYTES, 0), CHUNK_BYTES));
    InstallSnapshot again = read(leader, CHUNK_BYTES);

    assertThat(again.offset()).isZero();
    assertThat(again.file().isSameAs(first.file())).isFalse();
  }

  /** Returns a leader with a state on disk, which has sent its {@link #first} chunk. */
  private ActorRef<SnapshotCommand> withState(String node, long term, FrozenState state) {
    ActorRef<SnapshotCommand> leader = spawn(node);
    leader.tell(
        new SnapshotCommand.OnDisk(at -> leader.tell(new SnapshotCommand.Frozen(at, state, 0))));
    leader.tell(
        new SnapshotCommand.SendChunk(
            new Output.SendSnapshotChunk(PEER, term, POSITION, MEMBERS, 0, 0), CHUNK_BYTES));
    first = replica.expectMessageClass(SnapshotReply.ChunkRead.class).message();
    return leader;
  }

  private static InputStream streamOf(String state) {
    return new ByteArrayInputStream(state.getBytes(UTF_8));
  }

  private void damage(String node) throws IOException {
    byte[] bytes = Files.readAllBytes(fileOf(node));
    bytes[3] ^= 1;
    Files.write(fileOf(node), bytes);
  }

  private ActorRef<SnapshotCommand> withSnapshot() {
    return withSnapshot("", "the state".repeat(10));
  }

  private ActorRef<SnapshotCommand> withSnapshot(String node, String state) {
    ActorRef<SnapshotCommand> snapshots = spawn(node);
    save(snapshots, state);
    return snapshots;
  }

  @Test
  void a_snapshot_is_not_received_if_the_disk_has_no_room_for_it() {
    ActorRef<SnapshotCommand> follower = spawn("without-room");
    SnapshotFile huge = new SnapshotFile(POSITION, MEMBERS, 1L << 60, 0);
    SnapshotFile small = new SnapshotFile(POSITION, MEMBERS, 100, 0);

    for (SnapshotFile file : List.of(huge, small)) {
      follower.tell(
          new SnapshotCommand.StoreChunk(
              new Output.StoreSnapshotChunk(file, 0, Bytes.wrap(new byte[10]))));
    }

    assertThat(replica.expectMessageClass(ReplicaCommand.Happened.class).input())
        .isEqualTo(new SnapshotChunkStored(small, 10, false));
  }

  private void save(ActorRef<SnapshotCommand> snapshots, String state) {
    snapshots.tell(new SnapshotCommand.Save(POSITION, out -> out.write(state.getBytes(UTF_8))));
    ReplicaCommand.Happened taken = replica.expectMessageClass(ReplicaCommand.Happened.class);
    assertThat(taken.input())
        .isInstanceOfSatisfying(
            RaftInput.SnapshotTaken.class,
            snapshot -> assertThat(snapshot.position()).isEqualTo(POSITION));
  }

  private ActorRef<SnapshotCommand> spawn(String node) {
    return spawn(node, 1);
  }

  private ActorRef<SnapshotCommand> spawn(String node, long windowBytes) {
    SnapshotActor.Setup setup =
        new SnapshotActor.Setup(
            new GroupId("ledger"),
            directory.resolve(node),
            takesStreams::get,
            windowBytes,
            () -> 0,
            Long.MAX_VALUE,
            budget,
            index -> {},
            new AtomicLong(),
            replica.getRef());
    kit.spawn(SnapshotActor.prepare(setup));
    replica.expectMessageClass(SnapshotReply.Opened.class);
    return kit.spawn(SnapshotActor.create(setup));
  }

  private String snapshotIn(String node) throws IOException {
    return new String(DurableFile.readAll(fileOf(node)), ISO_8859_1);
  }

  private Path fileOf(String node) {
    return new SnapshotFiles(directory.resolve(node)).path(POSITION);
  }

  /** Has {@code from} send its snapshot as a leader does: from where the follower says. */
  private void receive(ActorRef<SnapshotCommand> follower, ActorRef<SnapshotCommand> from) {
    SnapshotChunkStored stored = store(follower, read(from, 0));
    while (!stored.complete()) {
      stored = store(follower, read(from, stored.nextOffset()));
    }
  }

  private InstallSnapshot read(ActorRef<SnapshotCommand> leader, long offset) {
    leader.tell(
        new SnapshotCommand.SendChunk(
            new Output.SendSnapshotChunk(PEER, 2, POSITION, MEMBERS, offset, 0), CHUNK_BYTES));
    return replica.expectMessageClass(SnapshotReply.ChunkRead.class).message();
  }

  private SnapshotChunkStored store(ActorRef<SnapshotCommand> follower, InstallSnapshot chunk) {
    follower.tell(
        new SnapshotCommand.StoreChunk(
            new Output.StoreSnapshotChunk(chunk.file(), chunk.offset(), chunk.chunk())));
    return (SnapshotChunkStored) replica.expectMessageClass(ReplicaCommand.Happened.class).input();
  }

  private static SnapshotCommand wanted() {
    return new SnapshotCommand.SendChunk(
        new Output.SendSnapshotChunk(PEER, 2, POSITION, MEMBERS, 0, 0), CHUNK_BYTES);
  }
}
