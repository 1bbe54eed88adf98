package io.troupe.s3.internal;

import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The bucket of a target, and what the keys of its objects begin with.
 *
 * @param prefix empty, or ends with a slash
 */
record Location(String bucket, String prefix) {
  private static final Pattern BUCKET = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{1,254}");

  /** No error repeats the URI, into which somebody may have put a key. */
  static Location of(URI target) throws IOException {
    String bucket = Objects.requireNonNullElse(target.getRawAuthority(), "");
    if (!BUCKET.matcher(bucket).matches()
        || target.getRawQuery() != null
        || target.getRawFragment() != null) {
      throw new IOException(
          "write the target as s3://bucket/prefix, without @, :, ? or #; the server and the keys"
              + " belong into the settings troupe.s3");
    }
    StringBuilder prefix = new StringBuilder();
    for (String part : Objects.requireNonNullElse(target.getPath(), "").split("/", -1)) {
      if (part.equals(".") || part.equals("..")) {
        throw new IOException("write the prefix in s3://" + bucket + " without . and ..");
      } else if (!part.isEmpty()) {
        prefix.append(part).append('/');
      }
    }
    return new Location(bucket, prefix.toString());
  }

  @Override
  public String toString() {
    return "s3://" + bucket + "/" + prefix;
  }
}
