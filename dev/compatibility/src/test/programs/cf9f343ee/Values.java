import io.troupe.protocols.NodeId;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.CommandComparison;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.ExportedTables;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Date;
import java.util.List;

/** Uses what needs no ActorSystem: the limits and groups of calls, findings, and lists of mends. */
public final class Values extends Program {
  private record Booking(String guest, Date day) {}

  @Override
  void run(Path directory) {
    CallPolicy usual = CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofMinutes(10));
    see("defaults", usual.perSecond(), usual.maxAttempts(), usual.timeout(), usual.atOnce());
    CallPolicy own = usual.perSecond(0.5).maxAttempts(8);
    see("limits", own.perSecond(), own.maxAttempts());
    seeRefusal("rate", () -> usual.perSecond(0));
    seeRefusal("attempts", () -> usual.maxAttempts(0));

    DurableCall<String, Void> hook = DurableCall.of("hook", String.class, Void.class);
    see("no group", hook.grouping());
    see("group", hook.groupedBy(String::strip).grouping().orElseThrow().apply(" acme "));
    see("status", DurableCall.ofStatus("reserve", String.class, String.class).resultClass());

    Finding down =
        new Finding(
            "node-down", Finding.Severity.WARNING, List.of(new NodeId("n3")), "down", "start it");
    see("finding", down.code(), down.severity(), down.nodes(), down.line(), down.manual());
    see("severities", List.of(Finding.Severity.values()));
    Health health =
        new Health(
            down.nodes(),
            List.of(),
            List.of(1),
            true,
            null,
            List.of(),
            List.of(),
            List.of(),
            List.of(down));
    see("health", health.problems(), health.findings().size());

    see("left out", CommandComparison.fieldsLeftOut(new Booking("anna", new Date(0))).size());
    seeRefusal("taken back", () -> Mend.toEvent("Notes", 9).withTakenBack("3,6-7"));
    seeRefusal("no list", () -> Mend.toEvent("Notes", 9).withTakenBack("some"));
    see("tables", new ExportedTables(3, 2, 1, List.of()).gaps());
  }
}
