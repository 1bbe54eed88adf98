package io.troupe.sharding.internal.admin;

import io.troupe.persistence.Printable;
import io.troupe.sharding.DeliveryName;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.ReadDeliveries;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Refuses to give calls up if their entities could get no failure, so that they would wait on. */
record FailureCheck(ActorSystem<?> system, Shards shards) {
  /** Reads one entity after the other, and fails with a {@link Refusal}. */
  CompletionStage<?> require(List<DeliveryName> names) {
    Map<String, Set<Long>> byEntity = new TreeMap<>();
    names.forEach(
        it -> byEntity.computeIfAbsent(it.persistenceId(), id -> new HashSet<>()).add(it.number()));
    CompletionStage<Boolean> checked = CompletableFuture.completedStage(true);
    for (Map.Entry<String, Set<Long>> entity : byEntity.entrySet()) {
      checked = checked.thenCompose(any -> check(entity.getKey(), entity.getValue()));
    }
    return checked;
  }

  private CompletionStage<Boolean> check(String id, Set<Long> numbers) {
    Steps steps = Steps.of(system);
    ReadDeliveries.Builder query = ReadDeliveries.newBuilder().setPersistenceId(id);
    return steps.repeat(() ->
        shards
            .of(id)
            .readRows(Query.newBuilder().setDeliveries(query))
            .thenCompose(reply ->
                steps.blocking(() -> {
                  for (Delivery delivery : reply.getDeliveries().getDeliveriesList()) {
                    query.setAfter(delivery.getId());
                    if (numbers.remove(delivery.getId().getNumber()) && CallRows.isOpen(delivery)) {
                      check(delivery);
                    }
                  }
                  return !numbers.isEmpty() && !reply.getDeliveries().getIsEnd();
                })));
  }

  private void check(Delivery call) {
    Optional<String> why = Regions.get(system).whyNoFailure(call);
    if (why.isPresent()) {
      throw new Refusal(
          ("no call is failed, as %s could get no failure of its call %d: %s. Deploy a release that"
                  + " takes this call, or delete it with `troupe deliveries drop TYPE ID NUMBER`")
              .formatted(
                  Printable.of(call.getId().getPersistenceId()),
                  call.getId().getNumber(),
                  Printable.of(why.get())));
    }
  }
}
