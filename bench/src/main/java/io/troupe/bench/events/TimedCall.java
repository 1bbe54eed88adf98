package io.troupe.bench.events;

import java.util.concurrent.CompletionStage;

/** Makes one {@link Call} again and again, one at a time. The calls are numbered from 0. */
interface TimedCall extends AutoCloseable {

  /** Does what must come before a call, and is not timed. May block. */
  default void before(int number) {}

  /** Makes a call, and has {@link Answers} check its answer. */
  CompletionStage<?> call(int number);

  /** Ends what would go on costing CPU. */
  @Override
  default void close() {}
}
