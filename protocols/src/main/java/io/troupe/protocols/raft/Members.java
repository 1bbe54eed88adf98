package io.troupe.protocols.raft;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.quorum.Joint;
import io.troupe.protocols.quorum.QuorumSystem;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members of a group, as an entry of its log says. A replica uses the last such entry of its
 * log, whether committed or not (§6).
 *
 * <p>A change goes through three entries, and a new leader continues it. While {@link
 * Stage#LEARNING}, new nodes receive the log but do not vote. Then, {@link Stage#JOINT}, every
 * decision needs a majority of the old voters and one of the new. At last the new voters are {@link
 * Stage#SETTLED}. There is no change after {@link Stage#DESTROYED}.
 *
 * @param group a random id that the group gets when it is created, and keeps; 0 before
 * @param voters the nodes that vote; at least one, sorted
 * @param next the nodes that will vote after the change, sorted; the same as {@code voters} if
 *     there is none
 * @param logs the id of each member's log, which changes when the member loses its data. A member
 *     without one is new: it may come with any log, and its answers count when it has caught up
 */
public record Members(
    long group, Stage stage, List<NodeId> voters, List<NodeId> next, SortedMap<NodeId, Long> logs) {
  /** The stages of a change of members. */
  public enum Stage {
    SETTLED,
    LEARNING,
    JOINT,
    /** The group was destroyed. The voters still tell members that were unreachable. */
    DESTROYED
  }

  /**
   * @throws IllegalArgumentException if there are no voters, or one is named twice
   */
  public Members {
    voters = QuorumSystem.majority(voters).members();
    next = QuorumSystem.majority(next).members();
    logs = Collections.unmodifiableSortedMap(new TreeMap<>(logs));
    boolean isChanging = stage == Stage.LEARNING || stage == Stage.JOINT;
    if (!isChanging && !voters.equals(next)) {
      throw new IllegalArgumentException(
          "the voters " + voters + " cannot change to " + next + " in the stage " + stage);
    }
  }

  /** Returns the members of a group that does not change, whatever logs they have. */
  public static Members of(Collection<NodeId> voters) {
    return settled(0, List.copyOf(voters), new TreeMap<>());
  }

  private static Members settled(long group, List<NodeId> voters, SortedMap<NodeId, Long> logs) {
    SortedMap<NodeId, Long> theirs = new TreeMap<>(logs);
    theirs.keySet().retainAll(voters);
    return new Members(group, Stage.SETTLED, voters, voters, theirs);
  }

  /** Returns the first members of a new group, whose logs are known. */
  Members begun(long newGroup, Map<NodeId, Long> theirLogs) {
    return settled(newGroup, voters, new TreeMap<>(theirLogs));
  }

  /** Returns the first members of a group that goes on from the log of {@code node} alone. */
  static Members alone(long newGroup, NodeId node, long log) {
    return settled(newGroup, List.of(node), new TreeMap<>(Map.of(node, log)));
  }

  /** Returns the same members, of whose logs more is known. */
  Members with(Map<NodeId, Long> moreLogs) {
    SortedMap<NodeId, Long> all = new TreeMap<>(moreLogs);
    all.putAll(logs);
    return new Members(group, stage, voters, next, all);
  }

  /** Returns the first stage of a change to {@code newVoters}; not to be called while joint. */
  Members changedTo(Collection<NodeId> newVoters) {
    Members now = settled(group, voters, logs);
    List<NodeId> target = of(newVoters).voters;
    if (target.equals(voters)) {
      return now;
    }
    Stage first = voters.containsAll(newVoters) ? Stage.JOINT : Stage.LEARNING;
    return new Members(group, first, voters, target, now.logs);
  }

  /**
   * Returns the first stage of a change in which {@code lost}, a voter but not the only one, comes
   * back with another log. It does not count meanwhile. One voter less at once is safe: a majority
   * of the others and a majority of all have a node in common (diss. §4.1).
   */
  Members renewing(NodeId lost) {
    List<NodeId> others = voters.stream().filter(voter -> !voter.equals(lost)).toList();
    SortedMap<NodeId, Long> theirs = new TreeMap<>(logs);
    theirs.remove(lost);
    Stage first = others.containsAll(next) ? Stage.JOINT : Stage.LEARNING;
    return new Members(group, first, others, next, theirs);
  }

  /** Returns the members of this group after its end; not to be called while joint. */
  Members destroyed() {
    return new Members(group, Stage.DESTROYED, voters, voters, logs);
  }

  public boolean isDestroyed() {
    return stage == Stage.DESTROYED;
  }

  /** Returns the stage after this one. */
  Members advanced() {
    return stage == Stage.LEARNING
        ? new Members(group, Stage.JOINT, voters, next, logs)
        : settled(group, next, logs);
  }

  /** Returns the id of the log of the member {@code node}; 0 if it is not known yet. */
  public long logOf(NodeId node) {
    return logs.getOrDefault(node, 0L);
  }

  /** Returns the quorums that decide at this stage. */
  public QuorumSystem quorums() {
    QuorumSystem now = QuorumSystem.majority(voters);
    return stage == Stage.JOINT ? new Joint(now, QuorumSystem.majority(next)) : now;
  }

  /** Returns the voters and the learners, sorted. */
  public List<NodeId> all() {
    return Stream.concat(voters.stream(), next.stream()).distinct().sorted().toList();
  }

  /** Returns the nodes that receive the log but do not vote yet. */
  public List<NodeId> learners() {
    return stage == Stage.LEARNING
        ? next.stream().filter(node -> !voters.contains(node)).toList()
        : List.of();
  }

  /** Returns this as the content of an entry, which {@link #decode} reads. */
  public Bytes encode() {
    String ofLogs =
        logs.entrySet().stream()
            .map(each -> each.getKey() + "=" + each.getValue())
            .collect(Collectors.joining(","));
    String text = String.join(" ", "" + group, stage.name(), names(voters), names(next), ofLogs);
    return Bytes.wrap(text.getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if it is something else
   */
  public static Members decode(Bytes encoded) {
    String text = StandardCharsets.US_ASCII.decode(encoded.asReadOnlyBuffer()).toString();
    String[] words = text.split(" ", -1);
    if (words.length != 5) {
      throw new IllegalArgumentException("the members cannot be decoded from: " + text);
    }
    return new Members(
        Long.parseLong(words[0]),
        Stage.valueOf(words[1]),
        nodes(words[2]),
        nodes(words[3]),
        logs(words[4]));
  }

  private static SortedMap<NodeId, Long> logs(String text) {
    SortedMap<NodeId, Long> logs = new TreeMap<>();
    for (String each : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      int end = each.lastIndexOf('=');
      if (end < 0) {
        throw new IllegalArgumentException("the logs of members cannot be decoded from: " + text);
      }
      logs.put(new NodeId(each.substring(0, end)), Long.parseLong(each.substring(end + 1)));
    }
    return logs;
  }

  private static List<NodeId> nodes(String names) {
    return Stream.of(names.split(",", -1)).map(NodeId::new).toList();
  }

  @Override
  public String toString() {
    return switch (stage) {
      case SETTLED -> names(voters);
      case LEARNING -> names(voters) + ", soon " + names(next);
      case JOINT -> names(voters) + " and " + names(next);
      case DESTROYED -> names(voters) + ", and the group was destroyed";
    };
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::value).collect(Collectors.joining(","));
  }
}
