package io.troupe.simulator.actors;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Methods that an {@link OmittedCall} calls instead. Each gets the object and the arguments. */
public final class WrongCalls {
  private WrongCalls() {}

  /** Stands in for {@link Stream#allMatch}. */
  public static <T> boolean anyMatch(Stream<T> values, Predicate<? super T> test) {
    return values.anyMatch(test);
  }

  /** Takes the hold of a cut for committed as soon as it is sent. */
  public static CompletionStage<Reply> withoutAwaitingHolds(Shard shard, Command command) {
    CompletionStage<Reply> reply = shard.write(command);
    return command.getCutStep().getKind() == CutStep.Kind.HOLD
        ? CompletableFuture.completedStage(Reply.getDefaultInstance())
        : reply;
  }
}
