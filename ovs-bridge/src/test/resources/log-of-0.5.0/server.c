/* The server for which release 0.5.0 wrote the packet log in this folder. Do not change its calls.
 * For each request three threads race to sign a list, and sleep for random times in between.
 * A reply shows the list, the time, the process id, random bytes and a hash of all earlier replies.
 */
#include <arpa/inet.h>
#include <fcntl.h>
#include <pthread.h>
#include <sched.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

enum { WORKERS = 3, ROUNDS = 6 };

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static char list[WORKERS * ROUNDS + 1];
static int listed;
static unsigned beats;

static uint32_t draw(void) {
  uint32_t number;
  if (getrandom(&number, sizeof number, 0) != sizeof number) abort();
  return number;
}

static void *work(void *name) {
  for (int round = 0; round < ROUNDS; round++) {
    pthread_mutex_lock(&lock);
    list[listed++] = *(char *)name;
    sched_yield();
    pthread_mutex_unlock(&lock);
    if (draw() % 3 == 0) usleep(draw() % 4000);
  }
  return NULL;
}

static void *beat(void *unused) {
  for (;;) {
    usleep(70000);
    pthread_mutex_lock(&lock);
    beats++;
    pthread_mutex_unlock(&lock);
  }
  return unused;
}

static void race(void) {
  static char names[WORKERS] = {'a', 'b', 'c'};
  pthread_t workers[WORKERS];
  listed = 0;
  for (int i = 0; i < WORKERS; i++) pthread_create(&workers[i], NULL, work, &names[i]);
  for (int i = 0; i < WORKERS; i++) pthread_join(workers[i], NULL);
}

static int describe(char *reply, size_t room, int device) {
  static uint32_t history;
  uint32_t bytes;
  struct timespec now;
  if (read(device, &bytes, sizeof bytes) != sizeof bytes) abort();
  clock_gettime(CLOCK_REALTIME, &now);
  pthread_mutex_lock(&lock);
  int length = snprintf(
      reply, room, "order %s beats %u time %lld.%09ld pid %d random %08x %08x history %08x", list,
      beats, (long long)now.tv_sec, now.tv_nsec, getpid(), draw(), bytes, history);
  pthread_mutex_unlock(&lock);
  for (int i = 0; i < length; i++) history = 31 * history + (uint8_t)reply[i];
  return length;
}

int main(void) {
  struct sockaddr_in own = {.sin_family = AF_INET, .sin_port = htons(7000)};
  int device = open("/dev/urandom", O_RDONLY);
  int port = socket(AF_INET, SOCK_DGRAM, 0);
  if (bind(port, (struct sockaddr *)&own, sizeof own) != 0) return 1;
  pthread_t beater;
  pthread_create(&beater, NULL, beat, NULL);
  for (;;) {
    char text[200];
    struct sockaddr_in client;
    socklen_t size = sizeof client;
    if (recvfrom(port, text, sizeof text, 0, (struct sockaddr *)&client, &size) < 0) return 1;
    race();
    sendto(port, text, (size_t)describe(text, sizeof text, device), 0, (struct sockaddr *)&client,
           size);
  }
}
