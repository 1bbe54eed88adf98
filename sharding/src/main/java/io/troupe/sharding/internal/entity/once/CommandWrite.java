package io.troupe.sharding.internal.entity.once;

import io.troupe.actors.spi.Feature;
import io.troupe.persistence.internal.pekko.PekkoVersion;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.View;
import io.troupe.sharding.internal.base.pekko.CommandEffect;
import io.troupe.sharding.internal.base.pekko.SequenceNumbers;
import io.troupe.sharding.internal.entity.views.TypeViews;
import io.troupe.sharding.internal.node.plugins.journal.WithRows;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.jspecify.annotations.Nullable;
import troupe.shaded.protobuf.ByteString;

/**
 * The rows of one command: its receipt with the reply, the sends and timers of its events, and the
 * rows of views. The entity's actor makes them; afterwards the plugin takes them, and says how the
 * write has ended.
 */
final class CommandWrite implements WithRows.Source {
  private final OnceHost host;
  private final String entityId;
  private final @Nullable KeyedEnvelope envelope;
  private final WriteSeeds seeds;
  private final boolean persists;
  private final boolean deletes;
  private final Rows.Builder builder = Rows.newBuilder();
  private final @Nullable Function<@Nullable Object, @Nullable Object> replyOfState;
  private Rows rows = Rows.getDefaultInstance();
  private @Nullable Object reply;
  private @Nullable Throwable replyFailure;

  /** Takes the reply to the asker out of the effect, so that it is made once, before the write. */
  CommandWrite(
      OnceHost host,
      String entityId,
      @Nullable KeyedEnvelope envelope,
      CommandEffect effect,
      SequenceNumbers numbers) {
    this.host = host;
    this.entityId = entityId;
    this.envelope = envelope;
    this.seeds =
        new WriteSeeds(
            host.type().plugins().run(),
            envelope == null ? ByteString.EMPTY : envelope.ticket.keyed.keying().getSeed(),
            host.shard().supports(Feature.KEYS_BY_NAME) ? Seeds.Rule.NAMED : Seeds.Rule.SORTED);
    this.persists = effect.kind() != CommandEffect.Kind.NONE;
    this.deletes = effect.kind() == CommandEffect.Kind.DELETE;
    ActorRef asker = asker();
    // Without a key, a deletion is Pekko's own unless the type has effects, and Pekko 1 replies
    // before it counts.
    int stored =
        deletes && (host.type().hasEffects() || PekkoVersion.isAtLeast2())
            ? 1
            : effect.persisted().size();
    this.replyOfState =
        asker == null
            ? null
            : effect
                .takeReply(asker, this::inPlaceOfReply)
                .map(it -> numbers.after(stored, it))
                .orElse(null);
    builder.setTime(host.type().plugins().run().currentMillis());
  }

  private @Nullable ActorRef asker() {
    return envelope == null ? null : envelope.ticket.asker().orElse(null);
  }

  /** Adds what follows from an event. */
  @SuppressWarnings("NullAway") // a state is null only for handlers that expect that
  void add(@Nullable Object state, Object event) {
    OnceType type = host.type();
    type.effects()
        .handle(
            state,
            event,
            new WriteOutbox<>(
                entityId,
                it -> seeds.note(it, type.codec().serialize(it)),
                this::newCall,
                builder));
  }

  private Call.Builder newCall(DurableCall<?, ?> call, Object request) {
    return host.type().newCall(call, request).setKey(seeds.keyOfCall(call.name()));
  }

  /** Completes the rows, with the state after the command. */
  void finish(@Nullable Object state) {
    if (persists) {
      TypeViews type = host.type().views();
      for (View<?> view : type.views()) {
        type.rowsOf(view, entityId, deletes ? null : state, host.shard().link()::isLeftOut)
            .map(made -> type.withDigest(made, host.shard()))
            .ifPresent(builder::addViews);
      }
    }
    if (envelope != null) {
      Keying keying = envelope.ticket.keyed.keying();
      Receipt.Builder receipt =
          Receipt.newBuilder()
              .setFingerprint(keying.getFingerprint())
              .setHasPersisted(persists)
              .setExpires(builder.getTime() + host.type().retentionOf(keying.getKey()).toMillis());
      if (keying.hasDigest()) {
        receipt.setDigest(keying.getDigest());
      }
      makeReply(state).flatMap(host.type()::serializeReply).ifPresent(receipt::setReply);
      envelope.ticket.addKeyTo(builder.setReceipt(receipt));
    }
    seeds.addTo(builder);
    rows = builder.build();
  }

  /** A function that throws does so in its usual place: after the events, if there are any. */
  private Optional<Object> makeReply(@Nullable Object state) {
    try {
      if (replyOfState != null) {
        reply = Objects.requireNonNull(replyOfState.apply(state), "a reply is null");
      }
    } catch (Exception thrown) { // Scala code throws checked exceptions, too
      if (!persists) {
        throw thrown;
      }
      replyFailure = thrown;
    }
    return Optional.ofNullable(reply);
  }

  /** Without events, Pekko runs side effects at once. The reply then waits for the receipt. */
  @SuppressWarnings("unchecked")
  private <E extends Throwable> void inPlaceOfReply() throws E {
    if (replyFailure != null) {
      throw (E) replyFailure;
    } else if (persists) {
      sendReply();
    }
  }

  private void sendReply() {
    ActorRef asker = asker();
    if (envelope != null && asker != null && reply != null) {
      envelope.replied();
      asker.tell(reply, ActorRef.noSender());
    }
  }

  @Override
  public Optional<Rows> begin() {
    if (envelope != null && !envelope.beginWrite()) {
      throw new IllegalStateException("the actor that has made this write has stopped");
    }
    return hasRows() ? Optional.of(rows) : Optional.empty();
  }

  /** Call it after {@link #finish}. */
  boolean hasRows() {
    return rows.hasKey() || rows.getSendsCount() + rows.getTimersCount() + rows.getViewsCount() > 0;
  }

  @Override
  public void stored() {
    voidTimers();
    if (envelope != null) {
      envelope.stored(rows.getReceipt(), persists && replyOfState != null);
    }
    if (!persists) {
      sendReply();
    }
  }

  @Override
  public void rejected(Throwable why) {
    if (envelope != null) {
      envelope.writeRefused("its write is refused: " + why);
    }
  }

  @Override
  public void rejectedForNow(Throwable why) {
    if (envelope != null) {
      envelope.writeRefusedForNow("its write is refused: " + why);
    }
  }

  @Override
  public void failed(Throwable why) {
    voidTimers();
    if (envelope != null) {
      envelope.writeFailed(why.toString());
    }
  }

  private void voidTimers() {
    if (rows.getTimersCount() > 0) {
      host.tickets().voidTimers(entityId, rows.getTimersList());
    }
  }
}
