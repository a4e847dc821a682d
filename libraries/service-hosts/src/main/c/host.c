/* What the server sees of its host: one processor, one hardware address, and no counters. */
#include <dlfcn.h>
#include <linux/rseq.h>
#include <net/if_arp.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>

#include "calls.h"
#include "piped.h"

/* --------------------------------------------------------------------------------- processors */

/* The C library counts the processors in these files. A host without /sys has none of them. */
void show_one_processor(void) {
  static const char list[] = "0\n";
  long fd = must(KERNEL(creat, WORLD "/processors", 0644), "write to " WORLD);
  KERNEL(fchmod, fd, 0644);
  must(KERNEL(write, fd, list, strlen(list)), "write to " WORLD);
  KERNEL(close, fd);
  KERNEL(mount, WORLD "/processors", "/sys/devices/system/cpu/online", NULL, MS_BIND);
  KERNEL(mount, WORLD "/processors", "/sys/devices/system/cpu/possible", NULL, MS_BIND);
}

/*
 * With glibc 2.35 and later, the kernel writes the processor's number into each thread's memory,
 * for rseq(2). The kernel stops only if it is told the size that glibc has registered. That size
 * depends on the versions of both, so each size is tried.
 */
void hide_processor_number(void) {
  enum { BYTES_MIN = 32, BYTES_MAX = 4096, UNREGISTER = 1, SIGNATURE = 0x53053053 };
  const ptrdiff_t *offset = dlsym(RTLD_DEFAULT, "__rseq_offset");
  if (!offset) return;
  const struct rseq *area = (struct rseq *)((char *)__builtin_thread_pointer() + *offset);
  bool is_registered = (int32_t)area->cpu_id >= 0;
  long result = is_registered ? -EINVAL : 0;
  for (int bytes = BYTES_MIN; result == -EINVAL && bytes <= BYTES_MAX; bytes++) {
    result = KERNEL(rseq, area, bytes, UNREGISTER, SIGNATURE);
  }
  must(result, "turn rseq off (set GLIBC_TUNABLES=glibc.pthread.rseq=0)");
}

static bool exists(pid_t thread) {
  return thread >= 0 && KERNEL(sched_getscheduler, thread) != -ESRCH;
}

long on_sched_getaffinity(pid_t id, size_t bytes, void *set) {
  const uint64_t first_only = 1;
  if (bytes == 0 || bytes % sizeof first_only) return -EINVAL;
  if (!exists(id)) return -ESRCH;
  if (!set) return -EFAULT;
  memcpy(set, &first_only, sizeof first_only);
  return sizeof first_only;
}

long on_sched_setaffinity(pid_t id, size_t bytes, const uint8_t *set) {
  if (!exists(id)) return -ESRCH;
  if (!set) return -EFAULT;
  return bytes > 0 && set[0] & 1 ? 0 : -EINVAL;
}

long on_getcpu(unsigned *processor, unsigned *node) {
  if (processor) *processor = 0;
  if (node) *node = 0;
  return 0;
}

/* --------------------------------------------------------------------------------- interfaces */

/* UUIDs of version 1 contain a hardware address, so all hosts show one made of the service's. */
long show_hardware_address(struct ifreq *interface) {
  static const char local[] = {0x02, 'Q'};
  long error = forward();
  if (error || interface->ifr_hwaddr.sa_family != ARPHRD_ETHER) return error;
  memcpy(interface->ifr_hwaddr.sa_data, local, sizeof local);
  memcpy(interface->ifr_hwaddr.sa_data + sizeof local, &server->service, sizeof server->service);
  return 0;
}

/* ----------------------------------------------------------------------------------- counters */

/* Nearly every program reads something of its host when it starts, so only later reads are a sign.
 */
static void note_counters(void) {
  if (!server->is_starting) server->signs |= COUNTERS;
}

long on_sysinfo(struct sysinfo *figures) {
  long error = forward();
  if (!error) figures->uptime = server->now / SECOND;
  note_counters();
  return error;
}

static const char *after_prefix(const char *text, const char *prefix) {
  return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

/* The name of a file in the calling process's folder of /proc; null for another path. */
static const char *own_file(const char *path) {
  char folder[32];
  snprintf(folder, sizeof folder, "/proc/%d/", ME->process->id);
  const char *name = after_prefix(path, "/proc/self/");
  return name ? name : after_prefix(path, folder);
}

static long open_text(const char *text, int flags) {
  long fd = KERNEL(memfd_create, "counters", flags & O_CLOEXEC ? MFD_CLOEXEC : 0);
  if (fd >= 0) must(KERNEL(pwrite64, fd, text, strlen(text)), "write a file in memory");
  return fd;
}

static long open_stat(int flags) {
  enum { FIRST_COUNTER = 7, THREADS_FIELD = 20, FIELDS = 52 };
  char name[16] = "";
  char line[200];
  KERNEL(prctl, PR_GET_NAME, name);
  size_t length =
      snprintf(line, sizeof line, "%d (%s) R %d %d %d", shown_id(ME->process->id), name,
               shown_id(KERNEL(getppid)), shown_id(KERNEL(getpgid)), shown_id(KERNEL(getsid)));
  int threads = 0;
  EACH_THREAD (each) threads += each->process == ME->process;
  for (int field = FIRST_COUNTER; field <= FIELDS; field++) {
    length += snprintf(line + length, sizeof line - length, " %d%s",
                       field == THREADS_FIELD ? threads : 0, field == FIELDS ? "\n" : "");
  }
  return open_text(line, flags);
}

static long open_uuid(int flags) {
  uint16_t words[8];
  char line[40];
  draw(words, sizeof words);
  snprintf(line, sizeof line, "%04x%04x-%04x-4%03x-%04x-%04x%04x%04x\n", words[0], words[1],
           words[2], words[3] & 0xfff, (words[4] & 0x3fff) | 0x8000, words[5], words[6], words[7]);
  return open_text(line, flags);
}

/* Servers show their size in memory to clients, as Redis does in INFO. It differs between hosts. */
long open_counters(const char *path, int flags) {
  if (!after_prefix(path, "/proc/") && !after_prefix(path, "/sys/")) return -ENOENT;
  if (strcmp(path, "/proc/sys/kernel/random/uuid") == 0) return open_uuid(flags);
  const char *name = own_file(path);
  if (name && strcmp(name, "stat") == 0) return open_stat(flags);
  if (name && strcmp(name, "statm") == 0) return open_text("0 0 0 0 0 0 0\n", flags);
  if (name && after_prefix(name, "smaps")) return open_text("", flags);
  note_counters();
  return -ENOENT;
}

/* jemalloc's figures depend on the length of the host's name, and Redis shows them in INFO. */
OVERRIDE(int, mallctl, const char *name, void *former, size_t *length, void *value,
         size_t value_length) {
  static int (*next)(const char *, void *, size_t *, void *, size_t);
  if (!next) next = dlsym(RTLD_NEXT, "mallctl");
  if (!next) return ENOENT;
  int error = next(name, former, length, value, value_length);
  if (!error && server && former && after_prefix(name, "stats.")) memset(former, 0, *length);
  return error;
}
