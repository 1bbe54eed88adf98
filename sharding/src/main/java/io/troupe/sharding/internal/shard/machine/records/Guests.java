package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.Guest;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import java.util.List;
import java.util.Optional;

/**
 * The actors that have recovered a persistence id while an entity has it. They may only want to
 * read, so they take the id over with their first change, and not with their claim.
 *
 * <p><b>One writer.</b> A guest's first event or deletion completes its claim in the same command.
 * That is a claim followed at once by a write, which any actor can make. The shard forgets all
 * guests with each event and each mend, so a guest that takes the id over has missed neither.
 *
 * <p><b>Current answers.</b> An entity could be outdated only by a write of another actor. A guest
 * that only reads makes none. An entity's old instance is no guest of the new instance: both name
 * the same actor, so the new claim takes the id at once.
 *
 * <p><b>A claim shuts out all who have recovered earlier.</b> It removes the guests of other
 * ActorSystems, and an entity that finds guests makes a claim of its own. The exception is the
 * claim of an entity whose key is not the id. That entity may be the reader, so other entities stay
 * guests.
 *
 * <p><b>A guest has successors too,</b> as when a renamed type keeps its persistence ids. The shard
 * keeps one ActorSystem and one term for each guest, and refuses the earlier ones. A change names
 * its actor, so that also holds in the owner's ActorSystem. All plain actors count as one guest.
 *
 * <p><b>A guest recovers a state that the entity has had.</b> It reads up to the newest event at
 * its claim, or only a later snapshot. It fails if the owner has deleted events that it needs.
 *
 * <p><b>A guest's snapshot takes nothing over,</b> because Pekko saves one after a long replay. The
 * snapshot is stored if the guest has missed no event.
 */
public final class Guests {
  /** The actor of the entity whose key is the persistence id. */
  public static final long OWN_ENTITY = 1;

  /** Stands for all actors that belong to no entity. */
  public static final long NO_ENTITY = 2;

  private static final int MAX_GUESTS = 8;

  private Guests() {}

  static Optional<Guest> find(StreamRecord stream, long actor) {
    for (int i = 0; i < stream.getGuestsCount(); i++) {
      if (stream.getGuests(i).getActor() == actor) {
        return Optional.of(stream.getGuests(i));
      }
    }
    return Optional.empty();
  }

  /** Returns whether an actor is a guest, and runs where it has recovered last. */
  static boolean includes(StreamRecord stream, long actor, long run) {
    return find(stream, actor).filter(guest -> guest.getRun() == run).isPresent();
  }

  /** Returns whether an actor has a successor in another ActorSystem that is a guest. */
  static boolean isReplaced(StreamRecord stream, long actor, long run) {
    return find(stream, actor).filter(guest -> guest.getRun() != run).isPresent();
  }

  /** Returns whether a guest runs in a later term of the same shard. */
  static boolean hasLaterTerm(StreamRecord stream, long term, int termShard) {
    return stream.getGuestsCount() > 0
        && stream.getGuestsList().stream()
            .anyMatch(guest -> guest.getTermShard() == termShard && guest.getTerm() > term);
  }

  static Guest of(Claim claim) {
    return Guest.newBuilder()
        .setActor(claim.getActor())
        .setClaim(claim.getClaim())
        .setRun(claim.getRun())
        .setTerm(claim.getTerm())
        .setTermShard(claim.getTermShard())
        .build();
  }

  /** Adds a guest in place of its predecessor, or else of the oldest guest if there is no room. */
  static StreamRecord.Builder with(StreamRecord stream, Guest guest) {
    List<Guest> others =
        stream.getGuestsList().stream().filter(it -> it.getActor() != guest.getActor()).toList();
    return stream.toBuilder()
        .clearGuests()
        .addAllGuests(others.subList(Math.max(0, others.size() + 1 - MAX_GUESTS), others.size()))
        .addGuests(guest);
  }

  /**
   * Returns the guests that stay when an actor takes the id over. An entity whose key is not the id
   * may be the one that only reads, so it leaves other entities their chance to write.
   */
  static List<Guest> after(StreamRecord stream, Guest owner) {
    boolean mayBeReader = isOtherEntity(owner.getActor());
    return stream.getGuestsList().stream()
        .filter(guest -> guest.getActor() != owner.getActor())
        .filter(guest ->
            guest.getRun() == owner.getRun() || (mayBeReader && isOtherEntity(guest.getActor())))
        .toList();
  }

  private static boolean isOtherEntity(long actor) {
    return actor != 0 && actor != OWN_ENTITY && actor != NO_ENTITY;
  }
}
