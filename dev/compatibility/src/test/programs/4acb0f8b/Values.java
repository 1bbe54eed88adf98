import io.troupe.sharding.AskFailure;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DeliveryName;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.ViewKey;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.util.UUID;

/** Uses what needs no ActorSystem: kinds of call, their policies and failures, and view keys. */
public final class Values extends Program {
  @Override
  void run(Path directory) {
    DurableCall<String, Integer> call = DurableCall.of("charge", String.class, int.class);
    see("call", call.name(), call.requestClass(), call.resultClass());
    seeRefusal("name", () -> DurableCall.of("no spaces", String.class, Void.class));

    CallPolicy usual = CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofMinutes(10));
    see("pauses", usual.firstPause(), usual.longestPause());
    see("defaults", usual.giveUpAfter(), usual.timeout(), usual.atOnce());
    CallPolicy own = usual.giveUpAfter(Duration.ofDays(1)).timeout(Duration.ofSeconds(5)).atOnce(4);
    see("limits", own.giveUpAfter(), own.timeout(), own.atOnce());
    seeRefusal("at once", () -> usual.atOnce(0));

    see("final", new DurableCall.FinalFailure("declined").effect());
    see("retry", new DurableCall.RetryAfter(Duration.ofMinutes(2), "busy").pause());
    see("failure", new DurableCall.Failure(AskFailure.Effect.UNKNOWN, "late", "k").key());
    seeRefusal("delivery", () -> new DeliveryName("Notes|anna", 0));

    ViewKey key = ViewKey.of(true, new UUID(1, 2), LocalDate.of(2030, 1, 31), DayOfWeek.MONDAY);
    see("key", key.flag(0), key.uuid(1), key.date(2), key.constant(3, DayOfWeek.class));
  }
}
