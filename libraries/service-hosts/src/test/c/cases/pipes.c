/* Pipes, FIFOs, Unix sockets and event counters. */

#include <sys/eventfd.h>
#include <sys/inotify.h>
#include <sys/sendfile.h>
#include <sys/un.h>

#include "cases.h"

static int ends[2];

static void put_word(void) {
  put(ends[1], "word");
}

static void drain(void) {
  show_drained(ends[0]);
}

static long write_whole(int fd) {
  return write(fd, alphabet(), LARGE);
}

static long write_in_parts(int fd) {
  struct iovec parts[] = {{alphabet(), 7}, {NULL, 0}, {alphabet() + 7, LARGE - 7}};
  return writev(fd, parts, 3);
}

static long write_with_flags(int fd) {
  return pwritev2(fd, &(struct iovec){alphabet(), LARGE}, 1, -1, 0);
}

static long send_file(int fd) {
  int file = file_with("large", "");
  MUST(write_whole(file));
  off_t at = 0;
  while (at < LARGE && MUST(sendfile(fd, file, &at, LARGE - at)) > 0) {
  }
  return at;
}

/* Writes to `ends`, while a thread that comes late reads. */
static void transfer(long (*writer)(int)) {
  alphabet();
  pthread_t reader = later(drain);
  long written = writer(ends[1]);
  close(ends[1]);
  join(reader);
  SHOW(written);
}

CASE(large_writes_to_a_pipe) {
  long (*writers[])(int) = {write_whole, write_in_parts, write_with_flags, send_file};
  for (int i = 0; i < 4; i++) {
    MUST(pipe(ends));
    transfer(writers[i]);
  }
}

CASE(large_writes_to_a_socket_pair) {
  long (*writers[])(int) = {write_whole, write_in_parts, write_with_flags, send_file};
  for (int i = 0; i < 4; i++) {
    MUST(socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
    transfer(writers[i]);
  }
}

CASE(large_write_that_ends_early) {
  MUST(pipe(ends));
  start_interrupts(SA_RESTART);
  HOLDS(write_whole(ends[1]) == fcntl(ends[1], F_GETPIPE_SZ));
  start_interrupts(0);
  SHOW(write_whole(ends[1]));
  stop_interrupts();
  SHOW(fcntl(ends[1], F_GETFL));
  MUST(pipe2(ends, O_NONBLOCK));
  HOLDS(write_whole(ends[1]) == fcntl(ends[1], F_GETPIPE_SZ));
  SHOW(write_whole(ends[1]));
  signal(SIGPIPE, SIG_IGN);
  MUST(syscall(SYS_pipe, ends));
  IN_CHILD(child) {
    await_events(ends[0], POLLIN);
  }
  close(ends[0]);
  HOLDS(write_whole(ends[1]) == fcntl(ends[1], F_GETPIPE_SZ));
  show_end(child);
}

CASE(reads_of_no_bytes) {
  char byte;
  MUST(pipe(ends));
  SHOW(read(ends[0], &byte, 0));
  SHOW(readv(ends[0], &(struct iovec){&byte, 0}, 1));
  SHOW(write(ends[1], &byte, 0));
  MUST(socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
  SHOW(read(ends[0], &byte, 0));
  SHOW(readv(ends[0], NULL, 0));
  SHOW(read(SERVICE_FD, &byte, 0));
}

CASE(reads_that_wait) {
  char text[9] = "";
  struct iovec parts[] = {{text, 1}, {text + 1, 7}};
  MUST(pipe(ends));
  pthread_t thread = later(put_word);
  SHOW(readv(ends[0], parts, 2));
  join(thread);
  thread = later(put_word);
  SHOW(preadv2(ends[0], parts, 2, -1, 0));
  join(thread);
  TEXT(text);
  thread = later(put_word);
  TEXT(fgets(text, 5, fdopen(ends[0], "r")));
  join(thread);
  IN_CHILD(child) {
    nap();
  }
  close(ends[1]);
  show_read(ends[0]);
  show_end(child);
}

CASE(errors_of_descriptors) {
  char byte;
  MUST(pipe(ends));
  SHOW(read(ends[1], &byte, 1));
  SHOW(write(ends[0], &byte, 1));
  SHOW(read(99, &byte, 1));
  SHOW(write(-1, &byte, 1));
  SHOW(recv(ends[0], &byte, 1, 0));
  SHOW(accept(ends[0], NULL, NULL));
  SHOW(pread(ends[0], &byte, 1, 0));
  SHOW(syscall(SYS_write, ends[1], NULL, 1));
  SHOW(syscall(SYS_readv, ends[0], NULL, 1));
  SHOW(syscall(SYS_writev, ends[1], NULL, 1));
  SHOW(syscall(SYS_sendmsg, SERVICE_FD, NULL, 0));
  SHOW(close(99));
  SHOW(ioctl(ends[0], FIONBIO, &(int){1}));
  show_read(ends[0]);
}

CASE(fifo) {
  SHOW(mkfifo("fifo", 0600));
  SHOW(open("fifo", O_WRONLY | O_NONBLOCK));
  IN_CHILD(writer) {
    nap();
    int fd = MUST(open("fifo", O_WRONLY));
    nap();
    put(fd, "word");
  }
  int fd = MUST(open("fifo", O_RDONLY));
  SHOW(fcntl(fd, F_GETFL) & O_NONBLOCK);
  show_read(fd);
  show_read(fd);
  show_end(writer);
  close(fd);
  IN_CHILD(reader) {
    nap();
    show_drained(MUST(open("fifo", O_RDONLY)));
  }
  fd = MUST(open("fifo", O_WRONLY));
  MUST(write_whole(fd));
  close(fd);
  show_end(reader);
}

CASE(splice_and_tee) {
  int copy[2];
  MUST(pipe(ends));
  MUST(pipe(copy));
  SHOW(tee(ends[0], copy[1], 9, SPLICE_F_NONBLOCK));
  pthread_t thread = later(put_word);
  SHOW(tee(ends[0], copy[1], 9, 0));
  join(thread);
  show_read(copy[0]);
  int file = file_with("spliced", "");
  SHOW(splice(ends[0], NULL, file, NULL, 9, 0));
  thread = later(put_word);
  SHOW(splice(ends[0], NULL, copy[1], NULL, 9, 0));
  join(thread);
  SHOW(splice(file, &(off_t){1}, copy[1], NULL, 9, 0));
  show_read(copy[0]);
}

static void put_two_words(void) {
  put_word();
  nap();
  put_word();
}

CASE(socket_pair_waits_for_all_or_times_out) {
  char text[9] = "";
  MUST(socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
  pthread_t thread = later(put_two_words);
  SHOW(recv(ends[0], text, 8, MSG_WAITALL));
  join(thread);
  struct timeval limit = {0, 2 * NAP_US};
  MUST(setsockopt(ends[0], SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit));
  MUST(setsockopt(ends[0], SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit));
  WAITS(show_read(ends[0]));
  put_word();
  WAITS(SHOW(recv(ends[0], text, 8, MSG_WAITALL)));
  WAITS(HOLDS(write_whole(ends[0]) > 0));
  WAITS(SHOW(write_whole(ends[0])));
  limit.tv_sec = HOUR_S;
  MUST(setsockopt(ends[0], SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit));
  start_interrupts(SA_RESTART);
  show_read(ends[0]);
  stop_interrupts();
}

CASE(datagram_pair_that_is_full) {
  MUST(socketpair(AF_UNIX, SOCK_DGRAM, 0, ends));
  IN_CHILD(child) {
    for (int i = 0; i < 100; i++) {
      MUST(send(ends[1], alphabet(), 9000, 0));
    }
  }
  nap();
  long total = 0;
  for (int i = 0; i < 100; i++) {
    total += recv(ends[0], &(char){0}, 1, MSG_TRUNC);
  }
  SHOW(total);
  show_end(child);
}

CASE(unix_listener_with_a_full_backlog) {
  struct sockaddr_un name = {AF_UNIX, "socket"};
  int listener = MUST(socket(AF_UNIX, SOCK_STREAM, 0));
  SHOW(bind(listener, (struct sockaddr *)&name, sizeof name));
  SHOW(listen(listener, 0));
  IN_CHILD(child) {
    for (int i = 0; i < 3; i++) {
      int fd = socket(AF_UNIX, SOCK_STREAM, 0);
      MUST(connect(fd, (struct sockaddr *)&name, sizeof name));
      put(fd, "word");
    }
  }
  for (int i = 0; i < 3; i++) {
    nap();
    show_read(accept(listener, NULL, NULL));
  }
  show_end(child);
}

static void count_up(void) {
  eventfd_write(ends[0], 3);
}

static void count_down(void) {
  eventfd_read(ends[0], &(eventfd_t){0});
}

CASE(eventfd) {
  ends[0] = SHOW(eventfd(0, 0));
  pthread_t thread = later(count_up);
  eventfd_t count = 0;
  SHOW(eventfd_read(ends[0], &count));
  SHOW(count);
  join(thread);
  SHOW(eventfd_write(ends[0], UINT64_MAX - 1));
  thread = later(count_down);
  SHOW(eventfd_write(ends[0], 1));
  join(thread);
  SHOW(read(syscall(SYS_eventfd, 0), &count, 1));
}

CASE(fifo_whose_writer_comes_and_goes) {
  MUST(mkfifo("fifo", 0600));
  start_interrupts(0);
  SHOW(open("fifo", O_RDONLY));
  SHOW(open("fifo", O_WRONLY));
  stop_interrupts();
  IN_CHILD(writer) {
    nap();
    close(MUST(open("fifo", O_WRONLY)));
  }
  show_read(open("fifo", O_RDONLY));
  show_end(writer);
}

static void create_file(void) {
  close(file_with("new", ""));
}

CASE(inotify) {
  int fd = SHOW(inotify_init());
  SHOW(inotify_add_watch(fd, ".", IN_CREATE));
  pthread_t thread = later(create_file);
  _Alignas(struct inotify_event) char event[99];
  SHOW(read(fd, event, sizeof event));
  TEXT(((struct inotify_event *)event)->name);
  join(thread);
}
