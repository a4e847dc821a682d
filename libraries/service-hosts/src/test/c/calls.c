/* A UDP server that answers each verb by using one way to wait, to tell the time or to draw. */

#define _GNU_SOURCE
#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <netpacket/packet.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <unistd.h>

static int service;
static struct sockaddr_in client;
static char verb[99], order[99];
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_barrier_t barrier;
static volatile int flag;

static void reply(const char *format, ...) {
  char text[999];
  va_list values;
  va_start(values, format);
  int length = vsnprintf(text, sizeof text, format, values);
  va_end(values);
  sendto(service, text, length, 0, (struct sockaddr *)&client, sizeof client);
}

static int is(const char *name) {
  return strcmp(verb, name) == 0;
}

static long now_ms(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static struct timespec in_an_hour(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  time.tv_sec += 3600;
  return time;
}

static void set_flag(int number) {
  flag = number;
}

static void *race(void *name) {
  pthread_barrier_wait(&barrier);
  for (int round = 0; round < 5; round++) {
    usleep(arc4random_uniform(3));
    pthread_mutex_lock(&lock);
    sched_yield();
    strcat(order, name);
    pthread_mutex_unlock(&lock);
  }
  return NULL;
}

static void *set_flag_in_an_hour(void *interrupted) {
  sleep(3600);
  flag = 1;
  if (interrupted) pthread_kill(*(pthread_t *)interrupted, SIGALRM);
  return NULL;
}

static void *take_alarm(void *signals) {
  int number;
  return (void *)(long)!sigwait(signals, &number);
}

/* Each takes an hour. */
static int waits(void) {
  struct timespec hour = {3600, 0}, real = in_an_hour(CLOCK_REALTIME),
                  steady = in_an_hour(CLOCK_MONOTONIC);
  pthread_t self = pthread_self(), other;
  pthread_cond_t condition;
  pthread_condattr_t attributes;
  sem_t semaphore;
  sigset_t signals;
  sigemptyset(&signals);
  long word = 0;
  flag = 0;
  if (is("sleep")) return sleep(3600), 1;
  if (is("clock_nanosleep")) return !clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &steady, NULL);
  if (is("poll")) return !poll(NULL, 0, 3600000);
  if (is("select")) return !select(0, NULL, NULL, NULL, &(struct timeval){3600, 0});
  if (is("epoll")) return !epoll_wait(epoll_create1(0), &(struct epoll_event){0}, 1, 3600000);
  if (is("futex")) return syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, &hour) < 0;
  if (is("semaphore")) return sem_init(&semaphore, 0, 0), sem_timedwait(&semaphore, &real) < 0;
  if (is("sigtimedwait"))
    return sigaddset(&signals, SIGUSR1), sigtimedwait(&signals, NULL, &hour) < 0;
  if (is("alarm")) return alarm(3600), pause(), flag == SIGALRM;
  if (is("sigwait")) {
    sigaddset(&signals, SIGALRM);
    pthread_sigmask(SIG_BLOCK, &signals, NULL);
    return pthread_create(&other, NULL, take_alarm, &signals), alarm(3600),
           !pthread_join(other, NULL);
  }
  if (is("sigchld")) {
    sigaction(SIGCHLD, &(struct sigaction){.sa_handler = set_flag}, NULL);
    pid_t parent = getpid();
    if (fork() == 0) sleep(getppid() == parent ? 3600 : 1), _exit(0);
    return poll(NULL, 0, -1) < 0 && flag == SIGCHLD && waitpid(-1, NULL, WNOHANG) > 0;
  }
  if (is("join"))
    return pthread_create(&other, NULL, set_flag_in_an_hour, NULL), !pthread_join(other, NULL);
  if (is("pthread_kill"))
    return pthread_create(&other, NULL, set_flag_in_an_hour, &self), sleep(9999) > 0;
  if (is("child")) return fork() == 0 ? (sleep(3600), _exit(0), 0) : wait(NULL) > 0;
  if (is("condition")) {
    pthread_condattr_init(&attributes);
    pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    pthread_cond_init(&condition, &attributes);
    pthread_mutex_lock(&lock);
    return pthread_cond_timedwait(&condition, &lock, &steady), !pthread_mutex_unlock(&lock);
  }
  if (is("timerfd")) {
    int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    timerfd_settime(timer, 0, &(struct itimerspec){.it_value = hour}, NULL);
    return read(timer, &word, sizeof word) > 0 && word == 1 && !close(timer);
  }
  if (is("timeout")) {
    int idle = socket(AF_INET, SOCK_DGRAM, 0);
    setsockopt(idle, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){3600, 0}, sizeof(struct timeval));
    return recv(idle, &word, 1, 0) < 0;
  }
  return 0;
}

/* Each spins for a tenth of a second. */
static int spins(void) {
  long end = now_ms(CLOCK_MONOTONIC) + 100;
  int idle = socket(AF_INET, SOCK_DGRAM, 0);
  while (strncmp(verb, "spin-", 5) == 0 && now_ms(CLOCK_MONOTONIC) < end) {
    if (is("spin-yield")) sched_yield();
    if (is("spin-poll")) poll(NULL, 0, 0);
    if (is("spin-recv")) recv(idle, order, 1, MSG_DONTWAIT);
  }
  return close(idle), strncmp(verb, "spin-", 5) == 0;
}

static void draw(void) {
  long words[5];
  int device = open("/dev/urandom", O_RDONLY);
  FILE *file = fopen("/dev/random", "r");
  arc4random_buf(words, 8);
  if (getrandom(words + 1, 8, 0) + syscall(SYS_getrandom, words + 2, 8, 0) +
          read(device, words + 3, 8) + fread(words + 4, 1, 8, file) ==
      32) {
    reply("%lx %lx %lx %lx %lx", words[0], words[1], words[2], words[3], words[4]);
  }
}

static void answer(void) {
  long begun = now_ms(CLOCK_REALTIME);
  if (waits() || spins()) {
    reply("%ld ms", now_ms(CLOCK_REALTIME) - begun);
  } else if (is("time")) {
    struct timeval fine;
    gettimeofday(&fine, NULL);
    reply("%ld %ld", time(NULL), fine.tv_sec);
  } else if (is("draw")) {
    draw();
  } else if (is("names")) {
    struct stat file;
    struct sockaddr_in own;
    fstat(fileno(tmpfile()), &file);
    gethostname(order, sizeof order);
    getsockname(service, (struct sockaddr *)&own, &(socklen_t){sizeof own});
    reply("%d %s %lu %ld %d %d", getpid(), order, file.st_ino, file.st_mtime, ntohs(own.sin_port),
          kill(getpid(), 0));
  } else if (is("race")) {
    pthread_t threads[4];
    order[0] = 0;
    pthread_barrier_init(&barrier, NULL, 4);
    for (int i = 0; i < 4; i++)
      pthread_create(&threads[i], NULL, race, (char *[]){"a", "b", "c", "d"}[i]);
    for (int i = 0; i < 4; i++) pthread_join(threads[i], NULL);
    reply("%s", order);
  } else if (is("aside") && fork() == 0) {
    closefrom(3);
    int own = socket(AF_INET, SOCK_DGRAM, 0);
    if (connect(own, (struct sockaddr *)&client, sizeof client) == 0 &&
        write(own, "hello", 5) == 5) {
      ssize_t length = read(own, order, sizeof order);
      send(own, order, length, 0);
    }
    raise(SIGKILL);
  } else if (is("program")) {
    reply("%s", fgets(order, sizeof order, popen("printf from-a-program", "r")));
  } else if (is("unprivileged")) {
    pthread_create(&(pthread_t){0}, NULL, set_flag_in_an_hour, NULL);
    sched_yield();
    reply("%d", setuid(65534) || system("SERVICE_PORT=53 exec /bin/true"));
  } else if (is("forever")) {
    while (now_ms(CLOCK_REALTIME) < begun + 86400000L * 365) usleep(1000);
    reply("a year");
  } else if (is("quit")) {
    exit(7);
  } else if (is("counters")) {
    fclose(fopen("/proc/net/snmp", "r"));
  } else if (is("uncovered")) {
    timer_create(CLOCK_REALTIME, NULL, &(timer_t){0});
    struct sockaddr_ll link = {.sll_family = AF_PACKET};
    bind(socket(AF_PACKET, SOCK_DGRAM, 0), (struct sockaddr *)&link, sizeof link);
  }
}

/* With the argument "check", it ends after its bind, as a server that checks its configuration. */
int main(int count, char **arguments) {
  struct sockaddr_in any = {.sin_family = AF_INET, .sin_port = htons(atoi(getenv("SERVICE_PORT")))};
  sigaction(SIGALRM, &(struct sigaction){.sa_handler = set_flag}, NULL);
  fclose(fopen("/dev/null", "r")); /* The first malloc draws random bytes. */
  service = socket(AF_INET, SOCK_DGRAM, 0);
  if (bind(service, (struct sockaddr *)&any, sizeof any) < 0) return perror("bind"), 1;
  if (count > 1 && strcmp(arguments[1], "check") == 0) return 0;
  for (ssize_t length;
       (length = recvfrom(service, verb, sizeof verb - 1, 0, (struct sockaddr *)&client,
                          &(socklen_t){sizeof client})) >= 0;) {
    verb[length] = 0;
    answer();
  }
  return 1;
}
