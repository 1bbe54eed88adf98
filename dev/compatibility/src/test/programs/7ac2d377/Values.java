import io.troupe.sharding.AlreadyHandledException;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.Backups;
import io.troupe.sharding.CommandFailedException;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.Mend;
import io.troupe.sharding.View;
import io.troupe.testkit.cluster.ApplicationRelease;
import io.troupe.testkit.multijvm.JvmSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/** Uses what needs no ActorSystem: meanings of failures, mends, keys of backups and versions. */
public final class Values extends Program {
  @Override
  void run(Path directory) throws Exception {
    for (Throwable failure :
        List.of(
            new KeyReusedException("other"),
            new CompletionException(new CommandFailedException("threw")),
            new AlreadyHandledException("before", true),
            new TimeoutException())) {
      AskFailure meaning = AskFailure.of(failure);
      see(failure.getClass().getSimpleName(), meaning.effect(), meaning.repeat());
    }
    seeRefusal("event", () -> Mend.toEvent("Notes", -1));
    Mend.Change change = new Mend.Change("anna", "v1", "ab", "a", List.of());
    see("plan", new Mend.Plan(List.of(change), Map.of(), Map.of("ben", "erased")).versions());
    Path keys = directory.resolve("keys.json");
    see("rotated", Backups.createKeyFile(keys) != Backups.rotateKey(keys));
    see("version", View.of("lengths", Integer.class).withVersion(2).version());
    seeRefusal("release", () -> ApplicationRelease.of("Notes", "start", directory.resolve("none")));
    see(
        "environment",
        JvmSpec.of("node", Values.class, directory.resolve("log"))
            .withEnvironment(Map.of("ZONE", "a"))
            .environment());
  }
}
