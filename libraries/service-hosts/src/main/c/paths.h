/* Translation between the paths that the server sees and the real paths on the machine. */
#pragma once

#include "calls.h"

/* What an argument of a system call is, and what the call does with the file. */
enum use {
  PATH = 1 << 0,
  FOLLOWS = 1 << 1, /* the call follows a symbolic link at the path's end */
  CREATES = 1 << 2,
  CHANGES = 1 << 3,
  MOVES = 1 << 4, /* the call renames the file, or replaces it */
  REMOVES_FILE = 1 << 5,
  REMOVES_FOLDER = 1 << 6,
  FOR_NEW_FILES = 1 << 7, /* a folder that is watched by inotify, or opened with O_TMPFILE */
  LINK_TARGET = 1 << 8,   /* the path is the target of a new symbolic link */
  FOLDER_FD = 1 << 9,     /* the next argument is relative to this descriptor */
  OPEN_FLAGS = 1 << 10,
  PATH_FLAGS = 1 << 11,
  OPENS = 1 << 12,
  RUNS = 1 << 13,
};

/* The rest of a path that leads to the folder or below it; null for another path. */
const char *below(const char *folder, const char *path);

/* Hashes a path. The result is never 0, so 0 can mean an empty slot. */
uint64_t hash_of_path(const char *path);

/* True if the system call with this number has a path among its arguments. */
bool takes_path(long number);

/* Turns a real path into the path that the server knows, which is never longer. */
void show_path(char *path);

/* Finds the real path of an open file or of AT_FDCWD; false if there is none. */
bool find_path_of(int fd, char path[PATH_MAX]);

/* Calls sendmsg, after translating the path of a Unix socket in the message's address. */
long send_to_real_address(int fd, const struct msghdr *message, int flags);

/* Answers any system call, and translates the paths in the call's arguments and results. */
long dispatch_with_paths(struct call *call);

/* ------------------------------------------------------------------------------------- disk.c */

/* Answers any system call. On a full disk the call waits, and on a failing disk the server ends. */
long dispatch_on_sound_disk(struct call *call);

/*
 * If a system call's result means a full disk, sleeps briefly and returns true, so that the caller
 * retries.
 */
bool await_room(long result);

/* ---------------------------------------------------------------------------------- outside.c */

/*
 * Has a file outside the server's folders copied for later replays. Returns the path to use: the
 * copy's path if the file has changed since it was copied, and otherwise `path`.
 */
const char *outside_file(int folder, const char *path, enum use use);

/* Has a newly started program's executable and shared libraries copied for later replays. */
void note_loaded_files(void);

/* Copies the machine's files that the server has newly read. Init calls this as a step ends. */
void keep_outside_files(void);

/*
 * Lets a new server see the original version of each file that has changed, by mounting the saved
 * copy over the file. `copies` is the folder of those copies.
 */
void mount_outside_files(const char *copies);

/* ---------------------------------------------------------------------------------- own_tmp.c */

/* Creates the server's private /tmp. Init calls this before the server runs. */
void make_own_tmp(void);

enum { ANSWERED = 1 };

/*
 * Redirects a path to the server's private /tmp where needed. A file of the machine's /tmp is
 * copied there before its first change. The new path is in a static buffer. Returns 0, an error, or
 * ANSWERED if the system call has no work left.
 */
long redirect_tmp(int folder, const char **path, enum use use);

/* The path of an open folder of the machine's /tmp; null for any other folder. */
const char *shared_folder(int fd);

/*
 * Opens the private folder with the files that the server has added to a folder of the machine's
 * /tmp. Returns -ENOENT if there is no such private folder.
 */
long open_twin(const char *folder);

/* True if the server sees this file of the machine when it lists a folder below /tmp. */
bool shows_shared_entry(const char *folder, const char *name);
