/* The turn: which thread runs, and how a thread waits. scheduler.c has an overview. */
#pragma once

#include "server.h"

/* The result of a call that is made again after a signal's handler has run, as in the kernel. */
enum { RESTART = 512 };

/* For the calls that a signal always ends. */
static inline long without_restart(long result) {
  return result == -RESTART ? -EINTR : result;
}

/*
 * Lets the other threads run. Returns 0 if the caller should try again, which need not succeed;
 * otherwise -ETIMEDOUT, or -EINTR or -RESTART for a signal.
 */
long await(struct wait wait);

/* As await, but a signal only makes it return. True if the time is up. */
bool await_quietly(struct wait wait);

/* Lets init do what the shared state asks of it, and goes on before any other thread. */
void call_init(void);

/* Lets a waiting thread try again. */
void wake(struct thread *thread);

/* Returns when the caller is to run. For init, that is when the server has nothing to do. */
void pass_turn(void);

/* For a thread that ends, and so does not want the turn back. */
void give_turn(struct thread *to);

/* For a new thread. Returns when it is to run. */
void await_first_turn(struct thread *self);

/* The earliest time at which a wait or a timer ends, without the pauses of busy threads. */
ns next_timer(void);

/* Moves the clock, and ends the waits and fires the timers that are due. */
void advance(ns time);

/* Ends a thread's wait as its time would. */
void time_out(struct thread *thread);

/* ----------------------------------------------------------------------------------- parked.c */

/*
 * Copies the list of file descriptors that a thread waits for into shared memory, so that the
 * server's init process (PID 1 of its namespace) can later poll them on the thread's behalf.
 */
void publish_wait(const struct thread *self);

/*
 * Finds the threads that have waited for file descriptors during a whole step. The server's init
 * process (PID 1 of its namespace) then polls for all those idle threads at once, which saves
 * context switches. Call once in each step.
 */
void park_old_waits(void);

/*
 * Removes a thread from the set of idle threads, whose file descriptors are checked in one combined
 * poll. Call when the thread is woken or has ended.
 */
void unpark(struct thread *thread);

/*
 * Call when a process closes this range of file descriptors. The server's init process (PID 1 of
 * its namespace) may hold duplicates, to poll for idle threads. The duplicates are then closed too,
 * because they would keep the files open.
 */
void unpark_waits_for(unsigned first_fd, unsigned last_fd);

/*
 * Call before a process exits or calls execve. The server's init process (PID 1 of its namespace)
 * then closes the duplicate file descriptors that it polls for the process's idle threads, because
 * the duplicates would keep the files open.
 */
void unpark_process(const struct process *process);

/*
 * Call when the calling process has a pending signal. Makes epoll report the process's signalfd as
 * ready again, because that event is lost if another process polls the epoll for an idle thread.
 */
void renew_signal_events(void);

/*
 * Returns the thread that must run next to check whether the file descriptors of idle threads have
 * become ready. Returns null if nothing has happened since the last check.
 */
struct thread *next_sweeper(void);
void sweep(void);

/*
 * These functions close the duplicate file descriptors that the server's init process (PID 1 of its
 * namespace) polls for idle threads: either the unneeded duplicates, or all, as an image requires.
 */
void close_ended_loans(void);
void close_all_loans(void);

/* ------------------------------------------------------------------------------------- busy.c */

/* True if the calling thread must pause before its next call. */
bool is_busy(void);
void pause_busy_thread(void);

/* Lets the paused threads go on whose time has come; false if there is none. */
bool resume_busy_threads(void);

/* The earliest end of a pause. */
ns next_resumption(void);

/* ------------------------------------------------------------------------------------ watch.c */

/* For init while another thread has the turn: takes the turn back if that thread cannot. */
void watch_turn(ns waited);

/* ------------------------------------------- what a process does when one of its threads wakes */

void await_ended_thread(void);
void resume_after_restore(void);
void deliver_expirations(void);

/* Wakes the calling process's threads if it has a pending signal. */
void look_for_signals(void);

/* 0, or what a wait returns if a signal interrupts it. */
long interruption(void);

/* Counts the expirations of the timers that are due. */
void fire_timers(void);
