package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.machine.records.Guests;

/** Makes commands that name their actors. */
public final class GuestCommands {
  private GuestCommands() {}

  /** The claim of an actor in a run. Its term, unless 0, is one of another shard. */
  public static Command claim(String id, long actor, long run, long term) {
    Command.Builder claim = Commands.claim(id, 100 * actor + 10 * run + term, run).toBuilder();
    claim.getClaimBuilder().setActor(actor).setTerm(term).setTermShard(term == 0 ? 0 : 9);
    return claim.build();
  }

  /** The claim of a descendant of the entity whose key is the id. */
  public static Command claimOfChild(String id, long run) {
    Command.Builder claim = claim(id, Guests.OWN_ENTITY, run, 0).toBuilder();
    claim.getClaimBuilder().setIsDescendant(true);
    return claim.build();
  }

  /** A change of events or snapshots, as an actor in a run sends it. */
  public static Command by(long actor, long run, Command change) {
    Command.Builder named = change.toBuilder();
    switch (change.getBodyCase()) {
      case APPEND -> named.getAppendBuilder().setActor(actor).setRun(run);
      case DELETE_EVENTS -> named.getDeleteEventsBuilder().setActor(actor).setRun(run);
      case SAVE_SNAPSHOT -> named.getSaveSnapshotBuilder().setActor(actor).setRun(run);
      case DELETE_SNAPSHOTS -> named.getDeleteSnapshotsBuilder().setActor(actor).setRun(run);
      default -> throw new IllegalArgumentException("this names no actor: " + change);
    }
    return named.build();
  }
}
