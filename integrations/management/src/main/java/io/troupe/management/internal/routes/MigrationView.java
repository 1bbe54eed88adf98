package io.troupe.management.internal.routes;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a migration. Absent values are null.
 *
 * @param refusedCount also for a caller who may not see the ids
 */
record MigrationView(
    String phase,
    @Nullable String node,
    @Nullable Progress progress,
    @Nullable Long lagMillis,
    @Nullable String problem,
    @Nullable VerificationView verification,
    int refusedCount,
    Map<String, String> refused,
    List<String> warnings,
    boolean hasTriggers,
    Map<String, Long> workers,
    List<String> obstacles,
    Map<String, String> offsets,
    List<String> statements,
    String next) {

  record VerificationView(
      boolean passed,
      long same,
      long different,
      long behind,
      long failed,
      Map<String, String> findings,
      List<String> warnings) {}

  /**
   * @param showsData whether to show what may have ids, tags or values
   */
  static MigrationView of(Migration now, boolean showsData) {
    return new MigrationView(
        now.phase().name().toLowerCase(Locale.ROOT).replace('_', '-'),
        now.node().map(NodeId::value).orElse(null),
        now.progress().orElse(null),
        now.lag().map(Duration::toMillis).orElse(null),
        now.problem()
            .map(why -> showsData ? why : "the migration cannot copy; the role read shows why")
            .orElse(null),
        now.verification()
            .map(it ->
                new VerificationView(
                    now.isVerified(),
                    it.same(),
                    it.different(),
                    it.behind(),
                    it.failed(),
                    showsData ? it.findings() : Map.of(),
                    showsData ? it.warnings() : List.of()))
            .orElse(null),
        now.refused().size(),
        showsData ? now.refused() : Map.of(),
        showsData ? now.warnings() : List.of(),
        now.hasTriggers(),
        showsData ? now.workers() : Map.of(),
        now.obstacles().stream()
            .map(why -> showsData ? why : "an obstacle that the role read shows")
            .toList(),
        showsData ? now.offsets() : Map.of(),
        showsData ? now.statements() : List.of(),
        now.next());
  }
}
