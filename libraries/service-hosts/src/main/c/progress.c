/*
 * Notes beside $SERVER_DIR which step the server has finished last. After a power cut, that tells
 * which host's files have every acknowledged write. FolderMark.java has the file's format.
 *
 * The note is written before the step is reported. If the server has synced a file during the step,
 * the note is synced too. The server can see nothing of this.
 */
#include "calls.h"
#include "init.h"
#include "paths.h"

/* The warden holds the file, because an image of init may be loaded on another host. */
enum { MARK_FD = LOCKS_FD + 1 };

static long mark = -1;
static uint64_t finished;
static bool is_unwritten, is_unsynced;

void hold_mark(const char *folder) {
  char path[PATH_MAX];
  format_text(path, sizeof path, "%s.mark", folder);
  long fd = KERNEL(open, path, O_WRONLY | O_NOFOLLOW);
  if (fd == -ENOENT) return;
  must(KERNEL(dup3, must(fd, "open the mark of $SERVER_DIR"), MARK_FD, O_CLOEXEC),
       "use the descriptor 1023");
  KERNEL(close, fd);
}

void open_mark(void) {
  char path[32];
  format_text(path, sizeof path, "/proc/%d/fd/%d", WARDEN_PROCESS, MARK_FD);
  mark = server->is_piped ? -ENOENT : KERNEL(open, path, O_WRONLY);
  if (mark != -ENOENT) must(mark, "open the mark of $SERVER_DIR");
  is_unwritten = true;
}

void close_mark(void) {
  if (mark >= 0) KERNEL(close, mark);
  mark = -1;
}

void note_finished_step(void) {
  finished = be64toh(server->step.number);
  is_unwritten = true;
  is_unsynced |= server->has_synced;
  server->has_synced = false;
}

void write_mark(void) {
  char digits[17];
  if (mark < 0 || !is_unwritten || !finished) return;
  size_t bytes = format_text(digits, sizeof digits, "%016lx", finished);
  long result;
  do {
    result = KERNEL(pwrite64, mark, digits, bytes, 0);
  } while (await_room(result));
  if (result >= 0 && is_unsynced) result = KERNEL(fdatasync, mark);
  if (result < 0) give_up("its disk has failed: %s", strerrordesc_np(-result));
  is_unwritten = is_unsynced = false;
}
