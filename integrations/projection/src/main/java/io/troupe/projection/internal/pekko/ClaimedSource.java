package io.troupe.projection.internal.pekko;

import io.troupe.persistence.plugin.EventParts;
import io.troupe.sharding.spi.ProjectionClaim;
import io.troupe.sharding.spi.ProjectionReads;
import io.troupe.sharding.spi.ProjectionSlot;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.OffsetVerification;
import org.apache.pekko.projection.scaladsl.SourceProvider;
import org.apache.pekko.projection.scaladsl.VerifiableSourceProvider;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.scaladsl.Source;
import scala.Function0;
import scala.Option;
import scala.PartialFunction;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/**
 * The application's source, without what earlier slice ranges have handled. It fails at an offset
 * that cannot be stored, before the handler gets its envelope.
 *
 * <p>If the application's source fails, this one completes. A failure would overtake the envelopes
 * in a group or a flow, and an operator who then skips the bad event would skip those too.
 *
 * @param onFailure gets the failure of the application's source
 * @param claim is complete before the source is asked for
 */
record ClaimedSource<O, E>(
    SourceProvider<O, E> all,
    CompletableFuture<ProjectionClaim> claim,
    WholeEvents whole,
    Consumer<Throwable> onFailure)
    implements VerifiableSourceProvider<O, E> {
  private static final int SLICES = 1024;

  @Override
  public Future<Source<E, NotUsed>> source(Function0<Future<Option<O>>> offset) {
    return UsersCode.call(() -> all.source(offset))
        .map(
            source ->
                whole
                    .of(source.asJava(), all::extractOffset)
                    .addAttributes(Attributes.apply(ProjectionReads.INSTANCE))
                    .recoverWithRetries(
                        1,
                        PartialFunction.<Throwable, Graph<SourceShape<E>, NotUsed>>fromFunction(
                            this::endAfter))
                    .filter(this::isNew)
                    .asScala(),
            ExecutionContext.parasitic$.MODULE$);
  }

  private Source<E, NotUsed> endAfter(Throwable failure) {
    onFailure.accept(failure);
    return Source.empty();
  }

  private boolean isNew(E envelope) {
    return switch (envelope) {
      case EventEnvelope<?> event -> !isHandled(event.persistenceId(), envelope);
      case DurableStateChange<?> change -> !isHandled(change.persistenceId(), envelope);
      default -> true;
    };
  }

  private boolean isHandled(String id, E envelope) {
    return all.extractOffset(envelope) instanceof Sequence offset
        && claim
            .join()
            .isHandled(
                Math.abs(id.hashCode() % SLICES),
                EventParts.of(offset).map(EventParts.Part::eventOffset).orElse(offset.value()));
  }

  @Override
  public O extractOffset(E envelope) {
    O offset = all.extractOffset(envelope);
    ProjectionSlot.requireStorable(offset);
    return offset;
  }

  @Override
  public long extractCreationTime(E envelope) {
    return all.extractCreationTime(envelope);
  }

  @Override
  public OffsetVerification verifyOffset(O offset) {
    return all instanceof VerifiableSourceProvider<O, E> verifiable
        ? verifiable.verifyOffset(offset)
        : OffsetVerification.verificationSuccess();
  }
}
