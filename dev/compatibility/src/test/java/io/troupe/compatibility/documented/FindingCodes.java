package io.troupe.compatibility.documented;

import io.troupe.sharding.internal.base.FindingCode;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The codes of health's findings, which users' alerts and scripts match. */
final class FindingCodes {
  private FindingCodes() {}

  static Map<String, Set<String>> today() {
    return Map.of(
        "findings",
        Stream.of(FindingCode.values())
            .map(it -> "code " + it.code())
            .collect(Collectors.toCollection(TreeSet::new)));
  }
}
