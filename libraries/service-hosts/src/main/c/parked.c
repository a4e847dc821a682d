/*
 * This file makes idle threads cheap. Polling a blocked thread's file descriptors costs a context
 * switch to the thread's process, and a server may have a process for each idle connection. So a
 * thread that has stayed blocked for a whole step is "parked": it is no longer polled separately.
 * The server's init process (PID 1 of its namespace) holds duplicates ("loans") of the parked
 * threads' descriptors. When no thread can run, init polls all duplicates at once (a "sweep"), and
 * wakes the threads whose descriptors are ready.
 *
 * Which threads are parked depends only on the log. But whether init can duplicate a descriptor
 * differs between hosts, and must not change the order of the threads. So if a duplicate is
 * missing, the thread's own process polls during the sweep, and no thread is woken until the sweep
 * ends.
 *
 * Init uses poll rather than epoll, because Linux limits the nesting of epolls, and the server may
 * need all levels.
 */
#include "scheduler.h"

/*
 * The server's init process (PID 1 of its namespace) reserves this many file descriptors for
 * connections and listeners. It may use the rest to duplicate and poll idle threads' descriptors.
 */
enum { RESERVED_FDS = 2048 };

#define LOANS (server->loans)

static bool is_parkable(const struct wait *wait) {
  return wait->count > 0 && wait->count <= PARKED_FDS_MAX && !wait->retries;
}

static struct pollfd *awaited_by(const struct thread *thread) {
  return server->awaited[thread - server->threads];
}

void publish_wait(const struct thread *self) {
  if (!is_parkable(&self->wait)) return;
  memcpy(awaited_by(self), self->wait.fds, self->wait.count * sizeof(struct pollfd));
}

/* -------------------------------------------------------------------------------------- loans */

/*
 * True if the descriptor is a signalfd. A signalfd shows the signals of the process that polls it,
 * so no other process can poll a signalfd on behalf of an idle thread.
 */
static bool is_signal_fd(int fd) {
  char path[32], target[32] = "";
  format_text(path, sizeof path, "/proc/self/fd/%d", fd);
  return KERNEL(readlink, path, target, sizeof target - 1) < 0 || strstr(target, "[signalfd]");
}

static bool may_borrow_more(void) {
  struct rlimit limit = {0};
  KERNEL(getrlimit, RLIMIT_NOFILE, &limit);
  return LOANS.count < LOANS_MAX && LOANS.count + RESERVED_FDS < limit.rlim_cur;
}

static bool borrow_one(struct thread *thread, long process, struct pollfd wanted) {
  if (wanted.fd < 0) return true;
  long fd = may_borrow_more() ? KERNEL(pidfd_getfd, process, wanted.fd) : -1;
  if (fd < 0) return false;
  /*
   * The duplicates of idle threads' file descriptors are kept sorted by thread. If a process
   * crashes, the duplicates of its descriptors are then closed in the same order on all hosts.
   */
  unsigned at = LOANS.count++;
  for (; at > 0 && LOANS.owners[at - 1] > thread; at--) {
    LOANS.owners[at] = LOANS.owners[at - 1];
    LOANS.fds[at] = LOANS.fds[at - 1];
  }
  LOANS.owners[at] = thread;
  LOANS.fds[at] = (struct pollfd){fd, wanted.events, 0};
  return thread->wait.is_epoll || !is_signal_fd(fd);
}

static void borrow(struct thread *thread) {
  long process = KERNEL(pidfd_open, thread->process->id);
  thread->loan = LENT;
  for (nfds_t i = 0; i < thread->wait.count && thread->loan == LENT; i++) {
    if (!borrow_one(thread, process, awaited_by(thread)[i])) thread->loan = NOT_LENDABLE;
  }
  if (thread->loan != LENT) close_ended_loans();
  KERNEL(close, process);
}

void close_ended_loans(void) {
  unsigned kept = 0;
  for (unsigned i = 0; i < LOANS.count; i++) {
    if (LOANS.owners[i]->loan != LENT) {
      KERNEL(close, LOANS.fds[i].fd);
      continue;
    }
    LOANS.owners[kept] = LOANS.owners[i];
    LOANS.fds[kept++] = LOANS.fds[i];
  }
  LOANS.count = kept;
  LOANS.have_ended = false;
}

void close_all_loans(void) {
  EACH_THREAD (each) each->loan = NO_LOAN;
  close_ended_loans();
}

/* ------------------------------------------------------------------------------------ parking */

void park_old_waits(void) {
  if (!has(PARKED_WAITS)) return;
  if (LOANS.have_ended) close_ended_loans();
  uint64_t step = be64toh(server->step.number);
  EACH_THREAD (each) {
    if (each->can_run || !is_parkable(&each->wait) || each->call_step + 1 >= step) continue;
    server->parked += !each->is_parked;
    each->is_parked = true;
    if (each->loan == NO_LOAN) borrow(each);
  }
}

void unpark(struct thread *thread) {
  LOANS.have_ended |= thread->is_parked;
  server->parked -= thread->is_parked;
  thread->is_parked = false;
  thread->is_ready = false;
  thread->loan = NO_LOAN;
}

void unpark_process(const struct process *process) {
  EACH_THREAD (each) {
    if (each->process == process) unpark(each);
  }
  if (LOANS.have_ended) pass_turn();
}

void unpark_waits_for(unsigned first_fd, unsigned last_fd) {
  if (server->parked) {
    EACH_THREAD (each) {
      if (!each->is_parked || each->process != ME->process) continue;
      for (nfds_t i = 0; i < each->wait.count; i++) {
        unsigned fd = awaited_by(each)[i].fd;
        if (fd >= first_fd && fd <= last_fd) unpark(each);
      }
    }
  }
  if (LOANS.have_ended) pass_turn();
}

/*
 * Sends the calling thread a dummy signal, so that epoll reports a ready signalfd again. Linux
 * drops that event when the server's init process polls the epoll on behalf of an idle thread,
 * because the signal is pending for the thread's process and not for the init process.
 */
void renew_signal_events(void) {
  EACH_THREAD (each) {
    if (!each->is_parked || each->process != ME->process) continue;
    KERNEL(tkill, ME->id, SIGSYS);
    take_signal(SIGNAL_BIT(SIGSYS), NULL);
    return;
  }
}

/* ---------------------------------------------------------------------------------- the sweep */

static bool must_poll_itself(const struct thread *thread) {
  return thread->is_parked && thread->loan != LENT && thread->looked != server->changes;
}

struct thread *next_sweeper(void) {
  if (!server->parked || server->swept == server->changes) return NULL;
  EACH_THREAD (each) {
    if (must_poll_itself(each)) return each->process == ME->process ? ME : each;
  }
  return &server->init;
}

static void sweep_own_process(void) {
  EACH_THREAD (each) {
    if (each->process != ME->process || !must_poll_itself(each)) continue;
    each->looked = server->changes;
    each->is_ready = real_poll(awaited_by(each), each->wait.count, 0) != 0;
  }
}

static void finish_sweep(void) {
  server->swept = server->changes;
  /*
   * Discards the signals that are pending for this process, which polls on behalf of the server's
   * idle threads. Those signals would make a signalfd of the server seem ready.
   */
  const signal_set ignored = SIGNAL_BIT(SIGCHLD) | SIGNAL_BIT(SIGCONT) | SIGNAL_BIT(SIGPIPE);
  while (take_signal(ignored, NULL) > 0) continue;
  long ready;
  while ((ready = real_poll(LOANS.fds, LOANS.count, 0)) == -EINTR) continue;
  must(ready, "poll the descriptors of idle threads");
  for (unsigned i = 0; ready && i < LOANS.count; i++) {
    if (LOANS.fds[i].revents) LOANS.owners[i]->is_ready = true;
  }
  EACH_THREAD (each) {
    if (each->is_ready) wake(each);
  }
}

void sweep(void) {
  if (ME->process) {
    sweep_own_process();
  } else {
    finish_sweep();
  }
}
