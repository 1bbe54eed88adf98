import io.troupe.sharding.*;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Uses what needs no ActorSystem: the results of operations, and a target without backups. */
public final class Values extends Program {
  @Override
  void run(Path directory) throws Exception {
    for (AdminResult<Integer> result :
        List.<AdminResult<Integer>>of(
            new AdminResult.Done<>(1),
            new AdminResult.Refused<>("no"),
            new AdminResult.Unknown<>("perhaps"))) {
      String text =
          result.match(
              done -> "done " + done.value(),
              refused -> "refused " + refused.message(),
              unknown -> "unknown " + unknown.message());
      see("result", text);
    }
    Backup increment = new Backup("chain", 2, Instant.EPOCH, Instant.EPOCH, 3, 10, 100);
    see("backup", increment.id(), increment.isFull(), increment.records());
    HealthAnswer answer = HealthAnswer.unless(List.of("behind"));
    see("health", answer.isYes(), answer.reasons(), new HealthAnswer(true, List.of()).isYes());
    Progress progress = new Progress("reading", 1, 2);
    see("progress", progress.step(), progress.done(), progress.total());
    var target = Files.createDirectory(directory.resolve("target")).toUri();
    see("empty target", Backups.list(target, why -> {}), Backups.incomplete(target));
  }
}
