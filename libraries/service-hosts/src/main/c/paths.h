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
  FOR_NEW_FILES = 1 << 7, /* the call concerns the files that the folder will get */
  LINK_TARGET = 1 << 8,   /* the path is only stored */
  FOLDER_FD = 1 << 9,     /* the next argument is relative to this descriptor */
  OPEN_FLAGS = 1 << 10,
  PATH_FLAGS = 1 << 11,
  OPENS = 1 << 12,
  RUNS = 1 << 13,
};

/* The rest of a path that leads to the folder or below it; null for another path. */
const char *below(const char *folder, const char *path);

/* The hash is never 0. */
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

/* True, after a pause, if the result says that a disk is full. */
bool await_room(long result);

/* ---------------------------------------------------------------------------------- outside.c */

/* Notes a file that needs a kept copy. Returns the path, or the kept copy's path if the file has
 * since changed. */
const char *outside_file(int folder, const char *path, enum use use);

/* Notes the files that the kernel and the loader have read for a new program. */
void note_loaded_files(void);

/* Copies the machine's files that the server has newly read. Init calls this as a step ends. */
void keep_outside_files(void);

/* Mounts its kept copy over each changed file, for a new server. `copies` is the folder of kept
 * copies. */
void mount_outside_files(const char *copies);

/* ---------------------------------------------------------------------------------- own_tmp.c */

/* Creates the server's private /tmp. Init calls this before the server runs. */
void make_own_tmp(void);

enum { ANSWERED = 1 };

/*
 * Prepares a use of the path, and replaces the path if it leads to the server's own /tmp. The next
 * call overwrites that text. Returns 0, an error, or ANSWERED if the system call has no work left.
 */
long redirect_tmp(int folder, const char **path, enum use use);

/* The path of an open folder of the machine's /tmp; null for any other folder. */
const char *shared_folder(int fd);

/* Opens the folder that has the server's own entries of a shared folder; -ENOENT without any. */
long open_twin(const char *folder);

/* True if the server sees this file of the machine when it lists a folder below /tmp. */
bool shows_shared_entry(const char *folder, const char *name);
