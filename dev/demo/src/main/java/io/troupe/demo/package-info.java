/**
 * The commands of {@code ./troupe} that show Troupe at work. {@code trial} starts real nodes and
 * kills them. {@code propose} shows Raft and Paxos message by message, and {@code ring} where keys
 * live.
 */
@NullMarked
package io.troupe.demo;

import org.jspecify.annotations.NullMarked;
