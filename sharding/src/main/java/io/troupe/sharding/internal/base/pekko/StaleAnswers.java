package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.scaladsl.StashBuffer;
import org.apache.pekko.persistence.typed.internal.BehaviorSetup;
import org.apache.pekko.persistence.typed.internal.InternalProtocol;
import scala.runtime.BoxedUnit;

/**
 * Removes the plugins' answers to an earlier incarnation from the stash of a typed persistent
 * behavior. Pekko ignores them during a recovery, but stashes those that come before the permit, as
 * in a backoff. It later stops unstashing at such an answer. The commands behind the answer would
 * then wait until a new command has overtaken them, and the actor would not obey its stop signal.
 */
final class StaleAnswers {
  /** Matches the names of Pekko's messages. A command is in a message of another name. */
  private static final Pattern ANSWER =
      Pattern.compile("[$]((Journal|Snapshotter)Response|(Get|Upsert|Delete)(Success|Failure))");

  private StaleAnswers() {}

  /** Throws if this version of Pekko does not fit. */
  static void check() {
    PekkoFeature.expect(
        isAnswer(InternalProtocol.JournalResponse.class)
            && isAnswer(InternalProtocol.SnapshotterResponse.class)
            && !isAnswer(InternalProtocol.IncomingCommand.class),
        "the answers in a stash cannot be told from commands");
  }

  private static boolean isAnswer(Class<?> message) {
    return ANSWER.matcher(message.getName()).find();
  }

  /**
   * Call it on the actor's thread, when the actor is about to take its permit.
   *
   * @param interceptor Pekko's own, which has the behavior's settings
   */
  static void remove(Object interceptor) {
    CapturedValues.of(interceptor, BehaviorSetup.class)
        .ifPresent(it -> removeFrom(it.stashState().internalStashBuffer()));
    CapturedValues.of(
            interceptor, org.apache.pekko.persistence.typed.state.internal.BehaviorSetup.class)
        .ifPresent(it -> removeFrom(it.stashState().internalStashBuffer()));
  }

  private static <T> void removeFrom(StashBuffer<T> stash) {
    List<T> messages = new ArrayList<>();
    stash.foreach(message -> {
      messages.add(message);
      return BoxedUnit.UNIT;
    });
    if (messages.removeIf(it -> isAnswer(it.getClass()))) {
      stash.clear();
      messages.forEach(stash::stash);
    }
  }
}
