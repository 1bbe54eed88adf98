package io.troupe.simulator.actors;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The advice of health to an operator, known by its words. */
enum Advice {
  WAIT("can serve the shards \\[(.*?)] without a recovery"),
  START_NODES("the shards \\[(.*?)] need nodes that are away"),
  RECOVER("the shards \\[(.*?)] have lost the disks of a majority"),
  RESTORE("no node has a whole state of the shards \\[(.*?)]"),
  START_TYPES("the nodes \\[([^]]*)] lack entity types that get messages"),
  START_TYPES_ON_LEADER("node (\\S+) leads shards but has not started the entity types"),
  REPLACE_AGAIN("replaced within a day.*run `troupe nodes replace (.*?)`"),
  REPLACE("run `troupe nodes replace (.*?)`");

  private final Pattern words;

  Advice(String words) {
    this.words = Pattern.compile(words);
  }

  /** Returns the shards or nodes for which these problems give this advice. */
  List<String> in(List<String> problems) {
    return problems.stream()
        .flatMap(line -> words.matcher(line).results())
        .flatMap(found -> Stream.of(found.group(1).split(", ")))
        .distinct()
        .toList();
  }

  /** Returns the shards for which these problems give this advice. */
  List<Integer> shardsIn(List<String> problems) {
    return in(problems).stream().map(Integer::valueOf).toList();
  }
}
