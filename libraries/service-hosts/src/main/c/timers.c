/*
 * Alarms, POSIX timers and timerfds. Init counts a timer's expirations, and the timer's process
 * delivers them before any thread runs. The kernel's own timer of a timerfd is never set.
 */
#include <sys/ioctl.h>
#include <sys/timerfd.h>

#include "calls.h"
#include "scheduler.h"

static struct timer *find_timer(enum timer_kind kind, int id) {
  EACH_TIMER (each) {
    if (each->process == ME->process && each->kind == kind && each->id == id) return each;
  }
  return NULL;
}

/* Null if there are too many. */
static struct timer *new_timer(enum timer_kind kind, int id) {
  struct timer *timer = FREE_PLACE(timers, process);
  if (!timer) {
    refuse("a further timer", ENOMEM);
    return NULL;
  }
  *timer = (struct timer){ME->process, kind, id, ++server->tickets, .due = NEVER};
  return timer;
}

static struct itimerspec setting_of(const struct timer *timer) {
  ns left = timer->due == NEVER ? 0 : MAX(1, timer->due - server->now);
  return (struct itimerspec){timespec_of(timer->interval), timespec_of(left)};
}

static long set_timer(struct timer *timer, bool is_absolute, const struct itimerspec *setting,
                      struct itimerspec *former) {
  if (!setting) return -EFAULT;
  if (!is_valid(&setting->it_value) || !is_valid(&setting->it_interval)) return -EINVAL;
  ns value = ns_of(&setting->it_value);
  ns interval = ns_of(&setting->it_interval);
  /* A timer that is due at once, again and again, must not keep its step from ending. */
  ns due = MAX(after(US), is_absolute ? value : after(value));
  if (former) *former = setting_of(timer);
  EACH_TIMER (each) {
    if (each->identity != timer->identity) continue;
    each->due = value ? due : NEVER;
    each->interval = interval;
    each->overruns = 0;
  }
  return 0;
}

/* -------------------------------------------------------------------------------- expirations */

static bool is_first_copy(const struct timer *timer) {
  EACH_TIMER (each) {
    if (each->identity == timer->identity) return each == timer;
  }
  return true;
}

void fire_timers(void) {
  EACH_TIMER (each) {
    if (each->due > server->now) continue;
    ns late = server->now - each->due;
    if (is_first_copy(each)) {
      each->expirations += 1 + (each->interval ? late / each->interval : 0);
      each->process->has_expirations = true;
    }
    each->due = each->interval ? after(each->interval - late % each->interval) : NEVER;
  }
}

/* A timer has at most one signal pending; further expirations are its overruns. */
static void signal_expiration(struct timer *timer) {
  const struct sigevent *event = &timer->event;
  if (event->sigev_notify == SIGEV_NONE) return;
  if (timer->is_queued && pending_signals() & SIGNAL_BIT(event->sigev_signo)) {
    timer->overruns = MIN(timer->overruns + timer->expirations, INT_MAX);
    return;
  }
  timer->is_queued = true;
  timer->overruns = MIN(timer->expirations - 1, INT_MAX);
  siginfo_t details = {.si_signo = event->sigev_signo, .si_code = SI_TIMER};
  details.si_timerid = timer->id;
  details.si_overrun = timer->overruns;
  details.si_value = event->sigev_value;
  pid_t thread = event->sigev_notify == SIGEV_THREAD_ID ? event->_sigev_un._tid : 0;
  if (thread) {
    KERNEL(rt_tgsigqueueinfo, timer->process->id, thread, details.si_signo, &details);
  } else {
    KERNEL(rt_sigqueueinfo, timer->process->id, details.si_signo, &details);
  }
  notice_signal(timer->process, thread);
}

/* Only a process's first thread may send a signal in the kernel's name. */
static void signal_alarm(struct process *process) {
  siginfo_t details = {.si_signo = SIGALRM, .si_code = SI_KERNEL};
  if (KERNEL(rt_sigqueueinfo, process->id, SIGALRM, &details) < 0) {
    KERNEL(kill, process->id, SIGALRM);
  }
  notice_signal(process, 0);
}

static uint64_t take_ticks(int fd) {
  uint64_t ticks = 0;
  if (events_of(fd, POLLIN, 0)) KERNEL(read, fd, &ticks, sizeof ticks);
  return ticks;
}

static void add_ticks(int fd, uint64_t ticks) {
  enum { SET_TICKS = _IOW('T', 0, uint64_t) };
  ticks += take_ticks(fd);
  must(KERNEL(ioctl, fd, SET_TICKS, &ticks),
       "fire a timerfd, which needs a kernel with CONFIG_CHECKPOINT_RESTORE");
}

void deliver_expirations(void) {
  struct process *process = ME->process;
  process->has_expirations = false;
  EACH_TIMER (each) {
    if (each->process != process || !each->expirations) continue;
    if (each->kind == TIMER_FD) {
      add_ticks(each->id, each->expirations);
    } else if (each->kind == POSIX_TIMER) {
      signal_expiration(each);
    } else {
      signal_alarm(process);
    }
    each->expirations = 0;
  }
  server->changes++;
}

/* ------------------------------------------------------------------------------------- alarms */

/*
 * Returns the calling process's emulated ITIMER_VIRTUAL or ITIMER_PROF timer. Returns null for
 * other kinds of timer, and when the log was written by a release without this emulation.
 */
static struct profiling_timer *profiling_timer(int kind) {
  if (!has(PROFILING_TIMERS) || (kind != ITIMER_VIRTUAL && kind != ITIMER_PROF)) return NULL;
  return &ME->process->profiling_timers[kind == ITIMER_PROF];
}

void spend_processor_time(ns span) {
  ME->process->busy += span;
  for (int kind = ITIMER_VIRTUAL; kind <= ITIMER_PROF; kind++) {
    struct profiling_timer *timer = profiling_timer(kind);
    if (!timer || !timer->left) continue;
    timer->left -= span;
    if (timer->left > 0) continue;
    timer->left = timer->interval;
    KERNEL(kill, ME->process->id, kind == ITIMER_PROF ? SIGPROF : SIGVTALRM);
    notice_signal(ME->process, 0);
  }
}

static bool is_valid_timeval(struct timeval time) {
  return time.tv_sec >= 0 && time.tv_usec >= 0 && time.tv_usec < SECOND / US;
}

long on_getitimer(int kind, struct itimerval *setting) {
  const struct profiling_timer *profiling = profiling_timer(kind);
  if (profiling && setting) {
    *setting = (struct itimerval){timeval_of(profiling->interval), timeval_of(profiling->left)};
    return 0;
  }
  if (kind != ITIMER_REAL) return forward();
  if (!setting) return -EFAULT;
  struct timer *timer = find_timer(ALARM, 0);
  struct itimerspec found = timer ? setting_of(timer) : (struct itimerspec){0};
  setting->it_interval = timeval_of(ns_of(&found.it_interval));
  setting->it_value = timeval_of(roundup(ns_of(&found.it_value), US));
  return 0;
}

long on_setitimer(int kind, const struct itimerval *wanted, struct itimerval *former) {
  struct itimerval setting = wanted ? *wanted : (struct itimerval){0};
  struct profiling_timer *profiling = profiling_timer(kind);
  if (profiling) {
    if (!is_valid_timeval(setting.it_value) || !is_valid_timeval(setting.it_interval))
      return -EINVAL;
    if (former) on_getitimer(kind, former);
    profiling->left = ns_of_timeval(&setting.it_value);
    profiling->interval = ns_of_timeval(&setting.it_interval);
    return 0;
  }
  if (kind == ITIMER_PROF || kind == ITIMER_VIRTUAL) {
    if (timerisset(&setting.it_value)) return refuse("a timer of processor time", EINVAL);
  }
  if (kind != ITIMER_REAL) return forward();
  struct timer *timer = find_timer(ALARM, 0);
  if (!timer) timer = new_timer(ALARM, 0);
  if (!timer) return -ENOMEM;
  if (former) on_getitimer(kind, former);
  struct itimerspec fine = {0};
  if (timerisset(&setting.it_value)) {
    TIMEVAL_TO_TIMESPEC(&setting.it_value, &fine.it_value);
    TIMEVAL_TO_TIMESPEC(&setting.it_interval, &fine.it_interval);
  }
  return set_timer(timer, false, &fine, NULL);
}

/* As in Linux, the time left is rounded, but never to 0. */
long on_alarm(unsigned seconds) {
  struct itimerval former = {0};
  on_setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {seconds, 0}}, &former);
  ns left = ns_of_timeval(&former.it_value);
  return left ? MAX(1, (left + SECOND / 2) / SECOND) : 0;
}

/* ------------------------------------------------------------------------------- POSIX timers */

/* The kernel checks the arguments, with a timer that is never set. */
long on_timer_create(clockid_t clock, const struct sigevent *event, int *id) {
  if (is_processor_clock(clock)) return refuse("a timer of processor time", EINVAL);
  long error = forward();
  if (error) return error;
  KERNEL(timer_delete, *id);
  *id = ME->process->next_timer_id++;
  struct timer *timer = new_timer(POSIX_TIMER, *id);
  if (!timer) return -EAGAIN;
  struct sigevent usual = {.sigev_value.sival_int = *id, .sigev_signo = SIGALRM};
  timer->event = event ? *event : usual;
  return 0;
}

long on_timer_settime(int id, int flags, const struct itimerspec *setting,
                      struct itimerspec *former) {
  struct timer *timer = find_timer(POSIX_TIMER, id);
  return timer ? set_timer(timer, flags & TIMER_ABSTIME, setting, former) : -EINVAL;
}

long on_timer_gettime(int id, struct itimerspec *setting) {
  struct timer *timer = find_timer(POSIX_TIMER, id);
  if (!timer) return -EINVAL;
  if (!setting) return -EFAULT;
  *setting = setting_of(timer);
  return 0;
}

long on_timer_getoverrun(int id) {
  struct timer *timer = find_timer(POSIX_TIMER, id);
  return timer ? timer->overruns : -EINVAL;
}

long on_timer_delete(int id) {
  struct timer *timer = find_timer(POSIX_TIMER, id);
  if (!timer) return -EINVAL;
  timer->process = NULL;
  return 0;
}

/* ----------------------------------------------------------------------------------- timerfds */

long on_timerfd_create(void) {
  long fd = forward();
  if (fd < 0 || new_timer(TIMER_FD, fd)) return fd;
  KERNEL(close, fd);
  return -ENOMEM;
}

long on_timerfd_settime(int fd, int flags, const struct itimerspec *setting,
                        struct itimerspec *former) {
  struct timer *timer = find_timer(TIMER_FD, fd);
  struct itimerspec real;
  long error = KERNEL(timerfd_gettime, fd, &real);
  if (error) return error;
  if (!timer) return refuse("a timerfd from a Unix socket", EINVAL);
  if (flags & ~(TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET)) return -EINVAL;
  error = set_timer(timer, flags & TFD_TIMER_ABSTIME, setting, former);
  if (!error) take_ticks(fd);
  return error;
}

long on_timerfd_gettime(int fd, struct itimerspec *setting) {
  struct timer *timer = find_timer(TIMER_FD, fd);
  if (!timer) return forward();
  if (!setting) return -EFAULT;
  *setting = setting_of(timer);
  return 0;
}

static bool copy_timer(const struct timer *timer, struct process *process, int fd) {
  struct timer *copy = new_timer(TIMER_FD, fd);
  if (!copy) return false;
  *copy = *timer;
  copy->process = process;
  copy->id = fd;
  return true;
}

bool duplicate_timer(int fd, int copy) {
  const struct timer *timer = find_timer(TIMER_FD, fd);
  return !timer || copy_timer(timer, ME->process, copy);
}

bool inherit_timers(struct process *child) {
  EACH_TIMER (each) {
    bool is_inherited = each->process == ME->process && each->kind == TIMER_FD;
    if (is_inherited && !copy_timer(each, child, each->id)) return false;
  }
  return true;
}

void forget_timers(unsigned first_fd, unsigned last_fd) {
  EACH_TIMER (each) {
    if (each->process != ME->process || each->kind != TIMER_FD) continue;
    if ((unsigned)each->id >= first_fd && (unsigned)each->id <= last_fd) each->process = NULL;
  }
}

void forget_timers_at_exec(void) {
  EACH_TIMER (each) {
    if (each->process != ME->process || each->kind == ALARM) continue;
    if (each->kind == POSIX_TIMER || KERNEL(fcntl, each->id, F_GETFD) < 0) each->process = NULL;
  }
}
