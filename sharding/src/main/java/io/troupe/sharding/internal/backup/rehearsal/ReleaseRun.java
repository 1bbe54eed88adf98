package io.troupe.sharding.internal.backup.rehearsal;

import com.typesafe.config.Config;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.rehearsal.RehearsalReport.Kind;
import io.troupe.sharding.internal.backup.rehearsal.Release.Code;
import io.troupe.sharding.internal.backup.restore.ChainReader;
import io.troupe.sharding.internal.backup.restore.LaterErasures;
import io.troupe.sharding.internal.backup.saved.SavedEntities;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.sort.SampleOrder;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One rehearsal of a release: reads the chain once, and then visits each persistence id. Blocks.
 */
public final class ReleaseRun {
  private static final int USUAL_REPORTS = 20;
  private static final int MIN_RECORDS_IN_REPORT = 100;
  private static final int MAX_RECORDS_IN_REPORT = 20_000;

  private final Release release;
  private final BackupPart part;
  private final Manifest backup;
  private final Consumer<Progress> progress;
  private final Findings findings;
  private final StateChecks states;
  private final RowChecks rows;
  private final EntityChecks entities;
  private final Map<String, Long> idsByPrefix = new HashMap<>();
  private long done;
  private long reported;

  private ReleaseRun(
      ActorSystem<?> system,
      Release release,
      BackupPart part,
      Manifest backup,
      Findings findings,
      Consumer<Progress> progress) {
    this.findings = findings;
    this.release = release;
    this.part = part;
    this.backup = backup;
    this.progress = progress;
    this.rows = new RowChecks(system, release, findings, backup.getMoment().getMillis());
    this.states = new StateChecks(release, findings, new PayloadCodec(system.classicSystem()));
    this.entities = new EntityChecks(system, findings, states);
  }

  /**
   * Runs a rehearsal.
   *
   * @param idFiles the directory that gets the ids of all findings
   */
  public static RehearsalReport run(
      Release release, BackupPart part, Optional<Path> idFiles, Consumer<Progress> progress)
      throws IOException {
    if (release.allCode().findAny().isEmpty()) {
      throw new IllegalArgumentException("the rehearsal has no behavior: add one with withEntity");
    }
    for (String name : release.expectations().withoutReplay()) {
      if (release.codeOf(name).or(() -> release.codeOf(name + "|")).isEmpty()) {
        throw new IllegalArgumentException(
            "withoutReplay names \"%s\", which was not added: name a type or a prefix that has a behavior"
                .formatted(name));
      }
    }
    if (idFiles.isEmpty()) {
      return run(release, part, new Findings((kind, id) -> {}), progress);
    }
    try (IdFiles files = new IdFiles(idFiles.get(), release)) {
      RehearsalReport report = run(release, part, new Findings(files::add), progress);
      files.write();
      return report;
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static RehearsalReport run(
      Release release, BackupPart part, Findings findings, Consumer<Progress> progress)
      throws IOException {
    Config config = IsolatedSystem.configOf(release);
    try (BackupTarget target = BackupModule.open(part.target(), config)) {
      Catalog catalog = new Catalog(target);
      Manifest backup =
          part.id().isPresent() ? catalog.find(part.id().get()) : catalog.lastBefore(Instant.MAX);
      ChainReader chain =
          ChainReader.of(catalog, backup, LaterErasures.after(backup, catalog), progress);
      try (SavedEntities saved =
              new SavedEntities(ScratchSpace.read(config), new SampleOrder(part.seed()));
          IsolatedSystem isolated = new IsolatedSystem(release)) {
        return new ReleaseRun(isolated.system(), release, part, backup, findings, progress)
            .check(chain, saved);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw interrupted();
    } catch (IOException | RuntimeException e) {
      if (Thread.currentThread().isInterrupted()) { // which closes files, and ends waits
        throw interrupted();
      }
      throw e;
    }
  }

  private static InterruptedIOException interrupted() {
    return new InterruptedIOException("the rehearsal was interrupted");
  }

  private RehearsalReport check(ChainReader chain, SavedEntities saved)
      throws IOException, InterruptedException {
    chain.readInto((record, isOfFullBackup) -> {
      String id = ChainReader.keyOf(record);
      if (record.hasSnapshot()) {
        states.note(record.getSnapshot());
      }
      if (record.hasReceipt()) {
        rows.check(record.getReceipt());
      } else if (!OwnStates.include(id) && !id.startsWith("/sharding/")) {
        saved.add(record);
      }
    });
    long total = saved.records();
    long step =
        Math.min(Math.max(total / USUAL_REPORTS, MIN_RECORDS_IN_REPORT), MAX_RECORDS_IN_REPORT);
    report(total);
    saved.drain(entity -> {
      if (done - reported >= step) {
        report(total);
      }
      visit(entity);
      done += entity.records();
    });
    long tried = entities.end();
    report(total);
    return new RehearsalReport(
        Manifests.describe(backup),
        tried,
        rows.tried(Kind.SEND),
        rows.tried(Kind.TIMER),
        rows.tried(Kind.REPLY),
        findings.all(),
        warnings());
  }

  private void report(long total) {
    reported = done;
    progress.accept(new Progress("checking records", done, total));
  }

  private void visit(SavedEntity entity) {
    if (Thread.currentThread().isInterrupted()) {
      throw Blocking.interrupted();
    }
    entity.forEachDelivery(rows::check);
    if (!entity.hasHistory() && !entity.state().hasState()) {
      return;
    }
    String id = entity.id();
    String prefix = release.prefixOf(id).orElse(null);
    if (prefix == null) {
      findings.add(
          Kind.TYPE,
          id,
          "the release has no behavior for these ids: add one with %s, or leave them out with %s"
              .formatted(
                  id.contains("|") ? "withEntity" : "withPrefix",
                  id.contains("|") ? "withoutType" : "withoutPrefix"));
      return;
    }
    Optional<Code> code = release.codeOf(prefix);
    if (idsByPrefix.merge(prefix, 1L, Long::sum) <= part.idsOfEach() && code.isPresent()) {
      entities.begin(
          entity,
          id.substring(prefix.length()),
          code.get(),
          part.hasOldEvents() && release.expectations().replays(prefix));
      if (part.hasOldEvents()) {
        entities.readOldEvents(entity);
      }
    }
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (String prefix : new TreeSet<>(release.codes().keySet())) {
      long ids = idsByPrefix.getOrDefault(prefix, 0L);
      long tried = release.codeOf(prefix).isPresent() ? part.idsOfEach() : 0;
      if (ids == 0) {
        warnings.add("The backup has no id that begins with \"%s\"".formatted(prefix));
      } else if (tried < ids) {
        warnings.add("Tried %s of the %s ids that begin with \"%s\"".formatted(tried, ids, prefix));
      }
    }
    warnings.addAll(states.warnings());
    return warnings;
  }
}
