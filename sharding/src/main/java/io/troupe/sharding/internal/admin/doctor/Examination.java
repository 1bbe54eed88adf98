package io.troupe.sharding.internal.admin.doctor;

import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Map;

/**
 * The answer of one node to the doctor. It travels as JSON.
 *
 * @param isOnNetwork whether it is a server. Nodes send each other this name
 */
public record Examination(
    boolean isOnNetwork,
    boolean hasSchedule,
    List<Line> findings,
    List<Line> unchecked,
    Map<String, SettingChecks.Value> settings) {

  /** A finding of the node that answers. A later release may send a code that this one lacks. */
  public record Line(String code, Finding.Severity severity, String summary, String remedy) {

    public static Line of(Finding finding) {
      return new Line(finding.code(), finding.severity(), finding.summary(), finding.remedy());
    }
  }
}
