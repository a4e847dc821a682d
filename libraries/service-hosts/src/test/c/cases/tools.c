/* What many cases need: naps, threads, signals and descriptors. */

#include "cases.h"

atomic_int caught[NSIG];

long ns_of(struct timespec time) {
  return time.tv_sec * SECOND_NS + time.tv_nsec;
}

long now_ns(clockid_t clock) {
  struct timespec time = {0};
  MUST(clock_gettime(clock, &time));
  return ns_of(time);
}

const struct timespec *after_nap(clockid_t clock) {
  static _Thread_local struct timespec time;
  long ns = now_ns(clock) + NAP_NS;
  time = (struct timespec){ns / SECOND_NS, ns % SECOND_NS};
  return &time;
}

void nap(void) {
  struct timespec end = *after_nap(CLOCK_MONOTONIC);
  while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, NULL) == EINTR) {
  }
}

static void *run_now(void *run) {
  ((void (*)(void))run)();
  return NULL;
}

static void *run_after_nap(void *run) {
  nap();
  return run_now(run);
}

/* The thread blocks SIGALRM, so that the signals of start_interrupts reach the main thread. */
static pthread_t start_thread(void *(*start)(void *), void (*run)(void)) {
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  sigset_t mask;
  pthread_sigmask(SIG_BLOCK, NULL, &mask);
  sigaddset(&mask, SIGALRM);
  pthread_attr_setsigmask_np(&attributes, &mask);
  pthread_t thread;
  errno = pthread_create(&thread, &attributes, start, (void *)run);
  demand("pthread_create", errno ? -1 : 0);
  pthread_attr_destroy(&attributes);
  return thread;
}

pthread_t in_thread(void (*run)(void)) {
  return start_thread(run_now, run);
}

pthread_t later(void (*run)(void)) {
  return start_thread(run_after_nap, run);
}

void join(pthread_t thread) {
  errno = pthread_join(thread, NULL);
  demand("pthread_join", errno ? -1 : 0);
}

void *shared(size_t bytes) {
  return mmap(NULL, bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
}

static void count(int number) {
  caught[number]++;
}

void count_signal(int number, int flags) {
  MUST(sigaction(number, &(struct sigaction){.sa_handler = count, .sa_flags = flags}, NULL));
}

const sigset_t *only(int number) {
  static _Thread_local sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, number);
  return &set;
}

void block(int number) {
  MUST(sigprocmask(SIG_BLOCK, only(number), NULL));
}

void start_interrupts(int flags) {
  count_signal(SIGALRM, flags);
  struct timeval pause = {0, NAP_US / 4};
  MUST(setitimer(ITIMER_REAL, &(struct itimerval){pause, pause}, NULL));
}

void stop_interrupts(void) {
  MUST(setitimer(ITIMER_REAL, &(struct itimerval){0}, NULL));
}

char *alphabet(void) {
  static char bytes[LARGE];
  if (!bytes[LARGE - 1]) {
    for (int i = 0; i < LARGE; i++) {
      bytes[i] = 'a' + i % 26;
    }
  }
  return bytes;
}

void put(int fd, const char *text) {
  MUST(write(fd, text, strlen(text)));
}

int file_with(const char *name, const char *text) {
  int fd = MUST(open(name, O_RDWR | O_CREAT | O_TRUNC, 0644));
  put(fd, text);
  return fd;
}

void await_events(int fd, short events) {
  MUST(poll(&(struct pollfd){fd, events, 0}, 1, -1));
}

void set_option(int fd, int level, int name, int value) {
  MUST(setsockopt(fd, level, name, &value, sizeof value));
}

int option(int fd, int level, int name) {
  int value = 0;
  return getsockopt(fd, level, name, &value, &(socklen_t){sizeof value}) < 0 ? -1 : value;
}

void pass_descriptor(int over, int fd) {
  long control[CMSG_SPACE(sizeof fd) / sizeof(long)] = {0};
  struct cmsghdr *part = (struct cmsghdr *)control;
  *part = (struct cmsghdr){CMSG_LEN(sizeof fd), SOL_SOCKET, SCM_RIGHTS};
  memcpy(CMSG_DATA(part), &fd, sizeof fd);
  MUST(sendmsg(
      over, &(struct msghdr){NULL, 0, &(struct iovec){"x", 1}, 1, control, sizeof control, 0}, 0));
}

int take_descriptor(int over) {
  int fd = -1;
  long control[CMSG_SPACE(sizeof fd) / sizeof(long)] = {0};
  struct iovec part = {&(char){0}, 1};
  MUST(recvmsg(over, &(struct msghdr){NULL, 0, &part, 1, control, sizeof control, 0}, 0));
  memcpy(&fd, CMSG_DATA((struct cmsghdr *)control), sizeof fd);
  return fd;
}
