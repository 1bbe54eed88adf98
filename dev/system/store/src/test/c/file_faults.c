/*
 * Breaks the calls by which a process reads, writes and syncs the files below $FAULTY_DIRECTORY.
 * A fault lasts while the directory $FAULT_CONTROL has a file of its name. A call that meets a
 * fault creates the file "met" there. FileFaults.java compiles this library, and preloads it.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static int meets(const char *fault, int file) {
  const char *control = getenv("FAULT_CONTROL");
  const char *directory = getenv("FAULTY_DIRECTORY");
  char name[PATH_MAX];
  char path[PATH_MAX];
  snprintf(name, sizeof name, "%s/%s", control, fault);
  if (access(name, F_OK) != 0) {
    return 0;
  }
  snprintf(name, sizeof name, "/proc/self/fd/%d", file);
  ssize_t length = strlen(directory);
  if (readlink(name, path, sizeof path) < length || memcmp(path, directory, length) != 0) {
    return 0;
  }
  snprintf(name, sizeof name, "%s/met", control);
  close(creat(name, 0600));
  return 1;
}

static int fail(int error) {
  errno = error;
  return -1;
}

static int sync_by(long call, int file) {
  while (meets("HANGING_SYNC", file)) {
    usleep(10000);
  }
  return meets("FAILING_SYNC", file) ? fail(EIO) : syscall(call, file);
}

int fsync(int file) {
  return sync_by(SYS_fsync, file);
}

int fdatasync(int file) {
  return sync_by(SYS_fdatasync, file);
}

ssize_t write(int file, const void *bytes, size_t count) {
  return meets("NO_SPACE", file) ? fail(ENOSPC) : syscall(SYS_write, file, bytes, count);
}

ssize_t pread(int file, void *bytes, size_t count, off_t at) {
  return meets("FAILING_READ", file) ? fail(EIO) : syscall(SYS_pread64, file, bytes, count, at);
}

ssize_t pread64(int file, void *bytes, size_t count, off64_t at) {
  return pread(file, bytes, count, at);
}
