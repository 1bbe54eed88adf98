package io.troupe.actors.internal.upgrade;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.troupe.actors.internal.wire.journal.LogEventSerializer;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DurableFile;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.LogEvent.FrameAppended;
import io.troupe.protocols.raft.LogEvent.LogCompacted;
import io.troupe.protocols.raft.LogEvent.SnapshotInstalled;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.PersistentState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a log of release 468f6c9 what it lacks: members, the number of its group, and a name. The
 * journal is not rewritten; its events are completed whenever they are read, until compactions have
 * deleted them.
 *
 * <p>Such a log begins with a no-op at index 1, or with a compaction that names no members. Today's
 * code writes neither. Its members could not change, and were the configured voters on every node.
 * So each replica derives the same, however long its log is and wherever it was compacted:
 *
 * <ul>
 *   <li>The members are those voters, at every index. The no-op at index 1 becomes the entry that
 *       names them, with the same term, so logs match exactly where they matched before.
 *   <li>The group's number is computed from the voters. A node with other voters is not heard.
 *   <li>Every such log has the name 1, and the members say so. A log that is begun later is named
 *       by its incarnation, and gets the completed entry from a leader. So a new disk is never
 *       taken for an old one, and does not count until its member is renewed.
 * </ul>
 *
 * <p>The result is a set of logs that today's code could have written, so Raft's safety holds from
 * there on, and a majority is enough to go on. A replica that had not stored any entry cannot be
 * told from a new disk, and must be renewed, too.
 *
 * <p>The members are kept in a file when they are first derived, so that a later change of the
 * configuration does not change the log. Not thread-safe.
 */
public final class LogWithoutMembers {
  private static final Logger LOG = LoggerFactory.getLogger(LogWithoutMembers.class);
  private static final String FILE = "first-members";
  private static final long LOG_NAME = 1;

  /** Groups that are begun draw smaller numbers. */
  private static final long FIRST_GROUP_NUMBER = 1L << 49;

  private final GroupId group;
  private final NodeId self;
  private final List<NodeId> voters;
  private final Path directory;
  private @Nullable Members members;

  /**
   * @param voters as they are configured
   * @param directory the replica's, which is deleted with it
   */
  public LogWithoutMembers(GroupId group, NodeId self, List<NodeId> voters, Path directory) {
    this.group = group;
    this.self = self;
    this.voters = Members.of(voters).voters();
    this.directory = directory;
  }

  /**
   * Applies an event of the journal to the state that is being recovered, completing it if it is of
   * release 468f6c9.
   *
   * @throws IllegalStateException if the event does not fit, or the voters lack this node
   */
  public void apply(LogEvent event, PersistentState state) throws IOException {
    if (event instanceof FrameAppended appended
        && appended.frame().firstIndex() == 1
        && appended.frame().kind() == Frame.Kind.NO_OP) {
      // A compaction of nothing, which names the log.
      state.apply(
          new LogCompacted(
              LogPosition.ORIGIN,
              LogPosition.ORIGIN,
              members(),
              state.term(),
              state.vote(),
              state.incarnation(),
              LOG_NAME));
      state.apply(new FrameAppended(Frame.members(appended.frame().term(), 1, members().encode())));
    } else if (event instanceof LogCompacted old && isAbsent(old.members())) {
      state.apply(
          new LogCompacted(
              old.snapshot(),
              old.start(),
              members(),
              old.term(),
              old.vote(),
              old.incarnation(),
              LOG_NAME));
    } else if (event instanceof SnapshotInstalled old && isAbsent(old.members())) {
      state.apply(
          new SnapshotInstalled(
              old.snapshot(), members(), old.term(), old.vote(), old.incarnation(), LOG_NAME));
    } else {
      state.apply(event);
    }
  }

  private static boolean isAbsent(Members some) {
    return some.equals(LogEventSerializer.ABSENT_MEMBERS);
  }

  private Members members() throws IOException {
    if (members == null) {
      Path file = directory.resolve(FILE);
      if (!Files.exists(file)) {
        Members derived = derive();
        Directories.create(directory);
        DurableFile.write(file, out -> out.write(derived.encode().sharedArray()));
        LOG.info(
            "group {}: its log is of release 468f6c9, and gets the configured voters {} as members."
                + " If these were not its voters, stop this node, correct them, and delete {}",
            group,
            derived,
            file);
      }
      members = Members.decode(Bytes.wrap(DurableFile.readAll(file)));
    }
    return members;
  }

  private Members derive() {
    if (!voters.contains(self)) {
      throw new IllegalStateException(
          String.format(
              "troupe.groups.%s.voters = %s lacks node %s, which has a log of release 468f6c9:"
                  + " configure the voters that the group had, and change them after the upgrade",
              group, voters, self));
    }
    SortedMap<NodeId, Long> logs = new TreeMap<>();
    CRC32C crc = new CRC32C();
    for (NodeId voter : voters) {
      logs.put(voter, LOG_NAME);
      crc.update((voter.value() + ",").getBytes(US_ASCII));
    }
    long number = FIRST_GROUP_NUMBER + crc.getValue();
    return new Members(number, Members.Stage.SETTLED, voters, voters, logs);
  }
}
