package io.troupe.actors.spi;

import java.time.Duration;
import java.util.Optional;

/**
 * The snapshot transfers, of states on disk, that a node is receiving.
 *
 * @param waiting the replicas whose turn has not come
 * @param bytesLeft of all those transfers; 0 while no size is known. A byte counts half once it has
 *     arrived, until it is installed. A transfer that has not begun is taken to have the mean size
 * @param timeLeft at the speed so far; empty until something has arrived
 */
public record CopyProgress(
    int underWay, int waiting, long bytesLeft, Optional<Duration> timeLeft) {}
