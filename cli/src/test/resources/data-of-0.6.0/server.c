/*
 * The server for which release 0.6.0 wrote the folder in data.tar.gz. Do not change its calls.
 *
 * It takes requests by UDP, and by TCP with a thread for each connection. A reply shows what the
 * server sees of its threads, timers, ids, files and random bytes, and is appended to a journal.
 * The request "journal" returns all earlier replies, and "abort" ends the server.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <unistd.h>

enum { LINE_BYTES = 300 };

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int journal;
static unsigned long beats;
static volatile sig_atomic_t alarms;

static long must(long result) {
  if (result < 0) exit(1);
  return result;
}

static unsigned draw(void) {
  unsigned number;
  must(getrandom(&number, sizeof number, 0));
  return number;
}

static void count_alarm(int number) {
  alarms += number == SIGALRM;
}

static pid_t run_child(void) {
  pid_t child = must(fork());
  if (child == 0) _exit(0);
  return must(waitpid(child, NULL, 0));
}

/* Replaces the request by its reply, and returns the reply's length. */
static int answer(char *line) {
  struct stat file;
  struct timespec now;
  if (strncmp(line, "abort", 5) == 0) abort();
  pthread_mutex_lock(&lock);
  sched_yield();
  unsigned drawn = draw();
  pid_t child = drawn % 8 == 0 ? run_child() : 0;
  must(fstat(journal, &file));
  clock_gettime(CLOCK_REALTIME, &now);
  int length = strcspn(line, "\n");
  length += sprintf(line + length, " ids %d %d timers %lu %d time %ld.%09ld file %lu %ld drew %x\n",
                    gettid(), child, beats, alarms, now.tv_sec, now.tv_nsec, file.st_ino,
                    file.st_mtim.tv_nsec, drawn);
  must(write(journal, line, length));
  pthread_mutex_unlock(&lock);
  return length;
}

static void *serve_connection(void *descriptor) {
  static char all[1 << 16];
  long fd = (long)descriptor;
  while (1) {
    char line[LINE_BYTES] = "";
    if (read(fd, line, LINE_BYTES / 3) <= 0) break;
    if (strcmp(line, "journal\n") == 0) {
      must(write(fd, all, must(pread(journal, all, sizeof all, 0))));
      break;
    }
    if (draw() % 3 == 0) usleep(draw() % 4000);
    must(write(fd, line, answer(line)));
  }
  close(fd);
  return NULL;
}

static void serve_datagram(int fd) {
  char line[LINE_BYTES] = "";
  struct sockaddr client;
  socklen_t size = sizeof client;
  must(recvfrom(fd, line, LINE_BYTES / 3, 0, &client, &size));
  must(sendto(fd, line, answer(line), 0, &client, size));
}

static int bound(int type) {
  struct sockaddr_in own = {.sin_family = AF_INET, .sin_port = htons(6379)};
  int fd = must(socket(AF_INET, type, 0));
  must(bind(fd, (struct sockaddr *)&own, sizeof own));
  if (type == SOCK_STREAM) must(listen(fd, 64));
  return fd;
}

static int watched(int epoll, int fd) {
  must(epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &(struct epoll_event){EPOLLIN, {.fd = fd}}));
  return fd;
}

int main(void) {
  must(chdir(getenv("SERVER_DIR")));
  journal = must(open("journal", O_RDWR | O_CREAT | O_APPEND, 0600));
  int epoll = must(epoll_create1(0));
  int timer = watched(epoll, timerfd_create(CLOCK_MONOTONIC, 0));
  int udp = watched(epoll, bound(SOCK_DGRAM));
  int tcp = watched(epoll, bound(SOCK_STREAM));
  signal(SIGALRM, count_alarm);
  must(setitimer(ITIMER_REAL, &(struct itimerval){{1, 300000}, {1, 0}}, NULL));
  must(timerfd_settime(timer, 0, &(struct itimerspec){{0, 700000000}, {0, 1000}}, NULL));
  while (1) {
    struct epoll_event event;
    pthread_t thread;
    unsigned long firings = 0;
    if (epoll_wait(epoll, &event, 1, -1) != 1) continue;
    if (event.data.fd == timer) must(read(timer, &firings, sizeof firings));
    beats += firings;
    if (event.data.fd == udp) serve_datagram(udp);
    if (event.data.fd != tcp) continue;
    pthread_create(&thread, NULL, serve_connection, (void *)must(accept(tcp, NULL, NULL)));
    pthread_detach(thread);
  }
}
