/*
 * A server on UDP and TCP for which each byte of a request is a command. TwinProgram.java is the
 * same server in Java, and explains the commands. Only this twin has those in capitals.
 */
#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

enum { CLIENTS_MAX = 2048, DATAGRAM_MAX = 65475, SECOND = 1000000000 };
#define NEVER INT64_MAX

static const int SIZES[] = {1, 7, 1279, 1280, 1281, 16384, 16385, 65535, 65536, 200000};

static struct client {
  int fd;
  char *output;
  size_t bytes, sent;
  bool stays, has_input_ended, ends, has_ended, closes, resets;
} clients[CLIENTS_MAX];

static int count, udp;
static struct sockaddr_in sender;
static uint64_t state;
static int64_t due = NEVER, period;

static int64_t now(void) {
  struct timespec time;
  clock_gettime(CLOCK_REALTIME, &time);
  return time.tv_sec * SECOND + time.tv_nsec;
}

static void mix(uint64_t value) {
  state = 31 * state + value;
}

static void fill(char *bytes, int size) {
  for (int i = 0; i < size; i++) bytes[i] = (state >> i % 8 * 8) + i / 8;
}

static void post(const char *bytes, int size) {
  sendto(udp, bytes, size, 0, (struct sockaddr *)&sender, sizeof sender);
}

/* Without a client, the answer is a datagram. */
static void answer(struct client *to, int size) {
  static char datagram[200000];
  if (!to) {
    fill(datagram, size);
    post(datagram, size);
  } else if (!to->ends && !to->closes) {
    to->output = realloc(to->output, to->bytes + size);
    fill(to->output + to->bytes, size);
    to->bytes += size;
  }
}

static void answer_all(int size) {
  for (int i = 0; i < count; i++) answer(&clients[i], size);
}

static void set_timer(int64_t span, bool repeats) {
  due = now() + span;
  period = repeats ? span : 0;
}

static void fire(void) {
  mix(now());
  due = period ? now() + period : NEVER;
  if (!period) answer_all(8);
}

static void run(struct client *from, unsigned char command) {
  mix(command);
  if (command >= '0' && command <= '9') answer(from, SIZES[command - '0']);
  if (command == 'a') answer_all(8);
  if (command == 'b') answer_all(60000);
  if (command == 'n') mix(now());
  if (command == 'z') set_timer(0, false);
  if (command == 't') set_timer(SECOND / 100, false);
  if (command == 'p') set_timer(SECOND, true);
  if (command == 'g') answer(from, DATAGRAM_MAX);
  for (int i = 0; command == 'm' && i < 8192; i++) answer(from, 1);
  if (command == 'C') raise(SIGSEGV);
  if (command == 'E') exit(3);
  while (command == 'H') __asm__ volatile("");
  if (!from || from->closes) return;
  from->stays |= command == 's';
  from->ends |= command == 'h';
  from->closes = command == 'c' || command == 'r';
  from->resets = command == 'r';
}

/* False if the connection is broken. */
static bool read_from(struct client *client) {
  static char bytes[1 << 17];
  ssize_t got = recv(client->fd, bytes, sizeof bytes, MSG_DONTWAIT);
  if (got < 0) return errno == EAGAIN;
  bool is_read = !client->closes;
  for (ssize_t i = 0; i < got && is_read; i++) run(client, bytes[i]);
  client->has_input_ended = got == 0;
  client->closes |= got == 0 && !client->stays;
  return true;
}

/* False if the connection is over. */
static bool write_to(struct client *client) {
  while (client->sent < client->bytes) {
    ssize_t sent = send(client->fd, client->output + client->sent, client->bytes - client->sent,
                        MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent < 0) return errno == EAGAIN;
    client->sent += sent;
  }
  if (client->ends && !client->has_ended) shutdown(client->fd, SHUT_WR);
  client->has_ended = client->ends;
  struct linger at_once = {true, 0};
  if (client->resets) setsockopt(client->fd, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
  return !client->closes;
}

static void serve_clients(struct pollfd *fds) {
  int kept = 0;
  for (int i = 0; i < count; i++) {
    if (fds[i].revents & POLLIN) fds[i].revents = read_from(&clients[i]) ? 0 : POLLERR;
  }
  for (int i = 0; i < count; i++) {
    if (!(fds[i].revents & (POLLERR | POLLHUP)) && write_to(&clients[i])) {
      clients[kept++] = clients[i];
    } else {
      close(clients[i].fd);
      free(clients[i].output);
    }
  }
  count = kept;
}

static void serve_datagram(void) {
  static char bytes[1 << 16];
  ssize_t got = recvfrom(udp, bytes, sizeof bytes, 0, (struct sockaddr *)&sender,
                         &(socklen_t){sizeof sender});
  for (ssize_t i = 0; i < got; i++) run(NULL, bytes[i]);
}

static void accept_client(int listener) {
  struct sockaddr_in peer;
  int fd = accept(listener, (struct sockaddr *)&peer, &(socklen_t){sizeof peer});
  clients[count++] = (struct client){.fd = fd};
  mix(ntohl(peer.sin_addr.s_addr));
  mix(ntohs(peer.sin_port));
}

static int bound(int type) {
  struct sockaddr_in any = {.sin_family = AF_INET, .sin_port = htons(atoi(getenv("SERVICE_PORT")))};
  int fd = socket(AF_INET, type, 0);
  if (bind(fd, (struct sockaddr *)&any, sizeof any) == 0) return fd;
  perror("bind");
  exit(1);
}

int main(void) {
  static struct pollfd fds[2 + CLIENTS_MAX];
  setrlimit(RLIMIT_NOFILE, &(struct rlimit){CLIENTS_MAX, CLIENTS_MAX});
  udp = bound(SOCK_DGRAM);
  fds[0] = (struct pollfd){udp, POLLIN, 0};
  fds[1] = (struct pollfd){bound(SOCK_STREAM), POLLIN, 0};
  listen(fds[1].fd, 16);
  while (true) {
    for (int i = 0; i < count; i++) {
      const struct client *each = &clients[i];
      short events =
          (each->has_input_ended ? 0 : POLLIN) | (each->sent < each->bytes ? POLLOUT : 0);
      fds[2 + i] = (struct pollfd){each->fd, events, 0};
    }
    int64_t left = due - now();
    struct timespec span = {left / SECOND, left % SECOND};
    if (ppoll(fds, 2 + count, due == NEVER ? NULL : &span, NULL) == 0) fire();
    if (fds[0].revents) serve_datagram();
    serve_clients(fds + 2);
    if (fds[1].revents) accept_client(fds[1].fd);
  }
}
