package io.troupe.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** The store, as one node knows it. */
public record StatusView(JsonNode json) {
  /**
   * One node.
   *
   * @param holds the shards that it holds or shall hold
   * @param state such as ready, starting or stopping
   * @param notCounting its replicas that count in no majority yet
   */
  public record Node(
      String name,
      int weight,
      String rack,
      int holds,
      int leads,
      String state,
      int notCounting,
      boolean isDrained,
      boolean isReachable) {}

  /**
   * One shard.
   *
   * @param movingTo its next nodes; empty unless it moves
   */
  public record Shard(int number, List<String> nodes, List<String> movingTo, boolean hasLeader) {
    /** Returns the name of its group. */
    public String group() {
      return "shard-" + number;
    }
  }

  /** One thing that is wrong. The remedy may be empty. */
  public record Finding(
      String code, String severity, String summary, String remedy, String manual) {}

  /** Returns the node that was asked. */
  public String self() {
    return json.path("node").asText();
  }

  public int shards() {
    return json.path("shards").asInt();
  }

  /** Returns how many replicas a shard shall have. */
  public int replicasPerShard() {
    return json.path("replicasPerShard").asInt();
  }

  public int moving() {
    return json.path("moving").asInt();
  }

  /** Returns whether the ring group has answered the node since its start. */
  public boolean isCurrent() {
    return json.path("current").asBoolean();
  }

  public List<String> problems() {
    return Json.texts(json.path("problems"));
  }

  /** Returns the finding of each of the {@link #problems}. */
  public List<Finding> findings() {
    return Json.list(
        json.path("findings"),
        it ->
            new Finding(
                it.path("code").asText(),
                it.path("severity").asText(),
                it.path("summary").asText(),
                it.path("remedy").asText(),
                it.path("manual").asText()));
  }

  /** Returns what has failed lately, also if all is well again. */
  public List<String> recentProblems() {
    return Json.texts(json.path("recentProblems"));
  }

  /** Returns the voters of the ring group. */
  public List<String> ringVoters() {
    return Json.texts(json.path("ringVoters"));
  }

  public List<Node> nodes() {
    return Json.list(
        json.path("nodes"),
        node ->
            new Node(
                node.path("node").asText(),
                node.path("weight").asInt(),
                node.path("rack").asText(),
                node.path("holds").asInt(),
                node.path("leads").asInt(),
                node.path("state").asText(),
                node.path("notCounting").asInt(),
                node.path("drained").asBoolean(),
                node.path("reachable").asBoolean()));
  }

  public Optional<Node> node(String name) {
    return nodes().stream().filter(node -> node.name().equals(name)).findFirst();
  }

  public List<Shard> table() {
    return Json.list(
        json.path("table"),
        shard ->
            new Shard(
                shard.path("shard").asInt(),
                Json.texts(shard.path("nodes")),
                Json.texts(shard.path("movingTo")),
                shard.hasNonNull("leader")));
  }

  /** Returns the replicas on the node that was asked. */
  public List<GroupView> replicas() {
    return Json.list(json.path("replicas"), GroupView::of);
  }
}
