package io.troupe.actors.internal.node;

import static io.troupe.actors.internal.common.Checks.atLeastOne;
import static io.troupe.actors.internal.common.Checks.checked;
import static io.troupe.actors.internal.common.Checks.messageBytes;
import static io.troupe.actors.internal.common.Checks.nanos;
import static io.troupe.actors.internal.common.Checks.positiveBytes;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.paxos.PaxosSettings;
import io.troupe.actors.internal.paxos.QuorumChoice;
import io.troupe.actors.internal.transport.NodeLevel;
import io.troupe.actors.internal.transport.direct.DirectSettings;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.spi.Compatibility;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.quorum.QuorumSystem;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.Address;

/**
 * The {@code troupe} section of the configuration, checked. What each key means stands in {@code
 * reference.conf}.
 *
 * @param nodeId none if {@code troupe.node-id} is empty: nothing can be started then
 * @param journalPluginId none for the embedded journal
 * @param direct none if everything shall go through Artery
 */
record TroupeSettings(
    Config config,
    Optional<NodeId> nodeId,
    Path dataDir,
    int maxLevel,
    Optional<String> journalPluginId,
    List<String> contactPoints,
    Duration seekInterval,
    int maxEnvelopeBytes,
    boolean watchConnections,
    Optional<DirectSettings> direct,
    BudgetSettings budget,
    ReplicaSettings replica,
    PaxosSettings paxos) {
  private static final String ANNOUNCE = "announce-leaders";
  private static final String PREFERRED = "preferred-leader";
  private static final String SKIP = "skip-indexes";
  private static final String FRAMES = "pekko.remote.artery.advanced.maximum-frame-size";
  private static final long SMALLEST_FRAMES = 256 << 10;

  /**
   * @param system the ActorSystem's whole configuration
   * @param self its address
   * @throws TroupeConfigurationException naming the key, what is wrong and the fix
   */
  static TroupeSettings from(Config system, Address self) {
    try {
      UnknownKeys.check(system.getConfig("troupe"));
      TroupeSettings settings = read(system, self);
      settings.checkSections();
      requireFrames(system);
      return settings;
    } catch (ConfigException wrong) {
      throw new TroupeConfigurationException(
          wrong.getMessage() + "; reference.conf says what each troupe key takes", wrong);
    }
  }

  /** Reads by full paths, so that a value of the wrong type is reported under its whole key. */
  private static TroupeSettings read(Config system, Address self) {
    String nodeId = system.getString("troupe.node-id");
    return new TroupeSettings(
        system,
        nodeId.isEmpty()
            ? Optional.empty()
            : Optional.of(checked("troupe.node-id", () -> new NodeId(nodeId))),
        Path.of(system.getString("troupe.data-dir")),
        maxLevel(system),
        JournalChoice.read(system),
        ContactPoints.read(system, self),
        Duration.ofNanos(nanos(system, "troupe.gateway.seek-interval")),
        messageBytes(system, "troupe.gateway.max-envelope-bytes"),
        system.getBoolean("troupe.gateway.watch-connections"),
        DirectSettings.read(system, self),
        BudgetSettings.read(system),
        replicaSettings(system, /* announceLeaders= */ true, Optional.empty(), Set.of()),
        PaxosSettings.read(system));
  }

  private static int maxLevel(Config system) {
    return system.getString(NodeLevel.MAX_LEVEL).equals("newest")
        ? Compatibility.NEWEST
        : Math.min(atLeastOne(system, NodeLevel.MAX_LEVEL), Compatibility.NEWEST);
  }

  /** Returns what is configured for one group, or an empty section. */
  Config sectionOf(GroupId group) {
    return config.hasPath(pathOf(group)) ? config.getConfig(pathOf(group)) : ConfigFactory.empty();
  }

  private static String pathOf(GroupId group) {
    return "troupe.groups.\"" + group + "\"";
  }

  /** The bounds of a group: what its section does not say is as for all groups. */
  ReplicaSettings replicaOf(Config section) {
    return section.withoutPath("voters").isEmpty()
        ? replica
        : replicaSettings(
            section.withoutPath("voters").atPath("troupe").withFallback(config),
            !section.hasPath(ANNOUNCE) || section.getBoolean(ANNOUNCE),
            section.hasPath(PREFERRED)
                ? Optional.of(checked(PREFERRED, () -> new NodeId(section.getString(PREFERRED))))
                : Optional.empty(),
            section.hasPath(SKIP) ? Set.copyOf(section.getLongList(SKIP)) : Set.of());
  }

  /**
   * The first members of a group. This node need not be among them.
   *
   * @param section the group's
   */
  static Members firstMembersOf(GroupId group, Config section) {
    return Members.of(membershipOf(group, section).members());
  }

  /**
   * The voters of a group of which this node has no replica.
   *
   * @param section the group's
   */
  QuorumSystem othersOf(GroupId group, Config section, NodeId self) {
    QuorumSystem membership = membershipOf(group, section);
    if (membership.contains(self)) {
      throw new TroupeConfigurationException(
          votersKey(group)
              + " = "
              + membership.members()
              + " names this node (troupe.node-id = "
              + self
              + "): start the group here instead of calling it");
    }
    return membership;
  }

  private static String votersKey(GroupId group) {
    return "troupe.groups." + group + ".voters";
  }

  private static QuorumSystem membershipOf(GroupId group, Config section) {
    String key = votersKey(group);
    List<String> voters;
    try {
      voters = section.atPath(pathOf(group)).getStringList(pathOf(group) + ".voters");
    } catch (ConfigException.Missing missing) {
      throw new TroupeConfigurationException(
          key + " is missing: list the node-ids of the group's voters there", missing);
    } catch (ConfigException wrong) {
      throw new TroupeConfigurationException(
          wrong.getMessage() + "; write " + key + " = [node-1, node-2, node-3]", wrong);
    }
    return checked(key, () -> QuorumSystem.majority(voters.stream().map(NodeId::new).toList()));
  }

  private static ReplicaSettings replicaSettings(
      Config system,
      boolean announceLeaders,
      Optional<NodeId> preferredLeader,
      Set<Long> skippedIndexes) {
    return new ReplicaSettings(
        raftSettings(system),
        messageBytes(system, "troupe.client.max-command-bytes"),
        atLeastOne(system, "troupe.client.max-pending-commands"),
        positiveBytes(system, "troupe.client.max-pending-bytes"),
        messageBytes(system, "troupe.client.max-frame-bytes"),
        atLeastOne(system, "troupe.client.max-writes-in-flight"),
        nanos(system, "troupe.client.request-timeout"),
        messageBytes(system, "troupe.raft.snapshot-chunk-bytes"),
        system.getBoolean("troupe.raft.begin-groups"),
        announceLeaders,
        preferredLeader,
        system.getBoolean("troupe.raft.leases"),
        skippedIndexes);
  }

  private static RaftSettings raftSettings(Config system) {
    long heartbeat = nanos(system, "troupe.raft.heartbeat-interval");
    long election = nanos(system, "troupe.raft.election-timeout");
    if (election / 3 < heartbeat) {
      throw new TroupeConfigurationException(
          "troupe.raft.election-timeout = "
              + Duration.ofNanos(election).toMillis()
              + " ms: it must be at least 3 times troupe.raft.heartbeat-interval ("
              + Duration.ofNanos(heartbeat).toMillis()
              + " ms); make it longer, or the heartbeats more frequent");
    }
    long snapshotAfter = positiveBytes(system, "troupe.raft.snapshot-after-bytes");
    long retained = system.getBytes("troupe.raft.retained-bytes");
    long log = positiveBytes(system, "troupe.raft.max-log-bytes");
    if (log - retained < snapshotAfter) {
      throw new TroupeConfigurationException(
          "troupe.raft.max-log-bytes = "
              + log
              + ": it must be at least troupe.raft.snapshot-after-bytes ("
              + snapshotAfter
              + ") plus troupe.raft.retained-bytes ("
              + retained
              + "), or a full log could never be compacted");
    }
    return new RaftSettings(
        heartbeat,
        election,
        nanos(system, "troupe.raft.disk-stall-timeout"),
        atLeastOne(system, "troupe.raft.max-inflight-frames"),
        positiveBytes(system, "troupe.raft.max-inflight-bytes"),
        messageBytes(system, "troupe.raft.max-message-bytes"),
        positiveBytes(system, "troupe.raft.max-uncommitted-bytes"),
        atLeastOne(system, "troupe.raft.max-pending-reads"),
        snapshotAfter,
        retained,
        log);
  }

  /** Checks what is configured for single groups, synods and registers before any file is made. */
  private void checkSections() {
    for (GroupId group : namesIn("troupe.groups")) {
      Config section = sectionOf(group);
      checkBounds(group, section);
      if (section.hasPath("voters")) {
        membershipOf(group, section);
      }
    }
    namesIn("troupe.synods").forEach(id -> QuorumChoice.read(config, Addressee.synod(id)));
    namesIn("troupe.registers").forEach(id -> QuorumChoice.read(config, Addressee.register(id)));
  }

  /**
   * Checks settings of a group that are not in the configuration.
   *
   * @throws TroupeConfigurationException as {@link #from}
   */
  void check(GroupId group, Config section) {
    try {
      UnknownKeys.check(section.atPath(pathOf(group)).getConfig("troupe"));
      checkBounds(group, section);
    } catch (ConfigException wrong) {
      throw new TroupeConfigurationException(
          "in troupe.groups." + group + ": " + wrong.getMessage(), wrong);
    }
  }

  private void checkBounds(GroupId group, Config section) {
    try {
      replicaOf(section);
    } catch (TroupeConfigurationException wrong) {
      throw new TroupeConfigurationException(
          "in troupe.groups." + group + ": " + wrong.getMessage(), wrong);
    }
  }

  private List<GroupId> namesIn(String path) {
    return config.getObject(path).keySet().stream()
        .map(name -> checked(path + "." + name, () -> new GroupId(name)))
        .toList();
  }

  /** A message that does not fit into Artery's frames is lost, whenever it is sent again. */
  private static void requireFrames(Config system) {
    boolean isRemote = !system.getString("pekko.actor.provider").equals("local");
    if (isRemote && system.getBytes(FRAMES) < SMALLEST_FRAMES) {
      throw new TroupeConfigurationException(
          FRAMES
              + " = "
              + system.getString(FRAMES)
              + ": nodes of Troupe send each other messages of up to 256 KiB; set it to 256 KiB or"
              + " more, on all nodes");
    }
  }
}
