package io.troupe.s3.internal;

import java.time.Duration;
import java.util.Set;
import javax.xml.stream.XMLStreamException;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Makes Amazon's client, so that it follows the settings and nothing else on the machine. */
final class Clients {
  private static final Duration MAX_CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** Two uploads of one name at once, and an upload that was damaged on its way. */
  private static final Set<String> WORTH_REPEATING =
      Set.of("ConditionalRequestConflict", "BadDigest");

  private Clients() {}

  static S3Client create(S3Settings settings) {
    Duration timeout = settings.timeout();
    ClientOverrideConfiguration.Builder overrides =
        ClientOverrideConfiguration.builder()
            .apiCallAttemptTimeout(timeout)
            .retryStrategy(
                AwsRetryStrategy.standardRetryStrategy().toBuilder()
                    .maxAttempts(settings.maxAttempts())
                    .circuitBreakerEnabled(false)
                    .retryOnException(Clients::isWorthRepeating)
                    .build());
    S3ClientBuilder client =
        S3Client.builder()
            .region(Region.of(settings.region()))
            .defaultsMode(DefaultsMode.STANDARD)
            .forcePathStyle(settings.isPathStyle())
            // Many other servers know neither trailing checksums nor signed chunks. And the JDK
            // hides the answer of a server that refuses before it has the body.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(
                s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
            .httpClientBuilder(
                UrlConnectionHttpClient.builder()
                    .connectionTimeout(
                        timeout.compareTo(MAX_CONNECT_TIMEOUT) < 0 ? timeout : MAX_CONNECT_TIMEOUT)
                    .socketTimeout(timeout)
                    // The JVM's own settings of a proxy hold.
                    .proxyConfiguration(proxy ->
                        proxy.useEnvironmentVariablesValues(false).useSystemPropertyValues(false)));
    settings.endpoint().ifPresent(client::endpointOverride);
    if (settings.keys().isPresent()) {
      S3Settings.Keys keys = settings.keys().get();
      client.credentialsProvider(
          StaticCredentialsProvider.create(AwsBasicCredentials.create(keys.id(), keys.secret())));
      overrides.defaultProfileFile(ProfileFile.aggregator().build());
    } else {
      client.credentialsProvider(DefaultCredentialsProvider.builder().build());
    }
    return client.overrideConfiguration(overrides.build()).build();
  }

  /** A listing that was cut off shows only as XML without an end. */
  private static boolean isWorthRepeating(Throwable failure) {
    return failure instanceof S3Exception refusal
        ? WORTH_REPEATING.contains(Failures.codeOf(refusal))
        : failure.getCause() instanceof XMLStreamException;
  }
}
