package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CopiedEvents;
import io.troupe.sharding.internal.proto.store.CopyEvents;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.EraseEntity;
import io.troupe.sharding.internal.proto.store.MendEntity;
import io.troupe.sharding.internal.proto.store.Part;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Request;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits.Trait;
import io.troupe.sharding.internal.shard.machine.records.CopiedStreams;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.records.Guests;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import java.util.Optional;

/** Passes each command of a shard's log to the part that carries it out. */
record ShardCommands(ShardParts parts, ReplicaLink link) {
  private static final Reply UPLOAD_LOST =
      Replies.refused(Refused.Reason.UPLOAD_LOST, "pieces of the command are missing");

  private static final Reply ERASED =
      Replies.refused(Refused.Reason.NOT_NEXT, "this persistence id was erased");

  /** An import or a copy is no persistent actor, so its snapshots and deletions name no run. */
  private static final long RUN_OF_COPY = 0;

  private static final Reply DROPPED = Replies.done(1);

  /** A refusal only for the session, which thereby answers a repeated drop as it did the first. */
  private static final Reply NOT_WAITING =
      Replies.refused(Refused.Reason.NOT_NEXT, "no such outbox message or timer waits");

  Reply apply(Command command, long index) {
    Command inner = command.hasRequest() ? command.getRequest().getCommand() : command;
    boolean waits = parts.holds.defers(command) && !parts.sealing.refuses(inner);
    Reply reply = waits ? parts.holds.status() : carryOut(command, index);
    noteIfErased(command, index);
    if (CommandTraits.has(inner, Trait.COUNTS_AS_CHANGE)) {
      parts.digest.decided(reply);
    }
    return inner.hasDropDelivery() && reply.getRefused().getReason() == Refused.Reason.NOT_NEXT
        ? Replies.DONE
        : reply;
  }

  private void noteIfErased(Command command, long index) {
    if (parts.erasedIds.isAnyNamedBy(command)) {
      link.erasedTraces().add(index);
    }
  }

  private Reply carryOut(Command command, long index) {
    if (parts.loading.defers(command)) { // before a session notes it, so that it can be sent again
      return parts.loading.refusal();
    } else if (parts.sealing.refuses(command)) {
      return Sealing.REFUSAL;
    } else if (parts.sealing.isOfFormerWorker(command)) {
      return Sealing.OF_FORMER_WORKER;
    }
    return command.getUnlessErased()
        ? parts.erasedIds.withoutErased(command).map(it -> dispatch(it, index)).orElse(ERASED)
        : dispatch(command, index);
  }

  private Reply dispatch(Command command, long index) {
    return switch (command.getBodyCase()) {
      case LOAD -> {
        parts.views.startOver();
        Reply reply = parts.loading.apply(command.getLoad());
        readLeases();
        yield reply;
      }
      case CLAIM -> parts.events.claim(command.getClaim());
      case CLAIM_TYPE -> parts.events.claim(command.getClaimType());
      case APPEND -> parts.events.append(command.getAppend(), parts.rows);
      case DELETE_EVENTS -> {
        parts.purge.wake();
        DeleteEvents delete = command.getDeleteEvents();
        yield deleting(
            delete.getPersistenceId(),
            delete.getRun(),
            delete.getActor(),
            parts.events.delete(delete));
      }
      case RELEASE_DELETIONS -> {
        parts.purge.wake();
        yield parts.events.release(command.getReleaseDeletions());
      }
      case COPY_EVENTS -> {
        parts.purge.wake();
        yield apply(command.getCopyEvents());
      }
      case SAVE_SNAPSHOT -> apply(command.getSaveSnapshot());
      case DELETE_SNAPSHOTS -> {
        DeleteSnapshots delete = command.getDeleteSnapshots();
        yield deleting(
            delete.getPersistenceId(),
            delete.getRun(),
            delete.getActor(),
            parts.snapshots.delete(delete));
      }
      case CHANGE_STATE -> apply(command.getChangeState());
      case WRITE_ROWS -> parts.events.write(command.getWriteRows(), parts.rows);
      case END_ATTEMPTS -> parts.rows.endAttempts(command.getEndAttempts());
      case DROP_DELIVERY -> parts.rows.drop(command.getDropDelivery()) ? DROPPED : NOT_WAITING;
      case PAUSE_CALLS -> parts.rows.pause(command.getPauseCalls());
      case EXPIRE_RECEIPTS -> parts.rows.expire(command.getExpireReceipts());
      case IMPORT_ROWS -> parts.rows.importRows(command.getImportRows());
      case KEEP_VIEWS -> parts.views.keep(command.getKeepViews());
      case REBUILD_ROWS -> parts.views.rebuild(command.getRebuildRows());
      case DROP_VIEW -> parts.views.drop(command.getDropView());
      case INDEX_STATES -> parts.states.indexOlder();
      case PASS_OFFSET -> {
        parts.reservation.apply(command.getPassOffset());
        yield Replies.DONE;
      }
      case PREFACE -> {
        parts.reservation.apply(command.getPreface());
        yield Replies.DONE;
      }
      case REMEMBER -> parts.remembered.change(command.getRemember());
      case CUT_STEP -> parts.holds.apply(command.getCutStep());
      case SEAL -> parts.sealing.apply(command.getSeal());
      case ERASE -> parts.erasedIds.erase(command.getErase());
      case ERASE_ENTITY -> {
        EraseEntity erase = command.getEraseEntity();
        link.announce(it -> it.onErased(erase.getType(), erase.getEntityId()));
        yield parts.erasedIds.forget(erase);
      }
      case MEND -> apply(command.getMend());
      case HOLD_ENTITY -> {
        link.entityHolds().apply(command.getHoldEntity());
        yield Replies.DONE;
      }
      case PART -> apply(command.getPart(), index);
      case REQUEST -> apply(command.getRequest(), index);
      case CHECKPOINT -> {
        parts.digest.checkpoint(command.getCheckpoint(), index);
        yield Replies.DONE;
      }
      case DIGEST_REPORT -> {
        parts.digest.compare(command.getDigestReport());
        yield Replies.DONE;
      }
      case BODY_NOT_SET ->
          throw new IllegalStateException(
              "a command of a later release of Troupe: upgrade this node");
    };
  }

  private Reply apply(CopyEvents copy) {
    Reply reply = CopiedStreams.store(copy, parts.events);
    for (CopiedEvents part : copy.getPartsList()) {
      String id = part.getAppend().getPersistenceId();
      stopIfDone(id, changingHistory(id, /* keepsState= */ false, reply));
    }
    return reply;
  }

  private Reply apply(ChangeState change) {
    Reply reply = parts.states.change(change, parts.rows);
    if (change.getIsStart()) { // an import or a copy
      stopIfDone(change.getPersistenceId(), reply);
    }
    return reply;
  }

  /**
   * Stops the entity of an id, so that it recovers what a command has stored. It gets no stop
   * message, on which it might save its old state. Its host hears of this before the command is
   * answered, so no later message reaches the old state.
   */
  private void stopIfDone(String id, Reply reply) {
    if (reply.hasDone()) {
      link.stopEntity(id, parts.events.latestTermOf(id));
    }
  }

  /**
   * Only an entity's own snapshots and deletions are known to leave its state as it is, and only if
   * it has the stored state.
   */
  private boolean keepsState(String id, long run, long actor) {
    return run != RUN_OF_COPY && actor == 0 && !parts.events.stream(id).getIsCutUnseen();
  }

  /**
   * An entity that runs while others cut its history is stopped, so that it recovers what is left.
   * Its own child counts among the others, and ends with it.
   */
  private Reply deleting(String id, long run, long actor, Reply reply) {
    boolean hasViews = parts.views.includesTypeOf(id);
    boolean isCut = reply.hasDone() && actor != 0 && parts.snapshots.noteIfCut(id, hasViews);
    if (run == RUN_OF_COPY || (isCut && hasViews)) {
      stopIfDone(id, reply);
    }
    return changingHistory(id, keepsState(id, run, actor), reply);
  }

  /**
   * Another actor's snapshot may have another state, so a running entity with rows recovers again.
   * That actor may as well be a reader, so the entity is passivated, and loses no message.
   */
  private Reply apply(SaveSnapshot save) {
    String id = save.getPersistenceId();
    long actor = save.getActor();
    Reply reply = parts.snapshots.save(save);
    if (save.getRun() == RUN_OF_COPY) {
      stopIfDone(id, reply);
    } else if (reply.hasDone()
        && actor != 0
        && actor != Guests.OWN_ENTITY
        && parts.views.includesTypeOf(id)) {
      parts.events.noteUnseenChange(id);
      link.announce(it -> it.onSnapshot(id));
    }
    return changingHistory(id, keepsState(id, save.getRun(), actor), reply);
  }

  private Reply changingHistory(String id, boolean keepsState, Reply reply) {
    if (reply.hasDone()) {
      parts.views.historyChanged(id, keepsState);
    }
    return reply;
  }

  private Reply apply(MendEntity mend) {
    Reply reply =
        changingHistory(
            mend.getPersistenceId(), /* keepsState= */ false, parts.mends.apply(mend, parts.rows));
    stopIfDone(mend.getPersistenceId(), reply);
    if (reply.hasDone()) {
      link.entityHolds().end(mend.getPersistenceId()); // last, or the mend could stop a new actor
    }
    return reply;
  }

  private Reply apply(Request request, long index) {
    parts.digest.begin();
    Command command = request.getCommand();
    if (request.getClock() != 0) {
      parts.counters.advanceTo(request.getClock());
    }
    Reply reply =
        parts.sessions.answer(
            request, index, () -> carryOut(command, index), () -> repeated(command));
    long own = OffsetClock.timeOf(command);
    return command.hasCopyEvents() || (Counters.ticksAt(own) > 0 && parts.counters.clock() > own)
        ? reply.toBuilder().setClock(parts.counters.clock()).build()
        : reply;
  }

  /** Answers a command that was carried out before. */
  private Reply repeated(Command command) {
    return switch (command.getBodyCase()) {
      case CLAIM -> parts.events.repeatedClaim(command.getClaim());
      case LOAD -> parts.loading.status();
      case ERASE -> parts.erasedIds.repeated(command.getErase());
      case DROP_DELIVERY -> DROPPED;
      case RELEASE_DELETIONS -> Replies.DONE;
      case APPEND, SAVE_SNAPSHOT, CHANGE_STATE, COPY_EVENTS, MEND, HOLD_ENTITY -> Replies.DONE;
      case DELETE_EVENTS, DELETE_SNAPSHOTS, ERASE_ENTITY, REMEMBER, CLAIM_TYPE -> Replies.DONE;
      case WRITE_ROWS, IMPORT_ROWS, END_ATTEMPTS, EXPIRE_RECEIPTS, PAUSE_CALLS -> Replies.DONE;
      case KEEP_VIEWS, REBUILD_ROWS, DROP_VIEW, INDEX_STATES, CUT_STEP, PASS_OFFSET -> Replies.DONE;
      case SEAL, PREFACE, CHECKPOINT, DIGEST_REPORT, PART, REQUEST, BODY_NOT_SET -> Replies.DONE;
    };
  }

  private Reply apply(Part part, long index) {
    if (!parts.uploads.put(part)) {
      return UPLOAD_LOST;
    }
    if (!part.getLast()) {
      return Replies.DONE;
    }
    Optional<Command> whole = parts.uploads.finish(part);
    Reply reply = whole.map(it -> carryOut(it, index)).orElse(UPLOAD_LOST);
    whole.ifPresent(it -> noteIfErased(it, index));
    return reply;
  }

  /** The timeout of a lease that a restore has loaded begins when the shard is opened. */
  void readLeases() {
    link.leases().clear();
    if (!parts.loading.isLoading()) {
      parts.states.announceLeases();
    }
  }
}
