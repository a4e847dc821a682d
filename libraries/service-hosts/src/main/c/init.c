/*
 * Init, the parent of the server's processes. It takes one step at a time from the switch,
 * and has the turn whenever the server is at rest. SteppedServer.java does the same for a Java
 * service.
 */
#include "init.h"

#include <netinet/in.h>
#include <sys/resource.h>

#include "bypass.h"
#include "calls.h"
#include "paths.h"
#include "piped.h"
#include "scheduler.h"

/* After so many timers in one step, as after a long outage, the rest fire once and late. */
enum { FIRINGS_MAX = 10000 };

/* Between steps, init looks for input from outside the log: often if some has just come. */
#define LOOK_MIN MS
#define LOOK_MAX (100 * MS)

/*
 * The server's processes are woken periodically to check for pending signals. To limit the cost,
 * each round selects at most this many processes.
 */
enum { ROUTINE_PROCESSES = 4 };

/*
 * How long a starting server may be idle before it binds its port. A server that waits longer is
 * stopped with an error. There are two limits: one for a server with a timer, and one without.
 */
#define UNBOUND_MAX (40 * SECOND)
#define UNBOUND_WITHOUT_TIMER_MAX (10 * SECOND)

/* Until the bind, the clock of a piped server runs so much faster than real time. */
enum { PIPED_SPEED = 40 };

/* So many descriptors of a program outside the order are searched for the service's port. */
enum { SEARCHED_FDS = 64 };

/* Returns when no thread can go on. */
static void run_threads(void) {
  while (true) {
    pass_turn();
    report_outbox();
    list_refused_writes();
    if (server->needs_init) {
      server->needs_init = false;
      spill_input();
      if (server->offer.stream) adopt_listener();
      bury_processes();
      while (await_outsiders()) continue;
    } else if (!await_outsiders()) {
      return;
    }
  }
}

/*
 * Selects the server's processes that must check for pending signals. A check costs a wake-up, so
 * only the process that has bound the service's port and `processes_max` others are selected,
 * round-robin.
 */
static void expect_signals(unsigned processes_max) {
  static unsigned next;
  if (server->binder) server->binder->may_have_signals = true;
  for (unsigned left = server->processes_used; left > 0 && processes_max > 0; left--) {
    struct process *process = &server->processes[next++ % server->processes_used];
    process->may_have_signals = true;
    processes_max -= process->is_used;
  }
}

/* Lets the server see its other sockets and its signals. True if any thread has gone on. */
static bool look_outside(unsigned processes_max) {
  uint64_t calls = server->calls;
  forward_signals();
  server->changes++;
  expect_signals(processes_max);
  run_threads();
  return server->calls != calls;
}

/* ------------------------------------------------------------------- while no port is bound */

static bool has_outsider(void) {
  EACH_PROCESS (each) {
    if (each->is_outsider) return true;
  }
  return false;
}

static bool holds_service_port(const struct process *process) {
  bool holds = false;
  long owner = KERNEL(pidfd_open, process->id);
  for (int number = 0; number < SEARCHED_FDS && !holds; number++) {
    union address own, address;
    socklen_t length = sizeof own;
    long fd = KERNEL(pidfd_getfd, owner, number);
    holds = KERNEL(getsockname, fd, &own, &length) == 0 && copy_address(&address, &own, length) &&
            address.four.sin_port == server->service_port;
    KERNEL(close, fd);
  }
  KERNEL(close, owner);
  return holds;
}

/* A program outside the order may also be a slow part of a start script, and then gets its time. */
static bool is_server_an_outsider(void) {
  EACH_PROCESS (each) {
    if (each->is_outsider && holds_service_port(each)) return true;
  }
  EACH_THREAD (each) return false;
  return has_outsider();
}

static _Noreturn void refuse_unbound_server(const struct thread *culprit, ns limit) {
  unsigned port = ntohs(server->service_port);
  if (has_outsider() && server->unreached[0]) {
    if (server->is_piped) give_up("deterministic mode cannot control %s", server->unreached);
    say("cannot reach %s", server->unreached);
    end_process(1);
  }
  if (server->has_tcp_in_vain) give_up("it takes only TCP on port %u; add --tcp", port);
  const char *hint = "";
  if (server->other_binds[0]) {
    hint = ", but has bound ";
  } else if (server->is_piped && !server->is_translated && server->has_used_netlink) {
    hint = ", and may need a network interface, but has only a loopback here";
  }
  give_up(
      "it does not bind port %u ($SERVICE_PORT) on $HOST_ADDRESS or 0.0.0.0 within %ld s%s%s; %s; "
      "--start-timeout %lds would wait longer",
      port, limit / SECOND, hint, server->other_binds,
      culprit ? describe_thread(culprit) : "only a program outside the order runs",
      2 * MAX(server->start_timeout, USUAL_START_TIMEOUT) / SECOND);
}

/* A busy thread, or else the first thread of the last process; null if there is no thread. */
static const struct thread *telling_thread(void) {
  const struct thread *found = NULL;
  EACH_THREAD (each) {
    if (each->effort.since) return each;
    if (!found || each->process > found->process) found = each;
  }
  return found;
}

static bool may_go_on(void) {
  return has_outsider() || next_timer() != NEVER;
}

/* No step moves the clock meanwhile, so real time does. Returns the time that the server has
 * waited. */
static ns run_without_port(void) {
  static ns waited_for_timer;
  ns timer = MIN(next_timer(), next_resumption());
  int speed = server->is_piped && !has_outsider() ? PIPED_SPEED : 1;
  ns span = MIN(MAX(timer - server->now - waited_for_timer, 0), speed * 10 * MS);
  real_poll(NULL, 0, span / speed);
  waited_for_timer += span;
  if (timer - server->now <= waited_for_timer) {
    waited_for_timer = 0;
    advance(timer);
    resume_busy_threads();
    run_threads();
  } else if (look_outside(PROCESSES_MAX)) {
    waited_for_timer = 0;
  }
  return span;
}

/*
 * Stops the server with an error if the server has taken too long to bind its port. The user can
 * allow more time with --start-timeout.
 */
static void limit_wait(ns waited, ns usual_limit, const struct thread *thread) {
  ns timeout = server->start_timeout;
  ns limit = timeout > USUAL_START_TIMEOUT ? timeout : MIN(timeout, usual_limit);
  if (waited > limit) refuse_unbound_server(thread, limit);
}

/*
 * Runs the server until the server binds its port. If a Java process such as the simulator drives
 * the server, HangWatch.java limits how long the server may compute before the bind.
 */
static void await_bind(void) {
  static ns slept;
  ns slept_in_vain = 0;
  ns busy_since = NEVER;
  while (!server->was_bound) {
    end_if_empty();
    ns span = run_without_port();
    const struct thread *thread = telling_thread();
    slept += span;
    slept_in_vain = may_go_on() ? 0 : slept_in_vain + span;
    busy_since = thread && thread->effort.since ? MIN(busy_since, real_now()) : NEVER;
    if (server->was_bound) return;
    limit_wait(slept, UNBOUND_MAX, thread);
    limit_wait(slept_in_vain, UNBOUND_WITHOUT_TIMER_MAX, thread);
    if (!server->is_piped) limit_wait(real_now() - busy_since, USUAL_START_TIMEOUT, thread);
    if (server->is_piped && is_server_an_outsider()) refuse_unbound_server(thread, slept);
  }
}

/* The server has ended, but its shell may go on, and may start it again with an empty state. */
static _Noreturn void outlive_server(void) {
  server->is_in_step = false;
  if (server->is_piped) {
    end_if_empty();
    say("the process that had bound the service's port has ended");
    end_process(MAX(status_of_command(), 1));
  }
  while (!server->is_bound_again) {
    end_if_empty();
    if (run_without_port() > 0) refuse_steps();
  }
  KERNEL(kill, -1, SIGKILL);
  KERNEL(write, LOCKS_FD, "", 1);
  end_process(1);
}

/* ------------------------------------------------------------------------------------- a step */

static void run_server(void) {
  run_threads();
  await_bind();
  if (!server->binder) outlive_server();
}

static void run_until(ns time) {
  for (unsigned firings = 1; next_timer() <= time; firings++) {
    advance(firings > FIRINGS_MAX ? time : next_timer());
    run_server();
  }
  server->now = MAX(server->now, time);
}

static void serve_datagram(const struct datagram *datagram) {
  uint64_t calls = server->calls;
  if (!hand_over_datagram(datagram)) return;
  server->changes++;
  run_server();
  if (server->calls != calls) return;
  await_delivery();
  server->changes++;
  run_server();
}

static void hand_over_request(void) {
  server->changes++;
  if (take_segments()) {
    run_server();
  } else if (has_joined_datagrams() && !server->has_small_udp_buffer) {
    hand_over_joined_datagrams();
    run_server();
  } else {
    take_datagrams(serve_datagram);
  }
}

static void begin_step(void) {
  server->is_in_step = true;
  server->calls_at_pause = server->calls;
  park_old_waits();
  begin_random_bytes();
  begin_reports();
}

static void finish_step(void) {
  run_until(be64toh(server->step.time));
  if (ntohl(server->step.kind) == REQUEST) hand_over_request();
  if (resume_busy_threads()) run_server();
  while (tend_connections()) {
    server->changes++;
    run_server();
  }
  keep_outside_files();
  ns edges_due = report_connections();
  ns resumption = next_resumption();
  if (resumption != NEVER) server->signs |= BUSY;
  server->is_in_step = false;
  if (server->is_starting && server->is_piped) write_sources();
  server->is_starting = false;
  report_rest(MIN(MIN(next_timer(), resumption), edges_due));
}

/* ------------------------------------------------------------------------------ between steps */

/* A command that saves the server must not wait for a clock that stands still meanwhile. */
static bool end_brief_waits(void) {
  bool has_ended = false;
  EACH_THREAD (each) {
    if (each->can_run || !each->wait.is_brief) continue;
    time_out(each);
    has_ended = true;
  }
  return has_ended;
}

/* A server may need its timers to end in order, and no further step will move its clock. */
static void run_while_ending(void) {
  while (server->binder && KERNEL(access, ENDING, F_OK) == 0) {
    server->signs |= OUTSIDE_INPUT;
    run_without_port();
  }
}

static void await_step(void) {
  static ns look_at, look_span = LOOK_MAX;
  /* Only steps reach a piped server, so the real time between steps cannot matter. */
  if (server->is_piped && take_step()) return;
  while (true) {
    ns now = real_now();
    if (now >= look_at) {
      bool was_held = is_held();
      if (was_held) stand_still();
      bool is_routine = has(PARKED_WAITS) && !was_held && look_span == LOOK_MAX;
      bool had_brief_waits = end_brief_waits();
      bool has_input =
          look_outside(is_routine ? ROUTINE_PROCESSES : PROCESSES_MAX) || had_brief_waits;
      run_while_ending();
      if (!server->binder) outlive_server();
      if (has_input) server->signs |= OUTSIDE_INPUT;
      look_span = has_input ? LOOK_MIN : MIN(2 * look_span, LOOK_MAX);
      now = real_now();
      look_at = now + look_span;
    }
    if (take_step()) return;
    if (events_of(STEPS_FD, POLLIN, look_at - now) && take_step()) return;
  }
}

/* Init has a descriptor for each connection. */
static void allow_all_descriptors(void) {
  struct rlimit limit;
  must(KERNEL(getrlimit, RLIMIT_NOFILE, &limit), "read the limit of descriptors");
  limit.rlim_cur = limit.rlim_max;
  must(KERNEL(setrlimit, RLIMIT_NOFILE, &limit), "raise the limit of descriptors");
}

void run_init(void) {
  allow_all_descriptors();
  /*
   * Fails early if pidfd_open does not work. The server's init process (PID 1 of its namespace)
   * needs that call to notice when a process of the server ends.
   */
  long first = must(KERNEL(pidfd_open, real_id(FIRST_PROCESS)), "watch processes by pidfd_open");
  KERNEL(close, first);
  if (!server->is_translated) {
    must(set_option(RAW_FD, SOL_SOCKET, SO_MARK, REQUEST_MARK), "mark the requests");
  }
  /* The start is still in the socket. */
  if (!server->is_piped) KERNEL(recvfrom, STEPS_FD, NULL, 0, MSG_DONTWAIT);
  open_mark();
  begin_step();
  run_server();
  while (true) {
    finish_step();
    await_step();
    begin_step();
  }
}
