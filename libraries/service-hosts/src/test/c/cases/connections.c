/* The bytes of TCP connections, and the ways in which connections end. */

#include <sys/sendfile.h>

#include "cases.h"

CASE(connection_reads) {
  int fd = connected();
  char text[9] = "";
  SHOW(read(fd, text, 0));
  SHOW(recv(fd, text, 1, MSG_DONTWAIT));
  show_events(fd);
  tell("send ab; pause; send cd");
  SHOW(recv(fd, text, 4, MSG_PEEK | MSG_WAITALL));
  hear();
  int waiting = 0;
  SHOW(ioctl(fd, FIONREAD, &waiting));
  SHOW(waiting);
  tell("pause; send ef; pause; send gh");
  struct iovec parts[] = {{text, 5}, {text + 5, 3}};
  struct sockaddr_in from;
  struct msghdr message = {
      .msg_name = &from, .msg_namelen = sizeof from, .msg_iov = parts, .msg_iovlen = 2};
  SHOW(recvmsg(fd, &message, MSG_WAITALL));
  SHOW(message.msg_namelen);
  TEXT(text);
  hear();
  tell("send ij; pause; end");
  socklen_t length = sizeof from;
  SHOW(recvfrom(fd, text, 8, MSG_WAITALL, (struct sockaddr *)&from, &length));
  SHOW(length);
  hear();
}

CASE(connection_writes) {
  int fd = connected();
  struct iovec parts[] = {{"c", 1}, {"d", 1}};
  SHOW(write(fd, "", 0));
  SHOW(send(fd, "a", 1, MSG_MORE));
  SHOW(sendto(fd, "b", 1, 0, address(CLIENT, 9), ADDRESS_BYTES));
  SHOW(writev(fd, parts, 2));
  SHOW(sendmsg(fd, &(struct msghdr){.msg_iov = parts, .msg_iovlen = 2}, 0));
  SHOW(sendmmsg(fd, &(struct mmsghdr){.msg_hdr = {.msg_iov = parts, .msg_iovlen = 2}}, 1, 0));
  SHOW(dprintf(fd, "%d", 42));
  close(fd);
  client("read");
}

CASE(connection_with_a_large_upload) {
  int fd = connected();
  tell("fill 600000; end");
  nap();
  show_drained(fd);
  hear();
}

CASE(connection_with_a_large_download) {
  int fd = connected();
  int file = file_with("large", "");
  MUST(write(file, alphabet(), LARGE));
  tell("pause; read");
  SHOW(write(fd, alphabet(), LARGE / 2));
  SHOW(sendfile(fd, file, &(off_t){LARGE / 2}, LARGE));
  close(fd);
  hear();
}

CASE(connection_that_is_full) {
  int fd = connected();
  client("stall");
  set_option(fd, SOL_SOCKET, SO_SNDBUF, 20000);
  MUST(setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &(struct timeval){0, 2 * NAP_US},
                  sizeof(struct timeval)));
  while (write(fd, alphabet(), LARGE) > 0) {
  }
  CODE(errno);
  MUST(setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &(struct timeval){0, 0}, sizeof(struct timeval)));
  tell("pause; reset");
  while (send(fd, alphabet(), LARGE, MSG_NOSIGNAL) > 0) {
  }
  CODE(errno);
  hear();
}

CASE(connection_through_splice) {
  int fd = connected();
  int ends[2];
  MUST(pipe(ends));
  tell("pause; send word; read");
  SHOW(splice(fd, NULL, ends[1], NULL, 9, 0));
  SHOW(splice(ends[0], NULL, fd, NULL, 9, 0));
  close(fd);
  hear();
}

static FILE *stream;

static void write_to_stream(void) {
  fwrite(alphabet(), 26, 10000, stream);
}

CASE(connection_as_a_file_of_two_threads) {
  stream = fdopen(connected(), "w");
  alphabet();
  tell("stall; pause; read");
  pthread_t thread = in_thread(write_to_stream);
  write_to_stream();
  join(thread);
  SHOW(fclose(stream));
  hear();
}

CASE(connection_as_the_input_and_output_of_a_program) {
  int fd = connected();
  IN_CHILD(child) {
    dup2(fd, STDIN_FILENO);
    dup2(fd, STDOUT_FILENO);
    execlp("tr", "tr", "a-z", "A-Z", NULL);
  }
  close(fd);
  client("send one; pause; send two; end; read");
  show_end(child);
}

CASE(client_ends_its_half) {
  int fd = connected();
  client("send word; end");
  await_events(fd, POLLRDHUP);
  show_events(fd);
  show_read(fd);
  show_read(fd);
  put(fd, "answer");
  SHOW(shutdown(fd, SHUT_WR));
  client("read");
  show_events(fd);
}

CASE(server_ends_its_half) {
  int fd = connected();
  put(fd, "answer");
  SHOW(shutdown(fd, SHUT_WR));
  SHOW(send(fd, "x", 1, MSG_NOSIGNAL));
  client("read; send word");
  show_read(fd);
  show_events(fd);
  client("end");
  show_read(fd);
}

CASE(server_ends_its_input) {
  int fd = connected();
  SHOW(shutdown(fd, 99));
  SHOW(shutdown(fd, SHUT_RD));
  show_read(fd);
  put(fd, "answer");
  SHOW(shutdown(fd, SHUT_RDWR));
  client("read");
}

CASE(client_resets_an_upload) {
  int fd = connected();
  client("send half");
  show_read(fd);
  tell("pause; reset");
  show_read(fd);
  hear();
  show_read(fd);
  show_events(fd);
  SHOW(send(fd, "x", 1, MSG_NOSIGNAL));
}

CASE(client_resets_before_the_server_reads) {
  int fd = connected();
  client("send half; reset");
  await_events(fd, POLLHUP);
  show_events(fd);
  show_read(fd);
  show_read(fd);
  show_read(fd);
}

CASE(reset_is_the_sockets_error) {
  int fd = connected();
  client("reset");
  await_events(fd, POLLHUP);
  CODE(option(fd, SOL_SOCKET, SO_ERROR));
  CODE(option(fd, SOL_SOCKET, SO_ERROR));
  show_read(fd);
}

static long by_write(int fd) {
  return write(fd, "x", 1);
}

static long by_sendfile(int fd) {
  return sendfile(fd, file_with("file", "x"), &(off_t){0}, 1);
}

static long by_writev(int fd) {
  return writev(fd, &(struct iovec){"x", 1}, 1);
}

CASE(only_the_second_write_after_a_reset_raises_sigpipe) {
  count_signal(SIGPIPE, 0);
  long (*writers[])(int) = {by_write, by_sendfile, by_writev};
  for (int i = 0; i < 3; i++) {
    int fd = connected();
    client("reset");
    await_events(fd, POLLHUP);
    SHOW(writers[i](fd));
    SHOW(caught[SIGPIPE]);
    SHOW(writers[i](fd));
    SHOW(caught[SIGPIPE]);
  }
}

CASE(first_write_to_a_client_that_has_closed_works) {
  int fd = connected();
  client("close");
  show_read(fd);
  SHOW(by_sendfile(fd));
  await_events(fd, POLLHUP);
  SHOW(send(fd, "x", 1, MSG_NOSIGNAL));
  show_read(fd);
}

static void close_lingering(int fd, int seconds) {
  MUST(setsockopt(fd, SOL_SOCKET, SO_LINGER, &(struct linger){1, seconds}, sizeof(struct linger)));
  SHOW(close(fd));
}

CASE(server_closes_with_linger) {
  int fd = connected();
  put(fd, "word");
  client("read 4");
  close_lingering(fd, 0);
  client("read");
  fd = connected();
  put(fd, "word");
  close_lingering(fd, 60);
  client("read");
}

CASE(server_closes_with_unread_input) {
  int fd = connected();
  client("send unread");
  await_events(fd, POLLIN);
  put(fd, "word");
  close(fd);
  client("read");
}

CASE(connection_ends_with_its_last_descriptor) {
  int fd = connected();
  int copy = MUST(dup(fd));
  close(fd);
  put(copy, "one");
  IN_CHILD(child) {
    nap();
    put(copy, "two");
    raise(SIGKILL);
  }
  close(copy);
  client("read");
  show_end(child);
}

CASE(closing_all_other_descriptors) {
  int fd = connected();
  int closed = 0;
  for (int each = fd + 1; each < 4096; each++) {
    closed += close(each) == 0;
  }
  SHOW(closed);
  SHOW(close_range(fd + 1, ~0U, 0));
  SHOW(dup2(fd, 1020));
  SHOW(dup3(fd, 1021, O_CLOEXEC));
  SHOW(fcntl(fd, F_DUPFD, 1020));
  close(fd);
  client("send word");
  show_read(1020);
  put(1021, "answer");
  closefrom(1020);
  client("read");
}

CASE(connection_is_passed_to_another_process) {
  int ends[2];
  MUST(socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
  IN_CHILD(worker) {
    int fd = take_descriptor(ends[1]);
    struct sockaddr_in peer;
    SHOW(getpeername(fd, (struct sockaddr *)&peer, &(socklen_t){sizeof peer}));
    TEXT(inet_ntoa(peer.sin_addr));
    show_read(fd);
    put(fd, "answer");
  }
  int fd = connected();
  pass_descriptor(ends[0], fd);
  close(fd);
  client("pause; send word; read");
  show_end(worker);
}

CASE(connection_on_loopback) {
  int listener = MUST(socket(AF_INET, SOCK_STREAM, 0));
  struct sockaddr_in name;
  SHOW(bind(listener, address("127.0.0.1", 0), ADDRESS_BYTES));
  SHOW(getsockname(listener, (struct sockaddr *)&name, &(socklen_t){sizeof name}));
  SHOW(connect(socket(AF_INET, SOCK_STREAM, 0), (struct sockaddr *)&name, sizeof name));
  SHOW(listen(listener, 1));
  IN_CHILD(child) {
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    nap();
    MUST(connect(fd, (struct sockaddr *)&name, sizeof name));
    put(fd, "word");
  }
  show_read(accept(listener, NULL, NULL));
  show_end(child);
}

CASE(connection_to_its_own_port) {
  listening();
  SHOW(connect(socket(AF_INET, SOCK_STREAM, 0), address("127.0.0.1", PORT), ADDRESS_BYTES));
}

CASE(bytes_come_after_the_server_has_ended_its_input) {
  int fd = connected();
  SHOW(shutdown(fd, SHUT_RD));
  client("send word");
  nap();
  show_read(fd);
}
