package io.troupe.simulator.actors;

import io.troupe.simulator.Recipe;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulationResult;
import io.troupe.simulator.hunt.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The simulations with real actors. */
public enum ActorSimulations implements Simulation {
  GROUP,
  OWN_DISKS,
  OLD_COPIES,
  ENTITIES,
  READERS,
  LATE_TYPES,
  REPLICA_CHANGES,
  BACKUPS,
  BACKUP_CHAINS,
  STORE,
  STORE_BACKUPS,
  CONNECTIONS,
  TRANSFERS,
  PROJECTIONS,
  VIEWS,
  MENDS,
  CALLS,
  REPAIRS,
  STOPS,
  LEAVES,
  REPLICA_FAULTS;

  @Override
  public Recipe recipe(long seed) {
    return switch (this) {
      case GROUP, OWN_DISKS, OLD_COPIES, STORE, CONNECTIONS, REPAIRS, STOPS -> Recipe.of(seed);
      default -> Recipe.of(seed, EntityScenario.HORIZON_MILLIS);
    };
  }

  @Override
  public SimulationResult run(Recipe recipe, Optional<Appendable> trace) {
    return world(recipe, trace).run();
  }

  private ActorWorld<?> world(Recipe recipe, Optional<Appendable> trace) {
    long seed = recipe.seed();
    return switch (this) {
      case GROUP -> new ActorSimulation(ActorScenario.draw(recipe), trace);
      case OWN_DISKS ->
          new ActorSimulation(ActorScenario.draw(recipe).onOwnDisks(), trace).atNewestLevel();
      case OLD_COPIES -> new OldCopySimulation(recipe, trace);
      case ENTITIES -> new EntitySimulation(EntityScenario.draw(recipe), trace);
      case READERS -> new EntitySimulation(EntityScenario.draw(recipe), trace).withReaders();
      case LATE_TYPES ->
          new EntitySimulation(EntityScenario.draw(recipe), trace).withApplicationFaults();
      case REPLICA_CHANGES -> {
        ActorWorld<?> world =
            new EntitySimulation(EntityScenario.draw(recipe, 5), trace).withReplicaChanges();
        yield seed % 4 == 0 ? world.withBackups() : world;
      }
      case BACKUPS -> ENTITIES.world(recipe, trace).withBackups();
      case BACKUP_CHAINS -> ENTITIES.world(recipe, trace).withScheduledBackups();
      case STORE -> new StoreSimulation(StoreScenario.draw(recipe), trace);
      case STORE_BACKUPS -> STORE.world(recipe, trace).withBackups();
      case CONNECTIONS -> new StoreSimulation(StoreScenario.drawWithHabitsOfTcp(recipe), trace);
      case TRANSFERS -> new TransferSimulation(TransferScenario.draw(seed), trace);
      case PROJECTIONS -> new TransferSimulation(TransferScenario.drawWithProjections(seed), trace);
      case VIEWS -> new ViewSimulation(TransferScenario.draw(seed), trace);
      case MENDS -> new MendSimulation(TransferScenario.draw(seed), trace);
      case CALLS -> new CallSimulation(TransferScenario.draw(seed), trace);
      case REPAIRS -> new RepairSimulation(new RepairScenario(recipe), trace);
      case STOPS -> new StopSimulation(recipe, trace);
      case LEAVES -> LeaveTest.leavingAtRandom(seed, trace);
      case REPLICA_FAULTS -> ReplicaCountTest.interruptedAtRandom(seed, trace);
    };
  }

  @Override
  public List<String> missing(Set<String> happened) {
    return Simulation.missing(cases(), happened);
  }

  private Stream<?> cases() {
    return switch (this) {
      case ENTITIES -> Stream.of(Sometimes.ABSENT_NODE_REPLACED, Sometimes.WIPED_NODE_REPLACED);
      case READERS -> Readers.CASES.stream();
      case REPLICA_CHANGES -> Stream.of(EntitySimulation.RAISED, EntitySimulation.LOWERED);
      case BACKUP_CHAINS -> Stream.of(BackupCase.values());
      case BACKUPS -> BACKUP_CHAINS.cases().filter(it -> it != BackupCase.CHAINS_OVERLAPPED);
      // Few outages are crashes, and those seldom meet a backup.
      case STORE_BACKUPS ->
          BACKUPS.cases().filter(it -> it != BackupCase.BACKUP_ENDED_WITH_ITS_NODE);
      case STORE -> Stream.of(StoreCase.values());
      case CONNECTIONS -> Stream.of("PacketsDropped", "ConnectionsForgotten", "Moved");
      case TRANSFERS -> Stream.of(TransferCase.values());
      case PROJECTIONS -> Stream.of(ProjectionCase.values());
      case VIEWS -> Stream.of(ViewSimulation.Case.values());
      case MENDS -> Stream.of(MendSimulation.Case.values());
      case CALLS -> Stream.of(CallCase.values());
      case REPAIRS -> Stream.of(RepairCase.values());
      case STOPS -> Stream.of(StopSimulation.YES, StopSimulation.NO);
      case OLD_COPIES -> Stream.of(OldCopySimulation.Case.values());
      case GROUP, OWN_DISKS, LATE_TYPES, LEAVES, REPLICA_FAULTS -> Stream.empty();
    };
  }

  @Override
  public int enoughRuns() {
    return switch (this) {
      case ENTITIES -> 1_000;
      case STORE, TRANSFERS, REPAIRS -> 300;
      default -> 100;
    };
  }
}
