/* Translation between the paths that the server sees and the real paths on the machine. */
#pragma once

#include "calls.h"

/*
 * These flags describe an argument of a system call: whether the argument is a path, and what the
 * call does with the file at that path.
 */
enum use {
  PATH = 1 << 0,
  /* If the path's last component is a symbolic link, the system call follows the link. */
  FOLLOWS = 1 << 1,
  CREATES = 1 << 2,
  CHANGES = 1 << 3,
  MOVES = 1 << 4, /* the system call renames the file, or renames another over it */
  REMOVES_FILE = 1 << 5,
  REMOVES_FOLDER = 1 << 6,
  /*
   * The path is a folder, and the system call concerns new files in that folder: the call watches
   * the folder with inotify, or creates a file there with O_TMPFILE.
   */
  FOR_NEW_FILES = 1 << 7,
  LINK_TARGET = 1 << 8, /* the path is the target of a new symbolic link */
  /* The argument is a folder's descriptor, and the next argument is a path relative to it. */
  FOLDER_FD = 1 << 9,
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

/*
 * Rewrites a real path on the machine, in place, to the path under which the server sees the file.
 * The result is never longer than the real path.
 */
void show_path(char *path);

/* Finds the real path of an open file or of AT_FDCWD; false if there is none. */
bool find_path_of(int fd, char path[PATH_MAX]);

/* Calls sendmsg, after translating the path of a Unix socket in the message's address. */
long send_to_real_address(int fd, const struct msghdr *message, int flags);

/*
 * Handles a system call that was intercepted from the server. Translates the paths in the arguments
 * to real paths on the machine, and the paths in the results back to the server's view.
 */
long dispatch_with_paths(struct call *call);

/* ------------------------------------------------------------------------------------- disk.c */

/*
 * Handles a system call that was intercepted from the server, and hides disk errors, which other
 * replicas would not get. If the disk is full, the call waits for free space. If the disk has
 * failed, the server is ended.
 */
long dispatch_on_sound_disk(struct call *call);

/*
 * If a system call's result means a full disk, sleeps briefly and returns true, so that the caller
 * retries.
 */
bool await_room(long result);

/* ---------------------------------------------------------------------------------- outside.c */

/*
 * Requests a copy of a file that the server reads from outside its own folders, so that a replay
 * can read the same bytes. Returns the path that the system call must use: the copy's path if the
 * file has changed since it was copied, and otherwise `path`.
 */
const char *outside_file(int folder, const char *path, enum use use);

/*
 * Requests copies of the running program's executable and shared libraries, so that a later replay
 * can run the same code even after an upgrade.
 */
void note_loaded_files(void);

/*
 * Saves copies of the files that the server has read for the first time, so that a replay can read
 * the same bytes. Call when the server has finished a step.
 */
void keep_outside_files(void);

/*
 * Lets a restarted server read the same files as in its first run: mounts the saved copy over each
 * file that has changed since then. `copies` is the folder of the saved copies.
 */
void mount_outside_files(const char *copies);

/* ---------------------------------------------------------------------------------- confine.c */

/* For the warden, when the server's own folders are mounted. */
void make_machine_read_only(void);

/* Makes one file or folder writable again. */
void open_to_writes(const char *path);

void mount_list_of_refusals(const char *path);

/*
 * Names the path and returns -EROFS if a call would change it outside the server's own folders.
 * Returns CLAIMED if its folder has just become the server's own; redirect the path again then.
 */
long check_write(int folder, const char *path, enum use use);

/* Init calls this whenever it gets the turn. */
void list_refused_writes(void);

/* -------------------------------------------------------------------------------- named_tmp.c */

/* Finds the entries of /tmp that have the working directory, or that these arguments name. */
void find_named_entries(char *const arguments[]);

/* True if the server's changes at this resolved path are private. */
bool is_in_own_tmp(const char *path);

/* Warns of a private change that the user may expect to see on the machine. */
void name_private_change(const char *path);

/* --------------------------------------------------------------------------------- kept_tmp.c */

/* Call after make_own_tmp, before the server runs. */
void put_back_temporary_files(void);

/* -------------------------------------------------------------------------- working_folders.c */

/* Call after note_first_files, while the process is still in the server's first working folder. */
void find_working_folders(void);

/* The working folder whose private layer covers this resolved path; null if there is none. */
const struct working_folder *working_folder_of(const char *path);

/* True if a write to this resolved path would make a working folder the server's own. */
bool is_claimable(const char *path);

/* Gives the working folder with this resolved path a private layer. False if it gets none. */
bool claim_working_folder(const char *path);

bool is_python_cache(const char *path);

/* Remembers for the next server that the machine's file at this path is hidden. */
void list_hidden(const char *path);

/* Replaces the beginning of a path in a private layer by its working folder. */
void show_working_folder(char path[PATH_MAX]);

/* ---------------------------------------------------------------------------------- own_tmp.c */

/* Creates the folder that the server gets as its private /tmp. Call before the server runs. */
void make_own_tmp(void);

/*
 * Prepares a private entry at this path below /tmp, where the machine may have an entry too. True
 * if both are folders; the private one is then made, and the server sees the entries of both.
 */
bool cover_shared_entry(const char *rest, bool is_folder);

/* Copies a file, a link or an empty folder, without its owner and mode. */
long copy_entry(const char *from, const char *to, const struct stat *file);

/* For an entry that a private layer has at the start: it hides the machine's, or is its twin. */
void cover_entry(const char *path, const struct stat *own);

/* The server no longer sees the machine's file at this path. */
long hide_shared(const char *path);

enum { ANSWERED = 1, CLAIMED };

/* True if the path of the latest redirect_tmp was in the machine's /tmp. */
bool was_in_shared_tmp(void);

/*
 * Redirects a system call's path to the server's private /tmp where needed. A file of the machine's
 * /tmp is copied there before its first change. The new path is in a static buffer. Returns 0, an
 * error, or ANSWERED if the call is already carried out and must not go to the kernel.
 */
long redirect_tmp(int folder, const char **path, enum use use);

/*
 * Returns the path of the open folder `fd` if the folder is in the machine's /tmp, as opposed to
 * the server's private /tmp. Returns null for any other folder.
 */
const char *shared_folder(int fd);

/*
 * Opens the private folder with the files that the server has added to a folder of the machine's
 * /tmp. Returns -ENOENT if there is no such private folder.
 */
long open_twin(const char *folder);

/*
 * True if the entry `name` of a folder in the machine's /tmp must appear when the server lists that
 * folder. For example, a file that the server has removed must not appear.
 */
bool shows_shared_entry(const char *folder, const char *name);
