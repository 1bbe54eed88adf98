package io.troupe.projection;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.testkit.multijvm.Waiting;
import java.util.concurrent.CompletionStage;

final class Results {
  private Results() {}

  static <T> T done(CompletionStage<AdminResult<T>> job) {
    AdminResult<T> result = Waiting.get(job);
    assertThat(result).isInstanceOf(AdminResult.Done.class);
    return ((AdminResult.Done<T>) result).value();
  }
}
