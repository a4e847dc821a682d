/*
 * Starts a thread after rseq(2) was registered with 33 bytes, as glibc 2.41 does on Linux 7.0. Only
 * the resolver of an indirect function runs before the preloaded library, so it does that here.
 */
#include <pthread.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/syscall.h>

extern const ptrdiff_t __rseq_offset __attribute__((weak));

static long change_rseq(long bytes, long unregisters) {
  long result = SYS_rseq;
  char *area = (char *)__builtin_thread_pointer() + __rseq_offset;
  __asm__ volatile("mov $0x53053053, %%r10d; syscall"
                   : "+a"(result)
                   : "D"(area), "S"(bytes), "d"(unregisters)
                   : "rcx", "r10", "r11", "memory");
  return result;
}

static void *greet(void *text) {
  puts(text);
  return NULL;
}

static __typeof__(greet) *resolve(void) {
  if (&__rseq_offset && change_rseq(32, 1) == 0) {
    change_rseq(33, 0);
  }
  return greet;
}

static void *run(void *text) __attribute__((ifunc("resolve")));

int main(void) {
  pthread_t thread;
  return pthread_create(&thread, NULL, run, "a thread runs") || pthread_join(thread, NULL);
}
