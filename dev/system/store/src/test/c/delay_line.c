/*
 * A cable with a delay, for kernels without netem: delay_line DEVICE DEVICE MILLISECONDS
 *
 * Creates two TAP devices, prints a line, and passes each frame from one device to the other after
 * the delay. It ends with its standard input, and the devices end with it.
 */
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

enum { FRAME_BYTES_MAX = 1600, FRAMES_MAX = 4096 };

struct frame {
  long long due_micros;
  int to;
  ssize_t length;
  char bytes[FRAME_BYTES_MAX];
};

/* All frames have the same delay, so one queue keeps both directions in order. */
static struct frame frames[FRAMES_MAX];
static unsigned long first, next;

static long long now_micros(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000000LL + now.tv_nsec / 1000;
}

static int create_tap(const char *name) {
  struct ifreq request = {.ifr_flags = IFF_TAP | IFF_NO_PI};
  strncpy(request.ifr_name, name, IFNAMSIZ - 1);
  int tap = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  if (tap < 0 || ioctl(tap, TUNSETIFF, &request) < 0) {
    perror(name);
    exit(1);
  }
  return tap;
}

static void take(int from, int to, long long delay_micros) {
  while (next - first < FRAMES_MAX) {
    struct frame *frame = &frames[next % FRAMES_MAX];
    frame->length = read(from, frame->bytes, FRAME_BYTES_MAX);
    if (frame->length <= 0) return;
    frame->to = to;
    frame->due_micros = now_micros() + delay_micros;
    next++;
  }
}

/* Passes on what is due. Returns the milliseconds until the next frame is due, or -1. */
static int pass_on(void) {
  for (; first < next; first++) {
    struct frame *frame = &frames[first % FRAMES_MAX];
    long long micros = frame->due_micros - now_micros();
    if (micros > 0) return (int)((micros + 999) / 1000);
    /* A device that is down loses the frame. */
    if (write(frame->to, frame->bytes, frame->length) < 0) continue;
  }
  return -1;
}

int main(int count, char **arguments) {
  if (count != 4) {
    fputs("usage: delay_line DEVICE DEVICE MILLISECONDS\n", stderr);
    return 2;
  }
  int one = create_tap(arguments[1]), other = create_tap(arguments[2]);
  long long delay_micros = atoll(arguments[3]) * 1000;
  puts("ready");
  fflush(stdout);
  for (;;) {
    int timeout = pass_on();
    struct pollfd ends[] = {{STDIN_FILENO, POLLIN, 0}, {one, POLLIN, 0}, {other, POLLIN, 0}};
    poll(ends, next - first < FRAMES_MAX ? 3 : 1, timeout);
    if (ends[0].revents || ((ends[1].revents | ends[2].revents) & POLLERR)) return 0;
    if (ends[1].revents) take(one, other, delay_micros);
    if (ends[2].revents) take(other, one, delay_micros);
  }
}
