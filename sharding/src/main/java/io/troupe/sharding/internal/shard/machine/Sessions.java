package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Request;
import io.troupe.sharding.internal.proto.store.SessionRecord;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Carries each request out at most once, and none that its sender has stopped waiting for: the
 * client sessions of the Raft paper. A sender repeats a request whose outcome it does not know, and
 * the first copy may still arrive much later. Without this, a late "delete all" would delete what
 * was written after it was acknowledged.
 *
 * <p>A session belongs to one run of one ActorSystem. Of more than {@value #MAX_SESSIONS}, the one
 * that has been silent for longest is dropped. Not thread-safe.
 */
public final class Sessions {
  static final int MAX_SESSIONS = 1_024;

  private static final Reply EXPIRED =
      Replies.refused(Refused.Reason.EXPIRED, "its sender had stopped waiting for it");
  private static final Reply REFUSED_BEFORE =
      Replies.refused(
          Refused.Reason.NOT_NEXT,
          "the write is refused: another writer with this persistence id was faster, or has taken"
              + " over");

  private static final class Session {
    private final NumberRuns done;
    private final NumberRuns refused;
    private long oldest;
    private long lastIndex;

    private Session(SessionRecord stored) {
      this.done = new NumberRuns(stored.getDoneList());
      this.refused = new NumberRuns(stored.getRefusedList());
      this.oldest = stored.getOldest();
      this.lastIndex = stored.getLastIndex();
    }

    private SessionRecord toRecord() {
      return SessionRecord.newBuilder()
          .setOldest(oldest)
          .setLastIndex(lastIndex)
          .addAllDone(done.bounds())
          .addAllRefused(refused.bounds())
          .build();
    }
  }

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Map<Long, Session> byRun = new HashMap<>();
  private final Map<Long, Session> unstored = new HashMap<>();

  Sessions(ShardKeys keys, Overlay overlay) {
    this.keys = keys;
    this.overlay = overlay;
  }

  /** Takes the sessions that are stored. */
  void read() {
    byRun.clear();
    unstored.clear();
    overlay
        .startingWith(keys.sessions())
        .forEach((key, value) ->
            byRun.put(
                ShardKeys.lastLong(key),
                new Session(Overlay.parse(value, SessionRecord.parser()))));
  }

  /** Stores the sessions that have changed. Call it before the overlay is written. */
  void store() {
    unstored.forEach((run, session) -> overlay.put(keys.session(run), session.toRecord()));
    unstored.clear();
  }

  /**
   * Returns the answer to a request.
   *
   * @param index its place in the log
   * @param first carries its command out
   * @param repeated answers it if it was carried out before
   */
  Reply answer(Request request, long index, Supplier<Reply> first, Supplier<Reply> repeated) {
    Session session = sessionOf(request, index);
    long number = request.getNumber();
    if (number < session.oldest) {
      return EXPIRED;
    } else if (session.done.contains(number)) {
      return repeated.get();
    } else if (session.refused.contains(number)) {
      return REFUSED_BEFORE;
    }
    Reply reply = first.get();
    (reply.hasRefused() ? session.refused : session.done).add(number);
    return reply;
  }

  private Session sessionOf(Request request, long index) {
    Session session =
        byRun.computeIfAbsent(
            request.getRun(), run -> new Session(SessionRecord.getDefaultInstance()));
    unstored.put(request.getRun(), session);
    session.lastIndex = index;
    if (request.getOldest() > session.oldest) {
      session.oldest = request.getOldest();
      session.done.dropBelow(session.oldest);
      session.refused.dropBelow(session.oldest);
    }
    if (byRun.size() > MAX_SESSIONS) {
      dropLongestSilent();
    }
    return session;
  }

  private void dropLongestSilent() {
    long run =
        Collections.min(
                byRun.entrySet(), Comparator.comparingLong(entry -> entry.getValue().lastIndex))
            .getKey();
    byRun.remove(run);
    unstored.remove(run);
    overlay.delete(keys.session(run));
  }
}
