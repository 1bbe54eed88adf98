package io.troupe.sharding.internal.backup.format;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FreeNames;
import io.troupe.sharding.spi.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import troupe.shaded.tink.InsecureSecretKeyAccess;
import troupe.shaded.tink.KeyStatus;
import troupe.shaded.tink.KeysetHandle;
import troupe.shaded.tink.RegistryConfiguration;
import troupe.shaded.tink.StreamingAead;
import troupe.shaded.tink.TinkJsonProtoKeysetFormat;
import troupe.shaded.tink.streamingaead.PredefinedStreamingAeadParameters;
import troupe.shaded.tink.streamingaead.StreamingAeadConfig;
import troupe.shaded.tink.streamingaead.StreamingAeadParameters;

/**
 * The keys of backups: a keyset of Tink, as JSON. The primary key encrypts, and all enabled keys
 * decrypt. No error quotes the file's content. Static methods block. Thread-safe.
 */
public final class KeyFile {
  /** All keys have this type, so the size of a plaintext follows from that of its ciphertext. */
  private static final StreamingAeadParameters TYPE =
      PredefinedStreamingAeadParameters.AES256_GCM_HKDF_4KB;

  private static final int SEGMENT_BYTES = 4_096;
  private static final int HEADER_BYTES = 40;
  private static final int TAG_BYTES = 16;

  private static final int MAX_FILE_BYTES = 1 << 20;

  private final Path file;
  private final KeysetHandle keys;
  private final StreamingAead cipher;

  private KeyFile(Path file, KeysetHandle keys) throws GeneralSecurityException {
    this.file = file;
    this.keys = keys;
    this.cipher = keys.getPrimitive(RegistryConfiguration.get(), StreamingAead.class);
    if (!enabled().allMatch(entry -> entry.getKey().getParameters().equals(TYPE))) {
      throw new GeneralSecurityException("a key has another type");
    }
  }

  /** Reads and checks a file. */
  public static KeyFile read(Path file) throws IOException {
    String json;
    try (InputStream in = Files.newInputStream(file)) {
      json = SavedText.ofAscii(in.readNBytes(MAX_FILE_BYTES));
    } catch (IOException e) {
      throw failure("read", file, e);
    }
    try {
      StreamingAeadConfig.register();
      return new KeyFile(
          file,
          TinkJsonProtoKeysetFormat.parseKeyset(
              json, RegistryConfiguration.get(), InsecureSecretKeyAccess.get()));
    } catch (GeneralSecurityException | RuntimeException mayQuoteKeys) {
      throw new IOException(
          "the key file "
              + file
              + " is no JSON keyset with keys of the type AES256_GCM_HKDF_4KB: "
              + KeyFileFault.in(json)
              + ". Give an unchanged copy of a file that `troupe backup key create FILE` has made");
    }
  }

  /** Makes a file with one key, for its owner alone, and returns the key's id. Replaces no file. */
  public static long create(Path file) throws IOException {
    Path next = reserveNext(file);
    try {
      long id = write(KeysetHandle.newBuilder().addEntry(newKey().makePrimary()), next);
      if (!FreeNames.give(next, file)) {
        throw new IOException(
            file + " exists already: `troupe backup key add FILE` adds a key to a key file");
      }
      Directories.sync(Objects.requireNonNull(next.getParent()));
      return id;
    } finally {
      Files.deleteIfExists(next);
    }
  }

  /** Adds a new primary key to a file, and returns the key's id. */
  public static long rotate(Path file) throws IOException {
    return change(file, now -> KeysetHandle.newBuilder(now.keys).addEntry(newKey().makePrimary()));
  }

  /** Adds a key that encrypts nothing yet, and returns its id. */
  public static long add(Path file) throws IOException {
    return change(file, now -> KeysetHandle.newBuilder(now.keys).addEntry(newKey()));
  }

  /** Makes a key of a file its primary key. */
  public static void activate(Path file, long id) throws IOException {
    change(
        file,
        now -> {
          KeysetHandle.Builder next = KeysetHandle.newBuilder(now.keys);
          next.getAt(now.indexOf(id)).makePrimary();
          return next;
        });
  }

  /** Removes a key, unless it is the primary key, or a backup in one of the targets needs it. */
  public static void retire(Path file, long id, List<URI> targets) throws IOException {
    change(
        file,
        now -> {
          int index = now.indexOf(id);
          if (now.keys.getAt(index).isPrimary()) {
            throw new IOException(
                "key %s encrypts new backups: first activate another key".formatted(id));
          }
          for (URI target : targets) {
            KeyUse.requireNone(target, now.keys.getAt(index).getId());
          }
          return KeysetHandle.newBuilder(now.keys).deleteAt(index);
        });
  }

  private int indexOf(long id) throws IOException {
    List<Long> ids =
        IntStream.range(0, keys.size())
            .mapToObj(index -> Integer.toUnsignedLong(keys.getAt(index).getId()))
            .toList();
    if (!ids.contains(id)) {
      throw new IOException("%s has no key %s, but the keys %s".formatted(this, id, ids));
    }
    return ids.indexOf(id);
  }

  private static KeysetHandle.Builder.Entry newKey() {
    return KeysetHandle.generateEntryFromParameters(TYPE).withRandomId();
  }

  private interface Change {
    KeysetHandle.Builder of(KeyFile now) throws IOException;
  }

  /** Replaces a file at once or not at all, and returns the id of its last key. */
  private static long change(Path file, Change change) throws IOException {
    Path real = Files.exists(file) ? file.toRealPath() : file;
    Path next = reserveNext(real);
    long id;
    try {
      id = write(change.of(read(real)), next);
      copyOwnerAndMode(real, next);
      Files.move(next, real, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(next);
      throw e;
    }
    Directories.sync(Objects.requireNonNull(next.getParent()));
    return id;
  }

  /** The name is fixed, so of two changes at once one fails, and no key is lost. */
  private static Path reserveNext(Path file) throws IOException {
    Path next = file.toAbsolutePath().resolveSibling(file.getFileName() + ".new");
    FileAttribute<?> ownerOnly =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    try {
      return hasModes(file) ? Files.createFile(next, ownerOnly) : Files.createFile(next);
    } catch (IOException e) {
      throw failure("write", file, e);
    }
  }

  private static boolean hasModes(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private static void copyOwnerAndMode(Path from, Path to) throws IOException {
    if (hasModes(from)) {
      PosixFileAttributes before = Files.readAttributes(from, PosixFileAttributes.class);
      PosixFileAttributeView after = Files.getFileAttributeView(to, PosixFileAttributeView.class);
      after.setGroup(before.group());
      after.setPermissions(before.permissions());
      after.setOwner(before.owner());
    }
  }

  private static long write(KeysetHandle.Builder keys, Path file) throws IOException {
    try {
      StreamingAeadConfig.register();
      KeysetHandle all = keys.build();
      String json =
          TinkJsonProtoKeysetFormat.serializeKeyset(
              all, RegistryConfiguration.get(), InsecureSecretKeyAccess.get());
      Files.writeString(file, json, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      return Integer.toUnsignedLong(all.getAt(all.size() - 1).getId());
    } catch (GeneralSecurityException e) {
      throw new IOException("the keys cannot be written: " + e.getMessage(), e);
    }
  }

  private static IOException failure(String action, Path file, IOException cause) {
    String why =
        switch (cause) {
          case NoSuchFileException _ -> "there is no such file or directory";
          case AccessDeniedException _ -> "this process has no permission";
          case FileAlreadyExistsException other ->
              "another change is under way, or was interrupted: then delete " + other.getFile();
          default -> cause.getMessage();
        };
    return new IOException("cannot " + action + " the key file " + file + ": " + why, cause);
  }

  static long plaintextBytes(long ciphertextBytes) {
    long segments = (ciphertextBytes + SEGMENT_BYTES - 1) / SEGMENT_BYTES;
    return ciphertextBytes - HEADER_BYTES - segments * TAG_BYTES;
  }

  int primaryId() {
    return keys.getPrimary().getId();
  }

  boolean has(int id) {
    return enabled().anyMatch(entry -> entry.getId() == id);
  }

  private Stream<KeysetHandle.Entry> enabled() {
    return IntStream.range(0, keys.size())
        .mapToObj(keys::getAt)
        .filter(entry -> entry.getStatus().equals(KeyStatus.ENABLED));
  }

  StreamingAead cipher() {
    return cipher;
  }

  @Override
  public String toString() {
    return "the key file " + file;
  }
}
