package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.internal.proto.backup.ManifestOrBuilder;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The place of a backup in a target, from which the names of its objects follow. Backups are
 * counted, so their order does not depend on clocks.
 *
 * @param store when the store was founded, in milliseconds since 1970
 * @param chain counts the full backups of the store, from 1
 * @param number counts the backups of the chain, from 0
 */
record BackupId(long store, int chain, int number) implements Comparable<BackupId> {
  static final String CHECKPOINT_ENDING = ".checkpoint";

  private static final String CHAIN = "(0|[1-9]\\d{0,17})-([1-9]\\d{0,8})";
  private static final Pattern ID = Pattern.compile(CHAIN + "\\.(\\d{1,9})");
  private static final Pattern MANIFEST = Pattern.compile(CHAIN + "/(\\d{9})\\.manifest");
  private static final Pattern PIECE =
      Pattern.compile(CHAIN + "/(\\d{9})-([0-9a-f]{16})-\\d+\\.(?:piece|checkpoint)");
  private static final Comparator<BackupId> ORDER =
      Comparator.comparingLong(BackupId::store)
          .thenComparingInt(BackupId::chain)
          .thenComparingInt(BackupId::number);

  /** One try at a backup. */
  record Attempt(BackupId backup, String name) {
    /** Returns what the names of its pieces begin with. */
    String prefix() {
      return backup.prefixOfPieces() + name + "-";
    }

    String piece(long index) {
      return prefix() + index + ".piece";
    }

    String checkpoint(int number) {
      return prefix() + String.format(Locale.ROOT, "%09d", number) + CHECKPOINT_ENDING;
    }
  }

  static BackupId of(ManifestOrBuilder manifest) {
    return new BackupId(manifest.getStore(), manifest.getChain(), manifest.getNumber());
  }

  /** Parses what {@link #toString} returns. */
  static Optional<BackupId> parse(String id) {
    return match(ID, id).map(BackupId::in);
  }

  static Optional<BackupId> ofManifest(String object) {
    return match(MANIFEST, object).map(BackupId::in);
  }

  /** A checkpoint counts as a piece of its attempt. */
  static Optional<Attempt> ofPiece(String object) {
    return match(PIECE, object).map(found -> new Attempt(in(found), found.group(4)));
  }

  private static Optional<Matcher> match(Pattern pattern, String text) {
    return Optional.of(pattern.matcher(text)).filter(Matcher::matches);
  }

  private static BackupId in(Matcher found) {
    return new BackupId(
        Long.parseLong(found.group(1)),
        Integer.parseInt(found.group(2)),
        Integer.parseInt(found.group(3)));
  }

  /** Returns what the names of all objects of a store begin with. */
  static String prefixOf(long store) {
    return store + "-";
  }

  BackupId withNumber(int other) {
    return new BackupId(store, chain, other);
  }

  String chainName() {
    return prefixOf(store) + chain;
  }

  String manifest() {
    return stem() + ".manifest";
  }

  /** Returns what the names of the pieces of all attempts begin with. */
  String prefixOfPieces() {
    return stem() + "-";
  }

  private String stem() {
    return String.format(Locale.ROOT, "%s/%09d", chainName(), number);
  }

  @Override
  public int compareTo(BackupId other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return chainName() + "." + number;
  }
}
