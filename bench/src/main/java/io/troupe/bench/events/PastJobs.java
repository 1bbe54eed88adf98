package io.troupe.bench.events;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Source;

/** Jobs that go through the {@link Past}. Each fails unless it has met all that it should. */
final class PastJobs {
  static final EntityTypeKey<Account.Command> TYPE =
      EntityTypeKey.create(Account.Command.class, "Old");

  /** The plugin into which a copy goes. It has its own id, so that the nodes keep their fsync. */
  static final String OTHER_JOURNAL = "bench.copy-journal";

  private static final View<Long> VIEW = View.of("by-text", Long.class);
  private static final int LAST_SLICE = 1023;

  private final Application own;
  private final ActorSystem<?> system;
  private final ShardingAdmin admin;
  private final int entities;
  private final long events;
  private boolean isStarted;

  PastJobs(Application own, int entities) {
    this.own = own;
    this.system = own.system(0);
    this.admin = ShardingAdmin.get(system);
    this.entities = entities;
    this.events = (long) entities * Past.EVENTS_EACH;
  }

  /** Starts the entities' type, unless it is started. */
  void startType(boolean hasView) {
    if (isStarted) {
      return;
    }
    isStarted = true;
    var entity =
        Entity.of(
            TYPE, it -> new Account(PersistenceId.of(TYPE.name(), it.getEntityId()), 0, false));
    if (hasView) {
      ReplicatedSharding.get(system)
          .init(
              entity,
              DurableEffects.ofEvents(TYPE, Account.Posted.class, Account.State.class)
                  .view(
                      VIEW, (state, rows) -> rows.put(ViewKey.of(state.lastId()), state.count())));
    } else {
      ReplicatedSharding.get(system).init(entity);
    }
  }

  void fill(IntStream share) {
    new Accounts(own, TYPE, Past.PREFIX, entities).fill(share, Past.EVENTS_EACH);
  }

  /** Runs current queries side by side: by slices, by a tag, and of the ids. */
  CompletionStage<?> query() {
    ReplicatedReadJournal journal = own.readJournal(ReplicatedReadJournal.class);
    long tagged = Past.share(entities, 0, Past.TAGS).count() * Past.EVENTS_EACH;
    return CompletableFuture.allOf(
        expect(events, countEvents(TYPE.name())),
        expect(tagged, count(journal.currentEventsByTag(Past.tag(0), Offset.noOffset()))),
        expect(
            entities,
            count(journal.currentPersistenceIds().filter(id -> id.startsWith(TYPE.name())))));
  }

  CompletionStage<Long> countEvents(String type) {
    return count(
        own.readJournal(ReplicatedReadJournal.class)
            .currentEventsBySlices(type, 0, LAST_SLICE, Offset.noOffset()));
  }

  private CompletionStage<Long> count(Source<?, ?> query) {
    return query.runFold(0L, (sum, next) -> sum + 1, system);
  }

  CompletionStage<?> awaitView() {
    Views views = Views.get(system);
    return expect(
        entities,
        views.whenReady(VIEW, progress -> {}).thenCompose(ready -> views.count(VIEW.all())));
  }

  CompletionStage<?> search() {
    return expect(
        entities,
        done(admin.findFailing(TYPE.name(), Optional.empty(), progress -> {}))
            .thenApply(found -> found.tried() - found.failing().size()));
  }

  /** A backup has at least one record of each entity. */
  CompletionStage<?> backup(Path target) {
    return expect(
        entities,
        done(admin.backup(target.toUri(), /* full= */ true, progress -> {}))
            .thenApply(backup -> Math.min(entities, backup.records())));
  }

  CompletionStage<?> export(Path file) {
    return expect(
        events, done(admin.export(file, TYPE.name(), progress -> {})).thenApply(Copied::events));
  }

  /** The tables have a line for each event and for each entity, and no gap. */
  CompletionStage<?> tables(Path directory) {
    return expect(
        events + entities,
        done(admin.exportTables(directory, TYPE.name(), progress -> {}))
            .thenApply(it -> it.events() + it.states() - it.gaps()));
  }

  CompletionStage<?> copy() {
    CopySource other =
        CopySource.empty().withJournal(OTHER_JOURNAL).withTypes(List.of(TYPE.name()));
    return expect(
        events,
        done(admin.copyTo(other, /* leaveSendsAndTimers= */ false, progress -> {}))
            .thenApply(Copied::events));
  }

  CompletionStage<?> eraseOne() {
    return done(admin.erase(TYPE.name(), Past.PREFIX + "-0", progress -> {}));
  }

  /** Returns the value of an operator's job, or fails with its refusal. */
  static <T> CompletionStage<T> done(CompletionStage<AdminResult<T>> job) {
    return job.thenApply(result -> {
      if (result instanceof AdminResult.Done<T> done) {
        return done.value();
      }
      throw new IllegalStateException("a job has ended with " + result);
    });
  }

  private static CompletableFuture<?> expect(long expected, CompletionStage<Long> count) {
    return count
        .toCompletableFuture()
        .thenAccept(found -> {
          if (found != expected) {
            throw new IllegalStateException("a job has found " + found + " of " + expected);
          }
        });
  }
}
