package io.troupe.management.internal.routes;

import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Locale;

/** A {@link Finding} as JSON. */
public record FindingView(
    String code,
    String severity,
    List<String> nodes,
    String summary,
    String remedy,
    String manual) {
  public static List<FindingView> of(List<Finding> findings) {
    return findings.stream()
        .map(it ->
            new FindingView(
                it.code(),
                it.severity().name().toLowerCase(Locale.ROOT),
                GroupView.names(it.nodes()),
                it.summary(),
                it.remedy(),
                it.manual()))
        .toList();
  }
}
