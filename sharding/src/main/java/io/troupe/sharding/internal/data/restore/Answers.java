package io.troupe.sharding.internal.data.restore;

import io.troupe.sharding.internal.proto.restore.LoadStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Waits for the answers of shards, and turns their failures into one kind. */
final class Answers {
  private Answers() {}

  static <T> T await(CompletionStage<T> answer) throws IOException, InterruptedException {
    try {
      return answer.toCompletableFuture().get();
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IOException(Objects.requireNonNullElse(cause.getMessage(), cause.toString()), e);
    }
  }

  /** Asks all shards at once, and returns their answers by number. */
  static List<LoadStatus> ofAll(int shards, IntFunction<CompletionStage<LoadStatus>> ask)
      throws IOException, InterruptedException {
    List<LoadStatus> all = new ArrayList<>();
    for (CompletionStage<LoadStatus> answer : IntStream.range(0, shards).mapToObj(ask).toList()) {
      all.add(await(answer));
    }
    return all;
  }
}
