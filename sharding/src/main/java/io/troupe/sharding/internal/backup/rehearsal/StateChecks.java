package io.troupe.sharding.internal.backup.rehearsal;

import static io.troupe.sharding.internal.backup.saved.UnreadableObjectException.reading;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.backup.rehearsal.RehearsalReport.Kind;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.base.StateComparison;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Storage;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.jspecify.annotations.Nullable;

/**
 * Checks the states that a release has recovered: each must survive its serializer, and a replay
 * must give the stored snapshot. Runs users' code. Not thread-safe.
 */
final class StateChecks {
  private static final int MAX_EXAMPLE_CHARS = 500;

  /** The entities of one prefix that a warning counts, and the first of them. */
  private record Doubt(long count, String example) {}

  private final Release release;
  private final Findings findings;
  private final PayloadCodec payloads;
  private final Set<String> prefixesWithSnapshots = new HashSet<>();

  /** By the text of the warning, of which a prefix has a few. */
  private final Map<String, Doubt> doubts = new TreeMap<>();

  StateChecks(Release release, Findings findings, PayloadCodec payloads) {
    this.release = release;
    this.findings = findings;
    this.payloads = payloads;
  }

  /** Sees each snapshot of the backup, before any check. A mend saves one for any type. */
  void note(SavedSnapshot saved) {
    if (saved.getSnapshot().getMendedAt() != saved.getSnapshot().getSequenceNr()) {
      release.prefixOf(saved.getPersistenceId()).ifPresent(prefixesWithSnapshots::add);
    }
  }

  /** Writes a state as its entity would, and reads it back. */
  void checkWriting(String id, Recovered recovered) {
    Storage storage = recovered.storage().orElseThrow();
    Object state = recovered.state();
    if (state == null || !storage.readsNewest()) { // Pekko saves no null
      return;
    }
    boolean isSaved = storage.savesState() || prefixesWithSnapshots.contains(prefixOf(id));
    Serialized bytes;
    try {
      bytes = payloads.serialize(storage.toSnapshot().apply(state));
    } catch (Throwable e) { // also Scala's ???, and a class that cannot be loaded
      if (isSaved) {
        findings.add(Kind.STATE, id, "its state cannot be written: ", e);
      }
      return;
    }
    Object back;
    try {
      back = read("the state that the release writes", bytes, storage);
    } catch (RuntimeException e) {
      if (isSaved) {
        findings.add(Kind.STATE, id, "", e);
      } else { // nothing tells whether the behavior's own predicate ever asks for a snapshot
        doubt("Would fail after a first snapshot", id, String.valueOf(e.getMessage()));
      }
      return;
    }
    if (isSaved) {
      compare(Kind.STATE, id, state, "before it is written", back, "when it is read back");
    }
  }

  /**
   * Compares an entity's newest snapshot with the state to which the events lead. A replay that
   * fails is no finding, as the entity does not need it.
   *
   * @param replay has ended
   */
  void checkReplay(SavedEntity entity, CompletableFuture<Recovered> replay) {
    Serialized stored =
        entity.snapshot(SnapshotSelectionCriteria.latest()).orElseThrow().getState();
    Recovered replayed;
    Object saved;
    try {
      replayed = replay.join();
      saved = read("its snapshot", stored, replayed.storage().orElseThrow());
    } catch (RuntimeException e) {
      doubt("Not compared with a replay", entity.id(), Results.causeOf(e).toString());
      return;
    }
    compare(Kind.REPLAY, entity.id(), saved, "in its snapshot", replayed.state(), "in a replay");
  }

  private Object read(String what, Serialized bytes, Storage storage) {
    return reading(what, bytes, () -> storage.fromSnapshot().apply(payloads.deserialize(bytes)));
  }

  private void compare(
      Kind kind, String id, Object one, String ofOne, @Nullable Object other, String ofOther) {
    Optional<String> difference;
    try {
      difference =
          StateComparison.ofStored(release.expectations().comparisons(), ofOne, ofOther)
              .firstDifference(one, other);
    } catch (Throwable e) { // users' equals run here
      doubt("States that cannot be compared", id, e.toString());
      return;
    }
    difference.ifPresent(it -> findings.addDifference(kind, id, it));
  }

  private String prefixOf(String id) {
    return release.prefixOf(id).orElseThrow();
  }

  private void doubt(String what, String id, String why) {
    String example = id + ": " + why;
    doubts.merge(
        "%s, among the ids that begin with \"%s\"".formatted(what, prefixOf(id)),
        new Doubt(1, example.substring(0, Math.min(example.length(), MAX_EXAMPLE_CHARS))),
        (first, next) -> new Doubt(first.count() + 1, first.example()));
  }

  List<String> warnings() {
    return doubts.entrySet().stream()
        .map(it ->
            Printable.of(
                "%s: %s, such as %s"
                    .formatted(it.getKey(), it.getValue().count(), it.getValue().example())))
        .toList();
  }
}
