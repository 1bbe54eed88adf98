package io.troupe.sharding.conformance;

/** The size of the cluster on which a case runs, and whether other entities write meanwhile. */
enum Variant {
  ONE_IDLE(1, false),
  ONE_BUSY(1, true),
  THREE_IDLE(3, false),
  THREE_BUSY(3, true);

  final int nodes;
  final boolean isBusy;

  Variant(int nodes, boolean isBusy) {
    this.nodes = nodes;
    this.isBusy = isBusy;
  }
}
