package io.troupe.app.http;

import io.troupe.app.bank.Bank;
import io.troupe.app.bank.Receipt;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.sharding.CommandFailedException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;

/**
 * {@code /accounts/{account}}: a balance, its history, and what changes it. Deposits and transfers
 * carry an id in their path, so that a client that got no answer can send the same again.
 */
final class AccountResource {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");
  private static final Pattern AMOUNT = Pattern.compile("[1-9][0-9]{0,11}");
  private static final Pattern SECONDS = Pattern.compile("[1-9][0-9]{0,5}");

  private final Bank bank;

  AccountResource(Bank bank) {
    this.bank = bank;
  }

  CompletionStage<HttpResponse> balance(String account) {
    return answer(bank.balance(name("account", account)), Json::ok);
  }

  CompletionStage<HttpResponse> history(String account) {
    return answer(
        bank.history(name("account", account)),
        events -> Json.ok(events.stream().map(EventView::of).toList()));
  }

  /**
   * 204, or 409 if the id was used for something else.
   *
   * @throws IllegalArgumentException if a name or the amount is missing or makes no sense
   */
  CompletionStage<HttpResponse> deposit(String account, String id, Query query) {
    return answer(
        bank.deposit(name("account", account), name("id", id), amount(query)),
        receipt -> response(receipt, 204));
  }

  /**
   * 204 when the money has arrived; with {@code after}, 202 when it has left. 409 if there is not
   * enough, or the id was used for something else.
   *
   * @throws IllegalArgumentException if a name, the amount or the delay is missing or makes no
   *     sense
   */
  CompletionStage<HttpResponse> transfer(String account, String id, Query query) {
    String from = name("account", account);
    String key = name("id", id);
    String to = name("to", query.getOrElse("to", ""));
    long amount = amount(query);
    if (query.get("after").isEmpty()) {
      return answer(bank.transfer(from, key, to, amount), receipt -> response(receipt, 204));
    }
    return answer(
        bank.transferLater(from, key, to, amount, seconds(query)),
        receipt -> response(receipt, 202));
  }

  private static HttpResponse response(Receipt receipt, int statusIfDone) {
    return receipt.isDone()
        ? HttpResponse.create().withStatus(statusIfDone)
        : new Problem(409, "Refused", "Nothing was done: " + receipt.refusal()).toResponse();
  }

  private static <T> CompletionStage<HttpResponse> answer(
      CompletionStage<T> asked, Function<T, HttpResponse> response) {
    return asked.handle((answer, failure) ->
        failure == null ? response.apply(answer) : problem(failure).toResponse());
  }

  private static Problem problem(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof CommandFailedException
        ? new Problem(503, "Not handled", "Nothing was done: " + cause.getMessage() + ".")
        : new Problem(
            504,
            "No answer",
            "The account did not answer in time. Send the same request again, to any node: a"
                + " request with an id is carried out only once.");
  }

  private static String name(String what, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          what + " = \"" + name + "\": use 1 to 64 letters, digits, dots, dashes or underscores.");
    }
    return name;
  }

  private static long amount(Query query) {
    String amount = query.getOrElse("amount", "");
    if (!AMOUNT.matcher(amount).matches()) {
      throw new IllegalArgumentException(
          "amount = \"" + amount + "\": add ?amount=10, a whole number with up to 12 digits.");
    }
    return Long.parseLong(amount);
  }

  private static long seconds(Query query) {
    String after = query.getOrElse("after", "");
    if (!SECONDS.matcher(after).matches()) {
      throw new IllegalArgumentException(
          "after = \"" + after + "\": give a number of seconds from 1 to 999999, or leave it out.");
    }
    return Long.parseLong(after);
  }
}
