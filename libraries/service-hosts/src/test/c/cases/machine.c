/* What a server learns of its machine. */

#include <dirent.h>
#include <dlfcn.h>
#include <sched.h>
#include <sys/personality.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include "cases.h"

CASE(host_name) {
  struct utsname names;
  SHOW(uname(&names));
  TEXT(names.sysname);
  TEXT(names.machine);
  TEXT(names.nodename);
  char name[99] = "";
  HOLDS(gethostname(name, sizeof name) == 0 && strcmp(name, names.nodename) == 0);
}

CASE(processors) {
  cpu_set_t usable;
  SHOW(sched_getaffinity(0, sizeof usable, &usable));
  SHOW(CPU_COUNT(&usable));
  SHOW(sysconf(_SC_NPROCESSORS_ONLN));
  SHOW(sysconf(_SC_NPROCESSORS_CONF));
  HOLDS(CPU_ISSET(sched_getcpu(), &usable));
  unsigned processor;
  HOLDS(syscall(SYS_getcpu, &processor, NULL, NULL) == 0 && CPU_ISSET(processor, &usable));
  SHOW(sched_setaffinity(0, sizeof usable, &usable));
  RAW(sched_getcpu());
}

CASE(addresses) {
  int local;
  RAW(&local);
  RAW(&program);
  RAW(&printf);
  RAW(malloc(1));
  RAW(malloc(LARGE));
  RAW(sbrk(0));
  RAW(shared(1));
  RAW(getenv("SERVER_DIR"));
}

CASE(open_descriptors) {
  DIR *folder = opendir("/proc/self/fd");
  for (struct dirent *entry; (entry = readdir(folder));) {
    TEXT(entry->d_name);
  }
}

CASE(limit_of_descriptors) {
  struct rlimit limit = {20, 20};
  SHOW(setrlimit(RLIMIT_NOFILE, &limit));
  SHOW(syscall(SYS_getrlimit, RLIMIT_NOFILE, &limit));
  SHOW(limit.rlim_cur);
  SHOW(syscall(SYS_setrlimit, RLIMIT_NOFILE, &limit));
  int listener = listening();
  int last = 0;
  for (int fd; (fd = dup(listener)) >= 0;) {
    last = fd;
  }
  client("connect; send word");
  SHOW(accept(listener, NULL, NULL));
  WAITS(nap());
  close(last);
  show_read(SHOW(accept(listener, NULL, NULL)));
}

static void show_raw_file(const char *path) {
  char text[4000] = "";
  int fd = show_success(path, open(path, O_RDONLY));
  MUST(read(fd, text, sizeof text - 1));
  for (char *line = strtok(text, "\n"); line; line = strtok(NULL, "\n")) {
    show("# line", "%s", line);
  }
}

CASE(counters_of_the_process) {
  show_raw_file("/proc/self/stat");
  show_raw_file("/proc/self/statm");
  show_raw_file("/proc/self/smaps");
}

CASE(another_root_folder) {
  SHOW(chroot("."));
  SHOW(setuid(65534));
  join(later(nap));
  IN_CHILD(child) {
    WAITS(nap());
  }
  show_end(child);
  int fd = connected();
  client("send word; reset");
  await_events(fd, POLLHUP);
  show_read(fd);
}

ROLE(ask_jemalloc) {
  int (*control)(const char *, void *, size_t *, void *, size_t) = dlsym(RTLD_DEFAULT, "mallctl");
  size_t value = 0;
  size_t length = sizeof value;
  CODE(control("arenas.page", &value, &length, NULL, 0));
  SHOW(value);
  CODE(control("missing", &value, &length, NULL, 0));
  CODE(control("stats.mapped", &value, &length, NULL, 0));
  SHOW(value > 0);
}

CASE(statistics_of_jemalloc) {
  IN_CHILD(child) {
    setenv("LD_PRELOAD", "libjemalloc.so.2", true);
    execl(program, program, "ask_jemalloc", NULL);
  }
  show_end(child);
}

static bool has_text(const char *path, const char *wanted) {
  char text[4000] = "";
  MUST(read(open(path, O_RDONLY), text, sizeof text - 1));
  return strstr(text, wanted);
}

CASE(fixed_kernel_and_memory) {
  struct utsname names;
  struct sysinfo figures;
  char memory[40];
  MUST(uname(&names));
  HOLDS(has_text("/proc/version", names.release));
  HOLDS(has_text("/proc/sys/kernel/osrelease", names.release));
  MUST(personality(UNAME26));
  MUST(uname(&names));
  TEXT(names.release);
  SHOW(personality(0xffffffff) & ADDR_NO_RANDOMIZE);
  MUST(sysinfo(&figures));
  SHOW(figures.totalram);
  sprintf(memory, " %lu kB\nMemFree:", figures.totalram / 1024);
  HOLDS(has_text("/proc/meminfo", memory));
  WORKS(open("/proc/self/cgroup", O_RDONLY));
}

CASE(limits_of_children) {
  struct rlimit limit;
  SHOW(setrlimit(RLIMIT_NOFILE, &(struct rlimit){30, 20}));
  SHOW(setrlimit(RLIMIT_NOFILE, &(struct rlimit){20, 30}));
  SHOW(getrlimit(RLIM_NLIMITS, &limit));
  SHOW(system("ulimit -Sn; ulimit -Hn; ulimit -n 15; grep files /proc/self/limits"));
  IN_CHILD(child) {
    pause();
  }
  SHOW(prlimit(child, RLIMIT_NOFILE, &(struct rlimit){10, 10}, &limit));
  SHOW(limit.rlim_cur);
  SHOW(prlimit(child, RLIMIT_NOFILE, NULL, &limit));
  SHOW(limit.rlim_cur);
  MUST(kill(child, SIGKILL));
  show_end(child);
  MUST(setuid(65534));
  SHOW(setrlimit(RLIMIT_NOFILE, &(struct rlimit){20, 31}));
}

CASE(profiling_timer_fires) {
  count_signal(SIGPROF, 0);
  if (SHOW(setitimer(ITIMER_PROF, &(struct itimerval){{0, NAP_US}, {0, NAP_US}}, NULL)) < 0) {
    return;
  }
  while (caught[SIGPROF] < 2) {
    now_ns(CLOCK_MONOTONIC);
  }
  struct itimerval former;
  SHOW(setitimer(ITIMER_PROF, &(struct itimerval){0}, &former));
  SHOW(former.it_interval.tv_usec);
}
