package bank;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.ShardingAdmin;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Copies all accounts from the database that the bank has had, as {@code troupe copy --from} does.
 * The result names the accounts that were refused. A copy that fails can be repeated.
 */
public final class CopyEvents {
  private static final CopySource DATABASE =
      CopySource.empty().withJournal("jdbc-journal").withSnapshotStore("jdbc-snapshot-store");

  private CopyEvents() {}

  /** Reads all accounts, and writes what Troupe lacks. */
  public static CompletionStage<Copied> run(ActorSystem<?> system) {
    return ShardingAdmin.get(system).copyFrom(DATABASE, progress -> {}).thenApply(CopyEvents::done);
  }

  private static Copied done(AdminResult<Copied> result) {
    if (result instanceof AdminResult.Done<Copied> done) {
      return done.value();
    }
    throw new IllegalStateException("the copy is not done: " + result);
  }
}
