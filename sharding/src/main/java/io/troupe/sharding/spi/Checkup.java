package io.troupe.sharding.spi;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeKind;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.internal.admin.doctor.ClusterChecks;
import io.troupe.sharding.internal.admin.doctor.Examination;
import io.troupe.sharding.internal.admin.doctor.Machine;
import io.troupe.sharding.internal.admin.doctor.MachineChecks;
import io.troupe.sharding.internal.admin.doctor.Results;
import io.troupe.sharding.internal.admin.doctor.SettingChecks;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Placement;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The checks of {@code troupe doctor}, for the module that asks the nodes. Thread-safe. */
public final class Checkup {

  /** The advice of health that the doctor repeats. */
  private static final Set<String> ADVICE =
      Set.of("too-few-racks", "engine-outgrown", "group-replica-lost");

  /** Health reports these too, and the doctor in more cases. */
  private static final Set<FindingCode> WIDER = EnumSet.of(FindingCode.NODE_NOT_REPORTING);

  /** The answer of one node, which other modules only carry. It can be written and read as JSON. */
  public record Answer(Examination examination) {

    public boolean isOfServer() {
      return examination.isOnNetwork();
    }
  }

  /**
   * The verdict on a cluster.
   *
   * @param unchecked the checks that could not look, each under the code that it would report
   */
  public record Verdict(List<Finding> findings, List<Finding> unchecked) {}

  private Checkup() {}

  /** Returns the codes that the doctor can report, with their severities. */
  public static SortedMap<String, Finding.Severity> codes() {
    SortedMap<String, Finding.Severity> codes = new TreeMap<>();
    Stream.of(FindingCode.values())
        .filter(it ->
            FindingCode.onlyOfDoctor().contains(it)
                || WIDER.contains(it)
                || ADVICE.contains(it.code()))
        .forEach(it -> codes.put(it.code(), it.severity()));
    return codes;
  }

  /**
   * Examines this node, whose store must run. Blocks.
   *
   * @param isManagedOnNetwork whether the management port listens beyond loopback
   */
  public static Answer examine(ActorSystem<?> system, boolean isManagedOnNetwork) {
    Config config = system.settings().config();
    Results results = new Results();
    StoreNode store = StoreNode.get(system);
    long rocksdbBytes =
        store.mayHoldShards() ? StoreSettings.read(config).stateOptions().memoryBytes() : 0;
    Path directory = ReplicaHost.get(system).directory("");
    MachineChecks.run(Machine.read(directory, store.health().storedBytes(), rocksdbBytes), results);
    SettingChecks.run(config, results);
    return new Answer(
        new Examination(
            isManagedOnNetwork || NodeKind.of(config).isServer(),
            !config.getString("troupe.sharding.backup.target").isEmpty(),
            results.findings().stream().map(Examination.Line::of).toList(),
            results.unchecked().stream().map(Examination.Line::of).toList(),
            SettingChecks.shared(config)));
  }

  /**
   * Returns the nodes to ask: this one, and those that the placement names but has not replaced.
   */
  public static List<NodeId> nodes(ActorSystem<?> system) {
    Placement placement = placementOf(system);
    return Stream.of(
            Stream.of(StoreNode.get(system).run().self()),
            placement.members().stream().map(RingMember::node),
            placement.nodes().stream())
        .flatMap(nodes -> nodes)
        .distinct()
        .sorted()
        .toList();
  }

  private static Placement placementOf(ActorSystem<?> system) {
    return StoreNode.get(system).ring().placement().orElseThrow();
  }

  /**
   * Judges the cluster. This node must know the placement.
   *
   * @param answers empty for a node that has not answered
   */
  public static Verdict judge(ActorSystem<?> system, Map<NodeId, Optional<Answer>> answers) {
    SortedMap<NodeId, Examination> given = new TreeMap<>();
    answers.forEach((node, answer) -> answer.ifPresent(it -> given.put(node, it.examination())));
    List<NodeId> silent =
        answers.keySet().stream().filter(it -> !given.containsKey(it)).sorted().toList();
    boolean hasBackup = BackupModule.backupsOf(system).ageOfLastGood().isPresent();
    List<Finding> advice =
        StoreNode.get(system).health().now().orElseThrow().findings().stream()
            .filter(it -> ADVICE.contains(it.code()))
            .toList();
    Results results = ClusterChecks.run(given, silent, placementOf(system), advice, hasBackup);
    return new Verdict(List.copyOf(results.findings()), List.copyOf(results.unchecked()));
  }
}
