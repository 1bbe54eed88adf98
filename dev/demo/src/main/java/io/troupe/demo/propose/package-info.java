/**
 * The commands {@code ./troupe raft propose} and {@code ./troupe paxos propose}: real nodes on a
 * {@link io.troupe.simulator.actors.Stage}, clients that propose values, and faults. The result is
 * a {@link io.troupe.demo.recording.Recording}. Start at {@link
 * io.troupe.demo.propose.RaftRecording}.
 */
@NullMarked
package io.troupe.demo.propose;

import org.jspecify.annotations.NullMarked;
