package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.MessageSize;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.paxos.PaxosSettings;
import io.troupe.actors.internal.paxos.QuorumChoice;
import io.troupe.actors.internal.transport.GatewaySettings;
import io.troupe.actors.internal.transport.NodeLevel;
import io.troupe.actors.internal.transport.direct.DirectSettings;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.NodeKind;
import io.troupe.actors.spi.NodeModule;
import io.troupe.actors.spi.NodePorts;
import io.troupe.persistence.FileAccess;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.SupportTiming;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;

/**
 * The {@code troupe} section of the configuration, checked. What each key means stands in {@code
 * reference.conf}.
 *
 * @param nodeId none if {@code troupe.node-id} is empty: nothing can be started then
 * @param journalPluginId none for the embedded journal
 * @param direct none if everything shall go through Artery
 * @param warnings about settings that work, and are probably not meant
 */
record TroupeSettings(
    Config config,
    Optional<NodeId> nodeId,
    DataDirSetting dataDir,
    FileAccess fileAccess,
    int maxLevel,
    Optional<String> journalPluginId,
    GatewaySettings gateway,
    Optional<DirectSettings> direct,
    BudgetSettings budget,
    ReplicaSettings replica,
    PaxosSettings paxos,
    List<NodeModule> modules,
    List<String> warnings) {
  private static final String FRAMES = "pekko.remote.artery.advanced.maximum-frame-size";
  private static final long SMALLEST_FRAMES = 256 << 10;

  /**
   * @param system the ActorSystem's whole configuration
   * @param self its address
   * @param loader its class loader
   * @throws TroupeConfigurationException naming the key, what is wrong and the fix
   */
  static TroupeSettings from(Config system, Address self, ClassLoader loader) {
    try {
      RemovedKeys.check(system);
      KnownKeys.check(system, loader);
      TroupeSettings settings = read(system, self, NodeModules.load(system, loader));
      settings.checkSections();
      LateKeys.check(system, loader);
      requireFrames(system);
      return settings;
    } catch (ConfigException wrong) {
      throw new TroupeConfigurationException(
          wrong.getMessage() + "; reference.conf says what each troupe key takes", wrong);
    }
  }

  private static TroupeSettings read(Config system, Address self, List<NodeModule> modules) {
    Section troupe = section(system, "troupe");
    String nodeId = troupe.text("node-id");
    troupe.flag("private-network");
    return new TroupeSettings(
        system,
        nodeId.isEmpty()
            ? Optional.empty()
            : Optional.of(troupe.checked("node-id", () -> new NodeId(nodeId))),
        DataDirSetting.read(system),
        FileAccess.read(system),
        maxLevel(system),
        JournalChoice.read(system),
        new GatewaySettings(
            ContactPoints.read(system, self),
            Duration.ofNanos(troupe.nanos("gateway.seek-interval")),
            MessageSize.read(troupe, "gateway.max-envelope-bytes"),
            troupe.flag("gateway.watch-connections"),
            timing(troupe)),
        DirectSettings.read(system, self),
        BudgetSettings.read(system),
        GroupSettingsReader.defaults(system),
        PaxosSettings.read(system),
        modules,
        Stream.concat(
                DoubtfulSettings.in(system).stream(),
                modules.stream().flatMap(module -> module.check(system).stream()))
            .toList());
  }

  /** Returns whether this node begins nothing by itself. */
  boolean waitsForCommand() {
    return NodeKind.of(config).isServer()
        || modules.stream().anyMatch(module -> module.waitsForCommand(config));
  }

  /** A node relies on four fifths of a lease. In that time each of the two nodes must beat. */
  private static SupportTiming timing(Section troupe) {
    Duration beat =
        troupe.duration("gateway.beat-interval", Duration.ofMillis(20), Duration.ofSeconds(5));
    Duration lease = troupe.duration("gateway.lease", LeaseFile.SHORTEST, LeaseFile.LONGEST);
    SupportTiming timing = new SupportTiming((int) beat.toMillis(), (int) lease.toMillis());
    int leastMillis = 4 * timing.beatMillis();
    troupe.require(
        timing.leaseMillis() >= leastMillis,
        "gateway.lease",
        "a lease must last four heartbeats; use %d ms or more, or lower troupe.gateway.beat-interval"
            .formatted(leastMillis));
    return timing;
  }

  private static int maxLevel(Config system) {
    if (system.getString(NodeLevel.MAX_LEVEL).equals("newest")) {
      return Compatibility.NEWEST;
    }
    Section root = section(system, "");
    int level = root.count(NodeLevel.MAX_LEVEL);
    root.require(
        level >= Compatibility.OLDEST,
        NodeLevel.MAX_LEVEL,
        "this release runs at no level below %d; remove the key, or set it to %<d"
            .formatted(Compatibility.OLDEST));
    return Math.min(level, Compatibility.NEWEST);
  }

  /** Checks what only an ActorSystem needs that runs a node. */
  void checkNode() {
    NodePorts.requireProtection(config);
    modules.forEach(module -> module.checkNode(config));
  }

  /** Checks what is configured for single groups, synods and registers before any file is made. */
  private void checkSections() {
    GroupSettingsReader groups = new GroupSettingsReader(this);
    namesIn("troupe.groups").forEach(groups::check);
    modules.forEach(module -> module.groupOptions().forEach(groups::check));
    NodeJournal.checkEmbedded(config);
    namesIn("troupe.synods").forEach(id -> QuorumChoice.read(config, Addressee.synod(id)));
    namesIn("troupe.registers").forEach(id -> QuorumChoice.read(config, Addressee.register(id)));
  }

  private List<GroupId> namesIn(String path) {
    return config.getObject(path).keySet().stream()
        .map(name -> section(config, path).checked(name, () -> new GroupId(name)))
        .toList();
  }

  /** A message that does not fit into Artery's frames is lost, whenever it is sent again. */
  private static void requireFrames(Config system) {
    boolean isRemote = !system.getString("pekko.actor.provider").equals("local");
    section(system, "")
        .require(
            !isRemote || system.getBytes(FRAMES) >= SMALLEST_FRAMES,
            FRAMES,
            "nodes of Troupe send each other messages of up to 256 KiB; set it to 256 KiB or more,"
                + " on all nodes");
  }

  /** Returns the keys below a path, whose errors are those of a node. */
  static Section section(Config config, String path) {
    return Section.of(config, path, TroupeConfigurationException::new);
  }
}
