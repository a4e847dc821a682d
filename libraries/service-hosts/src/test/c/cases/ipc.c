/* Locks on files, and the semaphores, queues and memory of System V and POSIX. */

#include <mqueue.h>
#include <sys/file.h>
#include <sys/msg.h>
#include <sys/sem.h>
#include <sys/shm.h>

#include "cases.h"

static int held;

static void close_held(void) {
  close(held);
}

CASE(flock) {
  held = file_with("lock", "");
  int other = MUST(open("lock", O_RDWR));
  SHOW(flock(held, LOCK_EX));
  SHOW(flock(other, LOCK_SH | LOCK_NB));
  start_interrupts(0);
  SHOW(flock(other, LOCK_SH));
  start_interrupts(SA_RESTART);
  pthread_t thread = later(close_held);
  SHOW(flock(other, LOCK_SH));
  stop_interrupts();
  join(thread);
}

static int lock_byte(int fd, int command, off_t at) {
  return fcntl(fd, command, &(struct flock){.l_type = F_WRLCK, .l_start = at, .l_len = 1});
}

CASE(record_locks) {
  int ends[2];
  MUST(pipe(ends));
  int fd = file_with("lock", "");
  IN_CHILD(child) {
    MUST(lock_byte(fd, F_SETLK, 0));
    put(ends[1], "locked");
    pause();
  }
  show_read(ends[0]);
  SHOW(lock_byte(fd, F_SETLK, 0));
  struct flock found = {.l_type = F_RDLCK};
  SHOW(fcntl(fd, F_GETLK, &found));
  HOLDS(found.l_pid == child);
  start_interrupts(0);
  SHOW(lock_byte(fd, F_SETLKW, 0));
  stop_interrupts();
  IN_CHILD(killer) {
    nap();
    kill(child, SIGKILL);
  }
  SHOW(lock_byte(fd, F_SETLKW, 0));
  show_end(child);
  show_end(killer);
}

CASE(locks_of_open_files) {
  held = file_with("lock", "");
  int other = MUST(open("lock", O_RDWR));
  SHOW(lock_byte(held, F_OFD_SETLK, 0));
  SHOW(lock_byte(other, F_OFD_SETLK, 0));
  pthread_t thread = later(close_held);
  SHOW(lock_byte(other, F_OFD_SETLKW, 0));
  join(thread);
}

static int change(int set, short by, short flags) {
  return semop(set, &(struct sembuf){0, by, flags}, 1);
}

CASE(system_v_semaphores) {
  int set = WORKS(semget(IPC_PRIVATE, 1, 0600));
  SHOW(change(set, -1, IPC_NOWAIT));
  WAITS(SHOW(semtimedop(set, &(struct sembuf){0, -1, 0}, 1, &(struct timespec){0, 2 * NAP_NS})));
  IN_CHILD(child) {
    nap();
    change(set, 1, 0);
  }
  SHOW(syscall(SYS_semop, set, &(struct sembuf){0, -1, 0}, 1));
  show_end(child);
  start_interrupts(SA_RESTART);
  SHOW(change(set, -1, 0));
  stop_interrupts();
  IN_CHILD(undoing) {
    change(set, 2, SEM_UNDO);
    nap();
  }
  nap();
  SHOW(change(set, 0, 0));
  show_end(undoing);
  IN_CHILD(removing) {
    nap();
    semctl(set, 0, IPC_RMID);
  }
  HOLDS(change(set, -1, 0) < 0 && (errno == EIDRM || errno == EINVAL));
  show_end(removing);
}

CASE(system_v_queues) {
  struct {
    long type;
    char text[8000];
  } message = {1, "word"};
  int queue = WORKS(msgget(IPC_PRIVATE, 0600));
  SHOW(msgrcv(queue, &message, sizeof message.text, 0, IPC_NOWAIT));
  IN_CHILD(child) {
    nap();
    for (int i = 0; i < 5; i++) {
      MUST(msgsnd(queue, &message, sizeof message.text, 0));
    }
  }
  for (int i = 0; i < 5; i++) {
    SHOW(msgrcv(queue, &message, sizeof message.text, 1, 0));
    usleep(1000);
  }
  show_end(child);
  start_interrupts(SA_RESTART);
  SHOW(msgrcv(queue, &message, sizeof message.text, 0, 0));
  stop_interrupts();
  SHOW(msgctl(queue, IPC_RMID, NULL));
}

CASE(system_v_memory) {
  int segment = WORKS(shmget(IPC_PRIVATE, 4096, 0600));
  char *text = shmat(segment, NULL, 0);
  RAW(text);
  IN_CHILD(child) {
    strcpy(text, "word");
  }
  show_end(child);
  TEXT(text);
  struct shmid_ds state;
  SHOW(shmctl(segment, IPC_STAT, &state));
  HOLDS(state.shm_cpid == getpid() && state.shm_nattch == 1);
  SHOW(shmctl(segment, IPC_RMID, NULL));
  SHOW(shmdt(text));
}

CASE(posix_queues) {
  char text[99];
  sprintf(text, "/quorate-case-%d-%ld", getpid(), now_ns(CLOCK_REALTIME));
  struct mq_attr sizes = {.mq_maxmsg = 1, .mq_msgsize = sizeof text};
  mqd_t queue = SHOW(mq_open(text, O_RDWR | O_CREAT | O_EXCL, 0600, &sizes));
  SHOW(mq_unlink(text));
  WAITS(SHOW(mq_timedreceive(queue, text, sizeof text, NULL, after_nap(CLOCK_REALTIME))));
  SHOW(mq_send(queue, "one", 4, 0));
  WAITS(SHOW(mq_timedsend(queue, "two", 4, 0, after_nap(CLOCK_REALTIME))));
  IN_CHILD(child) {
    MUST(mq_send(queue, "three", 6, 0));
    usleep(2 * NAP_US);
    MUST(mq_send(queue, "four", 5, 0));
  }
  nap();
  for (int i = 0; i < 3; i++) {
    SHOW(mq_receive(queue, text, sizeof text, NULL));
    TEXT(text);
  }
  show_end(child);
  SHOW(mq_setattr(queue, &(struct mq_attr){.mq_flags = O_NONBLOCK}, NULL));
  SHOW(mq_receive(queue, text, sizeof text, NULL));
}

CASE(posix_queue_notifies) {
  char name[99];
  sprintf(name, "/quorate-case-%d-%ld", getpid(), now_ns(CLOCK_REALTIME));
  mqd_t queue = MUST(mq_open(name, O_RDWR | O_CREAT | O_EXCL, 0600, NULL));
  MUST(mq_unlink(name));
  block(SIGUSR1);
  SHOW(mq_notify(queue, &(struct sigevent){.sigev_signo = SIGUSR1}));
  IN_CHILD(child) {
    nap();
    MUST(mq_send(queue, "", 0, 0));
    pause();
  }
  SHOW(sigwaitinfo(only(SIGUSR1), NULL));
  MUST(kill(child, SIGKILL));
  show_end(child);
}

/* Linux fails the wait of the process that closes the cycle, and either one may be that. */
CASE(record_locks_in_a_cycle) {
  int fd = file_with("lock", "");
  atomic_int *locked = shared(sizeof *locked);
  for (int own = 0; own < 2; own++) {
    IN_CHILD(child) {
      MUST(lock_byte(fd, F_SETLK, own));
      (*locked)++;
      while (*locked < 2) {
        usleep(1000);
      }
      if (lock_byte(fd, F_SETLKW, 1 - own) < 0) {
        CODE(errno);
      }
    }
  }
  show_end(-1);
  show_end(-1);
}
