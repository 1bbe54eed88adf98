package io.troupe.sharding.internal.admin.doctor;

import io.troupe.sharding.ring.Finding;
import java.util.ArrayList;
import java.util.List;

/**
 * The results of some checks, while they are collected.
 *
 * @param unchecked the checks that could not look, each under the code that it would report
 */
public record Results(List<Finding> findings, List<Finding> unchecked) {

  public Results() {
    this(new ArrayList<>(), new ArrayList<>());
  }
}
