package io.troupe.sharding.store;

import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.FrozenState;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.store.proto.Command;
import io.troupe.sharding.store.proto.Part;
import io.troupe.sharding.store.proto.Query;
import io.troupe.sharding.store.proto.Refused;
import io.troupe.sharding.store.proto.Reply;
import java.io.IOException;
import java.io.InputStream;

/**
 * The state machine of a shard's group. Its state lies in a database that all shards of the node
 * share, and says up to which index of the group's log it is complete.
 *
 * <p>What was applied is written when it has become much, or when somebody is to read it. Until
 * then it is in memory and in the group's log, which is kept from the last durable index on.
 */
public final class ShardMachine implements DiskStateMachine<Command, Query, Reply> {
  private static final Reply UPLOAD_LOST =
      Replies.refused(Refused.Reason.UPLOAD_LOST, "pieces of the command are missing");

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Counters counters;
  private final Events events;
  private final Snapshots snapshots;
  private final States states;
  private final Remembered remembered;
  private final Uploads uploads;
  private final Purge purge;
  private final Reading reading;
  private final Durability durability;
  private final Transfer transfer;
  private final Runnable onEvents;
  private final int mostUnwritten;
  private boolean hasNewEvents;
  private long applied;
  private long written;

  /**
   * The state as the database has it.
   *
   * @param shard from 0
   * @param shards how many there are in all
   * @param durability of this shard, the same for all its machines
   * @param mostUnwritten when so many bytes are in memory only, they are written
   * @param onEvents called when there are new events to read; must return at once
   */
  public ShardMachine(
      StateDatabase database,
      int shard,
      int shards,
      Durability durability,
      int mostUnwritten,
      Runnable onEvents) {
    this.keys = new ShardKeys(shard);
    this.overlay = new Overlay(database);
    this.counters = new Counters(keys, shards, overlay);
    Places places = new Places(shards, overlay, database);
    this.events = new Events(keys, overlay, counters, places);
    this.snapshots = new Snapshots(keys, overlay, events);
    this.states = new States(keys, overlay, events);
    this.remembered = new Remembered(keys, overlay);
    this.uploads = new Uploads(keys, overlay);
    this.purge = new Purge(keys, overlay, events, places);
    this.reading = new Reading(keys, database, overlay, this::write, events, counters, places);
    this.transfer = new Transfer(keys, database);
    this.durability = durability;
    this.onEvents = onEvents;
    this.mostUnwritten = mostUnwritten;
    this.applied = storedIndex();
    this.written = applied;
    if (applied == 0) {
      transfer.deleteAll(); // what a deletion or a restoration that was interrupted has left
      counters.read();
    }
  }

  private long storedIndex() {
    return Durability.indexIn(overlay.get(keys.applied()));
  }

  @Override
  public Reply apply(Command command, long index) {
    return switch (command.getBodyCase()) {
      case CLAIM -> events.claim(command.getClaim());
      case APPEND -> {
        hasNewEvents = true;
        yield events.append(command.getAppend());
      }
      case DELETE_EVENTS -> {
        purge.wake();
        yield events.delete(command.getDeleteEvents());
      }
      case SAVE_SNAPSHOT -> snapshots.save(command.getSaveSnapshot());
      case DELETE_SNAPSHOTS -> snapshots.delete(command.getDeleteSnapshots());
      case CHANGE_STATE -> states.change(command.getChangeState());
      case PASS_OFFSET -> {
        counters.pass(command.getPassOffset().getOffset());
        yield Replies.DONE;
      }
      case REMEMBER -> remembered.change(command.getRemember());
      case PART -> apply(command.getPart(), index);
      case BODY_NOT_SET ->
          throw new IllegalStateException(
              "a command of a later release of Troupe: upgrade this node");
    };
  }

  private Reply apply(Part part, long index) {
    if (!uploads.put(part)) {
      return UPLOAD_LOST;
    }
    return part.getLast()
        ? uploads.finish(part).map(whole -> apply(whole, index)).orElse(UPLOAD_LOST)
        : Replies.DONE;
  }

  @Override
  public Reply query(Query query) {
    return reading.answer(query);
  }

  @Override
  public long appliedIndex() {
    return applied;
  }

  @Override
  public void commit(long index) {
    purge.step();
    applied = index;
    if (overlay.bytes() >= mostUnwritten) {
      write();
    }
    if (hasNewEvents) {
      hasNewEvents = false;
      onEvents.run();
    }
  }

  private void write() {
    if (written < applied) {
      counters.store();
      overlay.putLongs(keys.applied(), applied);
      overlay.write();
      written = applied;
    }
  }

  @Override
  public long durableIndex() {
    write();
    return durability.upTo(written);
  }

  @Override
  public void destroy() {
    overlay.forget();
    durability.begin();
    transfer.deleteAll();
  }

  @Override
  public FrozenState freeze() {
    write();
    return transfer.freeze();
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    overlay.forget();
    durability.begin();
    transfer.restore(snapshot);
    counters.read();
    applied = storedIndex();
    written = applied;
    purge.wake();
    onEvents.run();
  }
}
