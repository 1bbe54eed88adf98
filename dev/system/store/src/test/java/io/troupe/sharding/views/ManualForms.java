package io.troupe.sharding.views;

import io.troupe.rig.samples.Note.Write;
import io.troupe.sharding.views.EntityFormsTest.Form;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandlerWithReply;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehaviorWithEnforcedReplies;
import org.jspecify.annotations.Nullable;

/** The styles of entities in Pekko's manual and samples. Each appends the texts that it gets. */
final class ManualForms {
  private static final Duration PAUSE = Duration.ofMillis(10);

  private ManualForms() {}

  static Map<String, Form> all() {
    Map<String, Form> forms = new LinkedHashMap<>();
    forms.put("null and mutable state", Mutable::new);
    forms.put("null durable state", Durable::new);
    forms.put("adapters, tags and retention", Adapted::new);
    forms.put("recovery without snapshots", ManualForms::withoutSnapshots);
    forms.put("thenStop", ManualForms::stopping);
    forms.put("stash and child", id -> Behaviors.setup(context -> new Stashing(id, context)));
    forms.put("lastSequenceNumber", id -> Behaviors.setup(context -> numbered(id, context)));
    return forms;
  }

  /** Has no equals. */
  private static final class Text {
    private String value = "";

    private static Text append(@Nullable Text before, String more) {
      Text text = Objects.requireNonNullElseGet(before, Text::new);
      text.value += more;
      return text;
    }

    @Override
    public String toString() {
      return value;
    }
  }

  private static final class AsString implements SnapshotAdapter<Text> {
    @Override
    public Object toJournal(Text state) {
      return state.value;
    }

    @Override
    public Text fromJournal(Object stored) {
      return Text.append(null, (String) stored);
    }
  }

  private static class Mutable extends EventSourcedBehavior<Write, String, Text> {
    Mutable(PersistenceId id) {
      super(id, SupervisorStrategy.restartWithBackoff(PAUSE, PAUSE, 0));
    }

    @Override
    public @Nullable Text emptyState() {
      return null;
    }

    @Override
    public CommandHandler<Write, String, Text> commandHandler() {
      return (state, write) -> onWrite(write);
    }

    Effect<String, Text> onWrite(Write write) {
      return Effect().persist(write.text()).thenReply(write.replyTo(), Text::toString);
    }

    @Override
    public EventHandler<Text, String> eventHandler() {
      return Text::append;
    }

    @Override
    public SnapshotAdapter<Text> snapshotAdapter() {
      return new AsString();
    }
  }

  private static Behavior<Write> withoutSnapshots(PersistenceId id) {
    return new Mutable(id) {
      @Override
      public boolean shouldSnapshot(Text state, String event, long sequenceNr) {
        return true;
      }

      @Override
      public Recovery recovery() {
        return Recovery.withSnapshotSelectionCriteria(SnapshotSelectionCriteria.none());
      }
    };
  }

  private static Behavior<Write> stopping(PersistenceId id) {
    return new Mutable(id) {
      @Override
      Effect<String, Text> onWrite(Write write) {
        return Effect().persist(write.text()).thenStop().thenReply(write.replyTo(), Text::toString);
      }
    };
  }

  /** Each text has one letter, so a wrong number cuts the reply, or throws. */
  private static Behavior<Write> numbered(PersistenceId id, ActorContext<Write> context) {
    return new Mutable(id) {
      @Override
      Effect<String, Text> onWrite(Write write) {
        return Effect()
            .persist(write.text())
            .thenReply(
                write.replyTo(),
                after -> after.value.substring(0, (int) lastSequenceNumber(context)));
      }
    };
  }

  private static final class Adapted extends Mutable {
    private Adapted(PersistenceId id) {
      super(id);
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of("texts");
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(1, 1).withDeleteEventsOnSnapshot();
    }

    @Override
    public EventAdapter<String, ?> eventAdapter() {
      return new EventAdapter<String, String>() {
        @Override
        public String toJournal(String event) {
          return "v2" + event;
        }

        @Override
        public String manifest(String event) {
          return "v2";
        }

        @Override
        public EventSeq<String> fromJournal(String stored, String manifest) {
          return EventSeq.single(stored.substring(manifest.length()));
        }
      };
    }
  }

  /** Stashes commands until its child has answered, which it asks after the recovery. */
  private static final class Stashing extends Mutable {
    private final ActorRef<ActorRef<String>> child;
    private final ActorRef<String> answers;
    private boolean isReady;

    private Stashing(PersistenceId id, ActorContext<Write> context) {
      super(id);
      this.answers =
          context.messageAdapter(
              String.class, it -> new Write(it, context.getSystem().ignoreRef()));
      this.child =
          context.spawn(
              Behaviors.<ActorRef<String>>receiveMessage(replyTo -> {
                replyTo.tell("ready");
                return Behaviors.same();
              }),
              "child");
    }

    @Override
    public SignalHandler<Text> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), state -> child.tell(answers))
          .build();
    }

    @Override
    Effect<String, Text> onWrite(Write write) {
      if (write.text().equals("ready")) {
        isReady = true;
        return Effect().none().thenUnstashAll();
      }
      return isReady ? super.onWrite(write) : Effect().stash();
    }
  }

  private static final class Durable extends DurableStateBehaviorWithEnforcedReplies<Write, Text> {
    private Durable(PersistenceId id) {
      super(id);
    }

    @Override
    public @Nullable Text emptyState() {
      return null;
    }

    @Override
    public CommandHandlerWithReply<Write, Text> commandHandler() {
      return (state, write) ->
          Effect()
              .persist(Text.append(state, write.text()))
              .thenReply(write.replyTo(), Text::toString);
    }

    @Override
    public String tag() {
      return "texts";
    }

    @Override
    public SnapshotAdapter<Text> snapshotAdapter() {
      return new AsString();
    }
  }
}
