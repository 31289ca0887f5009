/*
 * A preloaded library that lets QEMU read the clock without a system call. Other programs are not affected.
 *
 * System calls are slow on User-Mode Linux, and four in five of QEMU's calls read the clock. This library extrapolates
 * from the CPU's time stamp counter for a few milliseconds. The result is never ahead of the kernel's clock.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <stdatomic.h>
#include <stdint.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>
#include <x86intrin.h>

#define SECOND 1000000000LL
#define MAX_EXTRAPOLATION (SECOND / 200)

static double nanos_per_tick; /* zero in other programs */
static uint64_t first_tick;
static _Atomic int64_t offsets[2], expiries[2]; /* for CLOCK_REALTIME and CLOCK_MONOTONIC */

static int64_t kernel_time(clockid_t clock) {
  struct timespec now;
  syscall(SYS_clock_gettime, clock, &now);
  return now.tv_sec * SECOND + now.tv_nsec;
}

static int64_t elapsed(void) { return (__rdtsc() - first_tick) * nanos_per_tick; }

/* A delay can only lower a measured rate, so the highest one is the best. */
__attribute__((constructor)) static void calibrate(void) {
  if (strcmp(program_invocation_short_name, "qemu-system-x86_64") != 0) return;
  for (int attempt = 0; attempt < 3; attempt++) {
    first_tick = __rdtsc();
    int64_t start = kernel_time(CLOCK_MONOTONIC);
    usleep(50000);
    double nanos = kernel_time(CLOCK_MONOTONIC) - start;
    double rate = nanos / (__rdtsc() - first_tick);
    if (rate > nanos_per_tick) nanos_per_tick = rate;
  }
}

int clock_gettime(clockid_t clock, struct timespec *result) {
  if (nanos_per_tick == 0 || (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC))
    return syscall(SYS_clock_gettime, clock, result);
  if (elapsed() >= expiries[clock]) {
    int64_t offset = kernel_time(clock), old = offsets[clock];
    offset -= elapsed();
    while (offset > old && !atomic_compare_exchange_weak(&offsets[clock], &old, offset)) continue;
    expiries[clock] = elapsed() + MAX_EXTRAPOLATION;
  }
  int64_t now = offsets[clock] + elapsed();
  *result = (struct timespec){now / SECOND, now % SECOND};
  return 0;
}

int gettimeofday(struct timeval *result, void *zone) {
  if (nanos_per_tick == 0 || zone) return syscall(SYS_gettimeofday, result, zone);
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  TIMESPEC_TO_TIMEVAL(result, &now);
  return 0;
}
