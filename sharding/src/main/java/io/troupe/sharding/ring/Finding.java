package io.troupe.sharding.ring;

import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * One thing that is wrong with the store, and what to do about it. Programs should go by the code:
 * the texts are for people, and may change between releases.
 *
 * @param code such as {@code node-down}. A code keeps its meaning, and later releases add codes
 * @param nodes the nodes that the finding is about, or else those that report it; may be empty
 * @param summary what is wrong
 * @param remedy what to do, with commands between backticks; empty if the summary says it
 */
public record Finding(
    String code, Severity severity, List<NodeId> nodes, String summary, String remedy) {
  /** The urgency of a finding, the gravest first. */
  public enum Severity {
    /** Data is at risk, or requests are not served. Act now. */
    CRITICAL,
    /** The store serves. Act if the finding lasts. */
    WARNING,
    /** Something that an operator has asked for is under way. */
    INFO
  }

  public Finding {
    Objects.requireNonNull(code, "code");
    Objects.requireNonNull(severity, "severity");
    nodes = List.copyOf(nodes);
    Objects.requireNonNull(summary, "summary");
    Objects.requireNonNull(remedy, "remedy");
  }

  /** Returns the path of this code's steps in the manual. */
  public String manual() {
    return "docs/operate/findings.md#" + code;
  }

  /** Returns the summary and the remedy as one line. */
  public String line() {
    if (remedy.isEmpty()) {
      return summary;
    }
    return summary.contains(": ") || summary.contains(". ")
        ? summary + ". " + Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1)
        : summary + ": " + remedy;
  }
}
