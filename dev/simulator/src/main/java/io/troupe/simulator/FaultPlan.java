package io.troupe.simulator;

import java.util.List;

/**
 * Everything that goes wrong in a run, as data. A plan can be printed and repeated, and is still a
 * plan without any one of its faults.
 */
public record FaultPlan(
    NetworkProfile network, Schedule schedule, DiskProfile disk, List<Timed> faults) {

  /** A fault and when it strikes, in virtual time. */
  public record Timed(long atNanos, Fault fault) {
    /** Returns whether a node comes back without what its disk held. */
    boolean isForgetful() {
      return fault instanceof DiskFault.WipedDisk
          || fault instanceof DiskFault.OldCopy
          || fault instanceof DiskFault.LostWrite;
    }

    @Override
    public String toString() {
      return atNanos / 1_000_000 + " ms: " + fault;
    }
  }

  public FaultPlan {
    faults = List.copyOf(faults);
  }

  /** Returns a plan in which nothing goes wrong. */
  public static FaultPlan calm() {
    return new FaultPlan(
        NetworkProfile.RELIABLE, new Schedule.AtRandom(), DiskProfile.FAST, List.of());
  }

  /** Plans every fault in {@code world} that strikes before {@code endNanos}. */
  public void strike(FaultyWorld world, long endNanos) {
    for (Timed timed : faults) {
      if (timed.atNanos < endNanos) {
        world
            .time()
            .after(
                timed.atNanos,
                () -> {
                  world.struckBy(timed.fault);
                  timed.fault.strike(world);
                });
      }
    }
  }

  /** Returns this plan without one kind of fault. */
  public FaultPlan without(Class<? extends Fault> kind) {
    List<Timed> kept = faults.stream().filter(timed -> !kind.isInstance(timed.fault)).toList();
    return new FaultPlan(network, schedule, disk, kept);
  }

  /** Returns whether all clocks go on, nearly at the same speed. */
  public boolean keepsClocks() {
    return faults.stream()
        .noneMatch(timed ->
            timed.fault instanceof ClockFault.Jump || timed.fault instanceof ClockFault.Freeze);
  }

  /** Returns how many times a node comes back without what its disk held. */
  public long disksThatForget() {
    return faults.stream().filter(Timed::isForgetful).count();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    text.append(network).append('\n').append(schedule).append('\n').append(disk);
    faults.forEach(fault -> text.append('\n').append(fault));
    return text.toString();
  }
}
