package io.troupe.sharding.internal.admin.doctor;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.Rack;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Joins the answers of all nodes, and judges what no single node can. Pure. */
public final class ClusterChecks {

  private ClusterChecks() {}

  /**
   * Returns the findings of the cluster, the gravest first.
   *
   * @param answers of the nodes that have answered
   * @param silent the other nodes of the store
   * @param advice the findings of health that the doctor repeats
   */
  public static Results run(
      SortedMap<NodeId, Examination> answers,
      List<NodeId> silent,
      Placement placement,
      List<Finding> advice,
      boolean hasBackup) {
    Results results = new Results();
    results.findings().addAll(joined(answers, Examination::findings));
    results.unchecked().addAll(joined(answers, Examination::unchecked));
    if (!silent.isEmpty()) {
      results
          .unchecked()
          .add(
              FindingCode.NODE_NOT_REPORTING.of(
                  silent,
                  "these nodes do not answer the doctor, so nothing of them is checked",
                  "see that they run, with troupe-management"));
    }
    if (!hasBackup) {
      results
          .findings()
          .add(
              FindingCode.NO_BACKUP.of(
                  "this cluster has never had a backup", "run `troupe backup create TARGET`"));
    }
    if (answers.values().stream().noneMatch(Examination::hasSchedule)) {
      results
          .findings()
          .add(
              FindingCode.NO_BACKUP_SCHEDULE.of(
                  "no node takes backups by itself",
                  "set `troupe.sharding.backup.target = \"s3://BUCKET/PREFIX\"`, or a shared"
                      + " directory, on all nodes"));
    }
    results.findings().addAll(advice);
    checkRacks(placement, results);
    compareSettings(answers, results);
    results.findings().sort(Comparator.comparing(Finding::severity).thenComparing(Finding::code));
    return results;
  }

  /** A line that several nodes have is one finding. */
  private static List<Finding> joined(
      SortedMap<NodeId, Examination> answers, Function<Examination, List<Examination.Line>> lines) {
    Map<Examination.Line, List<NodeId>> nodes = new LinkedHashMap<>();
    answers.forEach((node, answer) ->
        lines
            .apply(answer)
            .forEach(line -> nodes.computeIfAbsent(line, any -> new ArrayList<>()).add(node)));
    List<Finding> findings = new ArrayList<>();
    nodes.forEach((line, all) ->
        findings.add(
            new Finding(line.code(), line.severity(), all, line.summary(), line.remedy())));
    return findings;
  }

  private static void checkRacks(Placement placement, Results results) {
    List<NodeId> unnamed =
        placement.members().stream()
            .filter(it -> it.rack().equals(Rack.UNNAMED))
            .map(RingMember::node)
            .toList();
    if (!unnamed.isEmpty() && placement.members().size() > 1) {
      results
          .unchecked()
          .add(
              FindingCode.TOO_FEW_RACKS.of(
                  unnamed,
                  "these nodes name no rack, so all replicas of a shard may be in one",
                  "set `troupe.sharding.rack` to each node's zone"));
    }
  }

  private static void compareSettings(SortedMap<NodeId, Examination> answers, Results results) {
    Map<String, SortedMap<NodeId, SettingChecks.Value>> byKey = new TreeMap<>();
    answers.forEach((node, answer) ->
        answer
            .settings()
            .forEach((key, value) ->
                byKey.computeIfAbsent(key, any -> new TreeMap<>()).put(node, value)));
    byKey.forEach((key, values) -> {
      Map<Integer, List<NodeId>> alike = new LinkedHashMap<>();
      values.forEach((node, value) ->
          alike.computeIfAbsent(value.meaning(), any -> new ArrayList<>()).add(node));
      if (alike.size() > 1) {
        String each =
            alike.values().stream()
                .map(nodes ->
                    Objects.requireNonNull(values.get(nodes.get(0))).written() + " on " + nodes)
                .collect(Collectors.joining(", but "));
        results
            .findings()
            .add(
                FindingCode.SETTINGS_DIFFER.of(
                    List.copyOf(values.keySet()),
                    key + " is " + each,
                    "give `" + key + "` one value on all nodes"));
      }
    });
  }
}
