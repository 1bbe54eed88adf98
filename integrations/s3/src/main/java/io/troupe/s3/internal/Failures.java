package io.troupe.s3.internal;

import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Says why a request has failed, and what to do. Of the server's answer only the status and the
 * code are shown, and no cause is attached, since a server may repeat the request in its text.
 */
final class Failures {
  private static final int MAX_CAUSES = 10;

  private final Location location;
  private final S3Settings settings;

  Failures(Location location, S3Settings settings) {
    this.location = location;
    this.settings = settings;
  }

  /** Returns a code such as {@code NoSuchKey}; empty if the answer had none. */
  static String codeOf(S3Exception refusal) {
    return Optional.ofNullable(refusal.awsErrorDetails())
        .map(AwsErrorDetails::errorCode)
        .filter(code -> code.matches("[A-Za-z0-9.]{1,64}"))
        .orElse("");
  }

  /**
   * @param action such as "write NAME to"
   */
  IOException of(String action, RuntimeException failure) {
    String server = settings.endpoint().map(Object::toString).orElse("Amazon S3");
    String why =
        failure instanceof S3Exception refusal
            ? (server + " answered " + refusal.statusCode() + " " + codeOf(refusal)).strip()
                + advice(refusal)
            : "the request to " + server + " failed: " + withoutKeys(reason(failure));
    String message = "cannot " + action + " " + location + ": " + why;
    return mayPass(failure)
        ? new BackupTarget.UnavailableException(message)
        : new IOException(message);
  }

  private static boolean mayPass(RuntimeException failure) {
    if (!(failure instanceof S3Exception refusal)) {
      return failure instanceof SdkClientException;
    }
    int status = refusal.statusCode();
    return (status >= 500 && status != 501)
        || status == 408
        || status == 429
        || codeOf(refusal).equals("RequestTimeout");
  }

  private String advice(S3Exception refusal) {
    String code = codeOf(refusal);
    if (code.equals("NoSuchBucket")) {
      return "; create the bucket";
    } else if (code.equals("RequestTimeTooSkewed")) {
      return "; set this machine's clock";
    } else if (refusal.statusCode() / 100 == 3 || code.equals("AuthorizationHeaderMalformed")) {
      return "; check troupe.s3.region and troupe.s3.endpoint";
    } else if (refusal.statusCode() == 401 || refusal.statusCode() == 403) {
      return "; check troupe.s3.access-key-id and secret-access-key, and that they may list,"
          + " read, write and delete there. If the bucket demands encryption, check"
          + " troupe.s3.server-side-encryption and kms-key-id";
    } else if (refusal.statusCode() == 501) {
      return settings.hasConditionalWrites()
          ? "; if the server does not know If-None-Match, set troupe.s3.conditional-writes = off"
          : "; the server lacks a part of the API of S3";
    }
    return refusal.statusCode() >= 500 ? "; see whether the server is well and has space" : "";
  }

  private static String reason(Throwable failure) {
    if (failure instanceof ApiCallAttemptTimeoutException) {
      return "it had no answer within troupe.s3.timeout-seconds";
    }
    Throwable root = failure;
    for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
      root = root.getCause();
    }
    return root.getClass().getSimpleName() + ": " + root.getMessage();
  }

  private String withoutKeys(String text) {
    return settings
        .keys()
        .map(keys -> text.replace(keys.secret(), "(hidden)").replace(keys.id(), "(hidden)"))
        .orElse(text);
  }
}
