package io.troupe.management.internal.routes;

import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.sharding.spi.AuditHash;
import io.troupe.sharding.spi.AuditTrail;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;

/** Computes the digests of the audit trail, so that its keys need not leave the nodes. */
public final class AuditRoute {
  private AuditRoute() {}

  public static void addTo(Router router, ActorSystem<?> system, Store store, DataReads reads) {
    // Takes `{hashes[]}`, each the first 16 hex digits of the SHA-256 of an id. Answers `{store?[],
    // node?[]}`: their digests in the audit trail, under each key that this node has. See
    // docs/operate/security.md.
    router.postToRead(
        "/troupe/audit/digests",
        call -> {
          List<String> hashes = Body.of(call, "hashes").texts("hashes");
          if (!hashes.stream().allMatch(hash -> hash.matches(AuditHash.FORM))) {
            throw Problem.badRequest("A hash is 16 hex digits in lower case.").raised();
          }
          if (!store.isAbsent()) {
            store.placed(); // only then does the node know the key of the store
          }
          return reads.run(
              "The key of the audit trail",
              DataReads.NO_SHARD,
              () -> CompletableFuture.completedStage(hashes),
              all -> Json.ok(AuditTrail.digests(system, all)));
        });
  }
}
