package io.troupe.simulator.group;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.DiskProfile;
import io.troupe.simulator.Seed;
import io.troupe.simulator.ShellBug;
import io.troupe.simulator.Trace;
import io.troupe.simulator.VirtualTime;
import java.util.Set;

/**
 * Holds what all nodes of a run share.
 *
 * @param disk how long their disks take
 * @param shellBugs bugs that are planted in what surrounds the replicas
 */
public record World(
    Seed seed,
    DiskProfile disk,
    Set<ShellBug> shellBugs,
    VirtualTime time,
    Trace trace,
    Coverage coverage) {}
