/*
 * Lets User-Mode Linux 6.12 run on a CPU with AMX. It keeps 2696 bytes of each process's extended registers, but
 * Linux sets them only from a buffer of the full size. The rest is AMX state, which no process in the lab uses.
 */
#define _GNU_SOURCE
#include <cpuid.h>
#include <dlfcn.h>
#include <elf.h>
#include <stdint.h>
#include <string.h>
#include <sys/types.h>
#include <sys/uio.h>

/* <sys/ptrace.h> declares the function with variable arguments. */
#include <linux/ptrace.h>

static long (*real_ptrace)(int, pid_t, void *, void *);
static size_t full_size;

/* The caller has one thread, and its stacks are too small for this. */
static char padded[32768];

__attribute__((constructor)) static void initialize(void) {
  unsigned a, size, c, d;
  real_ptrace = dlsym(RTLD_NEXT, "ptrace");
  if (__get_cpuid_count(0xd, 0, &a, &size, &c, &d) && size <= sizeof padded) full_size = size;
}

long ptrace(int request, pid_t pid, void *address, void *data) {
  const struct iovec *given = data;
  if (request != PTRACE_SETREGSET || (uintptr_t)address != NT_X86_XSTATE || given->iov_len >= full_size)
    return real_ptrace(request, pid, address, data);
  memcpy(padded, given->iov_base, given->iov_len);
  return real_ptrace(request, pid, address, &(struct iovec){padded, full_size});
}
