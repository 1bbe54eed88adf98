package io.troupe.sharding.internal.migration;

import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.internal.proto.migration.MigrationRequest;
import java.util.Set;
import java.util.TreeSet;

/** The exceptions that the operator allows one step. */
record StepOptions(MigrationRequest request) {
  static final StepOptions NONE = new StepOptions(MigrationRequest.getDefaultInstance());

  static StepOptions of(Set<Option> options, Set<String> leftWorkers) {
    return new StepOptions(
        MigrationRequest.newBuilder()
            .addAllOptions(options.stream().map(Option::name).sorted().toList())
            .addAllLeftWorkers(new TreeSet<>(leftWorkers))
            .build());
  }

  boolean has(Option option) {
    return request.getOptionsList().contains(option.name());
  }

  /**
   * Returns whether a worker, which is named PROJECTION/KEY, is left out by its name or its
   * projection's.
   */
  boolean names(String worker) {
    return request.getLeftWorkersList().stream().anyMatch(name -> isNameOf(name, worker));
  }

  static boolean isNameOf(String name, String worker) {
    return worker.equals(name) || worker.startsWith(name + "/");
  }

  /** Returns whether the step need not wait for a worker. */
  boolean leaves(String worker) {
    return has(Option.LEAVE_PROJECTIONS) || names(worker);
  }
}
