package io.troupe.actors.internal.node;

import static io.troupe.actors.internal.common.Checks.atLeastOne;
import static io.troupe.actors.internal.common.Checks.checked;
import static io.troupe.actors.internal.common.Checks.messageBytes;
import static io.troupe.actors.internal.common.Checks.nanos;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.paxos.PaxosSettings;
import io.troupe.actors.internal.paxos.QuorumChoice;
import io.troupe.actors.internal.transport.GatewaySettings;
import io.troupe.actors.internal.transport.NodeLevel;
import io.troupe.actors.internal.transport.direct.DirectSettings;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.NodeModule;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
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
    List<NodeModule> modules = NodeModules.load(system);
    return new TroupeSettings(
        system,
        nodeId.isEmpty()
            ? Optional.empty()
            : Optional.of(checked("troupe.node-id", () -> new NodeId(nodeId))),
        DataDirSetting.read(system),
        maxLevel(system),
        JournalChoice.read(system),
        new GatewaySettings(
            ContactPoints.read(system, self),
            Duration.ofNanos(nanos(system, "troupe.gateway.seek-interval")),
            messageBytes(system, "troupe.gateway.max-envelope-bytes"),
            system.getBoolean("troupe.gateway.watch-connections")),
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

  private static int maxLevel(Config system) {
    return system.getString(NodeLevel.MAX_LEVEL).equals("newest")
        ? Compatibility.NEWEST
        : Math.min(atLeastOne(system, NodeLevel.MAX_LEVEL), Compatibility.NEWEST);
  }

  /** Checks what is configured for single groups, synods and registers before any file is made. */
  private void checkSections() {
    GroupSettingsReader groups = new GroupSettingsReader(this);
    namesIn("troupe.groups").forEach(groups::check);
    modules.forEach(module -> module.groupOptions().forEach(groups::check));
    if (journalPluginId.isEmpty()) {
      NodeJournal.checkEmbedded(config);
    }
    namesIn("troupe.synods").forEach(id -> QuorumChoice.read(config, Addressee.synod(id)));
    namesIn("troupe.registers").forEach(id -> QuorumChoice.read(config, Addressee.register(id)));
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
