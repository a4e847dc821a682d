/*
 * Makes every host look like the same machine to the server, and hides the host's usage counters.
 */
#include <dlfcn.h>
#include <linux/rseq.h>
#include <net/if_arp.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/personality.h>
#include <sys/prctl.h>

#include "calls.h"
#include "paths.h"
#include "piped.h"

/*
 * The kernel version that is reported to the server on every host. The preloaded library supports
 * the system calls of that version.
 */
#define KERNEL_RELEASE "5.11.0-quorate"
#define KERNEL_VERSION "#1 SMP"

#define MEMORY_BYTES (8UL << 30)

/* --------------------------------------------------------------------------------- processors */

/* The C library counts the processors in these files. A host without /sys has none of them. */
void show_one_processor(void) {
  static const char *const files[] = {"/sys/devices/system/cpu/online",
                                      "/sys/devices/system/cpu/possible"};
  static const char list[] = "0\n";
  long fd = must(KERNEL(creat, WORLD "/processors", 0644), "write to " WORLD);
  must(KERNEL(fchmod, fd, 0644), "write to " WORLD);
  must(KERNEL(write, fd, list, strlen(list)), "write to " WORLD);
  KERNEL(close, fd);
  for (size_t i = 0; i < COUNT(files); i++) {
    long result = KERNEL(mount, WORLD "/processors", files[i], NULL, MS_BIND);
    if (result != -ENOENT) must(result, "hide the machine's processors");
  }
}

/*
 * Unregisters rseq(2), through which the kernel would tell the thread its real processor's number.
 * glibc 2.35 and later register rseq for each thread. Unregistering needs the registered size,
 * which depends on the versions of glibc and Linux, so every possible size is tried.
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
  for (size_t i = 0; has(ANY_AFFINITY) && i < bytes; i++) {
    if (set[i]) return 0;
  }
  return bytes > 0 && set[0] & 1 ? 0 : -EINVAL;
}

long on_getcpu(unsigned *processor, unsigned *node) {
  if (processor) *processor = 0;
  if (node) *node = 0;
  return 0;
}

/* ----------------------------------------------------------------------------------- the kernel */

long on_uname(struct utsname *names) {
  long error = forward();
  if (error) return error;
  if (server->is_translated) strncpy(names->nodename, WORLD_HOST, sizeof names->nodename);
  if (!has(FIXED_MACHINE)) return 0;
  strncpy(names->release, KERNEL_RELEASE, sizeof names->release);
  strncpy(names->version, KERNEL_VERSION, sizeof names->version);
  strncpy(names->domainname, "(none)", sizeof names->domainname);
  return 0;
}

/*
 * Turns address randomization off. If that fails, the user gets only a warning, because few servers
 * depend on their memory addresses.
 */
void fix_addresses(void) {
  long persona = has(FIXED_ADDRESSES) ? PER_LINUX : KERNEL(personality, UINT_MAX);
  long result = persona < 0 ? persona : KERNEL(personality, persona | ADDR_NO_RANDOMIZE);
  if (result >= 0) return;
  say("addresses in memory stay random, because personality(ADDR_NO_RANDOMIZE) fails with %s; "
      "Docker allows that call with --security-opt seccomp=unconfined",
      strerrorname_np(-result));
}

long on_personality(unsigned persona) {
  long present = KERNEL(personality, UINT_MAX);
  if (!has(FIXED_ADDRESSES) || present < 0) return forward();
  return KERNEL(personality, persona | (present & ADDR_NO_RANDOMIZE));
}

static const char MEMORY[] =
    "MemTotal:        8388608 kB\n"
    "MemFree:         8388608 kB\n"
    "MemAvailable:    8388608 kB\n"
    "Buffers:               0 kB\n"
    "Cached:                0 kB\n"
    "Active:                0 kB\n"
    "Inactive:              0 kB\n"
    "SwapTotal:             0 kB\n"
    "SwapFree:              0 kB\n"
    "Shmem:                 0 kB\n"
    "Hugepagesize:       2048 kB\n";

/*
 * The fixed contents that the server reads from a file such as /proc/meminfo; null if the file has
 * no fixed contents.
 */
static const char *fixed_text(const char *path) {
  static const struct {
    const char *path, *text;
  } files[] = {
      {"/proc/version", "Linux version " KERNEL_RELEASE " " KERNEL_VERSION "\n"},
      {"/proc/sys/kernel/osrelease", KERNEL_RELEASE "\n"},
      {"/proc/sys/kernel/version", KERNEL_VERSION "\n"},
      {"/proc/sys/kernel/random/boot_id", "51756f72-6174-4500-8000-000000000000\n"},
      {"/proc/sys/net/core/somaxconn", "4096\n"},
      {"/proc/meminfo", MEMORY},
  };
  for (size_t i = 0; has(FIXED_MACHINE) && i < COUNT(files); i++) {
    if (strcmp(path, files[i].path) == 0) return files[i].text;
  }
  return NULL;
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
  if (!has(FIXED_MACHINE)) {
    note_counters();
  } else if (!error) {
    memset(figures, 0, sizeof *figures);
    figures->totalram = figures->freeram = MEMORY_BYTES;
    figures->procs = figures->mem_unit = 1;
  }
  if (!error) figures->uptime = server->now / SECOND;
  return error;
}

static const char *after_prefix(const char *text, const char *prefix) {
  return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

/* The name of a file in the calling process's folder of /proc; null for another path. */
static const char *own_file(const char *path) {
  char folder[32];
  format_text(folder, sizeof folder, "/proc/%d/", ME->process->id);
  const char *name = after_prefix(path, "/proc/self/");
  return name ? name : after_prefix(path, folder);
}

/*
 * The server must not see the files about control groups (cgroups). Java, Go and Node.js size their
 * heaps and thread pools by the limits in those files, which differ between hosts.
 */
bool is_of_control_groups(const char *path) {
  if (!has(FIXED_MACHINE)) return false;
  if (!below("/proc", path)) return below("/sys/fs/cgroup", path);
  const char *name = own_file(path);
  return name ? strcmp(name, "cgroup") == 0 : strcmp(path, "/proc/cgroups") == 0;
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
      format_text(line, sizeof line, "%d (%s) R %d %d %d", shown_id(ME->process->id), name,
                  shown_id(KERNEL(getppid)), shown_id(KERNEL(getpgid)), shown_id(KERNEL(getsid)));
  int threads = 0;
  EACH_THREAD (each) threads += each->process == ME->process;
  for (int field = FIRST_COUNTER; field <= FIELDS; field++) {
    length += format_text(line + length, sizeof line - length, " %d%s",
                          field == THREADS_FIELD ? threads : 0, field == FIELDS ? "\n" : "");
  }
  return open_text(line, flags);
}

static long open_uuid(int flags) {
  uint16_t words[8];
  char line[40];
  draw(words, sizeof words);
  format_text(line, sizeof line, "%04x%04x-%04x-4%03x-%04x-%04x%04x%04x\n", words[0], words[1],
              words[2], words[3] & 0xfff, (words[4] & 0x3fff) | 0x8000, words[5], words[6],
              words[7]);
  return open_text(line, flags);
}

/* Servers show their size in memory to clients, as Redis does in INFO. It differs between hosts. */
long open_counters(const char *path, int flags) {
  if (!after_prefix(path, "/proc/") && !after_prefix(path, "/sys/")) return -ENOENT;
  if (strcmp(path, "/proc/sys/kernel/random/uuid") == 0) return open_uuid(flags);
  const char *name = own_file(path);
  const char *text = fixed_text(path);
  if (text) return open_text(text, flags);
  if (name && has(FIXED_LIMITS) && strcmp(name, "limits") == 0)
    return open_text(limits_text(), flags);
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
