package io.troupe.actors.internal.group.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.actors.internal.common.JournalPlugin;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.paxos.RoleKit;
import io.troupe.actors.internal.upgrade.LogWithoutMembers;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.persistence.leveldb.JournalOfLogs;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Vote;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log in the embedded journal, whose commit log holds about 20 of its frames. */
class StoredFramesTest {
  private static final String JOURNAL = "troupe.persistence.leveldb.journal";
  private static final NodeId SELF = new NodeId("a");
  private static final int FRAMES = 60;
  private static final int COMMAND_BYTES = 5_000;

  /** This heap has room for six recent frames. */
  private final LogBudget budget = new LogBudget(1 << 20, new Heap(4 << 20), 1 << 20, 1_000);

  private final RoleKit roles = new RoleKit();
  private final TestProbe<ReplicaCommand> replica = roles.kit().createTestProbe();
  private final AtomicLong deletedUpTo = new AtomicLong();
  private final AtomicInteger reads = new AtomicInteger();

  @TempDir Path directory;
  private JournalOfLogs journal;
  private Props props;
  private ActorRef<Object> log;
  private long writes;

  @BeforeEach
  void start() throws IOException {
    Config config =
        ConfigFactory.parseString("write-buffer-size = 64 KiB")
            .withValue("dir", ConfigValueFactory.fromAnyRef(directory.resolve("j").toString()))
            .withFallback(ConfigFactory.load().getConfig(JOURNAL))
            .atPath("logs");
    journal =
        JournalOfLogs.open(
            config.withFallback(ConfigFactory.load()), "logs", _ -> {}, Runnable::run);
    JournalPlugin.Reader counted =
        (id, sequenceNr, serializer) -> {
          reads.incrementAndGet();
          return journal.read(id, sequenceNr, serializer);
        };
    props =
        LogActor.props(
            "log",
            new JournalPlugin("logs", config, Optional.of(counted)),
            budget,
            _ -> {},
            new LogWithoutMembers(new GroupId("g"), SELF, List.of(SELF), directory),
            deletedUpTo,
            replica.getRef());
    log = roles.start(props);
    replica.expectMessageClass(LogReply.Recovered.class);
  }

  @AfterEach
  void stop() {
    roles.close();
    journal.close();
  }

  private static List<Frame> frames(long term, long from, long to) {
    return LongStream.rangeClosed(from, to)
        .mapToObj(index -> {
          byte[] commands = new byte[COMMAND_BYTES];
          Arrays.fill(commands, (byte) (100 * term + index));
          return Frame.commands(term, index, 1, Bytes.wrap(commands));
        })
        .toList();
  }

  private void persist(LogEvent event) {
    log.tell(new LogCommand.Append(++writes, List.of(event)));
    replica.expectMessage(new LogReply.Persisted(writes));
  }

  private List<Frame> append(long term, long from, long to) {
    List<Frame> frames = frames(term, from, to);
    persist(new LogEvent.TermStarted(term));
    frames.forEach(frame -> persist(new LogEvent.FrameAppended(frame)));
    return frames;
  }

  @Test
  void all_but_the_newest_frames_are_read_from_the_journal() {
    List<Frame> frames = append(1, 1, FRAMES);

    frames.subList(FRAMES - 6, FRAMES).forEach(frame -> frame.commands().sharedArray());
    assertThat(reads).hasValue(0);
    frames.forEach(frame -> frame.commands().sharedArray());
    assertThat(reads).hasValue(FRAMES - 6);

    assertThat(frames).isEqualTo(frames(1, 1, FRAMES));
  }

  @Test
  void a_log_that_is_recovered_leaves_the_heap_and_has_the_frames_that_replaced_others() {
    append(1, 1, 20);
    persist(new LogEvent.SuffixTruncated(11));
    append(2, 11, FRAMES);

    log = roles.restart(log, props);
    List<Frame> frames =
        replica.expectMessageClass(LogReply.Recovered.class).state().log().frames();

    frames.forEach(frame -> frame.commands().sharedArray());
    assertThat(reads).hasValue(FRAMES - 6);
    assertThat(frames.subList(0, 10)).isEqualTo(frames(1, 1, 10));
    assertThat(frames.subList(10, FRAMES)).isEqualTo(frames(2, 11, FRAMES));
  }

  /** The machine has not applied the frames when a leader's snapshot replaces them. */
  @Test
  void frames_that_the_log_has_dropped_can_be_read_until_they_are_released() {
    List<Frame> frames = append(1, 1, 20);
    Members members = Members.of(List.of(SELF));
    persist(
        new LogEvent.SnapshotInstalled(new LogPosition(1, 30), members, 1, Vote.NOT_VOTED, 1, 1));
    log.tell(new LogCommand.DeleteFreed());
    log.tell(new LogCommand.Release(10));
    List<Frame> later = append(2, 31, FRAMES);
    assertThat(frames).isEqualTo(frames(1, 1, 20));

    log.tell(new LogCommand.Release(30));

    replica.awaitAssert(() -> assertThat(deletedUpTo).hasValue(30));
    assertThatExceptionOfType(UncheckedIOException.class)
        .isThrownBy(frames.getLast().commands()::sharedArray)
        .withMessageContaining("event 21 of log");
    assertThat(later).isEqualTo(frames(2, 31, FRAMES));
  }
}
