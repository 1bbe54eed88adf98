package io.troupe.demo.trial;

import java.net.URI;

/**
 * One transfer of a trial.
 *
 * @param id that no other transfer of the trial has
 * @param delaySeconds for which a durable timer holds the money; 0 for no timer
 */
record MoneyTransfer(String id, String from, String to, long amount, int delaySeconds) {
  /** Returns the URL to put it to, at a node. */
  URI at(URI node) {
    String after = delaySeconds == 0 ? "" : "&after=" + delaySeconds;
    return node.resolve(
        "accounts/" + from + "/transfers/" + id + "?to=" + to + "&amount=" + amount + after);
  }
}
