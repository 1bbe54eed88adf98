package io.troupe.demo.trial;

import io.troupe.demo.trial.Reply.Compared;
import io.troupe.demo.trial.Reply.Deleted;
import io.troupe.demo.trial.Reply.Found;
import io.troupe.demo.trial.Reply.Stored;
import io.troupe.demo.trial.Request.CompareAndSet;
import io.troupe.demo.trial.Request.Get;
import io.troupe.demo.trial.Request.Put;
import io.troupe.testkit.linearizability.Model;
import io.troupe.testkit.linearizability.OperationOutcome;
import io.troupe.testkit.linearizability.Step;
import java.util.Optional;

/** The store as one process would be it: for each key a value, or none. */
final class StoreModel implements Model<Optional<String>, Request, Reply> {
  @Override
  public Optional<String> initial() {
    return Optional.empty();
  }

  @Override
  public Step<Optional<String>, Reply> apply(Optional<String> value, Request request) {
    return switch (request) {
      case Get _ -> new Step<>(value, new Found(value));
      case Put put -> new Step<>(Optional.of(put.value()), new Stored(value.isEmpty()));
      case CompareAndSet compare -> {
        boolean equal = value.equals(compare.expected());
        yield new Step<>(equal ? Optional.of(compare.value()) : value, new Compared(equal));
      }
      case Request.Delete _ -> new Step<>(Optional.empty(), new Deleted(value.isPresent()));
    };
  }

  @Override
  public Object partition(Request request) {
    return request.key();
  }

  @Override
  public boolean isObserver(Request request, OperationOutcome<Reply> outcome) {
    return request instanceof Get
        || outcome
            .output()
            .filter(reply -> reply.equals(new Compared(false)) || reply.equals(new Deleted(false)))
            .isPresent();
  }
}
