package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.MessageSize;
import io.troupe.actors.internal.group.LogRetention;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.spi.ConfigLists;
import io.troupe.actors.spi.GroupOptions;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Makes the settings of single groups, from a section such as {@code troupe.groups.NAME} or from
 * {@link GroupOptions}. Throws {@link TroupeConfigurationException} for wrong ones. Thread-safe.
 */
final class GroupSettingsReader {
  private static final String ANNOUNCE = "announce-leaders";
  private static final String PREFERRED = "preferred-leader";
  private static final String SKIP = "skip-indexes";

  private record Variant(GroupOptions options, boolean mayBegin) {}

  private final Config config;
  private final ReplicaSettings defaults;

  /** Thousands of groups share a few options, so each is parsed once. */
  private final Map<Variant, ReplicaSettings> parsed = new ConcurrentHashMap<>();

  GroupSettingsReader(TroupeSettings settings) {
    this.config = settings.config();
    this.defaults = settings.replica();
  }

  /** Returns what is configured for one group, or an empty section. */
  Config sectionOf(GroupId group) {
    return config.hasPath(pathOf(group)) ? config.getConfig(pathOf(group)) : ConfigFactory.empty();
  }

  private static String pathOf(GroupId group) {
    return "troupe.groups.\"" + group + "\"";
  }

  /** Reads a group's section, which must name the voters. */
  GroupSettings read(GroupId group, Config section) {
    KnownKeys.check(section.atPath(pathOf(group)));
    ReplicaSettings replica = in("troupe.groups." + group, () -> replicaOf(section));
    return new GroupSettings(votersOf(group, section), replica);
  }

  /** Checks a group's section of the configuration, which need not name the voters. */
  void check(GroupId group) {
    Config section = sectionOf(group);
    in("troupe.groups." + group, () -> replicaOf(section));
    if (section.hasPath("voters")) {
      votersOf(group, section);
    }
  }

  /** Checks the section that some options name. */
  void check(GroupOptions options) {
    replicaOf(new Variant(options, true));
  }

  GroupSettings of(GroupOptions options, List<NodeId> voters) {
    return new GroupSettings(Members.of(voters).voters(), replicaOf(new Variant(options, true)));
  }

  /** Returns the settings of a replica that never helps to begin its group. */
  GroupSettings begun(GroupOptions options, List<NodeId> voters) {
    return new GroupSettings(Members.of(voters).voters(), replicaOf(new Variant(options, false)));
  }

  /** Leaves this node out of the voters: only the group can tell it that it is a member. */
  GroupSettings joining(GroupOptions options, List<NodeId> members, NodeId self) {
    List<NodeId> others = members.stream().filter(node -> !node.equals(self)).toList();
    return begun(options, others.isEmpty() ? members : others);
  }

  private ReplicaSettings replicaOf(Variant variant) {
    GroupOptions options = variant.options();
    return parsed.computeIfAbsent(
        variant,
        absent ->
            in(
                options.raftSection().orElse("troupe.raft"),
                () ->
                    replicaSettings(
                        options
                            .raftSection()
                            .map(path -> config.getConfig(path).atPath("troupe.raft"))
                            .map(overrides -> overrides.withFallback(config))
                            .orElse(config),
                        options,
                        variant.mayBegin(),
                        Optional.empty(),
                        Set.of())));
  }

  /** Takes what the section does not say from {@code troupe.raft} and {@code troupe.client}. */
  private ReplicaSettings replicaOf(Config section) {
    if (section.withoutPath("voters").isEmpty()) {
      return defaults;
    }
    boolean announce = !section.hasPath(ANNOUNCE) || section.getBoolean(ANNOUNCE);
    return replicaSettings(
        section.withoutPath("voters").atPath("troupe").withFallback(config),
        new GroupOptions(Optional.empty(), OptionalInt.empty(), announce),
        /* mayBegin= */ true,
        section.hasPath(PREFERRED)
            ? Optional.of(
                TroupeSettings.section(section, "")
                    .checked(PREFERRED, () -> new NodeId(section.getString(PREFERRED))))
            : Optional.empty(),
        section.hasPath(SKIP) ? Set.copyOf(section.getLongList(SKIP)) : Set.of());
  }

  /** Names the section in an error, as the keys in it are read under other paths. */
  private static ReplicaSettings in(String section, Supplier<ReplicaSettings> read) {
    try {
      return read.get();
    } catch (ConfigException | TroupeConfigurationException wrong) {
      throw new TroupeConfigurationException("in " + section + ": " + wrong.getMessage(), wrong);
    }
  }

  private static List<NodeId> votersOf(GroupId group, Config section) {
    String key = "troupe.groups." + group + ".voters";
    List<String> voters;
    try {
      voters = ConfigLists.strings(section.atPath(pathOf(group)), pathOf(group) + ".voters");
    } catch (ConfigException.Missing missing) {
      throw new TroupeConfigurationException(
          key + " is missing: list the node-ids of the group's voters there", missing);
    } catch (ConfigException wrong) {
      throw new TroupeConfigurationException(
          wrong.getMessage() + "; write " + key + " = [node-1, node-2, node-3]", wrong);
    }
    return TroupeSettings.section(section, "")
        .checked(key, () -> Members.of(voters.stream().map(NodeId::new).toList()).voters());
  }

  /** Reads the settings of groups that override nothing. */
  static ReplicaSettings defaults(Config system) {
    return replicaSettings(
        system, GroupOptions.DEFAULT, /* mayBegin= */ true, Optional.empty(), Set.of());
  }

  private static ReplicaSettings replicaSettings(
      Config system,
      GroupOptions options,
      boolean mayBegin,
      Optional<NodeId> preferredLeader,
      Set<Long> skippedIndexes) {
    Section troupe = TroupeSettings.section(system, "troupe");
    String maxCommandKey = "client.max-command-bytes";
    return new ReplicaSettings(
        raftSettings(troupe),
        new LogRetention(
            !troupe.isDefault("raft.retained-bytes"), !troupe.isDefault("raft.max-log-bytes")),
        new Callers.Bounds(
            troupe.count("client.max-pending-commands"),
            troupe.queue("client.max-pending-bytes"),
            options.maxCommandBytes().orElseGet(() -> MessageSize.read(troupe, maxCommandKey)),
            troupe.pathOf(maxCommandKey),
            troupe.nanos("client.request-timeout")),
        MessageSize.read(troupe, "client.max-frame-bytes"),
        troupe.count("client.max-writes-in-flight"),
        MessageSize.read(troupe, "raft.snapshot-chunk-bytes"),
        mayBegin,
        options.announceLeaders(),
        preferredLeader,
        troupe.flag("raft.leases"),
        skippedIndexes);
  }

  private static RaftSettings raftSettings(Section troupe) {
    long heartbeat = troupe.nanos("raft.heartbeat-interval");
    long election = troupe.nanos("raft.election-timeout");
    troupe.require(
        election / 3 >= heartbeat,
        "raft.election-timeout",
        "use at least 3 times troupe.raft.heartbeat-interval (%d ms), or more frequent heartbeats"
            .formatted(heartbeat / 1_000_000));
    long snapshotAfter = troupe.bytes("raft.snapshot-after-bytes", 1);
    long retained = troupe.bytes("raft.retained-bytes", 0);
    long log = troupe.bytes("raft.max-log-bytes", 1);
    troupe.require(
        log - retained >= snapshotAfter,
        "raft.max-log-bytes",
        ("use at least troupe.raft.snapshot-after-bytes (%d) plus troupe.raft.retained-bytes (%d),"
                + " or a full log could never be compacted")
            .formatted(snapshotAfter, retained));
    return new RaftSettings(
        heartbeat,
        election,
        troupe.nanos("raft.disk-stall-timeout"),
        troupe.count("raft.max-inflight-frames"),
        troupe.budget("raft.max-inflight-bytes", 1),
        MessageSize.read(troupe, "raft.max-message-bytes"),
        troupe.queue("raft.max-uncommitted-bytes"),
        troupe.count("raft.max-pending-reads"),
        snapshotAfter,
        retained,
        log);
  }
}
