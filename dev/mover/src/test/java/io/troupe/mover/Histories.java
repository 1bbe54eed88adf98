package io.troupe.mover;

import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Changes ledgers at random, and knows what each must recover. Thread-safe. */
final class Histories {
  /** An event that was acknowledged. */
  record Written(String id, long sequenceNr, long amount) {}

  private final Random random;
  private final List<Kind> kinds;
  private final int idsOfKind;
  private final Map<String, String> amounts = new TreeMap<>();
  private final List<Written> events = new ArrayList<>();
  private long nextAmount = 1;

  Histories(long seed, List<Kind> kinds, int idsOfKind) {
    this.random = new Random(seed);
    this.kinds = kinds;
    this.idsOfKind = idsOfKind;
  }

  /** Gives each kind an id that is never deleted. */
  synchronized void begin(LedgerNode node) {
    kinds.forEach(kind -> add(node, kind.id("kept"), /* isInEuros= */ false));
  }

  /** Makes changes of all kinds: also snapshots and deletions without a new event. */
  void change(LedgerNode node, int count) {
    for (int change = 0; change < count; change++) {
      changeOne(node);
    }
  }

  private synchronized void changeOne(LedgerNode node) {
    Kind kind = kinds.get(random.nextInt(kinds.size()));
    // Low numbers are the likelier, so some histories are long, and some begin late.
    String id = kind.id(random.nextInt(1 + random.nextInt(idsOfKind)));
    boolean isOld = !amounts.getOrDefault(id, "").isEmpty();
    if (kind.isState() && isOld && random.nextInt(3) == 0) {
      node.deleteState(id);
      amounts.put(id, "");
      if (random.nextBoolean()) {
        return;
      }
    }
    if (!kind.isClassic() || !isOld || random.nextBoolean()) {
      for (int left = random.nextInt(kind == Kind.RETAINED ? 7 : 2); left >= 0; left--) {
        add(node, id, kind == Kind.CENTS && random.nextInt(3) == 0);
      }
    }
    if (kind.isClassic() && random.nextInt(3) > 0) {
      boolean deletes = kind != Kind.PURGING && random.nextInt(5) < 2;
      node.run(id, deletes ? Action.DELETE_SNAPSHOT : Action.SAVE_SNAPSHOT);
    }
  }

  private void add(LedgerNode node, String id, boolean isInEuros) {
    long amount = isInEuros ? 100 * (1 + random.nextInt(9)) : nextAmount++;
    Action action = isInEuros ? Action.ADD_EUROS : Action.ADD;
    if ((Kind.of(id) == Kind.CLASSIC || Kind.of(id) == Kind.PURGING) && random.nextBoolean()) {
      node.run(id, Action.ADD_RETIRED, amount);
      action = Action.ADD_WITH_NOTE;
    }
    long number = node.run(id, action, amount).number();
    amounts.merge(id, Kind.of(id).recovered(amount), String::concat);
    if (!Kind.of(id).isState()) {
      events.add(new Written(id, number, amount));
    }
  }

  /** Gives all further events but those in euros a tag that no earlier one has. */
  synchronized void beginLateTag() {
    nextAmount += Ledgers.LATE;
  }

  /** Returns the amounts that each persistence id must recover. */
  synchronized Map<String, String> amounts() {
    return new TreeMap<>(amounts);
  }

  synchronized List<Written> events() {
    return List.copyOf(events);
  }
}
