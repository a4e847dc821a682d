/*
 * Calls and options that the library refuses, or that it lets fail as on an older kernel. A call
 * that would change the machine has an argument that Linux rejects.
 */

#include <linux/aio_abi.h>
#include <linux/filter.h>
#include <linux/io_uring.h>
#include <linux/net_tstamp.h>
#include <linux/openat2.h>
#include <linux/sched.h>
#include <linux/seccomp.h>
#include <linux/sockios.h>
#include <netinet/tcp.h>
#include <netinet/udp.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/sendfile.h>
#include <sys/timex.h>

#include "cases.h"

static int turn_on(int fd, int level, int name) {
  return setsockopt(fd, level, name, &(int){1}, sizeof(int));
}

CASE(rings_and_asynchronous_io) {
  SHOW(syscall(SYS_io_uring_setup, 4, &(struct io_uring_params){0}));
  SHOW(syscall(SYS_io_uring_setup, 8, &(struct io_uring_params){0}));
  SHOW(syscall(SYS_io_setup, 4, &(aio_context_t){0}));
}

CASE(calls_of_later_kernels) {
  SHOW(syscall(449, NULL, 0, 0, NULL, 0));
  SHOW(syscall(9999));
}

CASE(calls_that_programs_only_try) {
  SHOW(syscall(SYS_clone3, NULL, 0));
  SHOW(syscall(SYS_openat2, AT_FDCWD, "missing", &(struct open_how){0}, sizeof(struct open_how)));
  SHOW(syscall(SYS_pkey_alloc, 1, 0));
  SHOW(syscall(SYS_rseq, NULL, 0, 0, 0));
}

CASE(calls_that_watch_a_process) {
  SHOW(ptrace(PTRACE_CONT, getpid(), NULL, NULL));
  SHOW(syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, 0, NULL));
  SHOW(prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, NULL));
  SHOW(syscall(SYS_userfaultfd, -1));
  SHOW(syscall(SYS_perf_event_open, NULL, 0, -1, -1, 0));
  SHOW(prctl(PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_OFF, 0, 0, 0));
  SHOW(prctl(PR_SET_TSC, PR_TSC_ENABLE));
}

CASE(setting_the_clock) {
  SHOW(syscall(SYS_clock_settime, CLOCK_MONOTONIC, NAP));
  SHOW(syscall(SYS_settimeofday, &(struct timeval){0, -1}, NULL));
  SHOW(adjtimex(&(struct timex){.modes = ADJ_TICK, .tick = 0}));
}

CASE(timers_of_processor_time) {
  struct itimerval timer = {.it_value = {HOUR_S, 0}};
  SHOW(setitimer(ITIMER_PROF, &timer, NULL));
  SHOW(setitimer(ITIMER_VIRTUAL, &timer, NULL));
  SHOW(setitimer(ITIMER_PROF, &(struct itimerval){0}, NULL));
  SHOW(getitimer(ITIMER_PROF, &timer));
  timer_t made;
  SHOW(timer_create(CLOCK_PROCESS_CPUTIME_ID, NULL, &made));
  CODE(clock_nanosleep(CLOCK_PROCESS_CPUTIME_ID, TIMER_ABSTIME, &(struct timespec){0, 1}, NULL));
}

CASE(stopping_a_child) {
  IN_CHILD(child) {
    pause();
  }
  int fd = MUST(syscall(SYS_pidfd_open, child, 0));
  SHOW(kill(child, SIGSTOP));
  SHOW(kill(child, SIGCONT));
  SHOW(syscall(SYS_pidfd_send_signal, fd, 0, NULL, 0));
  MUST(kill(child, SIGKILL));
  show_end(child);
}

CASE(namespaces) {
  pid_t child = syscall(SYS_clone, CLONE_NEWPID | SIGCHLD, NULL, NULL, NULL, 0);
  if (child == 0) {
    _exit(0);
  }
  if (show_success("clone with CLONE_NEWPID", child) > 0) {
    waitpid(child, NULL, 0);
  }
  SHOW(setns(open("/proc/self/ns/ipc", O_RDONLY), 0));
  SHOW(unshare(CLONE_NEWIPC));
  SHOW(unshare(CLONE_NEWPID));
  SHOW(unshare(CLONE_FS));
}

CASE(other_ways_to_move_bytes) {
  int ends[2];
  MUST(pipe(ends));
  SHOW(vmsplice(ends[1], &(struct iovec){"word", 4}, 1, 0));
  SHOW(splice(open("/dev/urandom", O_RDONLY), NULL, ends[1], NULL, 4, 0));
  int fd = MUST(socket(AF_INET, SOCK_DGRAM, 0));
  MUST(connect(fd, address(CLIENT, CLIENT_PORT), ADDRESS_BYTES));
  SHOW(sendfile(fd, file_with("file", "word"), &(off_t){0}, 4));
}

CASE(lease_of_a_file) {
  SHOW(fcntl(file_with("file", ""), F_SETLEASE, F_WRLCK));
}

CASE(special_options_of_udp) {
  int fd = MUST(socket(AF_INET, SOCK_DGRAM, 0));
  SHOW(turn_on(fd, IPPROTO_UDP, UDP_SEGMENT));
  SHOW(turn_on(fd, SOL_SOCKET, SO_TIMESTAMPING));
  struct sock_fprog filter = {1, &(struct sock_filter)BPF_STMT(BPF_RET | BPF_K, 0)};
  SHOW(setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter));
  SHOW(sendto(SERVICE_FD, "", 0, MSG_MORE, address(CLIENT, CLIENT_PORT), ADDRESS_BYTES));
  MUST(sendto(SERVICE_FD, "word", 4, 0, address(CLIENT, CLIENT_PORT), ADDRESS_BYTES));
  client("fetch");
}

CASE(special_options_of_tcp) {
  int fd = connected();
  SHOW(setsockopt(fd, IPPROTO_TCP, TCP_ULP, "tls", 3));
  SHOW(turn_on(fd, SOL_SOCKET, SO_ZEROCOPY));
  SHOW(setsockopt(fd, SOL_SOCKET, SO_RCVLOWAT, &(int){4}, sizeof(int)));
  SHOW(turn_on(fd, IPPROTO_TCP, 999));
  WORKS(getsockopt(fd, SOL_SOCKET, SO_COOKIE, &(long){0}, &(socklen_t){sizeof(long)}));
  SHOW(turn_on(socket(AF_INET, SOCK_STREAM, 0), IPPROTO_TCP, TCP_MD5SIG));
  SHOW(turn_on(socket(AF_UNIX, SOCK_STREAM, 0), SOL_SOCKET, SO_DONTROUTE));
}

CASE(special_option_from_before_the_bind) {
  int listener = MUST(socket(AF_INET, SOCK_STREAM, 0));
  set_option(listener, SOL_SOCKET, SO_REUSEADDR, 1);
  SHOW(setsockopt(listener, SOL_SOCKET, SO_RCVLOWAT, &(int){4}, sizeof(int)));
  SHOW(bind(listener, address("0.0.0.0", PORT), ADDRESS_BYTES));
  SHOW(option(listener, SOL_SOCKET, SO_RCVLOWAT));
}

CASE(urgent_data_and_discarded_input) {
  int fd = connected();
  SHOW(send(fd, "!", 1, MSG_OOB));
  SHOW(recv(fd, &(char){0}, 1, MSG_OOB));
  SHOW(recv(fd, &(char){0}, 1, MSG_ERRQUEUE));
  client("send word");
  SHOW(recv(fd, &(char){0}, 1, MSG_TRUNC));
}

CASE(too_many_timers) {
  int made = 0;
  for (timer_t timer; made < 4200 && timer_create(CLOCK_MONOTONIC, NULL, &timer) == 0;) {
    made++;
  }
  SHOW(made);
}

CASE(arrival_time_of_the_latest_datagram) {
  WORKS(ioctl(SERVICE_FD, SIOCGSTAMP, &(struct timeval){0}));
}

CASE(pseudo_terminal) {
  WORKS(posix_openpt(O_RDWR | O_NOCTTY));
}
