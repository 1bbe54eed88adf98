package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.CopiedEvents;
import io.troupe.sharding.internal.proto.store.CopyEvents;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import java.util.HashMap;
import java.util.Map;

/**
 * Stores the events that a copy brings. A stream remembers that all of its events came from one
 * source until anybody else writes to it. Only then may that source delete events here that it
 * cannot compare with its own any more.
 */
public final class CopiedStreams {
  private CopiedStreams() {}

  /** Stores all parts, or none. */
  public static Reply store(CopyEvents copy, Events events) {
    Map<String, Long> newest = new HashMap<>();
    for (CopiedEvents part : copy.getPartsList()) {
      Append append = part.getAppend();
      String id = append.getPersistenceId();
      StreamRecord stream = events.stream(id);
      long stored = newest.getOrDefault(id, stream.getNewest());
      boolean maySkip = part.getFollowsDeleted() && isFrom(stream, copy.getSource());
      if (maySkip ? stored > append.getAfter() : stored != append.getAfter()) {
        return Replies.refused(Refused.Reason.NOT_NEXT, "its events end with number " + stored);
      }
      int count = append.getEventsCount();
      newest.put(id, count == 0 ? append.getAfter() : append.getEvents(count - 1).getSequenceNr());
    }
    copy.getPartsList().forEach(part -> store(part, copy.getSource(), events));
    return Replies.DONE;
  }

  private static void store(CopiedEvents part, long source, Events events) {
    Append append = part.getAppend();
    String id = append.getPersistenceId();
    StreamRecord stream = events.stream(id);
    long copiedFrom = isFrom(stream, source) ? source : 0;
    if (stream.getNewest() < append.getAfter()) {
      events.skipTo(id, stream, append.getAfter(), copiedFrom);
    }
    if (append.getEventsCount() > 0) {
      events.store(append, events.stream(id), copiedFrom);
    }
    if (part.hasSkippedTo()) {
      events.setSkip(id, part.getSkippedTo(), source);
    }
  }

  private static boolean isFrom(StreamRecord stream, long source) {
    return stream.getNumber() == 0 || stream.getCopiedFrom() == source;
  }
}
