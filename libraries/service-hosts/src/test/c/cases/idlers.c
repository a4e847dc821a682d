/* Waits that last for several steps, and that the library therefore parks. */

#include <sys/epoll.h>
#include <sys/signalfd.h>

#include "cases.h"

static int ends[2];

/* Each script of the client takes at least one step. */
static void let_steps_pass(void) {
  for (int i = 0; i < 3; i++) client("pause");
}

static void await_in_epoll(int fd) {
  int watcher = MUST(epoll_create1(0));
  MUST(epoll_ctl(watcher, EPOLL_CTL_ADD, fd, &(struct epoll_event){.events = EPOLLIN}));
  SHOW(epoll_wait(watcher, &(struct epoll_event){0}, 1, -1));
}

CASE(idle_child_closes_its_pipe_at_once) {
  MUST(pipe(ends));
  block(SIGPIPE);
  IN_CHILD(child) {
    show_read(ends[0]);
    close(ends[0]);
    SHOW(write(ends[1], "", 1));
  }
  close(ends[0]);
  let_steps_pass();
  put(ends[1], "word");
  show_end(child);
}

CASE(idle_child_that_is_killed_leaves_nothing_open) {
  MUST(pipe(ends));
  IN_CHILD(child) show_read(ends[0]);
  close(ends[0]);
  let_steps_pass();
  MUST(kill(child, SIGKILL));
  show_end(child);
  show_events(ends[1]);
}

CASE(idle_children_see_their_signals_and_their_pipe) {
  MUST(pipe(ends));
  block(SIGUSR1);
  int signals = MUST(signalfd(-1, only(SIGUSR1), 0));
  IN_CHILD(in_epoll) await_in_epoll(signals);
  IN_CHILD(in_poll) {
    struct pollfd both[] = {{ends[0], POLLIN, 0}, {signals, POLLIN, 0}};
    SHOW(poll(both, 2, -1));
    SHOW(both[0].revents);
  }
  let_steps_pass();
  MUST(kill(in_epoll, SIGUSR1));
  show_end(in_epoll);
  put(ends[1], "word");
  show_end(in_poll);
}

static atomic_bool has_woken;

static void await_pipe(void) {
  await_in_epoll(ends[0]);
  has_woken = true;
}

CASE(idle_thread_goes_on_while_another_yields) {
  MUST(pipe(ends));
  pthread_t idler = in_thread(await_pipe);
  let_steps_pass();
  put(ends[1], "word");
  while (!has_woken) sched_yield();
  join(idler);
}
