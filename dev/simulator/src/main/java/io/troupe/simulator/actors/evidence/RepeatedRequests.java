package io.troupe.simulator.actors.evidence;

import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** G8: a request changes nothing if its shard has had it before, or its sender has given it up. */
final class RepeatedRequests {
  /** The kinds of key that any request changes: the index, counters, the digest and sessions. */
  private static final String BOOKKEEPING = "acgh";

  private record Sender(int shard, long run) {}

  private static final class Session {
    private final NavigableSet<Long> seen = new TreeSet<>();
    private long oldest;
  }

  private final Findings findings;
  private final Map<Sender, Session> sessions = new HashMap<>();

  RepeatedRequests(Findings findings) {
    this.findings = findings;
  }

  /** Returns whether the shard has a command for the first time, and checks it if not. */
  boolean isFirst(Commit commit) {
    Refused.Reason refusal = commit.reply().getRefused().getReason();
    boolean isPutOff = refusal == Refused.Reason.HELD || refusal == Refused.Reason.RESTORING;
    if (!commit.sent().hasRequest()
        || isPutOff
        || note(commit.shard(), commit.sent().getRequest())) {
      return true;
    }
    List<Character> changed =
        commit.changes().stream()
            .map(Change::kind)
            .filter(kind -> BOOKKEEPING.indexOf(kind) < 0)
            .toList();
    findings.require(
        changed.isEmpty(),
        "G8",
        "%s is repeated or was given up, and changes keys of the kinds %s",
        commit,
        changed);
    return false;
  }

  /** Returns whether the request is new, and its sender still waits for it. */
  private boolean note(int shard, Request request) {
    Session session =
        sessions.computeIfAbsent(new Sender(shard, request.getRun()), any -> new Session());
    session.oldest = Math.max(session.oldest, request.getOldest());
    session.seen.headSet(session.oldest).clear();
    return request.getNumber() >= session.oldest && session.seen.add(request.getNumber());
  }
}
