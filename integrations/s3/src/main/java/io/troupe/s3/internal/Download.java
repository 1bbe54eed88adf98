package io.troupe.s3.internal;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Reads an object range by range. A range is asked for again if its connection breaks, so that a
 * reader never takes an answer that was cut off for a damaged object.
 */
final class Download extends InputStream {
  private static final Pattern CONTENT_RANGE =
      Pattern.compile("bytes (\\d{1,18})-(\\d{1,18})/(\\d{1,18})");
  private static final int RANGE_NOT_SATISFIABLE = 416;

  /** Describes a failed request. */
  interface Explainer {
    IOException explain(RuntimeException failure);
  }

  private final S3Client client;
  private final GetObjectRequest.Builder request;
  private final int rangeBytes;
  private final Explainer failures;
  private byte[] range = new byte[0];
  private int inRange;
  private long fetched;
  private long total;

  private Download(
      S3Client client, GetObjectRequest.Builder request, int rangeBytes, Explainer failures) {
    this.client = client;
    this.request = request;
    this.rangeBytes = rangeBytes;
    this.failures = failures;
  }

  /** Reads the first range. Returns empty if there is no such object. */
  static Optional<InputStream> begin(
      S3Client client, GetObjectRequest.Builder request, int rangeBytes, Explainer failures)
      throws IOException {
    Download download = new Download(client, request, rangeBytes, failures);
    try {
      download.fetch();
    } catch (S3Exception e) {
      if (Failures.codeOf(e).equals("NoSuchKey")) {
        return Optional.empty();
      } else if (e.statusCode() != RANGE_NOT_SATISFIABLE) { // which an empty object causes
        throw failures.explain(e);
      }
    } catch (RuntimeException e) {
      throw failures.explain(e);
    }
    return Optional.of(download);
  }

  private void fetch() {
    request.range("bytes=" + fetched + "-" + (fetched + rangeBytes - 1));
    range = client.getObject(request.build(), this::receive);
    inRange = 0;
    fetched += range.length;
  }

  private byte[] receive(GetObjectResponse response, InputStream body) {
    Matcher sent = CONTENT_RANGE.matcher(Objects.requireNonNullElse(response.contentRange(), ""));
    boolean isRange = sent.matches();
    long first = isRange ? Long.parseLong(sent.group(1)) : 0;
    long length =
        isRange
            ? Long.parseLong(sent.group(2)) - first + 1
            : Objects.requireNonNullElse(response.contentLength(), -1L);
    if (first != fetched || length < (isRange ? 1 : 0) || length > rangeBytes) {
      throw SdkClientException.create("the server did not send the range that was asked for");
    }
    byte[] bytes;
    try {
      bytes = body.readNBytes((int) length);
    } catch (IOException e) {
      throw RetryableException.create("the answer was cut off", e);
    }
    if (bytes.length < length) {
      throw RetryableException.create("the answer was cut off");
    }
    total = isRange ? Long.parseLong(sent.group(3)) : length;
    request.ifMatch(response.eTag());
    return bytes;
  }

  @Override
  public int read() throws IOException {
    return hasMore() ? range[inRange++] & 0xff : -1;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, into.length);
    if (length == 0) {
      return 0;
    } else if (!hasMore()) {
      return -1;
    }
    int count = Math.min(length, range.length - inRange);
    System.arraycopy(range, inRange, into, offset, count);
    inRange += count;
    return count;
  }

  private boolean hasMore() throws IOException {
    if (inRange == range.length && fetched < total) {
      try {
        fetch();
      } catch (RuntimeException e) {
        throw failures.explain(e);
      }
    }
    return inRange < range.length;
  }
}
