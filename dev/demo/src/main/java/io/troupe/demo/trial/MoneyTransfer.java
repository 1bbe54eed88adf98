package io.troupe.demo.trial;

import java.net.URI;

/**
 * One transfer of a trial.
 *
 * @param id that no other transfer of the trial has
 */
record MoneyTransfer(String id, String from, String to, long amount) {
  /** Returns the URL to put it to, at a node. */
  URI at(URI node) {
    return node.resolve(
        "accounts/" + from + "/transfers/" + id + "?to=" + to + "&amount=" + amount);
  }
}
