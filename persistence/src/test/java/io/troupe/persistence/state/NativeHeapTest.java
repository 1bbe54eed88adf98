package io.troupe.persistence.state;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class NativeHeapTest {
  private static final int PAGE_BYTES = 4 << 10;
  private static final int BLOCK_BYTES = 32 << 10;
  private static final int BLOCKS = 1_000;

  /** The C library does not return a freed block by itself if its neighbours are in use. */
  @Test
  void freed_blocks_go_back_to_the_system_when_much_data_has_passed() {
    List<Long> freed = new ArrayList<>();
    try (Arena kept = Arena.ofConfined()) {
      try (Arena cache = Arena.ofConfined()) {
        for (int block = 0; block < BLOCKS; block++) {
          freed.add(cache.allocate(BLOCK_BYTES).address() + BLOCK_BYTES / 2);
          var _ = kept.allocate(BLOCK_BYTES);
        }
        assertThat(freed).allMatch(NativeHeapTest::isResident);
      }

      NativeHeap.notePassed((long) BLOCKS * BLOCK_BYTES);

      long began = System.nanoTime();
      while (freed.stream().filter(NativeHeapTest::isResident).count() >= BLOCKS / 2) {
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(1));
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  /** The kernel has eight bytes for each page, whose highest bit says that it is in memory. */
  private static boolean isResident(long address) {
    try (FileChannel pages = FileChannel.open(Path.of("/proc/self/pagemap"))) {
      ByteBuffer entry = ByteBuffer.allocate(Long.BYTES).order(LITTLE_ENDIAN);
      pages.read(entry, address / PAGE_BYTES * Long.BYTES);
      return entry.getLong(0) < 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
