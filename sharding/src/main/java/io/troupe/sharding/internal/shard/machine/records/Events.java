package io.troupe.sharding.internal.shard.machine.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.WriteRows;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.ClaimType;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.Done;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Guest;
import io.troupe.sharding.internal.proto.store.KeptDeletion;
import io.troupe.sharding.internal.proto.store.KeptDeletions;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.blocks.EventLog;
import io.troupe.sharding.internal.shard.machine.blocks.EventReader;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.StreamIndex;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The events of a shard's persistence ids. An event is stored only if it is the next one of its id
 * and comes from where its actor runs now. A claim, with which a persistent actor begins its
 * recovery, names that ActorSystem: whatever comes from another one later is refused, also if its
 * number would fit. An id that was never claimed belongs to its type's owner: {@link TypeOwners}.
 *
 * <p>While an entity has the id, other actors that recover are only its {@link Guests}.
 *
 * <p>A mend changes the state but not the sequence number, so a late write of the actor before the
 * mend would fit. A run that takes a mended id over therefore writes only after it has lifted a
 * fence, by which it says that the writes of its earlier actors have ended.
 */
public final class Events {
  private static final String TAKEN_OVER =
      "an actor with this persistence id has taken over on another node";

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Streams streams;
  private final Counters counters;
  private final EventLog log;
  private final StreamIndex addresses;
  private final Digest digest;
  private final RecentChanges recent;
  private final ChangeIndex changes;
  private final TypeOwners owners;
  private final KeptEvents kept;

  /** Saves each new entity a read of the database. */
  private boolean hasErasedIds;

  public Events(
      ShardKeys keys,
      Overlay overlay,
      Streams streams,
      Counters counters,
      EventLog log,
      Digest digest,
      RecentChanges recent,
      ChangeIndex changes) {
    this.changes = changes;
    this.recent = recent;
    this.digest = digest;
    this.keys = keys;
    this.overlay = overlay;
    this.streams = streams;
    this.counters = counters;
    this.log = log;
    this.addresses = new StreamIndex(new BlockKeys(keys), overlay);
    this.owners = new TypeOwners(keys, overlay, digest);
    this.kept = new KeptEvents(keys, overlay, log);
  }

  /** Takes from the database what is kept in memory, too. */
  public void read() {
    owners.read();
    kept.read();
    hasErasedIds = overlay.firstKey(keys.erasedIds(), keys.erasedIds()).isPresent();
  }

  /** Returns what is known of a persistence id; number 0 if it has used no sequence number. */
  public StreamRecord stream(String persistenceId) {
    return streams.get(persistenceId);
  }

  /** Returns the highest sequence number that a stream has used, with or without an event. */
  public static long highest(StreamRecord stream) {
    return Math.max(stream.getNewest(), stream.getSkippedTo());
  }

  /** Returns the two numbers that a recovery needs. */
  static Done.Builder endOf(StreamRecord stream) {
    return Done.newBuilder().setNewest(stream.getNewest()).setSkippedTo(stream.getSkippedTo());
  }

  /** Ends the skip of a stream whose events have reached it. */
  public static StreamRecord withoutPassedSkip(StreamRecord.Builder stream) {
    return (stream.getSkippedTo() > stream.getNewest() ? stream : stream.clearSkippedTo()).build();
  }

  public KeptEvents kept() {
    return kept;
  }

  public Reply claim(ClaimType claim) {
    return owners.claim(claim);
  }

  /** Returns whether any leader has claimed the type of an id. */
  public boolean isTypeClaimed(String id) {
    return owners.of(id).term() > 0;
  }

  /**
   * Returns whether an entity of this term has its id by the claim of its type. An erased id needs
   * a claim of its own, which lets it have snapshots again.
   */
  boolean isOwnedByType(String id, long term) {
    return stream(id).getClaimedBy() == 0 && owners.of(id).term() == term && !isErased(id);
  }

  public Reply claim(Claim claim) {
    StreamRecord stream = stream(claim.getPersistenceId());
    if (isOutdated(claim.getPersistenceId(), claim.getTerm(), claim.getTermShard())) {
      return Replies.refused(Refused.Reason.NOT_NEXT, outdated(claim.getPersistenceId()));
    }
    if (claim.getLiftsFence()) {
      if (stream.getClaim() != claim.getClaim()) {
        return Replies.refused(Refused.Reason.NOT_NEXT, takenOver(claim.getPersistenceId()));
      }
      put(claim.getPersistenceId(), stream.toBuilder().clearIsFenced());
    } else if (isOfGuest(claim)) {
      put(claim.getPersistenceId(), Guests.with(stream, Guests.of(claim)));
      return admitted(stream);
    } else if (stream.getClaim() != claim.getClaim()) { // else it is repeated
      StreamRecord.Builder claimed = claim(stream, Guests.of(claim));
      if (stream.getWasMended() && stream.getClaimedBy() != claim.getRun()) {
        claimed.setIsFenced(true);
      }
      if (claim.getActor() == Guests.OWN_ENTITY && !claim.getIsDescendant()) {
        claimed.clearIsCutUnseen();
      }
      put(claim.getPersistenceId(), claimed);
    }
    return claimed(stream(claim.getPersistenceId()));
  }

  private static StreamRecord.Builder claim(StreamRecord stream, Guest owner) {
    StreamRecord.Builder claimed =
        stream.toBuilder()
            .setClaim(owner.getClaim())
            .setClaimedBy(owner.getRun())
            .setClaimedFor(owner.getActor() == Guests.NO_ENTITY ? 0 : owner.getActor())
            .setIsClaimed(true)
            .clearGuests()
            .addAllGuests(Guests.after(stream, owner));
    if (owner.getTerm() > 0) {
      claimed.setTerm(owner.getTerm()).setTermShard(owner.getTermShard());
    }
    return claimed;
  }

  private boolean isOfGuest(Claim claim) {
    long entity = entityThatHas(claim.getPersistenceId());
    long actor = claim.getActor();
    return actor != 0 && actor != Guests.OWN_ENTITY && entity != 0 && entity != actor;
  }

  /** Returns the actor of the entity that has an id; 0 if none is known to. */
  private long entityThatHas(String id) {
    StreamRecord stream = stream(id);
    return stream.getClaimedBy() == 0 && isTypeClaimed(id) && !isErased(id)
        ? Guests.OWN_ENTITY
        : stream.getClaimedFor();
  }

  private static Reply admitted(StreamRecord stream) {
    Done.Builder done =
        endOf(stream)
            .setIsGuest(true)
            .setDeletedTo(stream.getDeletedTo())
            .setIsFenced(stream.getWasMended());
    return Reply.newBuilder().setDone(done).build();
  }

  /**
   * Completes the claim of an actor that is a guest. It needs no fence, as it has recovered after
   * the last mend, and after the writes of earlier actors in its ActorSystem.
   */
  private void takeOverIfGuest(String id, long actor, long run) {
    StreamRecord stream = stream(id);
    Guests.find(stream, actor)
        .filter(guest -> guest.getRun() == run)
        .ifPresent(guest -> put(id, claim(stream, guest).clearIsFenced()));
  }

  /**
   * Returns whether an actor may delete events or snapshots. A guest takes the id over for that,
   * unless the owner runs in the same ActorSystem.
   */
  boolean admitsDeletion(String id, long actor, long run) {
    if (isShutOut(id, run)) {
      takeOverIfGuest(id, actor, run);
    }
    return !isShutOut(id, run) && !Guests.isReplaced(stream(id), actor, run);
  }

  /** Returns whether an actor may save a snapshot. A guest may, and takes nothing over for it. */
  boolean admitsSnapshot(String id, long actor, long run) {
    StreamRecord stream = stream(id);
    return Guests.includes(stream, actor, run)
        || (!isShutOut(id, run) && !Guests.isReplaced(stream, actor, run));
  }

  /** Notes that another actor than its entity has left an id without a whole history. */
  void noteCut(String id, boolean hasViews) {
    put(id, changing(id, stream(id)).setIsCut(true).clearIsCutRestored().setIsCutUnseen(hasViews));
  }

  /** Notes that an id's entity may have another state than a recovery gives, until its claim. */
  public void noteUnseenChange(String id) {
    put(id, stream(id).toBuilder().setIsCutUnseen(true));
  }

  private static Reply claimed(StreamRecord stream) {
    return Reply.newBuilder().setDone(endOf(stream).setIsFenced(stream.getIsFenced())).build();
  }

  /** Takes an id from its actor, for a mend with this random number. */
  void takeForMend(String id, long mend) {
    put(
        id,
        stream(id).toBuilder()
            .setClaim(mend)
            .setClaimedBy(mend)
            .clearClaimedFor()
            .clearGuests()
            .setIsClaimed(true)
            .setWasMended(true));
  }

  /** Notes that a restore or an import brings a snapshot of a mended id. */
  public void noteMended(String id) {
    put(id, stream(id).toBuilder().setWasMended(true));
  }

  /** Returns whether an actor of this run must leave the events and snapshots of an id alone. */
  private boolean isShutOut(String id, long run) {
    return isTakenOver(id, run) || (run != 0 && stream(id).getIsFenced());
  }

  /** Answers a claim that was carried out before. */
  public Reply repeatedClaim(Claim claim) {
    StreamRecord stream = stream(claim.getPersistenceId());
    if (isOfGuest(claim)) {
      return isOutdated(claim.getPersistenceId(), claim.getTerm(), claim.getTermShard())
          ? Replies.refused(Refused.Reason.NOT_NEXT, outdated(claim.getPersistenceId()))
          : admitted(stream);
    }
    return isTakenOver(claim.getPersistenceId(), claim.getRun())
        ? Replies.refused(Refused.Reason.NOT_NEXT, takenOver(claim.getPersistenceId()))
        : claimed(stream);
  }

  /**
   * Returns whether an entity has a successor: it ran while its node led the shard in {@code term},
   * and since then one has begun to run in a later term. 0 for an actor that is no entity here. The
   * terms of different shards cannot be compared.
   */
  boolean isOutdated(String id, long term, int termShard) {
    StreamRecord stream = stream(id);
    boolean isBeforeClaim = term < stream.getTerm() && termShard == stream.getTermShard();
    boolean isBeforeClaimOfType = termShard == 0 && term < owners.of(id).term();
    return term > 0
        && (isBeforeClaim || isBeforeClaimOfType || Guests.hasLaterTerm(stream, term, termShard));
  }

  /**
   * Returns a term of this shard after which the entity whose key is an id has not begun to
   * recover. A claim by an entity of another shard hides that term.
   */
  public long latestTermOf(String id) {
    StreamRecord stream = stream(id);
    return stream.getTermShard() == 0
        ? Math.max(stream.getTerm(), owners.of(id).term())
        : Long.MAX_VALUE;
  }

  static String outdated(String persistenceId) {
    return "entity "
        + persistenceId
        + " runs on another node by now: this one does not lead its shard any more";
  }

  /**
   * Returns whether an actor on another run has begun to recover. Its predecessor may neither read
   * events, as some may be deleted by now, nor delete any: the new one may have read a snapshot,
   * and need those that follow.
   *
   * @param run 0 for whoever is no persistent actor
   */
  boolean isTakenOver(String id, long run) {
    StreamRecord stream = stream(id);
    return isOther(run, stream.getClaimedBy()) || isTakenWithType(id, run, stream);
  }

  private boolean isTakenWithType(String id, long run, StreamRecord stream) {
    return stream.getClaimedBy() == 0 && isOther(run, owners.of(id).run());
  }

  private static boolean isOther(long run, long owner) {
    return run != 0 && owner != 0 && owner != run;
  }

  static String takenOver(String persistenceId) {
    return persistenceId + ": " + TAKEN_OVER;
  }

  public Reply append(Append append, RowWriter rows) {
    String id = append.getPersistenceId();
    if (append.getActor() != 0 && append.getAfter() >= highest(stream(id))) {
      takeOverIfGuest(id, append.getActor(), append.getRun());
    }
    StreamRecord stream = stream(id);
    Optional<String> refusal = refusal(append, stream);
    if (refusal.isPresent()) {
      return isStored(append, stream)
          ? Replies.DONE
          : Replies.refused(Refused.Reason.NOT_NEXT, refusal.get());
    }
    Optional<Reply> refusedRows =
        append.hasRows() ? rows.refusal(id, append.getRows()) : Optional.empty();
    if (refusedRows.isPresent()) {
      return refusedRows.get();
    }
    store(append, stream, /* copiedFrom= */ 0);
    if (append.hasRows()) {
      rows.store(id, append.getRows());
    }
    rows.written(id, stream.getIsCutUnseen() ? Rows.getDefaultInstance() : append.getRows());
    return Replies.DONE;
  }

  /** Stores events that may follow those of their stream. */
  void store(Append append, StreamRecord stream, long copiedFrom) {
    String id = append.getPersistenceId();
    StreamRecord.Builder next = numbered(id, stream).setCopiedFrom(copiedFrom);
    List<EventAddress> stored = new ArrayList<>(append.getEventsCount());
    for (Event event : append.getEventsList()) {
      stored.add(put(next.getNumber(), event, next.getNewest(), append));
      next.setNewest(event.getSequenceNr());
    }
    addresses.add(next, stored);
    put(id, next.setWriter(append.getWriter()).setIsClaimed(false).clearGuests());
    recent.add(counters.passed(), append, stream.getNumber() == 0);
  }

  /** Stores the rows of a command that persists nothing, unless its entity could append nothing. */
  public Reply write(WriteRows write, RowWriter rows) {
    String id = write.getPersistenceId();
    if (isOutdated(id, write.getTerm(), 0)) {
      return Replies.refused(Refused.Reason.NOT_NEXT, outdated(id));
    } else if (isTakenOver(id, write.getRun())) {
      return Replies.refused(Refused.Reason.NOT_NEXT, takenOver(id));
    } else if (isErased(id)) {
      return Replies.refused(Refused.Reason.NOT_NEXT, "this persistence id was erased");
    }
    Optional<Reply> refusal = rows.refusal(id, write.getRows());
    if (refusal.isEmpty()) {
      rows.store(id, write.getRows());
    }
    return refusal.orElse(Replies.DONE);
  }

  private EventAddress put(long stream, Event event, long previous, Append append) {
    EventRecord record =
        EventRecord.newBuilder()
            .setEvent(event)
            .setPrevious(previous)
            .setWriter(append.getWriter())
            .setOffset(counters.nextOffset(append.getClock()))
            .build();
    PackedEvent packed = PackedEvent.of(append.getPersistenceId(), record);
    digest.add(keys.event(stream, event.getSequenceNr()));
    digest.add(packed.encodedRecord());
    log.append(packed);
    return packed.address();
  }

  private Optional<String> refusal(Append append, StreamRecord stream) {
    long first = append.getEvents(0).getSequenceNr();
    boolean isSameWriter = append.getWriter().equals(stream.getWriter());
    String why;
    if (append.getAfter() < stream.getNewest()) {
      why =
          "number "
              + stream.getNewest()
              + " is stored already, by writer "
              + stream.getWriter()
              + ": another actor with this persistence id was faster";
    } else if (append.getAfter() < stream.getSkippedTo()) {
      why =
          "a migration or a copy job has brought the numbers up to "
              + stream.getSkippedTo()
              + " since the recovery";
    } else if (stream.getIsFenced()
        || (stream.getIsClaimed() && stream.getClaimedBy() != append.getRun())) {
      why = stream.getWasMended() ? "the entity was repaired, or " + TAKEN_OVER : TAKEN_OVER;
    } else if (isTakenWithType(append.getPersistenceId(), append.getRun(), stream)
        || Guests.isReplaced(stream, append.getActor(), append.getRun())) {
      why = TAKEN_OVER;
    } else if ((isSameWriter || !stream.getIsClaimed()) && append.getAfter() > highest(stream)) {
      why = "the events from " + (highest(stream) + 1) + " on were not written";
    } else if (append.getNeedsClaim() && isErased(append.getPersistenceId())) {
      why = "this persistence id was erased";
    } else {
      return Optional.empty();
    }
    return Optional.of(
        "event "
            + first
            + " of persistence id "
            + append.getPersistenceId()
            + " from writer "
            + append.getWriter()
            + " is refused: "
            + why);
  }

  /**
   * Whether this very write was carried out before, and is only repeated. Of the newest writer all
   * events are stored, although some may be deleted by now. Deleted events of others do not count,
   * as each replica removes them at its own time.
   */
  private boolean isStored(Append append, StreamRecord stream) {
    long last = append.getEvents(append.getEventsCount() - 1).getSequenceNr();
    if (append.getWriter().equals(stream.getWriter())) {
      return last <= stream.getNewest();
    }
    EventReader reader = log.reader();
    for (Event event : append.getEventsList()) {
      boolean isSame =
          event.getSequenceNr() > stream.getDeletedTo()
              && reader.addressesAfter(stream, event.getSequenceNr() - 1, 1).stream()
                  .anyMatch(it ->
                      it.sequenceNr() == event.getSequenceNr()
                          && reader.require(it).record().getWriter().equals(append.getWriter()));
      if (!isSame) {
        return false;
      }
    }
    return true;
  }

  /**
   * Deletes at once for every reader, except that projections can read {@link KeptEvents} until
   * their {@link #release}. {@code DeletedEventsPurge} then frees the space.
   */
  public Reply delete(DeleteEvents delete) {
    if (delete.getIsStart() // an import, which the claim of a type does not keep out
        ? isOther(delete.getRun(), stream(delete.getPersistenceId()).getClaimedBy())
        : !admitsDeletion(delete.getPersistenceId(), delete.getActor(), delete.getRun())) {
      return Replies.refused(Refused.Reason.NOT_NEXT, takenOver(delete.getPersistenceId()));
    }
    StreamRecord stream = stream(delete.getPersistenceId());
    if (delete.getIsStart()) {
      return start(delete.getPersistenceId(), stream, delete.getTo());
    }
    long to = Math.min(delete.getTo(), stream.getNewest());
    if (to > stream.getDeletedTo()) {
      String id = delete.getPersistenceId();
      // An entity deletes only events that its snapshot stands for, so a build must find one again.
      boolean isRetention = delete.getRun() != 0 && delete.getActor() == 0;
      StreamRecord.Builder next =
          changing(id, stream).setDeletedTo(to).setIsCut(stream.getIsCut() && !isRetention);
      if (delete.getKeepsForProjections() || stream.hasKeptAfter()) {
        kept.add(next.setKeptAfter(KeptEvents.goneTo(stream)).build());
      } else {
        leaveToPurge(stream);
      }
      put(id, next);
    }
    return Replies.DONE;
  }

  /** Lets the events of some deletions go. */
  public Reply release(KeptDeletions released) {
    for (KeptDeletion deletion : released.getDeletionsList()) {
      overlay
          .get(keys.name(deletion.getStream())) // absent if the id is erased
          .ifPresent(name -> release(nameIn(name), deletion.getTo()));
    }
    kept.remove(released);
    return Replies.DONE;
  }

  private void release(String id, long to) {
    StreamRecord stream = stream(id);
    if (to > KeptEvents.goneTo(stream)) {
      leaveToPurge(stream);
      put(id, KeptEvents.keepAfter(to, changing(id, stream)));
    }
  }

  /** Has {@code DeletedEventsPurge} look at a stream. Call it before more of its events go. */
  public void leaveToPurge(StreamRecord stream) {
    byte[] purged = keys.purged(stream.getNumber());
    if (overlay.get(purged).isEmpty()) {
      overlay.putLongs(purged, KeptEvents.goneTo(stream));
    }
  }

  /** Gives an id the history of one whose events are all deleted. */
  private Reply start(String id, StreamRecord stream, long highest) {
    if (stream.getNumber() != 0) {
      return Replies.refused(Refused.Reason.NOT_NEXT, id + " has events already");
    }
    skipTo(id, stream, highest, /* copiedFrom= */ 0);
    return Replies.DONE;
  }

  /** Deletes all events of a stream, and gives it a higher number. */
  void skipTo(String id, StreamRecord stream, long highest, long copiedFrom) {
    if (stream.getNewest() > KeptEvents.goneTo(stream)) {
      leaveToPurge(stream);
    }
    put(
        id,
        numbered(id, stream)
            .setNewest(highest)
            .setDeletedTo(highest)
            .clearKeptAfter()
            .setCopiedFrom(copiedFrom)
            .clearGuests());
    recent.addId(counters.nextOffset(0));
  }

  /** Replaces the number up to which a stream's next event leaves numbers out. */
  void setSkip(String id, long to, long source) {
    StreamRecord stream = stream(id);
    if (Math.max(to, stream.getNewest()) == highest(stream)) {
      return;
    }
    StreamRecord.Builder next = numbered(id, stream).setSkippedTo(to).clearGuests();
    if (stream.getNumber() == 0) {
      next.setCopiedFrom(source);
      recent.addId(counters.nextOffset(0));
    }
    put(id, next);
  }

  /** Begins a change of a stream, which gets its number with the first one. */
  private StreamRecord.Builder numbered(String id, StreamRecord stream) {
    StreamRecord.Builder next = changing(id, stream);
    if (stream.getNumber() == 0) { // claimed at most
      next.setNumber(counters.nextStream()).setBeginsAfter(counters.passed());
      overlay.put(keys.name(next.getNumber()), id.getBytes(UTF_8));
    }
    return next;
  }

  /** Notes that events are added, deleted or cut. Once in a generation is enough. */
  private StreamRecord.Builder changing(String persistenceId, StreamRecord stream) {
    if (stream.getChangedIn() != changes.generation()) {
      changes.historyChanged(persistenceId, stream.getNewest());
    }
    return stream.toBuilder().setChangedIn(changes.generation());
  }

  private void put(String persistenceId, StreamRecord.Builder stream) {
    StreamRecord record = withoutPassedSkip(stream);
    digest.add(record);
    streams.put(persistenceId, record);
  }

  /** Removes the record of a persistence id. Its addresses stay for the purge. */
  public void erase(String persistenceId) {
    addresses.detach(stream(persistenceId));
    streams.put(persistenceId, StreamRecord.getDefaultInstance());
  }

  /**
   * Returns whether an event in a block is of an id's present stream, and after a sequence number.
   */
  public static boolean hasAfter(StreamRecord stream, long sequenceNr, PackedEvent event) {
    return stream.getNumber() != 0
        && event.offset() > stream.getBeginsAfter()
        && event.sequenceNr() > sequenceNr;
  }

  /** Returns whether the shard has ever erased a persistence id. */
  public boolean hasErasedIds() {
    return hasErasedIds;
  }

  /** Returns the number that a persistence id had when it was erased; empty if it never was. */
  public Optional<Long> erasedNumber(String persistenceId) {
    return hasErasedIds
        ? overlay.get(keys.erasedId(persistenceId)).map(ByteBuffer::getLong)
        : Optional.empty();
  }

  /** Notes that a persistence id is erased, and the number that it had. */
  public void noteErased(String persistenceId, long number) {
    overlay.putLongs(
        keys.erasedId(persistenceId), Math.max(number, erasedNumber(persistenceId).orElse(0L)));
    hasErasedIds = true;
  }

  /** Returns whether the id was erased, and no actor has begun to recover since. */
  boolean isErased(String id) {
    return stream(id).equals(StreamRecord.getDefaultInstance()) && erasedNumber(id).isPresent();
  }

  /** Returns the persistence id that a stream's number stands for. */
  public String persistenceIdOf(long stream) {
    return overlay
        .get(keys.name(stream))
        .map(Events::nameIn)
        .orElseThrow(() ->
            new JournalException.Damaged(
                "persistence id number " + stream + " is missing in this node's state database"));
  }

  /** Returns the persistence id in what is stored under {@link ShardKeys#name}. */
  public static String nameIn(ByteBuffer value) {
    return UTF_8.decode(value).toString();
  }
}
