package io.troupe.sharding.internal.entity.views;

import java.util.List;

/**
 * The result of a search.
 *
 * @param beginnings the typed text, as the ids or keys spell it
 * @param isComplete false if a limit has ended the search for spellings or for preferred entities
 */
public record Matches<T>(List<T> items, List<String> beginnings, boolean isComplete) {}
