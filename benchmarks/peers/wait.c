/*
 * Lets `redis-benchmark -t set` wait for a replica, for which the program has no option. Load this
 * library with LD_PRELOAD. One WAIT follows each pipeline of SETs, in the same write. The client
 * wakes once, when all answers have come, and does not see the answer to the WAIT.
 */
#define _GNU_SOURCE
#include <stdlib.h>
#include <string.h>
#include <sys/select.h>
#include <sys/socket.h>

static const char SET[] = "*3\r\n$3\r\nSET\r\n";
static const char WAIT[] = "*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$1\r\n0\r\n";

/* The answers are "+OK\r\n", and ":1\r\n" or ":2\r\n". */
enum { OK_BYTES = 5, COUNT_BYTES = 4 };

/* For each socket that sends SETs, the bytes that answer one pipeline. */
static int awaited[FD_SETSIZE];

static int count_sets(const char *at, const char *end) {
  int sets = 0;
  for (; (at = memmem(at, end - at, SET, strlen(SET))); at++) sets++;
  return sets;
}

ssize_t send(int fd, const void *bytes, size_t count, int flags) {
  if (!awaited[fd]) {
    int sets = count_sets(bytes, (const char *)bytes + count);
    if (!sets) return sendto(fd, bytes, count, flags, NULL, 0);
    awaited[fd] = sets * OK_BYTES + COUNT_BYTES;
    if (setsockopt(fd, SOL_SOCKET, SO_RCVLOWAT, &awaited[fd], sizeof awaited[fd])) abort();
  }
  struct iovec parts[] = {{(void *)bytes, count}, {(void *)WAIT, strlen(WAIT)}};
  struct msghdr message = {.msg_iov = parts, .msg_iovlen = 2};
  if (sendmsg(fd, &message, flags) != (ssize_t)(count + strlen(WAIT))) abort();
  return count;
}

ssize_t recv(int fd, void *bytes, size_t room, int flags) {
  ssize_t got = recvfrom(fd, bytes, room, flags, NULL, NULL);
  if (!awaited[fd] || got < 0) return got;
  if (got != awaited[fd]) abort();
  const char *replicas = (char *)bytes + got - COUNT_BYTES;
  if (replicas[0] != ':' || replicas[1] == '0') abort();
  return got - COUNT_BYTES;
}
