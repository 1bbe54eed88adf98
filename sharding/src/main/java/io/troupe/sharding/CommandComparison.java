package io.troupe.sharding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.entity.comparison.CommandDigests;
import io.troupe.sharding.internal.entity.once.GivenKey;
import io.troupe.sharding.internal.proto.rows.CommandDigest;
import io.troupe.sharding.spi.DerivedKeys;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The way in which Troupe notices that a client has used one key for two different requests, and
 * fails the second with {@link KeyReusedException}. Whichever you choose, at most one command with
 * a key takes effect. If two asks with one key have chosen different ways, the second gets the
 * first reply. Immutable.
 */
public final class CommandComparison {
  private static final CommandComparison BY_FIELDS = new CommandComparison(null);
  private static final CommandComparison NONE =
      new CommandComparison(CommandDigest.getDefaultInstance());

  private final @Nullable CommandDigest digest;

  private CommandComparison(@Nullable CommandDigest digest) {
    this.digest = digest;
  }

  /**
   * Compares the classes of the commands and the values of their fields, also nested ones. This is
   * the default. Actor references, {@code Instant}s, transient and volatile fields, and fields that
   * a getter computes from other fields are left out. If a repeat reuses an object, a private field
   * that the object has filled by itself since the first ask makes no difference. If a release has
   * removed a class of the first command, or has changed its fields or its code, the second command
   * counts as a repeat.
   *
   * <p>Dates and some other objects are left out, too. The log names each {@link #fieldsLeftOut
   * such field} once for each class of commands. Prefer {@link #byFingerprint(String)}, which is
   * exact.
   */
  public static CommandComparison byFields() {
    return BY_FIELDS;
  }

  /**
   * Returns the fields of a command that {@link #byFields} leaves out, wholly or in part, such as
   * {@code shop.Book.day}. They are sorted, and actor references are not among them. For a test,
   * give each field a value: a null or an empty list is always compared.
   */
  public static List<String> fieldsLeftOut(Object command) {
    return CommandDigests.fieldsLeftOut(Objects.requireNonNull(command, "command"));
  }

  /**
   * Compares a fingerprint of yours, in all releases. Only a hash of it is stored.
   *
   * @param fingerprint what is the same in each repeat, such as the path and body of an HTTP
   *     request
   */
  public static CommandComparison byFingerprint(byte[] fingerprint) {
    Objects.requireNonNull(fingerprint, "fingerprint");
    return new CommandComparison(CommandDigests.ofFingerprint(fingerprint));
  }

  /** Does the same as {@link #byFingerprint(byte[])}, with the UTF-8 of a text. */
  public static CommandComparison byFingerprint(String fingerprint) {
    Objects.requireNonNull(fingerprint, "fingerprint");
    return byFingerprint(fingerprint.getBytes(UTF_8));
  }

  /** Compares nothing: every command with a used key gets the first reply. */
  public static CommandComparison none() {
    return NONE;
  }

  GivenKey with(String key) {
    return new GivenKey(
        Objects.requireNonNull(key, "key"),
        Optional.ofNullable(DerivedKeys.includes(key) ? NONE.digest : digest));
  }
}
