package io.troupe.demo.propose;

import io.troupe.actors.internal.wire.Item;
import io.troupe.demo.recording.MessageText;
import io.troupe.demo.recording.MessageText.Weight;
import io.troupe.demo.recording.RecordedEvent;
import io.troupe.demo.recording.RecordedEvent.FaultKind;
import io.troupe.demo.recording.RecordedEvent.RoleLevel;
import io.troupe.demo.recording.RecordedEvent.Tone;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.actors.Audience;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Records what happens on a stage. A subclass for each protocol puts it into words. */
abstract class EventRecorder implements Audience {
  /** The name of all clients. */
  static final String CLIENT = "client";

  private final List<RecordedEvent> events = new ArrayList<>();

  /** The number in the recording of each message, by its number on the stage. */
  private final Map<Long, Long> numbers = new HashMap<>();

  private LongSupplier clock = () -> 0;
  private long lastMessage;

  /** Puts a message between two nodes into words. */
  abstract MessageText text(NodeId from, NodeId to, Item item);

  /** Begins the recording now: what happened before is forgotten. */
  final void begin(LongSupplier stageClock) {
    long start = stageClock.getAsLong();
    clock = () -> stageClock.getAsLong() - start;
    events.clear();
    numbers.clear();
    lastMessage = 0;
  }

  final List<RecordedEvent> events() {
    return events;
  }

  /** Records a request of a client. It takes no time. */
  final void asked(NodeId node, String name, String text, String addition) {
    add(CLIENT, node.value(), name, text, text + addition, Tone.PLAIN);
  }

  /** Records an answer to a client. It takes no time. */
  final void answered(NodeId node, String answer, Tone tone) {
    add(node.value(), CLIENT, "answer", answer, answer, tone);
  }

  private void add(String from, String to, String name, String brief, String text, Tone tone) {
    long now = clock.getAsLong();
    MessageText words = new MessageText(name, brief, text, text, tone, Weight.NEWS);
    events.add(new RecordedEvent.Sent(now, ++lastMessage, from, to, words));
    events.add(new RecordedEvent.Delivered(now, lastMessage));
  }

  final void fault(FaultKind kind, List<String> nodes, String what) {
    events.add(new RecordedEvent.Fault(clock.getAsLong(), kind, nodes, what));
  }

  final void acted(NodeId node, Tone tone, String what, String why) {
    events.add(new RecordedEvent.Acted(clock.getAsLong(), node.value(), tone, what, why));
  }

  final void roleChanged(NodeId node, RoleLevel level, String what, String why) {
    events.add(new RecordedEvent.RoleChanged(clock.getAsLong(), node.value(), level, what, why));
  }

  @Override
  public final void sent(long message, NodeId from, NodeId to, Item item) {
    numbers.put(message, ++lastMessage);
    MessageText text = text(from, to, item);
    events.add(
        new RecordedEvent.Sent(clock.getAsLong(), lastMessage, from.value(), to.value(), text));
  }

  @Override
  public final void arrived(long message) {
    Optional.ofNullable(numbers.get(message))
        .ifPresent(number -> events.add(new RecordedEvent.Delivered(clock.getAsLong(), number)));
  }

  @Override
  public final void lost(long message, String why) {
    Optional.ofNullable(numbers.get(message))
        .ifPresent(number -> events.add(new RecordedEvent.Lost(clock.getAsLong(), number, why)));
  }
}
