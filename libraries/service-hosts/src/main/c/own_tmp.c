/*
 * This file gives the server a private /tmp. All replicas choose the same names for temporary
 * files, so no replica may see another's files. But the server must still see the programs and
 * settings that users keep in the machine's /tmp.
 *
 * So the server sees two layers, as with overlayfs: the private folder WORLD_OWN lies over the
 * machine's shared /tmp. A shared file is copied to the private layer before its first change. If
 * the server removes a shared file, the file is only hidden. New entries of a shared folder go to a
 * private folder of the same name, called its "twin". The layers need no mount, so they also work
 * without namespaces, and in an image.
 *
 * A working folder gets the same two layers (working_folders.c).
 */
#include "init.h"
#include "paths.h"
#include "piped.h"

#define TMP "/tmp"

/*
 * JVMs keep performance counters in /tmp/hsperfdata_USER. The machine's folders of that name are
 * hidden from the server, because a Java server would read files there that differ between hosts.
 */
#define JAVA_COUNTERS TMP "/hsperfdata_"

enum { LINKS_MAX = 40, ROOM = 2 * PATH_MAX };

enum layer { NOT_TMP, MISSING, OWN, SHARED };

/*
 * The result of the latest call of `walk`, which resolves a path and finds out whether the file is
 * in the server's private /tmp or in the machine's /tmp.
 */
static struct {
  char path[ROOM]; /* the resolved path, as the server sees it */
  enum layer layer;
  struct stat file;
  const char *rest; /* the part of the path that is still unresolved */
  /*
   * If the resolved path is in the server's private /tmp: the length of the path up to the end of
   * its first private component. Otherwise 0.
   */
  size_t own_bytes;
  /* -ELOOP or -EACCES if the path has a symbolic link that could not be followed; otherwise 0. */
  long error;
  /* True if resolving the path has led through the server's private /tmp. */
  bool has_met_own;
  /*
   * True if the path cannot lead out of the server's private /tmp: the path is relative to a folder
   * in there, and contains neither ".." nor a symbolic link.
   */
  bool stays_in_own;
} place;

static bool has_layers(const char *path) {
  return is_in_own_tmp(path) || working_folder_of(path);
}

/* The length of the topmost folder with two layers in this path. */
static size_t top_bytes(const char *path) {
  const struct working_folder *working = working_folder_of(path);
  return strlen(working ? working->path : TMP);
}

/* The next call overwrites the text. */
static const char *in_own_layer(const char *path) {
  static char own[sizeof WORLD_LAYERS "/0" + ROOM];
  const struct working_folder *working = working_folder_of(path);
  if (working) {
    format_text(own, sizeof own, WORLD_LAYERS "/%u%s", working->layer,
                path + strlen(working->path));
  } else {
    strcpy(stpcpy(own, WORLD_OWN), path + strlen(TMP));
  }
  return real_path(own);
}

/* ------------------------------------------------------------------------------- hidden names */

/*
 * Looks up a path's hash in the set of the machine's /tmp files that are hidden from the server.
 * Returns the table entry with that hash, or the free entry where the hash belongs.
 */
static uint64_t *slot_of(uint64_t hash) {
  for (size_t at = hash >> 32;; at++) {
    uint64_t *slot = &server->hidden[at % COUNT(server->hidden)];
    if (!*slot || *slot == hash) return slot;
  }
}

static bool is_hidden(const char *path) {
  return strncmp(path, JAVA_COUNTERS, strlen(JAVA_COUNTERS)) == 0 ||
         (server->hidden_count && *slot_of(hash_of_path(path)));
}

long hide_shared(const char *path) {
  if (server->hidden_count == COUNT(server->hidden) / 2) {
    return refuse("a further change of the machine's /tmp", ENOSPC);
  }
  server->hidden_count++;
  *slot_of(hash_of_path(path)) = hash_of_path(path);
  return 0;
}

static long hide(const char *path) {
  long error = hide_shared(path);
  if (!error) list_hidden(path);
  return error;
}

/* ------------------------------------------------------------------------------------ the walk */

static enum layer find_layer(void) {
  const char *path = place.path;
  struct stat own;
  place.file = (struct stat){0};
  if (!has_layers(path)) {
    /*
     * The kernel must resolve the symbolic links in /proc itself, because the text that readlink
     * returns for such a link may not be the link's real target.
     */
    if (!below("/proc", path)) KERNEL(lstat, real_path(*path ? path : "/"), &place.file);
    return NOT_TMP;
  }
  bool has_own = KERNEL(lstat, in_own_layer(path), &own) == 0;
  if (!path[top_bytes(path)]) {
    /*
     * A server that has called chroot cannot reach its private /tmp, so its paths below /tmp are
     * not redirected.
     */
    if (!has_own) return NOT_TMP;
    if (KERNEL(stat, *path ? path : "/", &place.file) == 0) return SHARED;
  } else if (!place.own_bytes && (!has_own || is_twin(id_of(&own))) && !is_hidden(path)) {
    if (KERNEL(lstat, path, &place.file) != -ENOENT) return SHARED;
  }
  place.has_met_own = true;
  if (!has_own) return MISSING;
  place.file = own;
  if (!place.own_bytes) place.own_bytes = strlen(path);
  return OWN;
}

static void shorten_to(size_t bytes) {
  place.path[bytes] = '\0';
  if (bytes < place.own_bytes) place.own_bytes = 0;
}

static void go_up(void) {
  const char *slash = strrchr(place.path, '/');
  shorten_to(slash ? slash - place.path : 0);
}

/*
 * Inserts `path`, such as a symbolic link's target, before the components that the current path
 * lookup has yet to resolve. Returns false if the combined path is too long.
 */
static bool walk_first(char *path) {
  static char wanted[ROOM];
  if (below(real_path(WORLD_OWN), path)) place.has_met_own = true;
  if (server->working.count && below(real_path(WORLD_LAYERS), path)) place.has_met_own = true;
  show_path(path);
  show_working_folder(path);
  size_t bytes = strlen(path), rest_bytes = strlen(place.rest) + 1;
  if (path[0] == '/') shorten_to(0);
  if (strlen(place.path) + 1 + bytes + rest_bytes >= ROOM) return false;
  memmove(wanted + bytes, place.rest, rest_bytes);
  place.rest = memcpy(wanted, path, bytes);
  return true;
}

static bool is_last_name(void) {
  return !place.rest[strspn(place.rest, "/")];
}

static void take_name(void) {
  const char *name = place.rest + strspn(place.rest, "/");
  size_t bytes = strcspn(name, "/");
  place.rest = name + bytes;
  if (bytes == 2 && name[0] == '.' && name[1] == '.') {
    go_up();
  } else if (bytes > 1 || name[0] != '.') {
    strncat(strcat(place.path, "/"), name, bytes);
  }
}

/*
 * Returns -EACCES if Linux would refuse to follow the current symbolic link. With the sysctl
 * fs.protected_symlinks, Linux does not follow another user's link in /tmp.
 */
static long check_link(void) {
  struct stat target;
  return place.layer != OWN && KERNEL(stat, place.path, &target) == -EACCES ? -EACCES : 0;
}

/*
 * Resolves a path through the server's private /tmp and the machine's /tmp, as if both were one
 * folder. Returns false if the kernel should resolve the path instead.
 */
static bool walk(int folder, const char *path, bool follows) {
  static char text[PATH_MAX + 1];
  place.rest = "";
  place.layer = NOT_TMP;
  place.has_met_own = false;
  place.error = 0;
  shorten_to(0);
  if (!path[0] || strlen(path) >= PATH_MAX || !walk_first(strcpy(text, path))) return false;
  if (path[0] != '/' && !(find_path_of(folder, text) && walk_first(strcat(text, "/"))))
    return false;
  place.stays_in_own = path[0] != '/' && place.has_met_own && !strstr(path, "..");
  for (int links = 0; !is_last_name();) {
    take_name();
    place.layer = NOT_TMP;
    bool may_meet_layers = server->working.count || strstr(place.rest, "..");
    if (place.path[0] && !is_in_own_tmp(place.path) && !may_meet_layers) break;
    place.layer = find_layer();
    if (S_ISDIR(place.file.st_mode)) continue;
    if (!S_ISLNK(place.file.st_mode) || (!follows && !place.rest[0])) break;
    place.error = ++links > LINKS_MAX ? -ELOOP : check_link();
    if (place.error) break;
    place.stays_in_own = false;
    const char *link = place.layer == OWN ? in_own_layer(place.path) : real_path(place.path);
    long bytes = KERNEL(readlink, link, text, PATH_MAX);
    text[MAX(bytes, 0)] = '\0';
    go_up();
    place.layer = NOT_TMP;
    if (bytes < 0 || !walk_first(text)) return false;
  }
  return true;
}

/* ------------------------------------------------------------------- changes of shared entries */

static long may_write(const char *path) {
  long error = KERNEL(faccessat2, AT_FDCWD, path, W_OK, AT_EACCESS);
  /* Linux looks at the mount only when the permissions allow the write. */
  return error == -EROFS && has(CONFINED) ? 0 : error;
}

static bool is_owner(const struct stat *file) {
  return KERNEL(geteuid) == 0 || KERNEL(geteuid) == file->st_uid;
}

/*
 * Creates the private folder that receives the files which the server adds to a folder of the
 * machine's /tmp. All users may write to the private folder, because permissions are checked on the
 * machine's folder.
 */
static long make_twin(const char *folder) {
  struct stat shared = {0}, twin;
  KERNEL(stat, folder, &shared);
  const char *path = in_own_layer(folder);
  long error = KERNEL(mkdir, path);
  if (error == -EEXIST) return 0;
  if (!error) error = KERNEL(chmod, path, ACCESSPERMS | (shared.st_mode & S_ISVTX));
  if (!error) error = KERNEL(stat, path, &twin);
  if (!error) note_twin(id_of(&twin));
  return error;
}

static long make_twins_above(void) {
  long error = 0;
  char *slash = strchr(place.path + top_bytes(place.path), '/');
  for (; !error && slash; slash = strchr(slash + 1, '/')) {
    *slash = '\0';
    error = make_twin(place.path);
    *slash = '/';
  }
  return error;
}

/*
 * Call before the server creates, renames or removes a file in a folder of the machine's /tmp.
 * Checks the server's permission to do so, and updates the folder's mtime as the server sees it.
 */
static long change_shared_parent(void) {
  struct stat parent;
  char *slash = strrchr(place.path, '/');
  if (!slash || !place.path[top_bytes(place.path)]) return -EBUSY;
  if (working_folder_of(place.path) && is_python_cache(place.path)) return -EROFS;
  *slash = '\0';
  const char *folder = place.path[0] ? place.path : "/";
  long error = KERNEL(stat, folder, &parent);
  if (!error) error = may_write(folder);
  *slash = '/';
  if (error) return error;
  bool is_guarded = place.layer == SHARED && parent.st_mode & S_ISVTX;
  if (is_guarded && !is_owner(&parent) && !is_owner(&place.file)) return -EPERM;
  note_modified(id_of(&parent));
  name_private_change(place.path);
  return 0;
}

long copy_entry(const char *from, const char *to, const struct stat *file) {
  static char target[PATH_MAX + 1];
  if (S_ISREG(file->st_mode)) return copy_file(from, to);
  if (S_ISDIR(file->st_mode)) return KERNEL(mkdir, to);
  if (!S_ISLNK(file->st_mode)) return KERNEL(mknod, to, file->st_mode, file->st_rdev);
  long bytes = KERNEL(readlink, from, target, PATH_MAX);
  target[MAX(bytes, 0)] = '\0';
  return KERNEL(symlink, target, to);
}

static long copy_to_own_layer(void) {
  struct stat copy;
  long error = make_twins_above();
  const char *from = place.path;
  /* A replay must copy the same contents. */
  if (has(OWN_WORKING_FOLDER) && S_ISREG(place.file.st_mode)) {
    from = outside_file(AT_FDCWD, from, FOLLOWS | OPENS);
  }
  const char *path = in_own_layer(place.path);
  if (!error) error = copy_entry(from, path, &place.file);
  /* Gives the copied file the same owner as the original. Only root may, so errors are ignored. */
  KERNEL(lchown, path, place.file.st_uid, place.file.st_gid);
  if (!error && !S_ISLNK(place.file.st_mode)) error = KERNEL(chmod, path, place.file.st_mode);
  if (!error) error = KERNEL(lstat, path, &copy);
  if (!error) error = hide(place.path);
  if (error) {
    KERNEL(unlink, path);
    return error;
  }
  name_private_change(place.path);
  note_created(id_of(&copy));
  note_times(id_of(&copy), (struct timespec[]){place.file.st_mtim, place.file.st_mtim});
  place.layer = OWN;
  return 0;
}

static long remove_shared(bool wants_folder) {
  if (wants_folder != S_ISDIR(place.file.st_mode)) return wants_folder ? -ENOTDIR : -EISDIR;
  long error = wants_folder ? check_empty(place.path) : 0;
  if (!error) error = hide(place.path);
  if (error) return error;
  KERNEL(rmdir, in_own_layer(place.path));
  return ANSWERED;
}

/*
 * Returns an error if Linux would refuse to open the existing file with O_CREAT. With the sysctl
 * fs.protected_regular, Linux refuses that for another user's file in /tmp.
 */
static long check_creation(void) {
  long fd = KERNEL(open, place.path, O_RDONLY | O_CREAT | O_NOFOLLOW | O_NONBLOCK);
  return fd < 0 ? fd : KERNEL(close, fd);
}

static long prepare_shared(enum use use) {
  mode_t mode = place.file.st_mode;
  if (use & (REMOVES_FILE | REMOVES_FOLDER)) return remove_shared(use & REMOVES_FOLDER);
  /*
   * The server may not rename a folder of the machine's /tmp. The error is EXDEV, as for a move
   * between file systems, so that programs such as mv copy the folder instead.
   */
  if (use & MOVES) return S_ISDIR(mode) ? -EXDEV : copy_to_own_layer();
  bool has_content = S_ISREG(mode) || S_ISLNK(mode);
  if (use & CHANGES && has_content && (is_owner(&place.file) || may_write(place.path) == 0)) {
    long error = use & CREATES ? check_creation() : 0;
    return error ? error : copy_to_own_layer();
  }
  if (!(use & FOR_NEW_FILES) || !S_ISDIR(mode)) return 0;
  place.layer = OWN;
  long error = make_twins_above();
  return error ? error : make_twin(place.path);
}

static long prepare(enum use use) {
  bool is_new = place.layer == MISSING;
  bool has_own_parent = place.own_bytes && place.own_bytes < strlen(place.path);
  if (place.layer == NOT_TMP || has_own_parent || !is_last_name()) return 0;
  /*
   * If the file is inaccessible, or is no folder but is named with a trailing slash, nothing needs
   * to be prepared: the kernel will fail the system call with the right error.
   */
  if (!is_new && (!place.file.st_mode || (place.rest[0] && !S_ISDIR(place.file.st_mode)))) return 0;
  if (use & (is_new ? CREATES : MOVES | REMOVES_FILE | REMOVES_FOLDER)) {
    long error = change_shared_parent();
    if (error || is_new) return error ? error : make_twins_above();
  }
  return place.layer == SHARED ? prepare_shared(use) : 0;
}

/* True if the path's last name is "." or "..", which rmdir and rename refuse. */
static bool ends_with_dots(const char *path) {
  size_t end = strlen(path), dots = 0;
  while (end > 0 && path[end - 1] == '/') end--;
  while (dots < MIN(end, 2) && path[end - dots - 1] == '.') dots++;
  return dots > 0 && (dots == end || path[end - dots - 1] == '/');
}

long redirect_tmp(int folder, const char **path, enum use use) {
  if (server->shares_tmp || (use & LINK_TARGET && !below(TMP, *path))) return 0;
  if (use & (MOVES | REMOVES_FOLDER) && ends_with_dots(*path)) return 0;
  if (!walk(folder, *path, use & FOLLOWS)) return 0;
  if (place.error) return use & LINK_TARGET ? 0 : place.error;
  long result = prepare(use);
  if (result || (place.stays_in_own && place.own_bytes)) return result;
  strcat(place.path, place.rest);
  if (place.layer == OWN || place.layer == MISSING) {
    *path = in_own_layer(use & LINK_TARGET ? *path : place.path);
  } else if (place.has_met_own && !(use & LINK_TARGET)) {
    *path = place.path[0] ? place.path : "/";
  }
  return 0;
}

bool cover_shared_entry(const char *rest, bool is_folder) {
  static char path[ROOM];
  struct stat shared;
  format_text(path, sizeof path, TMP "%s", rest);
  if (is_hidden(path) || KERNEL(lstat, path, &shared) < 0) return false;
  if (is_folder && S_ISDIR(shared.st_mode)) return make_twin(path) == 0;
  hide(path);
  return false;
}

void cover_entry(const char *path, const struct stat *own) {
  struct stat shared;
  if (is_hidden(path) || KERNEL(lstat, path, &shared) < 0) return;
  if (S_ISDIR(own->st_mode) && S_ISDIR(shared.st_mode)) {
    note_twin(id_of(own));
  } else {
    hide_shared(path);
  }
}

bool was_in_shared_tmp(void) {
  return place.layer == SHARED;
}

/*
 * Creates the server's private /tmp. The mtime that the server sees for /tmp comes from the log's
 * clock, because other programs on the machine change the real mtime.
 */
void make_own_tmp(void) {
  struct stat shared;
  must(make_twin(TMP), "make the server's own /tmp");
  if (KERNEL(stat, TMP, &shared) == 0) note_modified(id_of(&shared));
}

/* ----------------------------------------------------------------------------------- listings */

const char *shared_folder(int fd) {
  static char path[PATH_MAX];
  if (!has(OWN_TMP) || server->shares_tmp) return NULL;
  if (!find_path_of(fd, path) || below(real_path(WORLD), path)) return NULL;
  if (!path[1]) path[0] = '\0';
  return has_layers(path) ? path : NULL;
}

long open_twin(const char *folder) {
  return KERNEL(open, in_own_layer(folder), O_RDONLY | O_DIRECTORY);
}

/*
 * True if the running program must see this file of the machine when it lists /tmp. Shells see all
 * files, to expand wildcards, and Python sees its modules, to import them. The buffer `path` needs
 * room to append "/__init__.py".
 */
static bool is_needed_in_listing(char *path) {
  static char program[PATH_MAX];
  long bytes = KERNEL(readlink, "/proc/self/exe", program, sizeof program - 1);
  program[MAX(bytes, 0)] = '\0';
  if (strstr(program, "/dash") || strstr(program, "/bash")) return true;
  if (!strstr(program, "/python")) return false;
  const char *ending = strrchr(path, '.');
  return (ending && strcmp(ending, ".py") == 0) ||
         KERNEL(access, strcat(path, "/__init__.py"), F_OK) == 0;
}

bool shows_shared_entry(const char *folder, const char *name) {
  static char path[ROOM];
  struct stat own;
  format_text(path, sizeof path, "%s/%s", folder, name);
  if (is_hidden(path)) return false;
  if (working_folder_of(folder) && !working_folder_of(path)) return true;
  if (KERNEL(lstat, in_own_layer(path), &own) == 0) return is_twin(id_of(&own));
  /*
   * When the server lists /tmp, most of the machine's files are left out. They differ between
   * hosts, and Java seeds SecureRandom from the names in /tmp.
   */
  return strcmp(folder, TMP) != 0 || is_needed_in_listing(path);
}
