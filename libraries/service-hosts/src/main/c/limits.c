/*
 * Resource limits (rlimits). Servers size their tables and stacks by these limits, which differ
 * between a shell, sudo and systemd. So the preloaded library reports the limits of the first
 * start on all hosts, and tracks each process's changes. The real limits in the kernel match the
 * reported ones as far as the machine allows.
 */
#include "calls.h"

#define NONE RLIM_INFINITY

static const struct resource {
  /* The name and the unit that /proc/PID/limits prints for a resource limit. */
  const char *name, *unit;
  struct rlimit first;
} RESOURCES[RLIM_NLIMITS] = {
    [RLIMIT_CPU] = {"cpu time", "seconds", {NONE, NONE}},
    [RLIMIT_FSIZE] = {"file size", "bytes", {NONE, NONE}},
    [RLIMIT_DATA] = {"data size", "bytes", {NONE, NONE}},
    [RLIMIT_STACK] = {"stack size", "bytes", {8 << 20, NONE}},
    [RLIMIT_CORE] = {"core file size", "bytes", {0, NONE}},
    [RLIMIT_RSS] = {"resident set", "bytes", {NONE, NONE}},
    [RLIMIT_NPROC] = {"processes", "processes", {1 << 15, 1 << 15}},
    [RLIMIT_NOFILE] = {"open files", "files", {1 << 14, 1 << 20}},
    [RLIMIT_MEMLOCK] = {"locked memory", "bytes", {8 << 20, 8 << 20}},
    [RLIMIT_AS] = {"address space", "bytes", {NONE, NONE}},
    [RLIMIT_LOCKS] = {"file locks", "locks", {NONE, NONE}},
    [RLIMIT_SIGPENDING] = {"pending signals", "signals", {1 << 15, 1 << 15}},
    [RLIMIT_MSGQUEUE] = {"msgqueue size", "bytes", {819200, 819200}},
    [RLIMIT_NICE] = {"nice priority", "", {0, 0}},
    [RLIMIT_RTPRIO] = {"realtime priority", "", {0, 0}},
    [RLIMIT_RTTIME] = {"realtime timeout", "us", {NONE, NONE}},
};

/*
 * Converts a resource limit that the server sees to the limit to set in the kernel. RLIMIT_AS is
 * raised by the size of the preloaded library's shared memory, so that this memory does not count
 * against the server.
 */
static rlim_t real_limit(unsigned resource, rlim_t shown) {
  return resource == RLIMIT_AS && shown < NONE - sizeof *server ? shown + sizeof *server : shown;
}

/*
 * Sets a process's resource limit in the kernel. The hard limit is raised only if the new soft
 * limit exceeds the hard limit and the calling process has the privilege.
 */
static long apply(pid_t id, unsigned resource, struct rlimit shown) {
  struct rlimit present;
  long error = KERNEL(prlimit64, id, resource, NULL, &present);
  if (error) return error;
  rlim_t soft = real_limit(resource, shown.rlim_cur);
  rlim_t hard = MIN(real_limit(resource, shown.rlim_max), present.rlim_max);
  struct rlimit raised = {soft, soft}, within = {MIN(soft, hard), hard};
  if (soft > hard && KERNEL(prlimit64, id, resource, &raised) == 0) return 0;
  return KERNEL(prlimit64, id, resource, &within);
}

/* Reads a number or "unlimited", and the comma after it. */
static rlim_t read_value(const char **text, unsigned base) {
  const char *end = strchrnul(*text, ',');
  rlim_t value = 0;
  bool is_number = end > *text && *text + strspn(*text, "0123456789") == end;
  bool is_unlimited = strncmp(*text, "unlimited", strlen("unlimited")) == 0;
  if (!is_number && !is_unlimited) give_up("$" LIMITS_VARIABLE " is no list of limits");
  for (const char *each = *text; each < end; each++) value = base * value + (*each - '0');
  *text = *end ? end + 1 : end;
  return is_number ? value : NONE;
}

static void take_given(struct rlimit limits[RLIM_NLIMITS], const char *given) {
  bool is_inherited = strcmp(given, "inherited") == 0;
  if (!is_inherited) KERNEL(umask, read_value(&given, 8));
  for (int i = 0; i < RLIM_NLIMITS; i++) {
    if (is_inherited) {
      must(KERNEL(getrlimit, i, &limits[i]), "read a limit");
    } else {
      limits[i].rlim_cur = read_value(&given, 10);
      limits[i].rlim_max = read_value(&given, 10);
    }
  }
  /* Containers allow a billion descriptors, and some servers would close each of them. */
  struct rlimit *files = &limits[RLIMIT_NOFILE];
  files->rlim_max = MIN(files->rlim_max, RESOURCES[RLIMIT_NOFILE].first.rlim_max);
  files->rlim_cur = MIN(files->rlim_cur, files->rlim_max);
}

/* Linux derives the layout of memory from the stack's limit, so that limit must hold exactly. */
static void set_stack_limit(rlim_t bytes) {
  struct rlimit stack;
  must(KERNEL(getrlimit, RLIMIT_STACK, &stack), "read the limit of the stack");
  stack.rlim_cur = bytes;
  stack.rlim_max = MAX(stack.rlim_max, stack.rlim_cur);
  must(KERNEL(setrlimit, RLIMIT_STACK, &stack), "give the server its stack (ulimit -Hs)");
}

/* Of the fixed limits, only those of descriptors and of the stack reach the kernel. */
void set_first_limits(const char *given) {
  struct rlimit *limits = ME->process->limits;
  if (given) {
    take_given(limits, given);
  } else {
    KERNEL(umask, S_IWGRP | S_IWOTH);
    for (int i = 0; i < RLIM_NLIMITS; i++) limits[i] = RESOURCES[i].first;
  }
  for (int i = 0; i < RLIM_NLIMITS; i++) {
    bool is_real = i == RLIMIT_NOFILE || (given && i != RLIMIT_STACK);
    if (is_real) must(apply(0, i, limits[i]), "set a limit");
  }
  set_stack_limit(limits[RLIMIT_STACK].rlim_cur);
}

void check_descriptor_limit(void) {
  struct rlimit real;
  if (!has(FIXED_LIMITS) || KERNEL(getrlimit, RLIMIT_NOFILE, &real) < 0) return;
  if (real.rlim_cur >= ME->process->limits[RLIMIT_NOFILE].rlim_cur) return;
  not_covered("more descriptors than this machine allows (ulimit -Hn)");
}

static const char *value_text(rlim_t value, char *text, size_t room) {
  format_text(text, room, "%lu", value);
  return value == NONE ? "unlimited" : text;
}

const char *limits_text(void) {
  static char text[80 * (RLIM_NLIMITS + 1)];
  size_t length = format_text(text, sizeof text, "%-25s %-20s %-20s %-10s\n", "Limit", "Soft Limit",
                              "Hard Limit", "Units");
  for (int i = 0; i < RLIM_NLIMITS; i++) {
    char soft[24], hard[24];
    struct rlimit limit = ME->process->limits[i];
    length += format_text(text + length, sizeof text - length, "Max %-21s %-20s %-20s %-10s\n",
                          RESOURCES[i].name, value_text(limit.rlim_cur, soft, sizeof soft),
                          value_text(limit.rlim_max, hard, sizeof hard), RESOURCES[i].unit);
  }
  return text;
}

long on_prlimit64(pid_t id, unsigned resource, const struct rlimit *wanted, struct rlimit *former) {
  struct process *process = id ? NULL : ME->process;
  EACH_THREAD (each) {
    if (id && each->id == id) process = each->process;
  }
  if (!has(FIXED_LIMITS) || !process || resource >= RLIM_NLIMITS) return forward();
  struct rlimit before = process->limits[resource];
  if (wanted) {
    /* Even root cannot raise RLIMIT_NOFILE above Linux's default of fs.nr_open. */
    rlim_t for_root = resource == RLIMIT_NOFILE ? RESOURCES[resource].first.rlim_max : NONE;
    if (wanted->rlim_cur > wanted->rlim_max) return -EINVAL;
    if (wanted->rlim_max > (KERNEL(geteuid) == 0 ? for_root : before.rlim_max)) return -EPERM;
    long error = apply(id, resource, *wanted);
    if (error) return error;
    process->limits[resource] = *wanted;
  }
  if (former) *former = before;
  return 0;
}

long on_getrlimit(unsigned resource, struct rlimit *limit) {
  return limit ? on_prlimit64(0, resource, NULL, limit) : forward();
}

long on_setrlimit(unsigned resource, const struct rlimit *limit) {
  return limit ? on_prlimit64(0, resource, limit, NULL) : forward();
}
