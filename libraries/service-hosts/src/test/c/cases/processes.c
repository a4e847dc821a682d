/* How processes begin and end, and their ids. */

#include <sched.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>

#include "cases.h"

static int ends[2];

static void sleep_for_ever(void) {
  sleep(HOUR_S);
}

/* Its raw values show that the program is under the server's clock and seed. */
ROLE(observe) {
  WAITS(nap());
  RAW(now_ns(CLOCK_REALTIME));
  RAW(getpid());
  long drawn = 0;
  MUST(getrandom(&drawn, sizeof drawn, 0));
  RAW(drawn);
  exit(5);
}

static int observe_in_clone(void *unused) {
  (void)unused;
  return execl(program, program, "observe", NULL);
}

CASE(ways_to_fork) {
  IN_CHILD(forked) {
    run_observe();
  }
  show_end(forked);
  pid_t child = syscall(SYS_fork);
  if (child == 0) {
    run_observe();
  }
  show_end(child);
  static char stack[1 << 16];
  show_end(clone(observe_in_clone, stack + sizeof stack, SIGCHLD, NULL));
  show_end(clone(observe_in_clone, stack + sizeof stack, CLONE_VM | CLONE_VFORK | SIGCHLD, NULL));
}

CASE(vfork) {
  static volatile int written;
  pid_t child = vfork();
  if (child == 0) {
    written = 1;
    _exit(4);
  }
  SHOW(written);
  show_end(child);
  child = vfork();
  if (child == 0) {
    execl(program, program, "observe", NULL);
    _exit(1);
  }
  show_end(child);
}

CASE(posix_spawn) {
  pid_t child;
  char *arguments[] = {program, "observe", NULL};
  int code = posix_spawn(&child, program, NULL, NULL, arguments, environ);
  show_end(child);
  CODE(code);
  CODE(posix_spawn(&child, "/missing", NULL, NULL, arguments, environ));
  CODE(posix_spawnp(&child, "missing", NULL, NULL, arguments, environ));
  SHOW(wait(NULL));
  WAITS(nap());
}

CASE(exec_without_an_environment) {
  char *arguments[] = {program, "observe", NULL};
  IN_CHILD(child) {
    execve(program, arguments, (char *[]){NULL});
  }
  show_end(child);
  IN_CHILD(other) {
    syscall(SYS_execveat, open(program, O_PATH), "", arguments, environ, AT_EMPTY_PATH);
  }
  show_end(other);
}

CASE(exec_that_fails) {
  pthread_t thread = later(nap);
  close(file_with("text", "no program"));
  SHOW(execl("missing", "missing", NULL));
  SHOW(execl("text", "text", NULL));
  MUST(chmod("text", 0755));
  SHOW(execl("text", "text", NULL));
  join(thread);
}

ROLE(go_on_after_exec) {
  sigset_t mask;
  sigprocmask(SIG_BLOCK, NULL, &mask);
  SHOW(sigismember(&mask, SIGUSR1));
  HOLDS(signal(SIGHUP, SIG_DFL) == SIG_IGN);
  HOLDS(signal(SIGTERM, SIG_DFL) == SIG_DFL);
  HOLDS(getpid() == atoi(getenv("FORMER_ID")) && gettid() == getpid());
  WAITS(client("pause"));
  finish();
}

static void exec_again(void) {
  execl(program, program, "go_on_after_exec", NULL);
}

static void prepare_exec(void) {
  char id[20];
  sprintf(id, "%d", getpid());
  setenv("FORMER_ID", id, true);
  block(SIGUSR1);
  signal(SIGHUP, SIG_IGN);
  count_signal(SIGTERM, 0);
  in_thread(sleep_for_ever);
  nap();
}

CASE(exec_after_the_bind) {
  prepare_exec();
  exec_again();
}

CASE(exec_in_a_second_thread) {
  prepare_exec();
  join(in_thread(exec_again));
}

CASE(system_and_popen) {
  SHOW(system("sleep 0.01; exit 3"));
  SHOW(system("kill -TERM $$"));
  char line[99] = "";
  FILE *from = popen("echo one two | tr a-z A-Z | cut -d ' ' -f 2; date +%s%N; echo $$", "r");
  HOLDS(strcmp(fgets(line, sizeof line, from), "TWO\n") == 0);
  RAW(atol(fgets(line, sizeof line, from)));
  RAW(atol(fgets(line, sizeof line, from)));
  SHOW(pclose(from));
  FILE *to = popen("echo \"bytes -> $(wc -c)\"", "w");
  fwrite(alphabet(), 1, LARGE, to);
  SHOW(pclose(to));
}

CASE(ways_to_wait) {
  MUST(pipe(ends));
  IN_CHILD(child) {
    MUST(read(ends[0], &(char){0}, 1));
    nap();
    _exit(6);
  }
  siginfo_t about = {.si_pid = 1};
  SHOW(waitpid(child, NULL, WNOHANG));
  SHOW(waitid(P_ALL, 0, &about, WEXITED | WNOHANG));
  SHOW(about.si_pid);
  SHOW(waitpid(getpid(), NULL, 0));
  start_interrupts(0);
  SHOW(waitpid(child, NULL, 0));
  SHOW(waitid(P_PID, child, &about, WEXITED));
  start_interrupts(SA_RESTART);
  put(ends[1], "x");
  SHOW(waitid(P_PID, child, &about, WEXITED | WNOWAIT));
  stop_interrupts();
  HOLDS(about.si_pid == child && about.si_code == CLD_EXITED && about.si_status == 6);
  struct rusage usage;
  HOLDS(wait4(-1, NULL, 0, &usage) == child);
  RAW_BYTES(usage);
  SHOW(getrusage(RUSAGE_CHILDREN, &usage));
  RAW_BYTES(usage);
  SHOW(wait(NULL));
}

CASE(kill_of_a_child) {
  int numbers[] = {SIGTERM, SIGKILL};
  for (int i = 0; i < 4; i++) {
    IN_CHILD(child) {
      in_thread(sleep_for_ever);
      pause();
    }
    if (i >= 2) {
      nap();
    }
    SHOW(kill(child, numbers[i % 2]));
    show_end(child);
    SHOW(kill(child, 0));
  }
}

CASE(kill_of_a_busy_child_and_of_a_group) {
  IN_CHILD(busy) {
    while (true) {
      now_ns(CLOCK_MONOTONIC);
    }
  }
  IN_CHILD(idle) {
    pause();
  }
  SHOW(setpgid(busy, busy));
  SHOW(setpgid(idle, busy));
  nap();
  SHOW(killpg(busy, SIGTERM));
  show_end(busy);
  show_end(idle);
}

CASE(descriptor_of_a_process) {
  IN_CHILD(child) {
    pause();
  }
  int fd = SHOW(syscall(SYS_pidfd_open, child, 0));
  show_events(fd);
  MUST(kill(child, SIGTERM));
  await_events(fd, POLLIN);
  siginfo_t about;
  SHOW(waitid(P_PIDFD, fd, &about, WEXITED));
  SHOW(about.si_status);
}

CASE(orphan_learns_of_its_parents_end) {
  MUST(pipe(ends));
  MUST(prctl(PR_SET_CHILD_SUBREAPER, 1));
  pid_t first = getpid();
  IN_CHILD(parent) {
    IN_CHILD(orphan) {
      block(SIGUSR1);
      MUST(prctl(PR_SET_PDEATHSIG, SIGUSR1));
      put(ends[1], "x");
      MUST(sigwaitinfo(only(SIGUSR1), NULL));
      _exit(getppid() == first ? 8 : 9);
    }
    MUST(read(ends[0], &(char){0}, 1));
    nap();
  }
  show_end(parent);
  show_end(-1);
}

/* The first process stays, since a server whose command has ended counts as dead. */
EARLY_CASE(daemon_binds_the_port) {
  MUST(pipe(ends));
  IN_CHILD(child) {
    MUST(daemon(true, true));
    HOLDS(getsid(0) == getpid());
    serve();
    WAITS(client("pause"));
    finish();
  }
  close(ends[1]);
  MUST(read(ends[0], &(char){0}, 1));
  _exit(0);
}

EARLY_CASE(worker_from_before_the_bind) {
  int answers[2];
  MUST(pipe(ends));
  MUST(pipe(answers));
  IN_CHILD(worker) {
    long asked;
    MUST(read(ends[0], &asked, sizeof asked));
    HOLDS(now_ns(CLOCK_REALTIME) >= asked);
    run_observe();
  }
  serve();
  client("pause");
  MUST(write(ends[1], &(long){now_ns(CLOCK_REALTIME)}, sizeof(long)));
  show_end(worker);
}

EARLY_CASE(programs_and_sleeps_before_the_bind) {
  WAITS(nap());
  char command[999];
  sprintf(command, "'%s' observe >a & '%s' observe >b; wait; cat a b", program, program);
  SHOW(system(command));
  serve();
}

static pid_t id_in(const char *path) {
  FILE *file = fopen(path, "r");
  pid_t id = 0;
  return file && fscanf(file, "%d", &id) == 1 ? id : -1;
}

CASE(one_id_in_every_call) {
  pid_t own = getpid();
  cpu_set_t processors;
  char text[99] = "";
  RAW(own);
  HOLDS(syscall(SYS_getpid) == own && gettid() == own);
  SHOW(sched_getaffinity(own, sizeof processors, &processors));
  SHOW(prlimit(own, RLIMIT_NOFILE, NULL, &(struct rlimit){0}));
  HOLDS(getpgid(own) == getpgrp() && getsid(own) == getsid(0));
  HOLDS(getpriority(PRIO_PROCESS, own) == getpriority(PRIO_PROCESS, 0));
  SHOW(tgkill(own, own, 0));
  HOLDS(readlink("/proc/self", text, sizeof text) > 0 && atoi(text) == own);
  sprintf(text, "/proc/%d/stat", own);
  HOLDS(id_in(text) == own);
  HOLDS(id_in("/proc/self/stat") == own);
  MUST(socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
  struct ucred peer;
  MUST(getsockopt(ends[0], SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){sizeof peer}));
  HOLDS(peer.pid == own);
  IN_CHILD(child) {
    MUST(write(ends[1], (pid_t[]){getpid(), getppid()}, 2 * sizeof(pid_t)));
  }
  pid_t told[2];
  MUST(read(ends[0], told, sizeof told));
  HOLDS(told[0] == child && told[1] == own);
  HOLDS(waitpid(told[0], NULL, 0) == child);
  RAW(child);
}

CASE(many_processes_in_turn) {
  int reaped = 0;
  for (int i = 0; i < 50; i++) {
    IN_CHILD(child) {}
    reaped += wait(NULL) == child;
  }
  SHOW(reaped);
}
