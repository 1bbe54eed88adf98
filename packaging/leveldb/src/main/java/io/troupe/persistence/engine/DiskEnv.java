package io.troupe.persistence.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.iq80.leveldb.Logger;
import org.iq80.leveldb.env.DbLock;
import org.iq80.leveldb.env.Env;
import org.iq80.leveldb.env.File;
import org.iq80.leveldb.env.NoOpLogger;
import org.iq80.leveldb.env.RandomInputFile;
import org.iq80.leveldb.env.SequentialFile;
import org.iq80.leveldb.env.WritableFile;
import org.iq80.leveldb.fileenv.EnvImpl;
import org.iq80.leveldb.fileenv.JavaFile;
import org.iq80.leveldb.util.Slice;

/**
 * Reads and writes the files of the Java engine. The port's own ways do not fit: it maps files into
 * memory, where a full disk is no {@link IOException}, or else does not notice a partial write, and
 * fails a read when the reader is interrupted.
 */
final class DiskEnv implements Env {
  private static final int TABLE_BUFFER_BYTES = 64 << 10;

  private final Env standard = EnvImpl.createEnv();

  @Override
  public long nowMicros() {
    return standard.nowMicros();
  }

  @Override
  public File toFile(String name) {
    return new DiskFile(Path.of(name));
  }

  @Override
  public File createTempDir(String prefix) {
    return toFile(standard.createTempDir(prefix).getPath());
  }

  @Override
  public SequentialFile newSequentialFile(File file) throws IOException {
    return standard.newSequentialFile(standardFile(file));
  }

  @Override
  public RandomInputFile newRandomAccessFile(File file) throws IOException {
    return new Input(DiskFile.pathOf(file));
  }

  @Override
  public WritableFile newWritableFile(File file) throws IOException {
    return new Output(DiskFile.pathOf(file));
  }

  @Override
  public WritableFile newAppendableFile(File file) {
    throw new UnsupportedOperationException("LevelDB must not reuse a log file: " + file);
  }

  /** Writes the file {@code CURRENT}, whose content is the name of the manifest. */
  @Override
  public void writeStringToFileSync(File file, String content) throws IOException {
    try (WritableFile output = newWritableFile(file)) {
      output.append(new Slice(DiskFile.withAsciiDigits(content).getBytes(UTF_8)));
      output.force();
    }
  }

  @Override
  public String readFileToString(File file) throws IOException {
    return Files.readString(DiskFile.pathOf(file));
  }

  @Override
  public Logger newLogger(File file) {
    return new NoOpLogger();
  }

  @Override
  public DbLock tryLock(File file) throws IOException {
    return standard.tryLock(standardFile(file));
  }

  private static File standardFile(File file) {
    return JavaFile.fromFile(DiskFile.pathOf(file).toFile());
  }

  private static final class Input implements RandomInputFile {
    private final long size;
    private final RandomAccessFile file;

    Input(Path path) throws IOException {
      this.size = Files.size(path);
      this.file = new RandomAccessFile(path.toFile(), "r");
    }

    @Override
    public long size() {
      return size;
    }

    /** A damaged footer can ask for any length, so that is checked before memory is taken. */
    @Override
    public synchronized ByteBuffer read(long offset, int length) throws IOException {
      if (offset < 0 || length < 0 || length > size - offset) {
        throw new EOFException(length + " bytes at " + offset + " are outside of the table");
      }
      byte[] bytes = new byte[length];
      file.seek(offset);
      file.readFully(bytes);
      return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public synchronized void close() throws IOException {
      file.close();
    }
  }

  /** Only tables are buffered: what was written to a log must outlive the process. */
  private static final class Output implements WritableFile {
    private final FileOutputStream file;
    private final OutputStream out;

    Output(Path path) throws IOException {
      this.file = new FileOutputStream(path.toFile());
      boolean isTable = path.toString().endsWith(".sst");
      this.out = isTable ? new BufferedOutputStream(file, TABLE_BUFFER_BYTES) : file;
    }

    @Override
    public void append(Slice data) throws IOException {
      out.write(data.getRawArray(), data.getRawOffset(), data.length());
    }

    /** The port does not close a table that it could not sync, and never writes to it again. */
    @Override
    public void force() throws IOException {
      try {
        out.flush();
        file.getChannel().force(false);
      } catch (IOException e) {
        file.close();
        throw e;
      }
    }

    @Override
    public void close() throws IOException {
      out.close();
    }
  }
}
