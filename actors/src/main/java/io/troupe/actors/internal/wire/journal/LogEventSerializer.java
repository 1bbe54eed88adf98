package io.troupe.actors.internal.wire.journal;

import io.troupe.actors.internal.wire.format.FormatVersion;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Members;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * Serializes {@link LogEvent}s for the journal: a manifest of one letter for each event. Registered
 * in {@code reference.conf}; see {@code docs/internals/formats.md}.
 */
public final class LogEventSerializer extends EventSerializer {
  /** Part of the format: never changes, and no other serializer of a system may have it. */
  public static final int IDENTIFIER = 1_742_002;

  /**
   * Stands in a compaction or an installed snapshot that was stored without members, until {@code
   * LogWithoutMembers} replaces it. No group has its number.
   */
  public static final Members ABSENT_MEMBERS = absentMembers();

  private static Members absentMembers() {
    List<NodeId> nobody = List.of(new NodeId("absent"));
    return new Members(Long.MAX_VALUE, Members.Stage.SETTLED, nobody, nobody, new TreeMap<>());
  }

  /** Called by Pekko. */
  @SuppressWarnings("unused") // the signature that Pekko looks for
  public LogEventSerializer(ExtendedActorSystem system) {
    this();
  }

  public LogEventSerializer() {
    super(IDENTIFIER, FormatVersion.LOG_EVENT, LogEventCodec.EVENTS);
  }
}
