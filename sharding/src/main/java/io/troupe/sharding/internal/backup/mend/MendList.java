package io.troupe.sharding.internal.backup.mend;

import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The events of an entity that its mends have taken back. Its state is that of all other events.
 *
 * @param all in the order of their events, and without overlap. Only the first may be unknown
 */
public record MendList(List<ListedMend> all) {
  static final MendList NONE = new MendList(List.of());

  /** Each snapshot has the list. Beyond this length, the oldest mends become unknown. */
  private static final int MAX_MENDS = 1_000;

  private static final Pattern RANGE = Pattern.compile(" *(\\d{1,18})(?:-(\\d{1,18}))? *");

  /** Returns the mends on which a snapshot rests. */
  static MendList of(Snapshot snapshot) {
    return snapshot.getMendsCount() > 0
        ? new MendList(snapshot.getMendsList())
        : unknownUpTo(snapshot.getMendedAt());
  }

  static MendList unknownUpTo(long at) {
    return at == 0 ? NONE : new MendList(List.of(ListedMend.newBuilder().setAt(at).build()));
  }

  /** Reads a text such as "3,6-7", or "none". Throws {@link IllegalArgumentException}. */
  public static MendList parse(String events) {
    MendList list = NONE;
    for (String part : events.equals("none") ? new String[0] : events.split(",", MAX_MENDS)) {
      Matcher range = RANGE.matcher(part);
      long first = range.matches() ? Long.parseLong(range.group(1)) : 0;
      long last = first == 0 || range.group(2) == null ? first : Long.parseLong(range.group(2));
      if (first <= list.end() || last < first) {
        throw new IllegalArgumentException(
            "give the events that were taken back in rising order, such as 3,6-7, or give none");
      }
      list = list.plus(first - 1, last);
    }
    return list;
  }

  /** Returns the event at which the last mend was made; 0 if there is none. */
  long end() {
    return all.isEmpty() ? 0 : all.getLast().getAt();
  }

  /** Returns the last event of which the list cannot tell whether it counts; 0 if there is none. */
  long lastUnknown() {
    return all.isEmpty() || all.getFirst().hasTo() ? 0 : all.getFirst().getAt();
  }

  boolean hasMendTo(long event) {
    return all.stream().anyMatch(it -> it.hasTo() && it.getTo() == event);
  }

  /** Returns the last event up to a number that is not known to be taken back. */
  long lastCounted(long upTo) {
    long last = upTo;
    for (int i = all.size() - 1; i >= 0 && last <= all.get(i).getAt(); i--) {
      last = all.get(i).hasTo() ? Math.min(last, all.get(i).getTo()) : last;
    }
    return last;
  }

  /**
   * Returns the first mend whose events count in a state that rests on other mends, and ends with
   * an event.
   */
  Optional<ListedMend> firstMissingIn(MendList other, long event) {
    return all.stream()
        .filter(it -> it.getTo() < Math.min(event, it.getAt()))
        .filter(it -> it.getAt() > other.lastUnknown() && !other.all.contains(it))
        .findFirst();
  }

  /** Returns the events that count again with an earlier list, as texts such as 3 or 6-7. */
  List<String> takenBackSince(MendList earlier) {
    List<String> ranges = new ArrayList<>();
    for (ListedMend mend : all.stream().filter(ListedMend::hasTo).toList()) {
      long after = mend.getTo();
      for (ListedMend old : earlier.all) {
        if (old.hasTo() && old.getAt() > after && old.getTo() < mend.getAt()) {
          addRange(after, old.getTo(), ranges);
          after = old.getAt();
        }
      }
      addRange(after, mend.getAt(), ranges);
    }
    return ranges;
  }

  private static void addRange(long after, long last, List<String> ranges) {
    if (after < last) {
      ranges.add(after + 1 == last ? Long.toString(last) : (after + 1) + "-" + last);
    }
  }

  MendList upTo(long event) {
    return new MendList(all.stream().filter(it -> it.getAt() <= event).toList());
  }

  /** Adds a mend, in place of those whose events it takes back, too. */
  MendList plus(long to, long at) {
    return new MendList(List.of(ListedMend.newBuilder().setTo(to).setAt(at).build()))
        .after(upTo(to), to);
  }

  /** Returns other mends up to an event, and these mends from there on. */
  MendList after(MendList earlier, long event) {
    MendList joined =
        new MendList(
            Stream.concat(
                    earlier.all.stream(),
                    all.stream().filter(it -> it.hasTo() && it.getTo() >= event))
                .distinct()
                .toList());
    if (joined.all.size() <= MAX_MENDS) {
      return joined;
    }
    long forgotten = joined.all.get(MAX_MENDS / 2).getAt();
    return joined.after(unknownUpTo(forgotten), forgotten);
  }

  /** Puts what an operator knows in the place of the unknown mends. */
  MendList completedBy(MendList told) {
    long last = lastUnknown();
    if (last == 0) {
      return this;
    } else if (!told.all.isEmpty() && told.end() != last) {
      throw new Refusal(
          "its unknown repairs end at event %d: let --taken-back end there, too".formatted(last));
    }
    return after(told.all.isEmpty() ? NONE.plus(last, last) : told, last);
  }
}
