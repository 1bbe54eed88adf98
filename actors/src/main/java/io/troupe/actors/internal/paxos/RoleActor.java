package io.troupe.actors.internal.paxos;

import io.troupe.actors.internal.common.JournalPlugin;
import io.troupe.actors.internal.common.JournallingActor;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import io.troupe.protocols.paxos.PaxosRole;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.jspecify.annotations.Nullable;

/**
 * The event-sourced actor that a role with a memory lives in. It reads the memory back, lends the
 * role journal and clock, and stops, with one {@link SupervisorCommand.Failed}, when either the
 * journal or the role cannot go on.
 *
 * @param <M> the memory
 * @param <E> the events that it is the fold of
 */
public final class RoleActor<M, E> {
  /** Events that may lie in the journal before one that includes them. */
  private static final int KEPT_EVENTS = 100;

  /**
   * A role before its life.
   *
   * @param memory makes an empty one
   * @param apply takes the step that an event records; throws if it does not fit
   * @param includesAllBefore whether an event alone recovers to what it and all before it do
   * @param start gives life to the role with what it remembers
   */
  public record Plan<M, E>(
      PaxosRole role,
      Class<E> events,
      Supplier<M> memory,
      BiConsumer<M, E> apply,
      Predicate<E> includesAllBefore,
      BiFunction<M, Role.Shell<E>, Role> start) {}

  private enum Tick {
    TICK
  }

  private final Plan<M, E> plan;
  private final RoleJournal journal;
  private final RoleContext context;

  private RoleActor(Plan<M, E> plan, RoleJournal journal, RoleContext context) {
    this.plan = plan;
    this.journal = journal;
    this.context = context;
  }

  public static <M, E> Props props(Plan<M, E> plan, RoleJournal journal, RoleContext context) {
    RoleActor<M, E> actor = new RoleActor<>(plan, journal, context);
    return PortableProps.create(JournallingActor.class, () -> actor.new Persistent())
        .withDispatcher(TroupeDispatcher.ID);
  }

  /** Inner, because Pekko asks for its ids and configuration while it is being constructed. */
  private final class Persistent extends JournallingActor implements Role.Shell<E> {
    private final M memory = plan.memory().get();
    private @Nullable Role role;
    private int writesInFlight;
    private long deletedBefore;
    private long wakeAtNanos = Long.MAX_VALUE;

    @Override
    public String persistenceId() {
      return journal.persistenceId();
    }

    @Override
    protected JournalPlugin plugin() {
      return journal.plugin();
    }

    @Override
    public Receive createReceiveRecover() {
      return PortableReceive.builder()
          .match(RecoveryCompleted.class, done -> guarded(this::begin))
          .match(plan.events(), event -> plan.apply().accept(memory, event))
          .build();
    }

    private void begin() {
      role = plan.start().apply(memory, this);
      context.mail().open(plan.role(), Adapter.toTyped(getSelf()));
      tick();
    }

    @Override
    protected void onMessage(Object message) {
      guarded(message == Tick.TICK ? this::tick : () -> role().receive(message));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // an earlier event may equal the last
    public void persist(long write, List<E> events) {
      writesInFlight++;
      E last = events.getLast();
      persistAllPipelined(
          events,
          event -> {
            shorten(event);
            if (event == last) {
              writesInFlight--;
              guarded(() -> role().persisted(write));
            }
          });
    }

    private void shorten(E event) {
      if (lastSequenceNr() - deletedBefore >= KEPT_EVENTS && plan.includesAllBefore().test(event)) {
        deleteBefore(lastSequenceNr());
      }
    }

    @Override
    public void persistAside(E event, LongConsumer confirmed) {
      persistAllPipelined(
          List.of(event), written -> guarded(() -> confirmed.accept(lastSequenceNr())));
    }

    @Override
    public void deleteBefore(long sequenceNr) {
      deletedBefore = sequenceNr;
      deleteEventsBefore(sequenceNr);
    }

    @Override
    public int writesInFlight() {
      return writesInFlight;
    }

    /** One timer, set anew only when it is needed earlier: deadlines mostly move away. */
    @Override
    public void wakeAt(long nanos) {
      if (nanos < wakeAtNanos) {
        wakeAtNanos = nanos;
        timers()
            .startSingleTimer(
                Tick.TICK, Tick.TICK, TimerDelay.after(context.surroundings(), nanos));
      }
    }

    private void tick() {
      wakeAtNanos = Long.MAX_VALUE;
      role().tick();
    }

    /** Runs a step of the role, and stops the role if that throws: an invariant is broken. */
    private void guarded(Runnable step) {
      try {
        step.run();
      } catch (OutOfMemoryError memory) {
        throw memory;
      } catch (RuntimeException | Error broken) {
        fail(
            "the " + name() + " of " + persistenceId() + " failed with an internal error",
            broken,
            true);
        getContext().stop(getSelf());
      }
    }

    @Override
    public void postStop() throws Exception {
      context.mail().close(plan.role());
      if (role != null) {
        role.end("the " + name() + " stopped");
      }
      super.postStop();
    }

    @Override
    protected void fail(String what, Throwable cause, boolean isFinal) {
      context
          .supervisor()
          .tell(new SupervisorCommand.Failed(Adapter.toTyped(getSelf()), what, cause, isFinal));
    }

    private Role role() {
      return Objects.requireNonNull(role, () -> name() + " has not read its journal yet");
    }

    private String name() {
      return plan.role().toString();
    }
  }
}
