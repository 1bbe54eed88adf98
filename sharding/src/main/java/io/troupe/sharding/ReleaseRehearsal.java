package io.troupe.sharding;

import com.typesafe.config.Config;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.backup.rehearsal.BackupPart;
import io.troupe.sharding.internal.backup.rehearsal.Expectations;
import io.troupe.sharding.internal.backup.rehearsal.RehearsalReport;
import io.troupe.sharding.internal.backup.rehearsal.Release;
import io.troupe.sharding.internal.backup.rehearsal.ReleaseRun;
import io.troupe.sharding.internal.entity.ShardingForScala;
import io.troupe.sharding.internal.node.job.GuardedProgress;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.jspecify.annotations.Nullable;

/**
 * Tries a release against a backup, before it is deployed. The release recovers the entities,
 * writes their states and reads them back, compares replays with the stored snapshots, reads each
 * waiting send, timer and stored reply, and runs the functions of its views. Immutable.
 *
 * <pre>{@code
 * ReleaseRehearsal.Result result =
 *     ReleaseRehearsal.of(URI.create("file:///var/backups"), ConfigFactory.load())
 *         .withEntity(Entity.of(Cart.TYPE, Cart::create), Cart.effects())
 *         .run(System.out::println);
 * assertTrue(result.passes(), result::toString);
 * }</pre>
 *
 * <p>It runs in an ActorSystem of its own, which has no network and opens no data directory,
 * whatever the configuration says. Behaviors run as in a {@link Rehearsal}: <b>their constructor,
 * their event handler and the code in {@code setup} do run</b>; their command handler and signal
 * handler do not.
 */
public final class ReleaseRehearsal {

  /** The things that can fail. */
  public enum Kind {
    /** The backup has entities for which the release has no behavior. */
    TYPE,
    /**
     * An entity does not recover, or would recover another state. For another state, the cause
     * begins with {@code STATE} if the state is not read back as it was written, and with {@code
     * REPLAY} if the events lead to another state than the snapshot has.
     */
    RECOVERY,
    /** An event before an entity's snapshot cannot be read, so a projection would fail at it. */
    OLD_EVENT,
    /** A waiting send cannot be delivered. */
    SEND,
    /** A waiting timer cannot be delivered. */
    TIMER,
    /** A stored reply cannot be read, so a repeat of its command would not get it. */
    REPLY,
    /** An entity's rows in a view cannot be made, stored or read. */
    VIEW
  }

  /**
   * The failures of one kind and type that have the same cause.
   *
   * @param type the part of the ids before "|"; empty if they have none, or several types
   * @param cause as the first id shows it. It may contain stored values
   * @param count of the entities, events, outbox messages, timers or replies that fail
   * @param ids up to ten of their persistence ids; for an outbox message, that of its sender
   */
  public record Finding(Kind kind, String type, String cause, long count, List<String> ids) {
    public Finding {
      ids = List.copyOf(ids);
    }

    @Override
    public String toString() {
      return Printable.of(
          "%s %s (%s): %s [%s]".formatted(kind, type, count, cause, String.join(", ", ids)));
    }
  }

  /**
   * The result of a rehearsal. The counts say how many were tried, with those that have failed.
   *
   * @param findings by kind, and the most frequent first. A kind has at most 100, and one more that
   *     counts the failures with other causes
   * @param warnings sentences that say what was not tried
   */
  public record Result(
      Backup backup,
      long entities,
      long sends,
      long timers,
      long replies,
      List<Finding> findings,
      List<String> warnings) {

    public Result {
      findings = List.copyOf(findings);
      warnings = List.copyOf(warnings);
    }

    /** Returns whether at least one entity was tried, and nothing has failed. */
    public boolean passes() {
      return entities > 0 && findings.isEmpty();
    }

    /** Returns a report, with a line for each finding and warning. */
    @Override
    public String toString() {
      StringJoiner lines = new StringJoiner("\n");
      lines.add(
          "The release %s with backup %s of %s. Entities: %s, outbox messages: %s, timers: %s, replies: %s"
              .formatted(
                  passes() ? "passes" : "fails",
                  backup.id(),
                  backup.time(),
                  entities,
                  sends,
                  timers,
                  replies));
      findings.forEach(finding -> lines.add(finding.toString()));
      warnings.forEach(lines::add);
      return lines.toString();
    }
  }

  private final Release release;
  private final BackupPart part;
  private final @Nullable Path idFiles;

  private ReleaseRehearsal(Release release, BackupPart part, @Nullable Path idFiles) {
    this.release = release;
    this.part = part;
    this.idFiles = idFiles;
  }

  private ReleaseRehearsal with(Release other) {
    return new ReleaseRehearsal(other, part, idFiles);
  }

  private ReleaseRehearsal expecting(Expectations expectations) {
    return with(release.expecting(expectations));
  }

  /**
   * Returns a rehearsal with the newest complete backup in a target, which is only read.
   *
   * @param config the release's configuration, for its serializers, event adapters and the keys of
   *     its backups. It may be that of production
   */
  public static ReleaseRehearsal of(URI target, Config config) {
    return new ReleaseRehearsal(
        Release.of(Objects.requireNonNull(config, "config")),
        BackupPart.allOfNewest(Objects.requireNonNull(target, "target")),
        null);
  }

  /**
   * Adds a type as {@link ReplicatedSharding#init(Entity)} does. Its persistence ids are {@code
   * type|entityId}.
   *
   * @throws IllegalArgumentException if the type was added or left out before
   */
  public <M> ReleaseRehearsal withEntity(Entity<M, ?> entity) {
    return with(release.withEntity(entity, Optional.empty()));
  }

  /**
   * Adds a type that takes outbox messages and timers, and may have views.
   *
   * @throws IllegalArgumentException also if the effects are of another type
   */
  public <M> ReleaseRehearsal withEntity(Entity<M, ?> entity, DurableEffects<M, ?, ?> effects) {
    return with(release.withEntity(entity, Optional.of(effects.declared())));
  }

  /** Does the same as {@link #withEntity(Entity)}, for Pekko's Scala API. */
  public <M, E> ReleaseRehearsal withEntity(
      org.apache.pekko.cluster.sharding.typed.scaladsl.Entity<M, E> entity) {
    return withEntity(ShardingForScala.asJava(entity));
  }

  /** Does the same as {@link #withEntity(Entity, DurableEffects)}, for Pekko's Scala API. */
  public <M, E> ReleaseRehearsal withEntity(
      org.apache.pekko.cluster.sharding.typed.scaladsl.Entity<M, E> entity,
      DurableEffects<M, ?, ?> effects) {
    return withEntity(ShardingForScala.asJava(entity), effects);
  }

  /** Adds the persistence ids that begin with a text, as {@link Rehearsal#withPrefix} does. */
  public ReleaseRehearsal withPrefix(
      String prefix, Function<String, ? extends Behavior<?>> behavior) {
    return with(release.withPrefix(prefix, behavior));
  }

  /**
   * Names the calls that the release {@linkplain ReplicatedSharding#serve serves}. A waiting call
   * of any other kind is then a finding. Without this method, that is not checked. No call is made.
   */
  public ReleaseRehearsal withCalls(DurableCall<?, ?>... served) {
    return expecting(release.expectations().withCalls(List.of(served)));
  }

  /**
   * Leaves out a type that the release has removed, or that cannot be rehearsed. Outbox messages
   * and timers that wait for its entities are still findings.
   */
  public ReleaseRehearsal withoutType(String type) {
    return withoutPrefix(Objects.requireNonNull(type, "type") + "|");
  }

  /** Does the same for the ids that begin with a text, unless a longer prefix has a behavior. */
  public ReleaseRehearsal withoutPrefix(String prefix) {
    return with(release.withoutPrefix(prefix));
  }

  /**
   * Gives the ActorSystem what the release sets up in code, such as a {@code SerializationSetup}.
   * Of a {@code BootstrapSetup}, only the class loader counts.
   */
  public ReleaseRehearsal withSetup(ActorSystemSetup setup) {
    return with(release.withSetup(Objects.requireNonNull(setup, "setup")));
  }

  /** Takes the backup with this {@link Backup#id}, in place of the newest. */
  public ReleaseRehearsal withBackup(String id) {
    return new ReleaseRehearsal(release, part.withBackup(id), idFiles);
  }

  /**
   * Recovers only a sample of each type or prefix. The same seed chooses the same sample from the
   * same ids. All outbox messages, timers and replies are still read.
   *
   * @param idsOfEachType at least 1
   */
  public ReleaseRehearsal withSample(int idsOfEachType, long seed) {
    return new ReleaseRehearsal(
        release, part.withSample(Rehearsal.requireSample(idsOfEachType), seed), idFiles);
  }

  /**
   * Decides whether two values of a class are the same, wherever they are in a state, as {@link
   * Rehearsal#withComparison} does.
   *
   * @param areSame gets the snapshot's value and then the replay's, or the written value and then
   *     the one that was read back
   */
  public <T> ReleaseRehearsal withComparison(
      Class<T> type, BiPredicate<? super T, ? super T> areSame) {
    return expecting(release.expectations().withComparison(type, areSame));
  }

  /**
   * Accepts that the release makes other states of the old events of one type or prefix, which then
   * has no {@code REPLAY} among its findings. {@link #run} refuses a name that has no behavior.
   */
  public ReleaseRehearsal withoutReplay(String typeOrPrefix) {
    return expecting(
        release.expectations().withoutReplay(Objects.requireNonNull(typeOrPrefix, "typeOrPrefix")));
  }

  /**
   * Writes the ids of all findings to files that {@code troupe mend --ids} takes: one for each kind
   * and type, such as {@code REPLAY-Cart.csv}.
   *
   * @param directory is made if it is missing. {@link #run} refuses one that has files
   */
  public ReleaseRehearsal withIdFiles(Path directory) {
    return new ReleaseRehearsal(release, part, Objects.requireNonNull(directory, "directory"));
  }

  /**
   * Reads only the events that a recovery needs, so there is no {@link Kind#OLD_EVENT} and no
   * {@code REPLAY}.
   */
  public ReleaseRehearsal withoutOldEvents() {
    return new ReleaseRehearsal(release, part.withoutOldEvents(), idFiles);
  }

  /**
   * Runs the rehearsal, and blocks until its ActorSystem has ended and its temporary files are
   * gone.
   *
   * @param progress is called on this thread
   * @throws IOException if the backup cannot be read, or temporary files cannot be written; an
   *     {@link java.io.InterruptedIOException} if this thread is interrupted
   * @throws IllegalArgumentException if no behavior was added
   */
  public Result run(Consumer<Progress> progress) throws IOException {
    RehearsalReport report =
        ReleaseRun.run(release, part, Optional.ofNullable(idFiles), new GuardedProgress(progress));
    return new Result(
        report.backup(),
        report.entities(),
        report.sends(),
        report.timers(),
        report.replies(),
        report.findings().stream().map(ReleaseRehearsal::findingOf).toList(),
        report.warnings());
  }

  private static Finding findingOf(RehearsalReport.Finding found) {
    Kind kind =
        switch (found.kind()) {
          case TYPE -> Kind.TYPE;
          case RECOVERY, STATE, REPLAY -> Kind.RECOVERY;
          case OLD_EVENT -> Kind.OLD_EVENT;
          case SEND -> Kind.SEND;
          case TIMER -> Kind.TIMER;
          case REPLY -> Kind.REPLY;
          case VIEW -> Kind.VIEW;
        };
    // A new constant would break the switches of programs that were written without it.
    String check = kind.name().equals(found.kind().name()) ? "" : found.kind() + ": ";
    return new Finding(kind, found.type(), check + found.cause(), found.count(), found.ids());
  }
}
