package io.troupe.management.internal.doctor;

import io.troupe.management.internal.routes.FindingView;
import io.troupe.sharding.spi.Checkup;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The result of the doctor, as JSON.
 *
 * @param production false for a developer's cluster, of which nothing is reported
 * @param ok whether there is nothing in {@code findings} and {@code unchecked}
 * @param nodes those that have answered
 * @param unchecked the checks that could not look
 * @param accepted the findings and the unchecked whose codes the settings accept
 */
public record Diagnosis(
    boolean production,
    boolean ok,
    List<String> nodes,
    List<FindingView> findings,
    List<FindingView> unchecked,
    List<FindingView> accepted) {

  static Diagnosis ofDeveloper(List<String> nodes) {
    return new Diagnosis(false, true, nodes, List.of(), List.of(), List.of());
  }

  static Diagnosis of(List<String> nodes, Checkup.Verdict verdict, Set<String> accepted) {
    Predicate<FindingView> isAccepted = it -> accepted.contains(it.code());
    List<FindingView> found = FindingView.of(verdict.findings());
    List<FindingView> unchecked = FindingView.of(verdict.unchecked());
    List<FindingView> all = Stream.concat(found.stream(), unchecked.stream()).toList();
    return new Diagnosis(
        true,
        all.stream().allMatch(isAccepted),
        nodes,
        found.stream().filter(isAccepted.negate()).toList(),
        unchecked.stream().filter(isAccepted.negate()).toList(),
        all.stream().filter(isAccepted).toList());
  }
}
