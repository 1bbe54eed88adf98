package io.troupe.actors.internal.common;

import com.typesafe.config.Config;

/**
 * The journal that holds the events of an actor.
 *
 * @param id of the plugin
 * @param config configuration beyond that of the ActorSystem, e.g. for a directory
 */
public record JournalPlugin(String id, Config config) {}
