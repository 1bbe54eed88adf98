package io.troupe.s3.internal;

import io.troupe.sharding.spi.BackupTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** The objects under one prefix of a bucket. */
public final class S3Target implements BackupTarget {
  /** Other keys, such as those that consoles make for folders, are not listed. */
  private static final Pattern PART_OF_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]*");

  private static final int KEYS_IN_PAGE = 1_000;
  private static final int BYTES_IN_RANGE = 8 << 20;
  private static final int NOT_FOUND = 404;
  private static final int PRECONDITION_FAILED = 412;

  private final Location location;
  private final S3Client client;
  private final Failures failures;
  private final boolean hasConditionalWrites;
  private final @Nullable String encryption;
  private final @Nullable String kmsKeyId;
  private final int keysInPage;
  private final int bytesInRange;

  S3Target(Location location, S3Settings settings, int keysInPage, int bytesInRange) {
    this.location = location;
    this.client = Clients.create(settings);
    this.failures = new Failures(location, settings);
    this.hasConditionalWrites = settings.hasConditionalWrites();
    this.encryption = settings.encryption().map(S3Settings.Encryption::algorithm).orElse(null);
    this.kmsKeyId = settings.encryption().flatMap(S3Settings.Encryption::kmsKeyId).orElse(null);
    this.keysInPage = keysInPage;
    this.bytesInRange = bytesInRange;
  }

  /** Checks the URI and the settings, and sends no request. */
  public static BackupTarget open(URI target, Function<String, Optional<String>> ofNode)
      throws IOException {
    return new S3Target(
        Location.of(target),
        S3Settings.read(key -> SettingSources.find(key, ofNode)),
        KEYS_IN_PAGE,
        BYTES_IN_RANGE);
  }

  /**
   * The condition on the upload decides between two calls at once. The look before it protects
   * existing objects on a server that ignores conditions, or gets none.
   */
  @Override
  public boolean create(String name, byte[] content, int length) throws IOException {
    String key = keyOf(name);
    try {
      return !exists(key) && upload(key, content, length);
    } catch (RuntimeException e) {
      throw failures.of("write " + name + " to", e);
    }
  }

  private boolean upload(String key, byte[] content, int length) throws IOException {
    String digest = Md5Utils.md5AsBase64(new ByteArrayInputStream(content, 0, length));
    try {
      client.putObject(
          put ->
              put.bucket(location.bucket())
                  .key(key)
                  .ifNoneMatch(hasConditionalWrites ? "*" : null)
                  .serverSideEncryption(encryption)
                  .ssekmsKeyId(kmsKeyId)
                  .contentMD5(digest),
          RequestBody.fromContentProvider(
              () -> new ByteArrayInputStream(content, 0, length),
              length,
              "application/octet-stream"));
      return true;
    } catch (S3Exception e) {
      if (e.statusCode() == PRECONDITION_FAILED) {
        return false;
      }
      throw e;
    } catch (SdkClientException e) {
      if (exists(key)) { // a server that refuses may close the connection while the body is sent
        return false;
      }
      throw e;
    }
  }

  private boolean exists(String key) {
    try {
      client.headObject(head -> head.bucket(location.bucket()).key(key));
      return true;
    } catch (S3Exception e) {
      if (e.statusCode() == NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public Optional<InputStream> read(String name) throws IOException {
    return Download.begin(
        client,
        GetObjectRequest.builder().bucket(location.bucket()).key(keyOf(name)),
        bytesInRange,
        failure -> failures.of("read " + name + " in", failure));
  }

  @Override
  public List<Entry> list(String prefix) throws IOException {
    ListObjectsV2Request.Builder request =
        ListObjectsV2Request.builder()
            .bucket(location.bucket())
            .prefix(location.prefix() + prefix)
            .maxKeys(keysInPage);
    List<Entry> found = new ArrayList<>();
    Set<String> tokens = new HashSet<>();
    try {
      while (true) {
        ListObjectsV2Response page = client.listObjectsV2(request.build());
        for (S3Object object : page.contents()) {
          String name = object.key().substring(location.prefix().length());
          if (isName(name)) {
            found.add(new Entry(name, object.size(), object.lastModified()));
          }
        }
        String next = page.nextContinuationToken();
        if (page.isTruncated() == null) { // any page of a web server would be an empty bucket
          throw SdkClientException.create("the answer is no listing; check troupe.s3.endpoint");
        } else if (!page.isTruncated()) {
          return found;
        } else if (next == null || !tokens.add(next)) {
          throw SdkClientException.create("the server does not lead to the next page");
        }
        request.continuationToken(next);
      }
    } catch (RuntimeException e) {
      throw failures.of("list", e);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    String key = keyOf(name);
    try {
      client.deleteObject(delete -> delete.bucket(location.bucket()).key(key));
    } catch (RuntimeException e) {
      if (!(e instanceof S3Exception refusal && Failures.codeOf(refusal).equals("NoSuchKey"))) {
        throw failures.of("delete " + name + " in", e);
      }
    }
  }

  private String keyOf(String name) {
    if (!isName(name)) {
      throw new IllegalArgumentException("'" + name + "' cannot be the name of an object");
    }
    return location.prefix() + name;
  }

  private static boolean isName(String name) {
    return List.of(name.split("/", -1)).stream().allMatch(PART_OF_NAME.asMatchPredicate());
  }

  @Override
  public void close() {
    client.close();
  }

  @Override
  public String toString() {
    return location.toString();
  }
}
