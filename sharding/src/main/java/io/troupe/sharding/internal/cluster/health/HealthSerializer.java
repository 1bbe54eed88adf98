package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.LastResult;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Answer;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Note;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Origin;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Question;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Release;
import io.troupe.sharding.internal.proto.health.FindingRecord;
import io.troupe.sharding.internal.proto.health.HealthEnvelope;
import io.troupe.sharding.internal.proto.health.NodeRecord;
import io.troupe.sharding.internal.proto.health.NodeSet;
import io.troupe.sharding.internal.proto.health.ReplicaRecord;
import io.troupe.sharding.internal.proto.health.StopRecord;
import io.troupe.sharding.ring.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/** The messages about health as bytes. Pekko creates it. */
public final class HealthSerializer extends SerializerWithStringManifest {
  private static final int IDENTIFIER = 1742008;

  /** All nodes get the same replicas, one after the other. */
  private final LastResult<SortedMap<GroupId, ReplicaReport>, NodeRecord> replicas =
      new LastResult<>(HealthSerializer::ofReplicas);

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object message) {
    return switch ((HealthMessage) message) {
      case Question _ -> "Q";
      case Answer _ -> "A";
      case Note _ -> "N";
      case Release _ -> "R";
    };
  }

  @Override
  public byte[] toBinary(Object message) {
    HealthEnvelope.Builder envelope;
    switch ((HealthMessage) message) {
      case Question question -> {
        envelope = envelope(question.origin());
        question.reserve().map(HealthSerializer::record).ifPresent(envelope::setReserve);
        question.edition().ifPresent(envelope::setEdition);
      }
      case Answer answer -> {
        NodeReport report = answer.report();
        envelope =
            envelope(new Origin(report.node(), report.run(), answer.number()))
                .setReport(record(report))
                .setOtherReplicas(answer.otherReplicas());
        answer.edition().ifPresent(envelope::setEdition);
      }
      case Note note ->
          envelope =
              envelope(new Origin(note.sender(), 0, 0)).setTopic(note.topic()).setText(note.text());
      case Release(Origin origin) -> envelope = envelope(origin);
    }
    return envelope.build().toByteArray();
  }

  private static HealthEnvelope.Builder envelope(Origin origin) {
    return HealthEnvelope.newBuilder()
        .setNode(origin.node().value())
        .setRun(origin.run())
        .setNumber(origin.number());
  }

  private static StopRecord record(NodeReport.Stop stop) {
    return StopRecord.newBuilder().setNode(stop.node().value()).setRun(stop.run()).build();
  }

  private NodeRecord record(NodeReport report) {
    NodeRecord.Builder record =
        (report.replicas().isEmpty()
                ? NodeRecord.newBuilder()
                : replicas.apply(report.replicas()).toBuilder())
            .setPhase(NodeRecord.Phase.valueOf(report.phase().name()))
            .setIsDamaged(report.isDamaged())
            .setLacksRing(report.lacksRing())
            .setLeaderQuotaPlusOne(report.leaderQuota().orElse(-1) + 1)
            .addAllWholeShards(report.wholeShards())
            .setFreeBytes(report.disk().freeBytes())
            .setTotalBytes(report.disk().totalBytes())
            .addAllEntityTypes(report.entityTypes());
    for (Finding finding : report.problems()) {
      record
          .addFindingsBuilder()
          .setCode(finding.code())
          .setSeverity(FindingRecord.Severity.valueOf(finding.severity().name()))
          .addAllNodes(finding.nodes().stream().map(NodeId::value).toList())
          .setSummary(finding.summary())
          .setRemedy(finding.remedy());
    }
    report.unreachable().forEach(node -> record.addUnreachable(node.value()));
    report.survivors().forEach(node -> record.addSurvivors(node.value()));
    report.reserved().forEach(stop -> record.addReserved(record(stop)));
    return record.build();
  }

  /** Names each node and each set once, so that a replica takes few bytes. */
  private static NodeRecord ofReplicas(SortedMap<GroupId, ReplicaReport> replicas) {
    NodeRecord.Builder record = NodeRecord.newBuilder();
    Map<NodeId, Integer> nodes = new LinkedHashMap<>();
    Map<List<NodeId>, Integer> sets = new LinkedHashMap<>();
    replicas.forEach((group, replica) ->
        record
            .addReplicasBuilder()
            .setGroup(group.value())
            .setCondition(ReplicaRecord.Condition.valueOf(replica.condition().name()))
            .setTerm(replica.term())
            .setLeader(replica.leader().map(node -> place(node, nodes) + 1).orElse(0))
            .setStoredIndex(replica.storedIndex())
            .setKeepsUp(replica.keepsUp())
            .addAllMajorities(replica.majorities().stream().map(set -> place(set, sets)).toList())
            .setNext(place(replica.next(), sets)));
    for (List<NodeId> set : sets.keySet()) {
      record.addSetsBuilder().addAllNodes(set.stream().map(node -> place(node, nodes)).toList());
    }
    nodes.keySet().forEach(node -> record.addNodes(node.value()));
    return record.build();
  }

  private static <T> int place(T value, Map<T, Integer> places) {
    places.putIfAbsent(value, places.size());
    return Objects.requireNonNull(places.get(value));
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    try {
      HealthEnvelope read = HealthEnvelope.parseFrom(bytes);
      Origin origin = new Origin(new NodeId(read.getNode()), read.getRun(), read.getNumber());
      OptionalLong edition =
          read.hasEdition() ? OptionalLong.of(read.getEdition()) : OptionalLong.empty();
      return switch (manifest) {
        case "Q" ->
            new Question(
                origin,
                read.hasReserve() ? Optional.of(stop(read.getReserve())) : Optional.empty(),
                edition);
        case "A" ->
            new Answer(
                origin.number(),
                report(origin, read.getReport()),
                read.getOtherReplicas(),
                edition);
        case "N" -> new Note(origin.node(), read.getTopic(), read.getText());
        case "R" -> new Release(origin);
        default ->
            throw new IllegalArgumentException(
                "a message about health has the unknown manifest "
                    + manifest
                    + ": run the same version of Troupe on all nodes");
      };
    } catch (InvalidProtocolBufferException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("a message about health is not readable", e);
    }
  }

  private static Finding finding(FindingRecord read) {
    return new Finding(
        read.getCode(),
        Finding.Severity.valueOf(read.getSeverity().name()),
        read.getNodesList().stream().map(NodeId::new).toList(),
        read.getSummary(),
        read.getRemedy());
  }

  private static NodeReport.Stop stop(StopRecord read) {
    return new NodeReport.Stop(new NodeId(read.getNode()), read.getRun());
  }

  private static NodeReport report(Origin origin, NodeRecord read) {
    List<NodeId> nodes = read.getNodesList().stream().map(NodeId::new).toList();
    List<List<NodeId>> sets = new ArrayList<>();
    for (NodeSet set : read.getSetsList()) {
      sets.add(List.copyOf(set.getNodesList().stream().map(nodes::get).toList()));
    }
    SortedMap<GroupId, ReplicaReport> replicas = new TreeMap<>();
    for (ReplicaRecord replica : read.getReplicasList()) {
      replicas.put(
          new GroupId(replica.getGroup()),
          new ReplicaReport(
              ReplicaReport.Condition.valueOf(replica.getCondition().name()),
              replica.getTerm(),
              replica.getLeader() == 0
                  ? Optional.empty()
                  : Optional.of(nodes.get(replica.getLeader() - 1)),
              replica.getStoredIndex(),
              replica.getKeepsUp(),
              replica.getMajoritiesList().stream().map(sets::get).toList(),
              sets.get(replica.getNext())));
    }
    return new NodeReport(
        origin.node(),
        origin.run(),
        NodeReport.Phase.valueOf(read.getPhase().name()),
        read.getIsDamaged(),
        List.copyOf(read.getWholeShardsList()),
        new NodeReport.Disk(read.getFreeBytes(), read.getTotalBytes()),
        read.getUnreachableList().stream().map(NodeId::new).toList(),
        List.copyOf(read.getEntityTypesList()),
        read.getReservedList().stream().map(HealthSerializer::stop).toList(),
        read.getFindingsList().stream().map(HealthSerializer::finding).toList(),
        read.getSurvivorsList().stream().map(NodeId::new).toList(),
        read.getLacksRing(),
        read.getLeaderQuotaPlusOne() == 0
            ? OptionalInt.empty()
            : OptionalInt.of(read.getLeaderQuotaPlusOne() - 1),
        replicas);
  }
}
