package io.troupe.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A group, as one node knows it.
 *
 * @param next the voters after the change under way; the same if there is none
 * @param fed on the leader, the part of the state that each new member has, in per cent
 */
public record GroupView(
    String group,
    String node,
    long term,
    Optional<String> leader,
    long commitIndex,
    long lastIndex,
    List<String> voters,
    List<String> next,
    SortedMap<String, Integer> fed,
    boolean isSettled) {
  /** The group that stores where the shards are. */
  public static final String RING = "ring";

  static GroupView of(JsonNode json) {
    SortedMap<String, Integer> fed = new TreeMap<>();
    json.path("fed").properties().forEach(it -> fed.put(it.getKey(), it.getValue().asInt()));
    return new GroupView(
        json.path("group").asText(),
        json.path("node").asText(),
        json.path("term").asLong(),
        Json.text(json.path("leader")),
        json.path("commitIndex").asLong(),
        json.path("lastIndex").asLong(),
        Json.texts(json.path("voters")),
        Json.texts(json.path("next")),
        fed,
        json.path("stage").asText().equals("settled"));
  }

  /**
   * Returns whether the node has entries. Without any, its members are only the configured ones.
   */
  public boolean hasLog() {
    return lastIndex > 0;
  }

  /** Returns whether the node has entries and hears a leader, and so knows the members. */
  public boolean isCurrent() {
    return hasLog() && leader.isPresent();
  }

  /** Returns whether the node says that it leads. */
  public boolean isLeader() {
    return leader.equals(Optional.of(node));
  }

  /** Returns whether it is the application's own group, and no part of the store. */
  public boolean isOwn() {
    return !group.equals(RING) && !group.matches("shard-\\d+");
  }
}
